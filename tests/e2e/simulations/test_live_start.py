"""What keeps a live simulation's start and its taps short, counted instead of timed."""

import pytest

from locks_and_quorums.discovery import files_by_name, import_file

from ..conftest import open_covers
from ..frames import address_of
from ..pages import first_page_with

pytestmark = pytest.mark.weekly

FILES = files_by_name("live")
# Every drawing begins by reading a width, which also forces a layout.
COUNT_MEASUREMENTS = """
window.measurements = 0;
const { get } = Object.getOwnPropertyDescriptor(Element.prototype, "clientWidth");
Object.defineProperty(Element.prototype, "clientWidth", {
  get() { measurements++; return get.call(this); },
});
new MutationObserver(() => {
  if (document.querySelector(".live-player")) window.atMount ??= measurements;
}).observe(document, { subtree: true, childList: true });
"""
MEASUREMENTS_IN_A_TAP = """() => {
  measurements = 0;
  document.querySelector("[aria-label^=Speed]").click();
  return measurements;
}"""


@pytest.mark.parametrize("name", FILES)
def test_neither_mounting_nor_a_tap_waits_for_a_drawing(context, tmp_path, name):
    page = context.new_page()
    page.add_init_script(COUNT_MEASUREMENTS)
    page.goto(address_of(import_file(FILES[name]).SIMULATION, tmp_path))
    page.locator(".live-stage canvas").first.wait_for()

    assert page.evaluate("atMount") == 0
    assert page.evaluate("measurements") > 0
    assert page.evaluate(MEASUREMENTS_IN_A_TAP) == 0
    assert page.evaluate("errors") == []


def test_charts_beside_a_simulation_load_when_they_are_near(context, server, site):
    page = context.new_page()
    page.goto(f"{server}/{first_page_with(site, 'figure.live', '.xp-figure img')}.html")
    charts = page.locator(".xp-figure img")

    assert set(charts.evaluate_all("all => all.map((e) => e.loading)")) == {"lazy"}
    assert not all(charts.evaluate_all("all => all.map((e) => e.complete)"))
    open_covers(page)
    page.locator("details:has(.xp-figure)").evaluate_all(
        "all => all.forEach((fold) => { fold.open = true; })"
    )
    chart = charts.locator("visible=true").first
    chart.scroll_into_view_if_needed()
    page.wait_for_function("(chart) => chart.naturalWidth", arg=chart.element_handle())
