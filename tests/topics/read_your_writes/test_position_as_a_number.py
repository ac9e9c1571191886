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


@pytest.mark.parametrize(
    "expression",
    ["(pg_current_wal_lsn() - '0/0')::bigint", "max(pg_current_wal_lsn())"],
)
def test_other_forms_of_the_same_number_pass(expression):
    assert judged_with(expression).ok


@pytest.mark.parametrize("as_text", ["::text", " || ''"])
def test_a_position_as_text_may_be_right(as_text):
    judged = judged_with(f"pg_current_wal_lsn(){as_text}")

    assert judged.is_unchecked
    assert "without a cast" in judged.text


@pytest.mark.parametrize(
    ("parameter", "is_right"), [("$1::pg_lsn", True), ("$1::bigint", False)]
)
def test_a_score_is_compared_in_sql_as_a_position(parameter, is_right):
    code = (
        TASK.solution.replace("replay_lsn()", f"replay_lsn() >= {parameter}")
        .replace("fetchval(APPLIED)", "fetchval(APPLIED, written)")
        .replace("applied >= written", "applied")
    )

    judged = judge_apart(NAME, code)

    assert (judged.ok, judged.is_unchecked) == (is_right, False)
