"""Summarize a sample's rows without pandas, so that a cell can do it in the page."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from math import ceil, floor, fsum, isfinite, isnan, log10, sqrt
from typing import Any, NamedTuple

from locks_and_quorums.simulator.naming import as_text

from .tables import PlainTable, table

Row = Mapping[str, Any]
FEWEST_FOR_P99 = 100
ROUNDED = "Figures are rounded to about their margin of error."
UNSEEN = "0% means only that no run showed it."


class Estimate(NamedTuple):
    """A statistic, and about two standard errors of it."""

    value: float
    margin: float

    def __str__(self) -> str:
        """Round to the 1 or 5, times a power of ten, that is nearest to the margin.

        >>> print(Estimate(36.2, 3), Estimate(0.2, 0.4), Estimate(2 / 3, 0))
        35 <0.5 0.667
        """
        if not self.value or not isfinite(self.value):
            return as_text(self.value)
        step = self.step
        decimals = max(0, -floor(log10(step)))
        # A rare event that did happen mustn't read as one that didn't.
        if not (rounded := round(self.value / step) * step) and self.value > 0:
            return f"<{step:,.{decimals}f}"
        text = f"{rounded:z,.{decimals}f}"
        return text.rstrip("0").rstrip(".") if decimals else text

    def with_a_digit(self) -> Estimate:
        """Keep the first digit, or a long tail would turn 20 into "<100"."""
        if not self.value or not isfinite(self.value):
            return self
        first = 10.0 ** floor(log10(abs(self.value)))
        return Estimate(self.value, min(self.margin, first))

    @property
    def step(self) -> float:
        """The unit to round to. It's finer than 1 only to give a few digits."""
        digits = 2 if self.margin else 3
        finest = min(1.0, 10.0 ** (floor(log10(abs(self.value))) + 1 - digits))
        if self.margin <= finest or not isfinite(self.margin):
            return finest
        power = 10.0 ** floor(log10(self.margin))
        steps = power, 5 * power, 10 * power
        return min(steps, key=lambda step: abs(log10(step / self.margin)))


def summarize(
    rows: Iterable[Row],
    caption: str = "",
    *,
    by: Sequence[str] = (),
    mean: Sequence[str] = (),
    p99: Sequence[str] = (),
) -> PlainTable:
    """Return a table with bars, which has a row for each setting of the columns `by`.

    It shows the mean of each column in `mean`, as a percentage if that holds True and
    False, and the 99th percentile of each in `p99`. A run is left out of a column that
    it lacks, or has None in. The rounding assumes that the runs are independent.

    >>> rows = [{"w": 1, "stale": n % 3 == 0, "ms": 2} for n in range(900)]
    >>> print(summarize(rows, by=["w"], mean=["stale"], p99=["ms"]))
    w | stale | p99 ms
    1 | 35% | 2
    900 runs at each setting. Figures are rounded to about their margin of error.
    """
    rows = list(rows)
    by, mean, p99 = (_columns(names, rows) for names in (by, mean, p99))
    if not mean and not p99:
        raise ValueError('name a column to summarize, as in `mean=["stale"]`')
    groups: dict[str, list[Row]] = {}
    for row in rows:
        groups.setdefault(repr([row.get(name) for name in by]), []).append(row)
    shares = [name for name in mean if _holds_booleans(name, rows)]
    figures: list[tuple[str, str, Callable[[list[float]], str]]] = [
        *((name, name, _share if name in shares else _mean) for name in mean),
        *((f"p99 {name}", name, _p99) for name in p99),
    ]
    summary = [
        {name: group[0].get(name) for name in by}
        | {
            heading: statistic(values) if (values := _values(name, group)) else ""
            for heading, name, statistic in figures
        }
        for group in groups.values()
    ]
    sizes = {len(group) for group in groups.values()}
    has_zero = any(row[name] == "0%" for row in summary for name in shares)
    notes = [_count(sizes, bool(by)), ROUNDED, *[UNSEEN] * has_zero]
    sentences = [*filter(None, [caption]), *(notes if max(sizes) > 1 else [])]
    shown = table(summary, " ".join(sentences), bars=[each[0] for each in figures])
    shown.small_print = tuple(sentences[1:])
    shown.full_bars = {
        name: 100 if name in shares else shown.largest([name]) for name in shown.bars
    }
    return shown


def _columns(names: Sequence[str], rows: list[Row]) -> list[str]:
    if not rows or not all(isinstance(row, Mapping) for row in rows):
        raise TypeError("`summarize` takes a list of dicts, such as `sample` returns")
    names = [names] if isinstance(names, str) else list(names)
    for name in names:
        if not any(name in row for row in rows):
            known = list(dict.fromkeys(key for row in rows for key in row))
            raise ValueError(f"no row has a column {name!r}. The columns are {known}")
    return names


def _holds_booleans(name: str, rows: list[Row]) -> bool:
    kinds = {type(row[name]).__name__ for row in rows if row.get(name) is not None}
    return kinds == {"bool"}  # by name, to include NumPy's


def _values(name: str, rows: list[Row]) -> list[float]:
    values = [row[name] for row in rows if row.get(name) is not None]
    for value in values:
        if not hasattr(value, "__float__"):
            raise TypeError(
                f"the column {name!r} holds {value!r}, but only numbers, True and "
                "False can be summarized"
            )
    return [float(value) for value in values if not isnan(value)]


def _count(sizes: set[int], has_settings: bool) -> str:
    count = " to ".join(f"{size:,}" for size in sorted({min(sizes), max(sizes)}))
    return f"{count} runs{' at each setting' * has_settings}."


def _average(values: list[float]) -> Estimate:
    count = len(values)
    average = sum(values) / count
    if min(values) == max(values):  # or rounding errors would look like a spread
        return Estimate(values[0], 0)
    squares = fsum((value - average) ** 2 for value in values)
    return Estimate(average, 2 * sqrt(squares / max(count - 1, 1) / count))


def _mean(values: list[float]) -> str:
    return str(_average(values).with_a_digit())


def _share(values: list[float]) -> str:
    percent = _average([100 * value for value in values])
    if str(percent) == "100" and percent.value < 100:
        return f">{as_text(100 - percent.step)}%"
    return f"{percent}%"


def _p99(values: list[float]) -> str:
    if (count := len(values)) < FEWEST_FOR_P99:
        raise ValueError(
            f"a 99th percentile needs at least {FEWEST_FOR_P99} runs at each setting, "
            f"but one has {count}"
        )
    ranked = sorted(values)
    place = ceil(0.99 * count) - 1
    spread = round(sqrt(count * 0.99 * 0.01))  # a standard error, in places
    margin = ranked[min(place + spread, count - 1)] - ranked[place - spread]
    return str(Estimate(ranked[place], margin).with_a_digit())
