"""Stop a model that uses asyncio's own event loop, which simulated time never runs."""

import asyncio
import sys
from collections.abc import Callable
from typing import NoReturn

from locks_and_quorums.simulator.naming import line_of

from .slips import ASYNCIO, Slip, calls_in

WAITING = "Keep a flag or a list on the server, and `await wait_until(lambda: ...)`."
INSTEAD = {
    "Lock": (
        "Write `await wait_until(lambda: not self.locked)`, and then set "
        "`self.locked` until you're done."
    ),
    **dict.fromkeys(["Condition", "Event", "Queue", "Semaphore"], WAITING),
    **{
        name: f"Use `{ours}` from locks_and_quorums.network."
        for ours, theirs in {
            "create_task": ["create_task", "ensure_future"],
            "gather": ["gather", "TaskGroup"],
            "quorum": ["as_completed", "wait"],
            "sleep": ["sleep"],
            "wait_for": ["wait_for", "timeout", "timeout_at"],
        }.items()
        for name in theirs
    },
}


def advice_on(name: str, instead: str = "") -> str:
    """Say what to write in place of one of asyncio's names.

    >>> advice_on("sleep", "Leave it out.")
    "`asyncio.sleep` doesn't run in simulated time. Leave it out."
    """
    other = "Use `create_task`, `sleep` and `now` from locks_and_quorums.network."
    what = f"`asyncio.{name}`" if name else "asyncio's event loop"
    instead = instead or INSTEAD.get(name, other)
    return f"{what} doesn't run in simulated time. {instead}"


class NoLoop:
    """Stands in for the running event loop, and raises as soon as anything uses it.

    What never needs the loop, such as a lock that is always free, still works.
    `refusal` makes the error from a file, a line and the name that was used there.
    """

    def __init__(self, refusal: Callable[[str, int, str], Slip]) -> None:
        self._refusal = refusal
        self._outer: list[asyncio.AbstractEventLoop | None] = []

    def __enter__(self) -> None:
        self._outer.append(asyncio._get_running_loop())
        asyncio._set_running_loop(self)  # type: ignore[arg-type]

    def __exit__(self, kind: object, error: object, traceback: object) -> None:
        asyncio._set_running_loop(self._outer.pop())
        if isinstance(error, BaseExceptionGroup) and (slips := error.subgroup(Slip)):
            raise slips.exceptions[0] from None  # a `TaskGroup` has wrapped it

    def __deepcopy__(self, memo: object) -> NoLoop:
        return self  # a lock remembers its loop

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith("_") or not self._is_running():
            raise AttributeError(name)
        self._refuse()

    def __hash__(self) -> int:  # to look up the current task
        # Since Python 3.12, logging asks for the task's name, and can do without it.
        is_logging = sys._getframe(1).f_globals.get("__name__") == "logging"
        if is_logging or not self._is_running():
            return id(self)
        self._refuse()

    def _is_running(self) -> bool:
        running: object = asyncio._get_running_loop()
        return running is self

    def _refuse(self) -> NoReturn:
        frame, name = sys._getframe(2), ""
        while frame.f_back and frame.f_code.co_filename.startswith(ASYNCIO):
            variables = dict(frame.f_locals)
            for call in calls_in(variables):
                call.close()  # or Python would warn about it in some later cell
            owner = variables.get("self")
            name = frame.f_code.co_name if owner is None else type(owner).__name__
            frame = frame.f_back
        raise self._refusal(frame.f_code.co_filename, frame.f_lineno, name)


NO_LOOP = NoLoop(
    lambda file, line, name: Slip(f"{line_of(file, line)}: {advice_on(name)}")
)
