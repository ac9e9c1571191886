"""A collapsed cell is a quiet label that can still be read."""

import pytest

from ..accessibility import violations
from ..binder import running_binder
from ..jupyterlab import QUORUMS, SPLASH, Reader, expect

pytestmark = pytest.mark.weekly

CLEAR = "rgba(0, 0, 0, 0)"
BAR = ".jp-InputPlaceholder > .jp-Placeholder-content"


@pytest.fixture(scope="module")
def lab(browser, tmp_path_factory):
    with running_binder() as binder, browser.new_context() as context:
        context.set_default_timeout(90_000)
        reader = Reader(context.new_page(), binder.url, tmp_path_factory.mktemp("lab"))
        reader.open(QUORUMS)
        reader.run_all()
        yield reader


@pytest.mark.parametrize("theme", ["JupyterLab Light", "JupyterLab Dark"])
def test_the_bar_appears_only_under_the_selection_or_the_pointer(lab, theme):
    page = lab.page
    lab.command("apputils:change-theme", theme=theme)
    page.wait_for_function(
        f"document.body.dataset.jpThemeName === '{theme}' && !{SPLASH}"
    )
    page.mouse.move(0, 0)

    bar = lab.cell("# Setup").locator(BAR)
    expect(bar).not_to_have_css("background-color", CLEAR)
    assert violations(page, BAR, runOnly=["color-contrast"]) == []

    lab.cell("")
    expect(bar).to_have_css("background-color", CLEAR)
    assert violations(page, BAR, runOnly=["color-contrast"]) == []

    bar.hover()
    expect(bar).not_to_have_css("background-color", CLEAR)
