"""Pair Jepsen's invocations with their completions.

`:ok` means that an operation took effect, and `:fail` that it didn't. After `:info`, or
with no completion at all, it may take effect at any later time, or never.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from math import inf
from typing import Any, NamedTuple, NoReturn

from .clocks import (
    NO_TIME,
    Span,
    Time,
    depends_on_the_order,
    first_disagreement,
    read_time,
    unreadable_time,
)
from .edn import Map
from .events import Record
from .history import HistoryError, Operation, shorten
from .workloads import Histories, check_supported

MISSING = object()


class Event(NamedTuple):
    """One client event. Its position among them serves as its time."""

    where: str
    position: int
    process: str
    kind: str
    name: str
    key: Any
    value: Any
    time: Time | None
    is_indexed: bool

    def reject(self, problem: str) -> NoReturn:
        """Raise a HistoryError that points to this event."""
        raise HistoryError(f"{self.where}: process {shorten(self.process)} {problem}")


Pairs = list[tuple[Event, Event | None]]


class Reading(NamedTuple):
    """The operations by key, and by their times too if those may be the true order."""

    histories: Histories
    warnings: tuple[str, ...] = ()
    by_time: Histories | None = None
    disagreement: str = ""  # where it begins


def read_jepsen(records: Iterable[Record], skipped: Counter[str]) -> Reading:
    """Read the operations, and count in `skipped` what has no effect."""
    doubts: list[str] = []
    pairs = _pairs(_client_events(records, skipped, doubts))
    histories = _histories(pairs, skipped)
    where = first_disagreement(list(_spans(pairs)))
    warning = f"the times disagree with the order of the events ({where}). "
    if all(call.is_indexed for call, _ in pairs):
        doubts += [f"{warning}This verdict follows their :index."] * bool(where)
        return Reading(histories, tuple(doubts))
    if doubts:
        raise HistoryError(doubts[0].rstrip("."))
    if not where:
        return Reading(histories)
    by_time = _histories(_in_time(pairs, where), Counter())
    return Reading(histories, (f"{warning}Both give this verdict.",), by_time, where)


def _in_time(pairs: Pairs, where: str) -> Pairs:
    """Put each event's time, as a rank, in place of its position."""
    times = {event.time for pair in pairs for event in pair if event}
    ranks = {
        time: n for n, time in enumerate(sorted(t for t in times if t is not None))
    }

    def timed(event: Event) -> Event:
        """Only an event that ends an operation without a result needs no time."""
        if event.time is not None:
            return event._replace(position=ranks[event.time])
        if event.kind in ("invoke", "ok"):
            raise HistoryError(depends_on_the_order(where))
        return event

    return [(timed(call), end and timed(end)) for call, end in pairs]


def _histories(pairs: Pairs, skipped: Counter[str]) -> Histories:
    independent = _has_independent_keys([call for call, _ in pairs])
    histories: Histories = {}
    for call, end in pairs:
        if end and end.kind == "fail":
            skipped["failed operation"] += 1
            continue
        key, value = _key_and_value(call, independent)
        args = _arguments(call, key, value)
        result = ret = None
        if end and end.kind == "ok":
            result, ret = _result(end, key, value, independent), end.position
        operation = Operation(call.process, call.name, args, result, call.position, ret)
        histories.setdefault(key, []).append(operation)
    if None in histories and len(histories) > 1:
        keyless = next(call for call, _ in pairs if call.key is None)
        keyless.reject("gives no key, but other operations do")
    return histories


def _spans(pairs: Pairs) -> Iterator[Span]:
    for call, end in pairs:
        if call.time is None or (end and end.kind == "fail"):
            continue
        ret: float = inf
        ret_time: Time = inf
        if end and end.kind == "ok" and end.time is not None:
            ret, ret_time = end.position, end.time
        yield Span(call.where, call.position, ret, call.time, ret_time)


def _time(where: str, value: Any, doubts: list[str]) -> Time | None:
    """Read a time, and note the first one that is unreadable."""
    time = read_time(value)
    if time is None and value not in NO_TIME and not doubts:
        doubts.append(unreadable_time(where, value))
    return time


