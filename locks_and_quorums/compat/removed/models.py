"""Former names of the chapters' models, their network and the history checker."""

import re
from asyncio import CancelledError
from collections.abc import Sequence
from typing import Any

from locks_and_quorums.network.futures import Call, Task
from locks_and_quorums.network.host import Host
from locks_and_quorums.simulator.judging.history import Operation
from locks_and_quorums.simulator.judging.reason import _end, counterexample

Cancelled = CancelledError
SUGGESTED_CHANGES = re.compile(r"(?m)(?:^\d\. .*<!-- shows: .*-->$\n?)+")


def start(self: Host, call: Call[Any]) -> Task:
    """Add a task, which first runs when the current one waits."""
    return self.scheduler.start(call)


def smallest_reason(
    history: Sequence[Operation], model: Any, stuck: Operation
) -> list[Operation]:
    """Return a small counterexample, or else the whole history up to `stuck`."""
    found = counterexample(history, model, stuck)
    return found or [each for each in history if each.call <= _end(stuck)]
