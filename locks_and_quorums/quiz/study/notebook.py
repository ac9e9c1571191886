"""The study tools in a notebook, and the quiz's results as a table and a chart.

Libraries are imported on use, because importing `selfcheck` must not need any.
"""

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import pandas

    from locks_and_quorums.browser import Output

    from .widget import StudyWidget
else:
    from ..notebook import Output

COLUMNS = ["section", "topic", "question", "result"]
BARS = {
    "correct": ("#009E73", ""),
    "missed": ("#E69F00", "//"),
    "unanswered": ("none", ""),
}
TOOLS = {
    "quiz": "take the quiz",
    "interview": "practice interview questions",
    "review": "review your topics",
    "progress": "see your plan",
    "sheet": "read the cheat sheet",
    "note": "see your plan for this chapter",
    "file": "export or import your progress",
}
_widgets: dict[str, StudyWidget] = {}


class StudyTool(Output):
    """One of the site's tools. `html` is the markup that it starts from, if any."""

    def __init__(self, name: str, catalog: dict[str, Any], html: str = "") -> None:
        self._name, self._catalog, self._html = name, catalog, html

    def __repr__(self) -> str:
        return f"Run this cell in Jupyter to {TOOLS[self._name]}."

    def _repr_html_(self) -> str:
        return f'<div class="st-app"><p>Run this cell to {TOOLS[self._name]}.</p></div>'

    def _widget(self, rest: str) -> StudyWidget:
        from .widget import StudyWidget

        if previous := _widgets.get(self._name):
            previous.close()
        _widgets[self._name] = StudyWidget(
            rest=rest, html=self._html, tool=self._name, catalog=self._catalog
        )
        return _widgets[self._name]


class PlanNote(StudyTool):
    """The place of the plan's notes in a chapter, which is empty until `start`."""

    def __init__(self, page: str) -> None:
        super().__init__("note", {})
        self._page = page

    def start(self, catalog: dict[str, Any]) -> None:
        """Bring the place to life. This also works after its cell has finished."""
        self._catalog = catalog
        self._widget(self._repr_html_())

    def _come_alive(self, rest: str) -> None:
        """Wait for `start`."""

    def _repr_html_(self) -> str:
        # JupyterLab renders an output that is out of view only if it has a style.
        empty = ".jp-OutputArea-child:has(.st-app[data-page]):not(:has(.st-plan-note))"
        style = f"<style>{empty} {{ display: none; }}</style>"
        return f'<div class="st-app" data-page="{self._page}">{style}</div>'


class Quiz(StudyTool):
    """Display it to take the quiz, then call `results` or `chart`."""

    def __init__(self, catalog: dict[str, Any]) -> None:
        super().__init__("quiz", catalog)
        self._rows: list[dict[str, str]] = []
        self._reports: dict[str, Callable[[], None]] = {}

    def __repr__(self) -> str:
        return "Quiz (run this cell in Jupyter to take it)"

    def results(self) -> pandas.DataFrame:
        """Return one row per question of the finished quiz, or none before that."""
        import pandas

        return pandas.DataFrame(self._rows, columns=COLUMNS)

    def chart(self) -> None:
        """Plot the score by section."""
        import matplotlib.pyplot as plt
        import pandas

        if not self._rows:
            print("Finish the quiz to see your results.")
            return
        results = self.results()
        counts = pandas.crosstab(results["section"], results["result"])
        counts = counts.reindex(columns=list(BARS)).fillna(0)
        starts = counts.cumsum(axis="columns") - counts
        _, axes = plt.subplots(figsize=(6, 0.6 + 0.5 * len(counts)))
        for result, (color, hatch) in BARS.items():
            axes.barh(
                counts.index,
                counts[result],
                left=starts[result],
                label=result,
                color=color,
                hatch=hatch,
                edgecolor="#666666",
            )
        # In a frame, the space after a short bar looks like unanswered questions.
        axes.spines[["top", "right"]].set_visible(False)
        axes.invert_yaxis()
        axes.locator_params(axis="x", integer=True)
        axes.set(xlabel="questions", ylabel="section")
        axes.legend(ncols=3, loc="lower left", bbox_to_anchor=(0, 1), frameon=False)
        plt.show()

    def on_finish(self, report: Callable[[], None]) -> Callable[[], None]:
        """Show what `report` displays, and refresh it whenever a quiz is finished."""
        from IPython.display import display
        from ipywidgets.widgets import widget_output

        output = widget_output.Output()
        display(output)
        refresh = output.capture(clear_output=True, wait=True)(report)
        self._reports[report.__name__] = refresh
        refresh()
        return report

    def _widget(self, rest: str) -> StudyWidget:
        widget = super()._widget(rest)
        widget.observe(self._receive, names="results")
        return widget

    def _receive(self, change: Mapping[str, Any]) -> None:
        self._rows = change["new"]
        for refresh in self._reports.values():
            refresh()


def quiz(
    folder: str | Path | None = None,
    minutes: Mapping[str, int] | None = None,
    practice: Mapping[str, int] | None = None,
) -> Quiz:
    """Return the quiz, to display as the last value of a cell.

    `folder` holds the question files; the default is the course's own. `minutes` maps
    page names to total times, for the study plan, and `practice` to the
    part of them that isn't reading.
    """
    from ..course import open_course
    from ..errors import QuestionError
    from .catalog import catalog, page_name, page_topic

    course = open_course(folder)
    if course.errors:
        raise QuestionError("\n".join(map(str, course.errors)))
    pages = {
        page: {
            "title": page_topic(page, course),
            "href": course.book.page(page).name,
            "minutes": (minutes or {}).get(page),
            "practice": (practice or {}).get(page),
        }
        for page in dict.fromkeys(map(page_name, course.questions.values()))
    }
    return Quiz(catalog(course, cards=True) | {"pages": pages, "links": {}})
