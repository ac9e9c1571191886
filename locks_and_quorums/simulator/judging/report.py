"""Check a history given as text, and return the verdict as a value."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from math import isfinite
from typing import Any, Literal

from .clocks import depends_on_the_order
from .edn import Boolean, LongInteger, Map
from .history import HistoryError, Operation, in_order, shorten
from .linearizability import check_parts
from .pasted import ParsedHistory, parse_history
from .reason import counterexample
from .verdict import Verdict
from .workloads import Histories, choose_model

Status = Literal["linearizable", "not linearizable", "undecided", "bad input"]
EXCERPT = 12  # operations


@dataclass(frozen=True)
class HistoryReport:
    """The verdict on a history. It is truthy only if the history is linearizable.

    >>> check_history("ann: add(1) [0, 10]").as_data()["status"]
    'bad input'
    """

    status: Status
    message: str
    operations: int = 0  # how many were checked
    keys: int = 0
    skipped: Mapping[str, int] = field(default_factory=dict)
    key: Any = None  # the key that the fields below are about
    violation: Operation | None = None  # the first that no valid order gets past
    excerpt: tuple[Operation, ...] = ()  # the operations worth looking at
    is_counterexample: bool = False  # does the excerpt alone prove the violation?
    order: tuple[Operation, ...] = ()  # of the excerpt, as far as it is valid
    warnings: tuple[str, ...] = ()  # reasons to doubt the verdict; also in the message

    def __bool__(self) -> bool:
        return self.status == "linearizable"

    def __repr__(self) -> str:
        return self.message

    def as_data(self) -> dict[str, Any]:
        """Return the fields as plain data for `json.dumps`."""
        return {name: _plain(value) for name, value in vars(self).items()}


def check_history(
    text: str | bytes, initial: Any = None, *, limit: int | None = None
) -> HistoryReport:
    """Check a register or key-value history for linearizability.

    The text can be in the course's notation, or hold Jepsen's events as EDN, JSON,
    JSON Lines or log lines. Every key starts at `initial`, and `limit` is that of
    `check_linearizable`. Text that can't be checked gets the status "bad input".

    >>> check_history('''ann: write(1) [0, 10]
    ...                  bob: read() -> None [20, 30]''')
    Not linearizable: no valid order explains bob's read() → None.
    """
    try:
        return check_parsed(parse_history(text, initial), limit=limit)
    except HistoryError as error:
        return HistoryReport("bad input", f"Bad input: {shorten(str(error), 360)}")


def check_parsed(parsed: ParsedHistory, *, limit: int | None = None) -> HistoryReport:
    """Check and explain a parsed history. Raise HistoryError if it is malformed."""
    keys, parts = list(parsed.histories), _parts(parsed.histories, parsed.initial)
    verdict, place = check_parts(parts, limit)
    if parsed.by_time and verdict.ok is not None:
        _require_the_same_by_time(parsed, verdict, limit)
    count = sum(len(history) for history, _ in parts)
    report = HistoryReport(
        "linearizable", "Linearizable.", count, len(keys), dict(parsed.skipped)
    )
    if parts:
        history, model = parts[place]
        report = replace(report, key=keys[place], excerpt=tuple(history[:EXCERPT]))
        shown = set(map(id, report.excerpt))
        report = replace(
            report, order=tuple(o for o in verdict.order if id(o) in shown)
        )
    else:
        report = replace(report, message="Linearizable, but every operation failed.")
    if verdict.stuck is not None:
        report = _explain(report, history, model, verdict.stuck)
    elif verdict.ok is None:
        message = (
            "Undecided: the search hit its limit. Raise it, or check a shorter run."
        )
        report = replace(report, status="undecided", message=message, order=())
    warnings = () if verdict.ok is None else parsed.warnings
    notes = "".join(f" Warning: {warning}" for warning in warnings)
    message = report.message + notes + _note(report.skipped)
    return replace(report, message=message, warnings=warnings)


def _parts(histories: Histories, initial: Any) -> list[tuple[list[Operation], Any]]:
    # A client can't overlap with itself, not even on different keys.
    in_order(op for ops in histories.values() for op in ops)
    return [choose_model(in_order(ops), initial) for ops in histories.values()]


def _require_the_same_by_time(
    parsed: ParsedHistory, verdict: Verdict, limit: int | None
) -> None:
    with suppress(HistoryError):  # a client's own clock went backward
        other, _ = check_parts(_parts(parsed.by_time or {}, parsed.initial), limit)
        if other.ok == verdict.ok:
            return
    raise HistoryError(depends_on_the_order(parsed.disagreement))


def _explain(
    report: HistoryReport, history: list[Operation], model: Any, stuck: Operation
) -> HistoryReport:
    is_counterexample = True
    if len(history) > EXCERPT:
        if found := counterexample(history, model, stuck):
            order = check_parts([(found, model)], None)[0].order
        else:
            found = history[: history.index(stuck) + 1][-EXCERPT:]
            order, is_counterexample = [], False
        report = replace(report, excerpt=tuple(found), order=tuple(order))
    client = shorten(str(stuck.client))
    who = f"process {client}" if client.isdigit() else client
    where = "" if report.key is None else f" on key {shorten(str(report.key))}"
    what = f"{who}'s {shorten(stuck.words())}{where}"
    return replace(
        report,
        status="not linearizable",
        message=f"Not linearizable: no valid order explains {what}.",
        violation=stuck,
        is_counterexample=is_counterexample,
    )


def _note(skipped: Mapping[str, int]) -> str:
    counts = [f"{n:,} {what}{'s' * (n != 1)}" for what, n in sorted(skipped.items())]
    return f" Left out: {', '.join(counts)}." if counts else ""


def _plain(value: Any) -> Any:
    if isinstance(value, Operation):
        value = {name: getattr(value, name) for name in value.__match_args__}
    if isinstance(value, Map):
        value = dict(sorted(value, key=repr))
    if isinstance(value, Mapping):
        return {str(key): _plain(item) for key, item in value.items()}
    if isinstance(value, tuple | frozenset):
        items = value if isinstance(value, tuple) else sorted(value, key=repr)
        return [_plain(item) for item in items]
    if isinstance(value, Boolean):
        return value.value
    if isinstance(value, LongInteger):
        return repr(value)
    is_number = isinstance(value, float) and isfinite(value)
    return value if is_number or isinstance(value, int | None) else str(value)
