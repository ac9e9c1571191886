"""The simulator's searches for graders: a solution that hits a limit doesn't pass.

A search that stops early has found no violation, which is easily mistaken for a pass.
"""

# The parts of the simulator used here have no annotations.
# mypy: allow-untyped-calls

from typing import Any

from locks_and_quorums import simulator

from .answer import UncheckedError


def require_complete(found: Any) -> Any:
    """Return a search's result; raise UncheckedError if it stopped at its limit."""
    if not found.complete:
        raise UncheckedError(
            "The result is inconclusive: the grader reached its search limit before "
            "it had checked every case. Try a solution that takes fewer steps or "
            "keeps less state."
        )
    return found


def search(*args: Any, **options: Any) -> Any:
    """Run `locks_and_quorums.simulator.search` to completion."""
    return require_complete(simulator.search(*args, **options))


def explore(*args: Any, **options: Any) -> Any:
    """Run `simulator.explore` to completion."""
    return require_complete(simulator.explore(*args, **options))
