"""Notice when the `time` fields of events disagree with the order of the events.

Clients' clocks can be skewed, but the order can be an accident of how a file was
assembled. Only an index says which to trust.
"""

from contextlib import suppress
from datetime import UTC, datetime
from math import inf
from typing import Any, NamedTuple

from .history import shorten

NO_TIME = (None, -1)  # Jepsen writes -1 for an event that has none


class Span(NamedTuple):
    """An operation's positions in the text, and its times by the client's clock."""

    where: str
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
    """Describe a time that `read_time` couldn't read."""
    return (
        f"the time {shorten(repr(value), 40)} can't be read ({where}), so nothing "
        "shows that the events are in order. Write times as unquoted numbers, or "
        "like 2027-01-04T09:00:00+01:00."
    )


def first_disagreement(spans: list[Span]) -> str:
    """Return where the times and the order first differ on what overlaps, or ""."""
    events = sorted(
        [(span.call, True, span) for span in spans]
        + [(span.ret, False, span) for span in spans if span.ret != inf]
    )
    latest_call = latest_ret = -inf
    for _, is_call, span in events:
        if span.call_time < latest_ret if is_call else span.ret_time < latest_call:
            return span.where
        if is_call:
            latest_call = max(latest_call, span.call_time)
        else:
            latest_ret = max(latest_ret, span.ret_time)
    return ""


def depends_on_the_order(where: str) -> str:
    """Say why there is no verdict, and how to get one."""
    return (
        f"{where}: the times disagree with the order of the events, as when logs are "
        "joined end to end, and the verdict may depend on which is right. Sort the "
        "events by time, or remove the times if the order is right"
    )
