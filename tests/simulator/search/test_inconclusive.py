"""A search that stops at its limit is never a pass."""

import sys
from functools import partial

import pytest

from locks_and_quorums.simulator import explore, search


def counter(limit, fails_at=500):
    return search(0, lambda n: [("add", n + 1)], lambda n: n < fails_at, limit=limit)


def race():
    log = []

    def client(name):
        for _ in range(5):
            yield "append"
            log.append(name)

    return log, {name: client(name) for name in "ab"}


def interleavings(limit, merge=False):
    return explore(race, lambda log: log[:5] == ["b"] * 5, merge=merge, limit=limit)


SEARCHES = [
    (search, counter),
    (explore, interleavings),
    (explore, partial(interleavings, merge=True)),
]


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("run", [run for _, run in SEARCHES])
def test_a_violation_beyond_the_limit_is_inconclusive(run):
    found = run(limit=100)

    assert (found.ok, found.complete, found.shortest) == (None, False, None)
    assert repr(found).startswith("inconclusive")
    assert "all" not in repr(found).split()
    assert run(limit=2_000).ok is False


@pytest.mark.parametrize(("function", "run"), SEARCHES)
def test_hitting_the_default_limit_also_warns(function, run, monkeypatch):
    monkeypatch.setattr(sys.modules[function.__module__], "DEFAULT_LIMIT", 100)

    with pytest.warns(RuntimeWarning, match="inconclusive"):
        run(limit=100)


@pytest.mark.parametrize("merge", [False, True])
def test_a_violation_found_before_the_limit_is_conclusive(merge):
    found = explore(race, invariant=lambda log: len(log) < 2, merge=merge, limit=20)

    assert (found.ok, found.complete) == (False, False)
    assert repr(found).startswith("violation")
    assert "shortest" not in repr(found)


def test_a_search_that_ends_exactly_at_its_limit_passes():
    assert explore(race, limit=252).ok is True
    assert explore(race, limit=251).ok is None
