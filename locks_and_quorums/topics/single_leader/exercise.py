"""Decide when a leader acknowledges a write, and which follower replaces it."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any

from locks_and_quorums.grading.answer import Answer, AnswerError, false_if_none
from locks_and_quorums.grading.scene_sequence import failure
from locks_and_quorums.grading.searches import search
from locks_and_quorums.grading.task import Judged, Task

from .diagram import model, names, violation
from .protocol import (
    Config,
    State,
    is_blocked,
    lost_writes,
    steps,
)

NAME = "when-to-acknowledge"
FOLLOWERS = ("f1", "f2")
WRITES = 3
MAX_STATES = 30_000  # in one search


def validated[T](answer: Answer, name: str, allowed: Sequence[T]) -> Callable[..., T]:
    """Wrap one of the reader's functions, so that each result is checked."""
    line = getattr(getattr(answer.require(name), "__code__", None), "co_firstlineno", 2)
    results: dict[tuple[int, ...], object] = {}

    def call(*arguments: int) -> T:
        result = answer.call(name, *arguments)
        if False in allowed:
            result = false_if_none(result)
        if not isinstance(result, bool | str) or result not in allowed:
            choices = " or ".join(map(repr, allowed))
            raise AnswerError(
                f"`{name}` (line {line}) returned {result!r}. Return {choices}."
            )
        if arguments not in results:  # a fresh copy has no memory of earlier calls
            results[arguments] = false_if_none(
                answer.on_server(0).call(name, *arguments)
            )
        if results[arguments] != result:
            raise AnswerError(
                f"`{name}` (line {line}) returned different results for the same "
                f"arguments, {results[arguments]!r} and {result!r}. "
                "It must not depend on earlier calls."
            )
        return allowed[allowed.index(result)]  # a plain value, even for an enum member

    return call


def explain(config: Config, found: Any) -> Judged:
    """Return a failing verdict that replays the solution's decisions."""
    system, last = model(config, followers=2), found.path[-1][1]
    cause = (
        "nothing fails"
        if last.crashed is None
        else f"{names(last)[last.crashed]} crashes"
    )
    text = violation(last) or (
        f"Nothing is lost, but when {cause}, Ann's write w{last.ack_sent + 1} "
        "is never acknowledged."
    )
    trace = system.replay(name for name, _ in found.path)
    frames = [(move.narration, system.scene(move.state)) for move in trace]
    return failure(NAME, text, system.scene(system.start), frames)


def checks() -> Iterator[tuple[tuple[int, ...], Callable[[State], bool]]]:
    """Yield the servers that may crash, and what must hold if one does."""
    yield (0,), lambda state: not lost_writes(state)
    yield (1, 2), lambda state: not is_blocked(state)


def grade(answer: Answer) -> Judged:
    """Look for a lost write, and then for one that is never acknowledged."""
    acknowledge = validated(answer, "acknowledge", (True, False))
    choose = validated(answer, "promote", FOLLOWERS)

    def promote(*logs: int) -> int:
        return FOLLOWERS.index(choose(*logs)) + 1

    cases = 0
    for may_crash, invariant in checks():
        config = Config(acknowledge, promote, WRITES, may_crash)
        start = model(config, followers=2).start
        found = search(
            start, partial(steps, config=config), invariant, limit=MAX_STATES
        )
        if not found.ok:
            return explain(config, found)
        cases += found.states
    return Judged(
        True,
        "Failover keeps every acknowledged write, and writes continue if one follower "
        f"fails. The grader checked all {cases:,} cases of up to {WRITES} writes, "
        "with messages in any order and any one server crashing at any point.",
    )


STARTER = """
def acknowledge(position, leader, f1, f2):
    return leader >= position

def promote(f1, f2):
    return "f1"
"""

TASK = Task(
    name=NAME,
    asks="acknowledge",
    starter=STARTER,
    judge=grade,
    hints=(
        "Any one server may crash. How many of them must have a write for it to "
        "survive, and how can `promote` tell which follower has it?",
        "Acknowledge once either follower has the write. Then `promote` has to compare "
        "the two logs to find that follower.",
    ),
    repairs={
        "one of the two has it": """
def acknowledge(position, leader, f1, f2):
    return max(f1, f2) >= position

def promote(f1, f2):
    return "f1" if f1 >= f2 else "f2"
""",
    },
)