def _client_events(
    records: Iterable[Record], skipped: Counter[str], doubts: list[str]
) -> Iterator[Event]:
    position, last_index = 0, -1
    for where, record in records:
        fields = _fields(where, record)
        process, kind = _name(fields["process"]), _name(fields["type"])
        name = _name(str(fields["f"]).strip()).lower()
        if process == "nemesis":
            skipped["nemesis event"] += 1
            continue
        check_supported(name, where, prefix=":")
        value = fields.get("value", MISSING)
        key, time = fields.get("key"), _time(where, fields.get("time"), doubts)
        index = fields.get("index")
        index = index if isinstance(index, int) else -1  # Jepsen's "not indexed"
        event = Event(
            where, position, process, kind, name, key, value, time, index >= 0
        )
        if kind not in ("invoke", "ok", "fail", "info"):
            event.reject(f"has type {shorten(kind)}; expected invoke, ok, fail or info")
        if event.is_indexed:
            if index <= last_index:
                event.reject(f"has index {index} after {last_index}; sort the events")
            last_index = index
        position += 1
        yield event


def _fields(where: str, record: Any) -> dict[str, Any]:
    if not isinstance(record, Map):
        raise HistoryError(f"{where}: expected an event, found {shorten(repr(record))}")
    fields = {_name(key): value for key, value in record}
    for required in ("process", "type", "f"):
        if fields.get(required) is None:
            raise HistoryError(
                f"{where}: the event has no {required!r}; "
                "an EDN or JSON event needs process, type, f and value"
            )
    return fields


def _name(value: Any) -> str:
    return str(value).removeprefix(":")


def _pairs(events: Iterable[Event]) -> Pairs:
    pairs: Pairs = []
    running: dict[str, int] = {}
    for event in events:
        place = running.pop(event.process, None)
        if place is None:
            if event.kind != "invoke":
                event.reject(f"completes a {event.name} that it never invoked")
            running[event.process] = len(pairs)
            pairs.append((event, None))
            continue
        call, _ = pairs[place]
        if event.kind == "invoke" or event.name != call.name:
            event.reject(f"hasn't completed its {call.name} from {call.where}")
        pairs[place] = call, event
    return pairs


def _is_pair(value: Any) -> bool:
    return isinstance(value, tuple) and len(value) == 2


def _has_independent_keys(calls: list[Event]) -> bool:
    """Return whether values are [key value] pairs, as `jepsen.independent` writes them.

    A write of [1 2] could also store a vector, so the reads decide if there are any.
    """
    if any(call.key is not None for call in calls):
        return False
    if reads := [call for call in calls if call.name in ("read", "get")]:
        return any(_is_pair(read.value) for read in reads)
    return all(
        _is_pair(call.value) and (call.name != "cas" or _is_pair(call.value[1]))
        for call in calls
    )


def _key_and_value(event: Event, independent: bool) -> tuple[Any, Any]:
    if not independent:
        return event.key, event.value
    if not _is_pair(event.value):
        event.reject("needs a [key value] pair, like the rest of this history")
    key, value = event.value
    return key, value


def _arguments(call: Event, key: Any, value: Any) -> tuple[Any, ...]:
    if call.name in ("read", "get"):
        return () if call.name == "read" else (key,)
    if value is MISSING:
        call.reject(f"invokes {call.name} without a value")
    if call.name != "cas":
        return (value,) if call.name == "write" else (key, value)
    if not _is_pair(value):
        call.reject("invokes cas without an [old new] pair")
    return tuple(value)


def _result(end: Event, key: Any, argument: Any, independent: bool) -> Any:
    is_read = end.name in ("read", "get")
    if is_read and end.value is MISSING:
        end.reject(f"completes a {end.name} without a value")
    if is_read or end.value not in (None, MISSING):
        end_key, value = _key_and_value(end, independent)
        if end_key not in (None, key) or not (is_read or value == argument):
            end.reject(f"completes its {end.name} with a different key or value")
        if is_read:
            return value
    return True if end.name == "cas" else None
