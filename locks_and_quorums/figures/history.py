"""Check a history for linearizability, and draw the verdict as an interval diagram."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from html import escape
from itertools import accumulate, pairwise
from math import ceil
from typing import Any

from locks_and_quorums.simulator.judging.history import Operation, shorten
from locks_and_quorums.simulator.judging.pasted import parse_history
from locks_and_quorums.simulator.judging.report import HistoryReport, check_parsed

from .scenes import Drawing, Interval, interval_diagram
from .scenes.shapes import svg
from .scenes.text import wrap

MAX_DRAWN = 40  # operations
LABEL_WIDTH = 200
ROW = 14  # calls and returns in one row of a diagram, beyond which labels collide


class HistoryDiagram(Drawing):
    """A history's drawing, with its operations as text and the checker's report."""

    def __init__(
        self,
        rows: Sequence[Drawing],
        caption: str,
        steps: Sequence[str],
        verdict: HistoryReport,
    ) -> None:
        super().__init__([], 0, caption)
        self.rows, self.steps, self.verdict = rows, steps, verdict

    def __str__(self) -> str:
        return "\n".join([self.caption, *self.steps])

    def _repr_html_(self) -> str:
        if not self.steps:
            return f"<p>{escape(self.caption)}</p>"
        canvases = []
        for number, row in enumerate(self.rows):
            # A row's own description has positions, where the steps have real times.
            said = "The timeline continues." if number else "; ".join(self.steps)
            first, *rest = (part._replace(description="") for part in row.parts)
            drawn = svg([first._replace(description=said), *rest], row.height)
            canvases.append(f'<div class="sim-canvas">{drawn}</div>')
        items = "".join(f"<li>{escape(step)}</li>" for step in self.steps)
        return (
            f'<figure class="sim-diagram">{"".join(canvases)}'
            f"<figcaption>{escape(self.caption)}<details><summary>Show the operations "
            f"as text</summary><ol>{items}</ol></details></figcaption></figure>"
        )


def _bars(operations: Sequence[Operation]) -> dict[Operation, tuple[int, int]]:
    """Space the times evenly, since only their order matters to the verdict."""
    times = {time for each in operations for time in (each.call, each.ret)}
    ordered = sorted(time for time in times if time is not None)
    place: dict[int | None, int] = {time: n for n, time in enumerate(ordered)}
    place[None] = len(ordered)  # no response
    return {each: (place[each.call], place[each.ret]) for each in operations}


def linearization_points(bars: Sequence[tuple[int, int]]) -> list[float]:
    """Return a point in each bar, from left to right, given bars in a valid order.

    >>> linearization_points([(0, 9), (0, 3)])
    [1.0, 2.0]
    """
    earliest = accumulate((start for start, _ in bars), max)
    latest = list(accumulate((end for _, end in reversed(bars)), min))[::-1]
    return [
        low + (high - low) * number / (len(bars) + 1)
        for number, (low, high) in enumerate(zip(earliest, latest, strict=True), 1)
    ]


def _fitted(label: str) -> str:
    first, *rest = wrap(" ".join(label.split()), LABEL_WIDTH)
    return first + "…" * bool(rest)


def _intervals(
    shown: Sequence[Operation], numbers: Mapping[Operation, int], bad: Operation | None
) -> list[Interval]:
    bars = _bars(shown)
    dots = linearization_points([bars[each] for each in numbers])
    points = dict(zip(numbers, dots, strict=True))
    intervals = []
    for each in shown:
        prefix = f"{numbers[each]}. " if each in numbers else ""
        intervals.append(
            Interval(
                shorten(str(each.client), 30).strip() or "?",
                *bars[each],
                _fitted(prefix + each.words()) + ": violation" * (each == bad),
                tone="bad" if each == bad else "plain",
                pending=each.ret is None,
                point=points.get(each),
            )
        )
    return intervals


def _lane_order(bar: Interval) -> str:
    return bar.lane.zfill(30) if bar.lane.isdigit() else bar.lane


def _part_between(bar: Interval, start: float, end: float) -> Interval:
    has_point = bar.point is not None and start <= bar.point < end
    return replace(
        bar,
        start=max(bar.start, start),
        end=min(bar.end, end),
        label="…" * (bar.start < start) + bar.label + "…" * (bar.end > end),
        point=bar.point if has_point else None,
    )


def _rows(bars: Sequence[Interval]) -> list[Drawing]:
    """Wrap a long timeline like text, breaking it between two calls or returns."""
    places = int(max(each.end for each in bars)) + 1
    count = ceil(places / ROW)
    breaks = [places * number // count - 0.5 for number in range(count + 1)]
    return [
        interval_diagram(
            [
                _part_between(b, start, end)
                for b in bars
                if start < b.end and b.start < end
            ]
        )
        for start, end in pairwise(breaks)
    ]


def history_diagram(
    text: str | bytes, initial: Any = None, *, limit: int | None = None
) -> HistoryDiagram:
    """Check a history as `check_history` does, and draw it, or an excerpt if it's long.

    Raises HistoryError for text that can't be checked.

    >>> history_diagram("Ann: read() -> 1 [0, 5]", initial=0)
    Diagram: Not linearizable: no valid order explains Ann's read() → 1.
    """
    report = check_parsed(parse_history(text, initial), limit=limit)
    shown, bad, caption = list(report.excerpt), report.violation, report.message
    if not shown:
        return HistoryDiagram([], caption, [], report)
    if len(shown) > MAX_DRAWN:
        end = shown.index(bad) + 1 if bad else len(shown)
        shown = shown[:end][-MAX_DRAWN:]
    if len(shown) < report.operations:
        caption += f" Showing {len(shown)} of {report.operations:,} operations"
        is_proof = report.is_counterexample and len(shown) == len(report.excerpt)
        if bad:
            caption += ", enough to prove it" if is_proof else "; the proof needs more"
        caption += "."

    order = [each for each in report.order if each in shown]
    numbers = {each: number for number, each in enumerate(order, 1)}
    steps = [
        shorten(str(each), 160) + ": violation" * (each == bad)
        for each in [*order, *(each for each in shown if each not in numbers)]
    ]
    # Lanes are sorted by name, so that editing a time doesn't swap them.
    intervals = sorted(_intervals(shown, numbers, bad), key=_lane_order)
    rows = _rows(intervals)
    if len(rows) > 1:
        caption += " Each timeline continues the one above it."
    return HistoryDiagram(rows, caption, steps, report)


judge_history = history_diagram  # its name in `simulator`
