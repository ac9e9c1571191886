"""A database's logical clock, which moves only to moments that can change a result."""

from collections.abc import Iterable, Iterator
from datetime import MAXYEAR, MINYEAR, UTC, datetime, timedelta
from typing import Any, NamedTuple

from ..errors import PostgresError, Rejected
from .sql_statements import Named, Statement
from .sql_syntax import AGGREGATES, CLOCKS, COMPARISONS
from .sql_tables import Expression, Table, convert
from .sql_types import GENERATED
from .sql_values import LEAVES, Scope, Times, contains, evaluate, walk

START = datetime(2025, 1, 1, 12, tzinfo=UTC)
TICK = timedelta(milliseconds=1)  # between two readings of the clock
INSTANT = timedelta(microseconds=1)
LOGICAL_TIME = (
    "The database's clock passes a deadline only with the `expiry` fault, and only if "
    "it follows from the timestamps and intervals in the tables or the SQL."
)


class Deadlines(NamedTuple):
    """What statements compare times with."""

    moments: frozenset[datetime] = frozenset()
    intervals: frozenset[timedelta] = frozenset()
    formulas: frozenset[tuple[str, Expression]] = frozenset()  # for a table's rows

    def after(
        self, now: datetime, rows: Iterable[tuple[Table, tuple[Any, ...]]]
    ) -> datetime | None:
        """Return the instant after the nearest deadline that hasn't passed."""
        stored = _split(value for row in rows for value in self._values(*row))
        intervals = {timedelta(0), *self.intervals, *stored.intervals}
        moments = self.moments | stored.moments
        times = {
            moment + side * interval
            for moment in moments
            if MINYEAR < moment.year < MAXYEAR  # those stand for "never"
            for interval in intervals
            for side in (1, -1)
        }
        ahead = [time for time in times if time >= now]
        return min(ahead) + INSTANT if ahead else None

    def _values(self, table: Table, values: tuple[Any, ...]) -> Iterator[Any]:
        yield from values
        for name, formula in self.formulas:
            if name == table.name:
                yield _solved(formula, dict(zip(table.types, values, strict=True)))


def name_deadline(now: datetime, rows: Iterable[tuple[Table, tuple[Any, ...]]]) -> str:
    """Return the column whose time has just passed, or else the time itself."""
    columns = {
        f"{table.name}.{column}"
        for table, values in rows
        for column, value in zip(table.types, values, strict=True)
        if isinstance(value, datetime)
        and convert(value, "timestamptz") == now - INSTANT
    }
    return " and ".join(sorted(columns)) or f"{now:%Y-%m-%d %H:%M:%S}"


def deadlines(statements: Iterable[Statement]) -> Deadlines:
    """Collect the terms of comparisons with the clock, and of outputs."""
    found, formulas = [], set()
    for statement in statements:
        for each in _timed(statement):
            found += _constants(each)
            for formula in _formulas(each):
                if contains(formula, {"column"}):
                    formulas.add((statement.table.name, formula))
                else:
                    found.append(_solved(formula, {}))
    return _split(found)._replace(formulas=frozenset(formulas))


def _timed(statement: Statement) -> Iterator[Expression]:
    parts = [part for each in statement.expressions() for part in walk(each)]
    compared = [part for part in parts if part[0] in COMPARISONS]
    fields = [field for part in parts if part[0] == "row" for field in part[1:]]
    for each in [*compared, *fields, *(value for _, value in statement.output)]:
        for new_row in statement.rows or [()]:
            if contains(filled := _with_excluded(each, new_row), CLOCKS):
                yield filled


def _with_excluded(expression: Expression, new_row: Named) -> Expression:
    if expression[:2] == ("column", "excluded"):
        return dict(new_row)[expression[2]]
    if expression[0] in LEAVES:
        return expression
    return expression[0], *(_with_excluded(part, new_row) for part in expression[1:])


def _constants(expression: Any) -> list[Any]:
    if not contains(expression, {"column", *AGGREGATES, *GENERATED, *CLOCKS}):
        return [evaluate(expression, Scope())]
    parts = expression[1:] if expression[0] != "column" else ()
    return [constant for part in parts for constant in _constants(part)]


def _formulas(expression: Expression) -> Iterator[Expression]:
    """Yield the largest terms that are computed from a row or the clock."""
    if expression[0] in (*LEAVES, *CLOCKS) or not contains(
        expression, {"column", *CLOCKS}
    ):
        return
    # A time that is passed in may come from the clock, so there is no end to those.
    if expression[0] in COMPARISONS or any(
        part[0] in AGGREGATES | GENERATED or isinstance(part[-1], datetime)
        for part in walk(expression)
    ):
        for part in expression[1:]:
            yield from _formulas(part)
    else:
        yield expression


def _solved(formula: Expression, row: dict[str, Any]) -> Any:
    """Return a term's value, its distance from the clock, or when it is zero."""
    try:
        first, later = (
            evaluate(formula, Scope(Times(now, now, now), row))
            for now in (START, START + TICK)
        )
    except Rejected, PostgresError, OverflowError:  # the statement will report it
        return None
    if first == later:
        return first
    if isinstance(first, datetime):
        return convert(first, "timestamptz") - START
    if isinstance(first, timedelta) and later is not None:
        return START - first if later > first else START + first
    return None


def _split(values: Iterable[Any]) -> Deadlines:
    values = list(values)
    return Deadlines(
        frozenset(convert(x, "timestamptz") for x in values if isinstance(x, datetime)),
        frozenset(abs(x) for x in values if isinstance(x, timedelta)),
    )
