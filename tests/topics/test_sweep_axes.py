"""A slider moves a chart's data and not its axes, or 56% would look like 7%."""

import re

import pytest
from chapter_models import CHAPTERS, Section, run
from ipywidgets import Dropdown

from locks_and_quorums.figures.charts import VectorChart

pytestmark = pytest.mark.weekly

# A chapter with an experiment checks its axes beside its numbers.
SECTIONS = {name: Section(name) for name in CHAPTERS}
WITH_SWEEPS = [
    name
    for name, section in SECTIONS.items()
    if not section.samples and any("Explorer(" in c.source for c in section.code)
]
MAY_RESCALE = {
    ("eventual-consistency", "Nodes"): "It spans the cluster. The effect is on rounds.",
}


def explorers_of(section):
    """Yield a chapter's sweeps, without computing a preview of every setting."""
    cells = [c.source for c in section.code if not c.source.startswith("%%task")]
    found = [source for source in cells if "Explorer(" in source]
    if found == section.sweeps:
        cells = [section.model, *found]  # which need nothing from the lesson
    names = {"__name__": "__main__"}
    for source in cells[: cells.index(found[-1]) + 1]:
        if source in found:
            yield run(source.replace(", preview=True", ""), names)
        else:
            exec(re.sub(r"(?m)^%.*", "", source), names)  # without magics


def positions_of(control):
    if isinstance(control, Dropdown):
        return control.options
    return {control.min + (control.max - control.min) * n // 3 for n in range(4)}


@pytest.fixture
def drawn(monkeypatch):
    """The figure of each chart, which may be one panel of a larger result."""
    figures, draw = [], VectorChart.__init__

    def draw_and_keep(chart, axes, alt):
        draw(chart, axes, alt)
        figures.append(chart.figure)

    monkeypatch.setattr(VectorChart, "__init__", draw_and_keep)
    return figures


@pytest.mark.parametrize("chapter", WITH_SWEEPS)
def test_each_position_has_the_same_axes_and_they_hide_nothing(chapter, drawn):
    for explorer in explorers_of(SECTIONS[chapter]):
        initial = {name: each.value for name, each in explorer.controls.items()}
        drawn.clear()
        for name, control in explorer.controls.items():
            for value in positions_of(control):
                explorer.experiment(**initial | {name: value})

        assert len(drawn) > 1, "Draw a VectorChart."
        for panels in zip(*(figure.axes for figure in drawn), strict=True):
            for axes in panels:
                assert all(axes.viewLim.contains(*p) for p in axes.dataLim.get_points())
            for versions in [a.xaxis for a in panels], [a.yaxis for a in panels]:
                label = versions[0].get_label_text()
                limits = {tuple(axis.get_view_interval()) for axis in versions}
                is_fixed = (chapter, label) not in MAY_RESCALE
                assert (len(limits) == 1) == is_fixed, f"{label}: {limits}"
