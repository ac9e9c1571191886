"""Simulated `time` and `datetime` modules, which solutions import in place of Python's.

The clock stands still unless the grader moves it. `sleep` returns immediately and
advances the clock only for the call that slept, so a replay sees the same times.
"""

import datetime
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from inspect import CO_GENERATOR, currentframe
from types import FrameType, ModuleType
from typing import Self

from .source import entry_frame

EPOCH = 1_700_000_000.0
YEAR = 365 * 86_400


class Clock:
    """The time as a solution sees it."""

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        """Go back to the epoch."""
        self._elapsed: Callable[[], float] = lambda: 0
        self._wall_offset: Callable[[], float] = lambda: 0
        self._slept: dict[FrameType | None, float] = {}
        self._last_call: FrameType | None = None

    @contextmanager
    def following(self, elapsed: Callable[[], float]) -> Iterator[None]:
        """Take the seconds since the epoch from a function of the grader's."""
        previous, self._elapsed = self._elapsed, elapsed
        try:
            yield
        finally:
            self._elapsed = previous

    @contextmanager
    def stepping(self, offset: Callable[[], float]) -> Iterator[None]:
        """Shift the wall clock by some seconds, but not the monotonic clock."""
        previous, self._wall_offset = self._wall_offset, offset
        try:
            yield
        finally:
            self._wall_offset = previous

    def wall(self) -> float:
        """Return the simulated wall clock's time in seconds."""
        return self.now() + self._wall_offset()

    def now(self) -> float:
        """Return the simulated time in seconds."""
        slept = self._slept.get(entry_frame(currentframe()), 0) if self._slept else 0
        return EPOCH + self._elapsed() + slept

    def sleep(self, seconds: float) -> None:
        """Advance the clock for the current call."""
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        call, last = entry_frame(currentframe()), self._last_call
        # A generator may be resumed later; any other earlier call has returned.
        if last and last is not call and not last.f_code.co_flags & CO_GENERATOR:
            del self._slept[last]
        self._last_call = call
        self._slept[call] = self._slept.get(call, 0) + seconds


CLOCK = Clock()


class _DateTime(datetime.datetime):
    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Self:
        return cls.fromtimestamp(CLOCK.wall(), tz)

    @classmethod
    def today(cls) -> Self:
        return cls.now()

    @classmethod
    def utcnow(cls) -> Self:
        return cls.now(datetime.UTC).replace(tzinfo=None)


def _copy_of(module: ModuleType, **replaced: object) -> ModuleType:
    copy = ModuleType(module.__name__)
    vars(copy).update(vars(module), **replaced)
    return copy


# Lambdas, not bound methods: a search that compares a solution's variables must not
# find the clock's internals among them.
_READERS = ("monotonic", "perf_counter")
SIMULATED_MODULES = {
    "time": _copy_of(
        time,
        sleep=lambda seconds: CLOCK.sleep(seconds),
        time=lambda: CLOCK.wall(),
        time_ns=lambda: round(CLOCK.wall() * 1e6) * 1000,
        **{name: lambda: CLOCK.now() for name in _READERS},
        **{f"{name}_ns": lambda: round(CLOCK.now() * 1e6) * 1000 for name in _READERS},
    ),
    "datetime": _copy_of(datetime, datetime=_DateTime),
}
