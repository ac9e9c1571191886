"""Notice when the `time` fields of events disagree with the order of the events.

Clients' clocks can be skewed, but the order can be an accident of how a file was
assembled. Only an index says which to trust.
"""

import re
from contextlib import suppress
from datetime import UTC, datetime
from decimal import MAX_PREC, Context, Decimal, InvalidOperation
from math import inf
from typing import Any, NamedTuple

from .edn import Real
from .history import shorten

Time = float | Decimal
NO_TIME = (None, -1)  # Jepsen writes -1 for an event that has none
TIME_OF_DAY = re.compile(r"\d[T ]\d|:")  # digits alone could pass for a date
FRACTION = re.compile(r"[.,](\d+)")
EXACT = Context(MAX_PREC)


class Span(NamedTuple):
    """An operation's positions in the text, and its times by the client's clock."""

    where: str
    call: int
    ret: float  # infinite if it never returned
    call_time: Time
    ret_time: Time


def read_time(value: Any) -> Time | None:
    """Return a number that sorts as a number or a timestamp does, or else None.

    A float has about 16 digits, and a time in nanoseconds has 19.

    >>> read_time("20270104T090000,000000001Z")
    Decimal('1799053200.000000001')
    """
    with suppress(ValueError, InvalidOperation):
        if isinstance(value, str) and TIME_OF_DAY.search(value):
            time = datetime.fromisoformat(value.replace(" +", "+").replace(" -", "-"))
            time = time.replace(microsecond=0, tzinfo=time.tzinfo or UTC)
            fraction = found[1] if (found := FRACTION.search(value)) else 0
            return EXACT.add(int(time.timestamp()), Decimal(f".{fraction}"))
        if isinstance(value, int | float) and value >= 0:
            return Decimal(value.digits) if isinstance(value, Real) else value
    return None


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
    latest_call: Time = -inf
    latest_ret: Time = -inf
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
