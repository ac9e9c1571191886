"""The chapter's breakers: what they let through, in any order of answers and errors."""

import ast
import json
import random

import pytest
from building import ROOT
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from locks_and_quorums.topics.circuit_breakers.protocol import CircuitBreaker

pytestmark = pytest.mark.slow

CHAPTER = ROOT / "book" / "circuit-breakers.ipynb"
WAIT = 10  # seconds
SETTINGS = settings(max_examples=200, phases=[Phase.generate])


class Breaker:
    """The promise in its plainest form, which the broken breakers below vary."""

    limit = 5  # failures in a row
    failures = 0
    open_until = 0  # seconds

    def allows(self, now):
        return now >= self.open_until

    def ended(self, ok, now):
        self.failures = 0 if ok else self.failures + 1
        if self.failures >= self.limit:
            self.open_until = now + 10


def some_calls(seed):
    """Return for each call the seconds before it, and whether it would be answered."""
    chance = random.Random(seed)
    answers = chance.choice([0.1, 0.2, 0.5])
    pauses = [0] * 4 + [1, 9, 11]
    return [(chance.choice(pauses), chance.random() < answers) for _ in range(50)]


def shown_in_the_chapter(name, **names):
    """Return a class or function as a cell of the chapter defines it."""
    cells = json.loads(CHAPTER.read_text("utf-8"))["cells"]
    sources = ["".join(cell["source"]) for cell in cells if "outputs" in cell]
    words = (f"def {name}(", f"class {name}:")
    (source,) = [each for each in sources if any(word in each for word in words)]
    # Without the rest of the cell, which may run a whole experiment.
    body = ast.parse(source).body
    body = body[: [getattr(node, "name", "") for node in body].index(name) + 1]
    exec("\n".join(map(ast.unparse, body)), names := {"Breaker": Breaker, **names})
    return names[name]


def run(breaker, calls):
    """Yield for each call its time, what has ended before it, and if it is allowed.

    Each call ends at once.
    """
    now, ended = 0, []
    for pause, ok in calls:
        now += pause
        allowed = breaker.allows(now)
        yield now, list(ended), allowed
        if allowed:
            breaker.ended(ok, now)
            ended.append((now, ok))


def keeps_its_promise(kind):
    """Fail if a call is treated otherwise than what ended before it says."""
    refused = []

    @SETTINGS
    @given(st.integers(0, 2**32))
    def holds(seed):
        for now, ended, allowed in run(kind(), some_calls(seed)):
            last = [ok for _, ok in ended[-Breaker.limit :]]
            failed = last == [False] * Breaker.limit
            waits = failed and now < ended[-1][0] + WAIT
            assert allowed == (not waits)
            refused.append(not allowed)

    holds()
    assert any(refused)


def test_five_failures_in_a_row_close_the_way_for_ten_seconds_and_nothing_else_does():
    keeps_its_promise(Breaker)
    keeps_its_promise(lambda: CircuitBreaker(5))


class CountsAll(Breaker):
    def ended(self, ok, now):
        before = self.failures
        super().ended(ok, now)
        self.failures = max(self.failures, before)


class OpensLate(Breaker):
    limit = 6


class WaitsLess(Breaker):
    def allows(self, now):
        return now >= self.open_until - 5


class NeverTries(Breaker):
    def allows(self, now):
        return self.failures < self.limit


class StartsAnew(Breaker):
    """After its wait it takes five more failures to open it."""

    def ended(self, ok, now):
        super().ended(ok, now)
        self.failures %= self.limit


@pytest.mark.parametrize(
    "kind", [CountsAll, OpensLate, WaitsLess, NeverTries, StartsAnew]
)
def test_without_one_of_its_rules_it_breaks_the_promise(kind):
    with pytest.raises(AssertionError):
        keeps_its_promise(kind)


@pytest.mark.parametrize(
    ("processes", "reached"), [(0, 18_000), (1, 10), (20, 200), (100, 1_000)]
)
def test_the_chapter_counts_what_the_claim_says(processes, reached):
    breaker = shown_in_the_chapter("CircuitBreaker")
    threads = shown_in_the_chapter("busy_threads", CircuitBreaker=breaker)
    earlier_cell = threads.__globals__
    tries = shown_in_the_chapter("attempts_sent", **earlier_cell)

    assert tries(processes) == reached
