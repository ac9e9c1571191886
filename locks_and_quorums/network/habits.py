"""Find the real clock in a model, which doesn't advance with simulated time."""

import re
import time
from collections.abc import Iterable, Iterator
from types import FrameType

from .calls import is_a_library
from .mentions import Line, lines_in, mentions
from .slips import Slip

CLOCKS = [
    getattr(time, f"{name}{unit}")
    for name in ("time", "monotonic", "perf_counter")
    for unit in ("", "_ns")
]
CALENDARS = ("datetime.now", "datetime.utcnow", "datetime.today")
COMPARISONS = {"<", ">"}
LOGGER = re.compile(r"(\w*_|get)?log(ger|ging)?", re.IGNORECASE)
LOG_LEVELS = {"debug", "info", "warning", "error", "exception", "critical"}
ADVICE = (
    "the real clock doesn't advance with simulated time. Use `now()` from "
    "locks_and_quorums.network."
)


def _is_a_clock(value: object) -> bool:
    if not callable(value):
        return False
    is_calendar = getattr(value, "__qualname__", "") in CALENDARS
    return is_calendar or any(value is each for each in CLOCKS)


def refuse_real_time(roots: Iterable[object]) -> list[Line]:
    """Raise if some code sleeps in real time, or measures time on the real clock.

    A timestamp that is only stored, printed or compared with another does no harm.
    Returns the code's lines.
    """
    lines, clocks = [], []
    for line, values in mentions(roots):
        if any(each is time.sleep for each in values):
            raise Slip(
                f"{line}: `time.sleep` lets no simulated time pass. Write "
                "`await sleep(...)`, with `sleep` from locks_and_quorums.network."
            )
        lines.append(line)
        clocks += [line] * any(map(_is_a_clock, values))
    for clock, _ in _measurements(clocks, lines):
        raise Slip(f"{clock}: {ADVICE}")
    return lines


class RealClock:
    """Watches a model's calls, which also finds a clock that was passed in."""

    def __init__(self) -> None:
        self.readings: dict[Line, None] = {}
        self._callers: set[tuple[object, ...]] = set()

    def notice(self, frame: FrameType, function: object) -> bool:
        """Note a call if it reads the real clock, and say whether it does."""
        if not _is_a_clock(function):
            return False
        back = frame.f_back or frame
        caller = frame.f_code, frame.f_lasti, back.f_code, back.f_lasti
        if caller not in self._callers:
            self._callers.add(caller)
            self.readings |= dict.fromkeys(_receivers(frame))
        return True

    def deciding_line(self, model: list[Line]) -> str:
        """Return a line that has decided something by it, as a lease does."""
        if not self.readings:
            return ""
        lines = dict.fromkeys(model)
        lines |= dict.fromkeys(x for each in self.readings for x in lines_in(each.code))
        found = _measurements(reversed(self.readings), lines)
        return next((str(clock) for clock, used in found if used & COMPARISONS), "")


def _receivers(frame: FrameType | None) -> Iterator[Line]:
    """Yield the model's line that is running, and those to which it returns a value."""
    while frame and not is_a_library(frame):
        code, number = frame.f_code, frame.f_lineno
        here = [x for x in lines_in(code) if x.code == code and x.number == number]
        yield from here
        frame = frame.f_back if any(code.co_name in x.writes for x in here) else None


def is_printing(frame: FrameType) -> bool:
    """Say whether some code is only wording a remark, a log's line or an error."""
    return any(
        line.number <= frame.f_lineno <= line.last
        and not line.awaits
        and (_only_prints(line) or line.raises)
        for line in lines_in(frame.f_code)
    )


def _only_prints(line: Line) -> bool:
    callee = line.paths[0] if line.paths else [""]
    is_own = callee == ["self", "note"]
    return (
        callee[-1] in {"print", "note", *LOG_LEVELS} and _is_output(line) and not is_own
    )


def _is_output(line: Line) -> bool:
    """Recognize a logger by its method too, because `log` may be a replicated log."""
    is_logged = line.reads & LOG_LEVELS and any(map(LOGGER.fullmatch, line.reads))
    return bool(is_logged or line.reads & {"print", "note"})


def _measurements(
    clocks: Iterable[Line], lines: Iterable[Line]
) -> Iterator[tuple[Line, set[str]]]:
    """Yield each reading that is more than a timestamp, with the operators it meets."""
    unprinted = [each for each in lines if not _is_output(each)]
    for clock in (each for each in clocks if each in unprinted):
        used = {o for line in _lines_fed_by(clock, unprinted) for o in line.operators}
        if clock.operators & COMPARISONS or used & {"+", "-"}:
            yield clock, used


def _lines_fed_by(source: Line, lines: list[Line]) -> list[Line]:
    """Follow a value through assignments, returns and arguments, by name."""
    fed = [source]
    for line in fed:
        names = set(line.writes)
        for code in (each.code for each in lines if each.code.co_name in line.reads):
            names.update(code.co_varnames[: code.co_argcount + code.co_kwonlyargcount])
        names.discard("self")
        fed += [each for each in lines if each.reads & names and each not in fed]
    return fed
