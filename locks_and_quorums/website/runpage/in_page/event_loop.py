"""Run asyncio code to completion inside a cell.

Pyodide's own event loop only advances after Python returns to the browser, so a cell
can't wait on it. This one blocks, which is fine in a worker, and has timers but no I/O.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable


class TimerSelector:
    """Waits for the next timer, in place of a selector that waits for sockets."""

    def select(self, timeout: float | None) -> list[object]:
        """Sleep for `timeout` seconds. With no timer, nothing can ever wake a task."""
        if timeout is None:
            raise RuntimeError("deadlock: all tasks are blocked, and no timer is set")
        time.sleep(timeout)
        return []


class TimerLoop(asyncio.BaseEventLoop):
    """An event loop for tasks, locks, queues and timeouts."""

    _selector = TimerSelector()

    def _process_events(self, events: list[object]) -> None:
        """Do nothing, because there are no I/O events."""

    def _write_to_self(self) -> None:
        """Do nothing, because no other thread needs to wake the loop."""


def run[T](
    main: Awaitable[T],
    *,
    debug: bool | None = None,
    loop_factory: Callable[[], asyncio.AbstractEventLoop] | None = None,
) -> T:
    """Run a coroutine and return its result, like `asyncio.run`."""
    outer = asyncio._get_running_loop()
    if not isinstance(outer, TimerLoop):  # Pyodide's loop always counts as running.
        asyncio._set_running_loop(None)
    try:
        factory = loop_factory or TimerLoop
        with asyncio.Runner(debug=debug, loop_factory=factory) as runner:
            return runner.run(main)
    finally:
        asyncio._set_running_loop(outer)
