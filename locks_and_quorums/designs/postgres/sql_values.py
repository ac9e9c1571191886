"""Evaluate expressions, with SQL's three-valued logic."""

import operator
from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from .sql_syntax import AGGREGATES, CLOCKS, POSITIONS, TRANSACTION_CLOCKS
from .sql_tables import Expression, convert

LEAVES = ("value", "column", "parameter")


class Times(NamedTuple):
    """When the transaction and the statement began, and what time it is."""

    transaction: datetime
    statement: datetime
    clock: datetime


class Scope(NamedTuple):
    """What an expression can refer to."""

    times: Any = None
    row: Any = None
    excluded: Any = None
    group: Sequence[Any] = ()
    position: int = 0


def _any(values: list[Any]) -> bool | None:
    return True if True in values else None if None in values else False


def _not(value: Any) -> bool | None:
    return None if value is None else not value


def _in(left: Any, items: Any) -> bool | None:
    return _any([None if None in (left, item) else left == item for item in items])


def _case(values: list[Any]) -> Any:
    branches = zip(values[:-1:2], values[1::2], strict=True)
    return next((result for holds, result in branches if holds), values[-1])


def _known(values: list[Any]) -> list[Any]:
    return [value for value in values if value is not None]


STRICT: dict[str, Callable[..., Any]] = {
    "=": operator.eq,
    "<>": operator.ne,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "||": operator.add,
    "cast": convert,
    "hashtext": lambda text: ("hash", text),  # so different texts never collide
    "hashtextextended": lambda text, seed: ("hash", text, seed),
}
OTHERS: dict[str, Callable[[list[Any]], Any]] = {
    "or": _any,
    "and": lambda values: _not(_any([*map(_not, values)])),
    "make_interval": lambda values: values[0],
    "not": lambda values: _not(values[0]),
    "is null": lambda values: values[0] is None,
    "not distinct": lambda values: values[0] == values[1],
    "nullif": lambda values: None if values[0] == values[1] else values[0],
    "in": lambda values: _in(values[0], values[1:]),
    "any": lambda values: None if values[1] is None else _in(*values),
    "case": _case,
    "row": tuple,
    "coalesce": lambda values: next(iter(_known(values)), None),
    "count": lambda values: len(_known(values)),
    "sum": lambda values: sum(_known(values)) if _known(values) else None,
    "max": lambda values: max(_known(values), default=None),
    "min": lambda values: min(_known(values), default=None),
}
OTHERS |= {"greatest": OTHERS["max"], "least": OTHERS["min"]}


def evaluate(expression: Expression, scope: Scope) -> Any:
    """Return a bound expression's value; None is NULL."""
    sign, *parts = expression
    if sign == "value":
        return parts[0]
    if sign == "column":
        return (scope.excluded if parts[0] == "excluded" else scope.row)[parts[1]]
    if sign in POSITIONS:
        return scope.position
    if sign in CLOCKS:
        if sign in TRANSACTION_CLOCKS:
            return scope.times.transaction
        return scope.times.clock if sign == "clock_timestamp" else scope.times.statement
    if sign in AGGREGATES:
        values = [evaluate(parts[0], scope._replace(row=row)) for row in scope.group]
    else:
        values = [evaluate(part, scope) for part in parts]
    if sign in STRICT:
        return None if None in values else STRICT[sign](*values)
    return OTHERS[sign](values)


def walk(expression: Expression, outside: Collection[str] = ()) -> Iterator[Expression]:
    """Yield an expression and its parts, other than those within one of `outside`."""
    yield expression
    if expression[0] not in LEAVES and expression[0] not in outside:
        for part in expression[1:]:
            yield from walk(part, outside)


def contains(
    expression: Expression, signs: Collection[str], outside: Collection[str] = ()
) -> bool:
    """Say whether one of `signs` occurs, other than within one of `outside`."""
    return any(part[0] in signs for part in walk(expression, outside))
