"""Summarize a sample's rows without pandas, so that a cell can do it in the page."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from math import isnan
from typing import Any

from . import estimates
from .tables import PlainTable, table

Row = Mapping[str, Any]
ROUNDED = "Figures are rounded to about their margin of error."
UNSEEN = "0% means only that no run showed it."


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
        *(
            (name, name, estimates.share if name in shares else estimates.mean)
            for name in mean
        ),
        *((f"p99 {name}", name, estimates.p99) for name in p99),
    ]
    summary = [
        {name: _label(group[0].get(name)) for name in by}
        | {
            heading: statistic(values) if (values := _values(name, group)) else ""
            for heading, name, statistic in figures
        }
        for group in groups.values()
    ]
    has_zero = any(row[name] == "0%" for row in summary for name in shares)
    notes = _notes([*groups.values()], [*mean, *p99], bool(by)) + [UNSEEN] * has_zero
    sentences = [*filter(None, [caption]), *(notes if len(rows) > len(groups) else [])]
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


def _label(setting: object) -> object:
    """Keep a small setting, such as a loss of 0.0001, from being shown as 0."""
    return f"{setting:.10g}" if isinstance(setting, float) else setting


def _notes(
    groups: list[list[Row]], columns: list[str], has_settings: bool
) -> list[str]:
    """Say how many runs the figures come from."""
    sizes = sorted({min(map(len, groups)), max(map(len, groups))})
    count = " to ".join(f"{size:,}" for size in sizes)
    notes = [f"{count} runs{' at each setting' * has_settings}.", ROUNDED]
    partial = [
        f"{name} ({min(len(_values(name, group)) for group in groups):,})"
        for name in dict.fromkeys(columns)
        if any(len(_values(name, group)) < len(group) for group in groups)
    ]
    return notes + [f"Fewer runs count for {', '.join(partial)}."] * bool(partial)
