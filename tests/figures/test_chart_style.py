"""The course's charts and the reader's own each keep their style."""

import pytest
from IPython.core.interactiveshell import InteractiveShell
from ipywidgets import IntSlider
from matplotlib import colormaps, cycler, rc_context, rcParams
from traitlets.config import Config

from locks_and_quorums.figures.charts import Chart, VectorChart, new_axes
from locks_and_quorums.figures.explorer import Explorer

pytestmark = [pytest.mark.slow, pytest.mark.portable]

OWN = {"savefig.bbox": "tight", "font.size": 30, "lines.linestyle": ":"}


def drawn(axes):
    axes.plot([1, 2])
    return VectorChart(axes, "A line").svg


def has_own_style():
    return {name: rcParams[name] for name in OWN} == OWN


def test_a_personal_style_neither_changes_a_chart_nor_is_changed_by_it():
    expected = drawn(new_axes())
    with rc_context(OWN):
        first, second = new_axes(), new_axes()
        assert [drawn(first), drawn(second)] == [expected] * 2
        assert has_own_style()
        Chart(first, "Saved again")
        assert has_own_style()


@pytest.mark.parametrize("count", range(1, 11))
def test_a_personal_cycle_of_numpy_colors_is_kept(count):
    cycle = cycler(color=colormaps["viridis"](range(count)))
    with rc_context({"axes.prop_cycle": cycle}):
        own = rcParams["axes.prop_cycle"]
        drawn(new_axes())
        assert repr(rcParams["axes.prop_cycle"]) == repr(own)


def test_interactive_mode_that_began_during_a_chart_stays_on():
    with rc_context({"interactive": False}):
        axes = new_axes()
        rcParams["interactive"] = True
        drawn(axes)
        assert rcParams["interactive"]


def test_an_experiment_that_fails_leaves_the_readers_style():
    def experiment(n):
        axes = new_axes()
        return VectorChart(axes, f"{1 / n}")

    with rc_context(OWN):
        slider = IntSlider(1)
        explorer = Explorer(experiment, n=slider)
        slider.value = 0
        assert "division by zero" in explorer.result.value
        assert has_own_style()


@pytest.fixture
def shell(monkeypatch):
    shell = InteractiveShell(config=Config({"HistoryManager": {"enabled": False}}))
    monkeypatch.setattr("IPython.get_ipython", lambda: shell)
    yield shell
    shell.cleanup()


def test_so_does_a_cell_that_never_finishes_its_chart(shell):
    shell.push({"new_axes": new_axes})
    with rc_context(OWN):
        assert shell.run_cell("axes = new_axes()").success
        assert has_own_style()
