"""Find a client that retries forever, which would keep a search from finishing."""

# The parts of the simulator used here have no annotations.
# mypy: allow-untyped-calls

from collections.abc import Callable, Iterator
from itertools import count, permutations
from typing import Any

from locks_and_quorums.simulator.interleavings.beginnings import LONGEST
from locks_and_quorums.simulator.interleavings.execution import Execution

from .answer import AnswerError

MAX_STEPS_SHOWN = 6  # of a loop whose step names never repeat


def reject_spinning(race: Callable[[], Any]) -> None:
    """Pause each client after each of its steps; raise AnswerError if anyone spins."""
    for first, *others in permutations(Execution(race).names):
        for pause_after in count(1):
            run = Execution(race)
            steps = list(_advance(run, first, pause_after))
            has_more = first in run.enabled()
            for client in (*others, first):
                taken = list(_advance(run, client, LONGEST))
                if len(taken) == LONGEST:
                    raise _describe(run, client, steps, taken)
                steps += taken
            if not has_more or pause_after == LONGEST:
                break


def _advance(run: Execution, client: str, limit: int) -> Iterator[str]:
    """Run one client until it finishes, blocks or has taken `limit` steps."""
    for _ in range(limit):
        if client not in run.enabled():
            return
        yield f"{run.names[client]}: {run.announced[client]}"
        run.advance(client)


def _describe(
    run: Execution, client: str, before: list[str], taken: list[str]
) -> AnswerError:
    start, end = _cycle(taken)
    first, last = len(before) + start + 1, len(before) + end
    repeated = f"step {last}" if first == last else f"steps {first} to {last}"
    message = f"{run.names[client]} keeps repeating {repeated} and never finishes. "
    for other in run.names:
        if other != client:
            list(_advance(run, other, LONGEST))
    if len(list(_advance(run, client, LONGEST))) == LONGEST:
        message += "Check that each retry rereads whatever the loop's exit depends on."
    else:
        message += (
            "The loop is busy-waiting for another client, which may be paused "
            'indefinitely. Block instead: `yield When("lock is free", lambda: ...)` '
            "is a step that runs only once its condition is true."
        )
    return AnswerError(message, before + taken[:end])


def _cycle(steps: list[str]) -> tuple[int, int]:
    """Return the slice of the first pass through the loop.

    >>> _cycle(["read"] + ["write", "wait"] * 20)
    (1, 3)
    """
    for end in range(1, len(steps) // 2):
        for start in range(end):
            if steps[end:] == steps[start : start - end]:
                return start, end
    return 0, MAX_STEPS_SHOWN
