"""No grader mistakes a search that stopped at its limit for a pass."""

from functools import partial

import pytest

from locks_and_quorums import simulator
from locks_and_quorums.designs import Design
from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.task import task_names

pytestmark = [pytest.mark.slow, pytest.mark.portable]

SEARCHING = [name for name in task_names() if open_task(name).searches]


def limited(search, *args, **options):
    return search(*args, **options | {"limit": 2})


@pytest.mark.parametrize("name", SEARCHING)
def test_a_correct_solution_is_inconclusive_at_the_limit(name, monkeypatch):
    solution = open_task(name).solution
    for search in ("search", "explore"):
        original = getattr(simulator, search)
        monkeypatch.setattr(simulator, search, partial(limited, original))
    check = Design.check
    monkeypatch.setattr(Design, "check", lambda design, limit: check(design, 2))

    result = judge(name, solution)

    assert not result.ok
    assert "inconclusive" in result.text
    assert result.is_unchecked
