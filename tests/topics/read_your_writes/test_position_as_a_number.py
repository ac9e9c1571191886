"""The grader takes the lesson's expression, and not the forms that servers reject."""

import pytest
from listings import listing

from locks_and_quorums.grading.apart import judge_apart
from locks_and_quorums.topics.read_your_writes.exercise import NAME, TASK

pytestmark = pytest.mark.slow


def judged_with(expression):
    assert "pg_current_wal_lsn()" in TASK.solution
    return judge_apart(NAME, TASK.solution.replace("pg_current_wal_lsn()", expression))


def test_the_printed_expression_passes():
    assert judged_with(listing("lsn-origin")).ok


@pytest.mark.parametrize(
    ("expression", "words"),
    [
        ("pg_current_wal_lsn() - '0/0'::pg_lsn::bigint", "parentheses"),
        ("pg_current_wal_lsn() - '0/0'::pg_lsn", "`Decimal`"),
    ],
)
def test_it_fails_without_its_parentheses_or_its_cast(expression, words):
    judged = judged_with(expression)

    assert not judged.ok
    assert not judged.is_unchecked
    assert words in judged.text


def test_a_valid_form_that_is_not_modeled_may_be_right():
    judged = judged_with("(pg_current_wal_lsn() - '0/0')::bigint")

    assert judged.is_unchecked
    assert "'0/0'::pg_lsn" in judged.text
