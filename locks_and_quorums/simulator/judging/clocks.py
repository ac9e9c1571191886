"""Notice when the `time` fields of events disagree with the order of the events.

The order decides the verdict, because clients' clocks can be skewed. But a history
whose order is an accident of how its file was assembled would get a wrong one.
"""

from contextlib import suppress
from datetime import UTC, datetime
from itertools import groupby
from math import inf
from typing import Any, NamedTuple

from .history import HistoryError, shorten

NO_TIME = (None, -1)  # Jepsen writes -1 for an event that has none


class Span(NamedTuple):
    """An operation's positions in the text, and its times by the client's clock."""

    where: str
    process: str
    call: int
    ret: float  # infinite if it never returned
    call_time: float
    ret_time: float


def read_time(value: Any) -> float | None:
    """Return a number that sorts as a number or a timestamp does, or else None."""
    if isinstance(value, str) and ":" in value:  # digits alone could pass for a date
        with suppress(ValueError):
            time = datetime.fromisoformat(value.replace(" +", "+").replace(" -", "-"))
            return time.replace(tzinfo=time.tzinfo or UTC).timestamp()
    return value if isinstance(value, int | float) and value >= 0 else None


def unreadable_time(where: str, value: Any) -> str:
    """Return the warning for a time that `read_time` couldn't read."""
    return (
        f"the time {shorten(repr(value), 40)} can't be read ({where}), so nothing "
        "checked that the events are in order. Write times as unquoted numbers, or "
        "like 2027-01-04T09:00:00+01:00."
    )


def compare_clocks(spans: list[Span], is_indexed: bool) -> list[str]:
    """Return warnings, or raise HistoryError for client logs joined end to end."""
    events = sorted(
        [(span.call, True, span) for span in spans]
        + [(span.ret, False, span) for span in spans if span.ret != inf]
    )
    # The latest times among the operations that have begun, and those that have ended.
    any_call = ended_call = ended_ret = -inf
    first_doubt = reversed_span = None
    for _, is_call, span in events:
        if is_call:
            any_call = max(any_call, span.call_time)
            disagrees = span.call_time < ended_ret
            if span.ret_time < ended_call:
                reversed_span = reversed_span or span
        else:
            ended_call = max(ended_call, span.call_time)
            ended_ret = max(ended_ret, span.ret_time)
            disagrees = span.ret_time < any_call
        if disagrees:
            first_doubt = first_doubt or span
    runs = [process for process, _ in groupby(span.process for *_, span in events)]
    if reversed_span and not is_indexed and len(runs) == len(set(runs)):
        raise HistoryError(
            f"{reversed_span.where}: by its time, this operation ended before an "
            "earlier one in the file began, as if the clients' logs were joined end to "
            "end; sort the events by time, or remove the times if the order is right"
        )
    if first_doubt is None:
        return []
    return [
        f"the times disagree with the order of the events ({first_doubt.where}). "
        "This verdict follows the order, so sort by time if the clocks are right."
    ]
