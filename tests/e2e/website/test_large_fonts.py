"""The lesson and its simulations follow the browser's default font size."""

import pytest

pytestmark = pytest.mark.weekly

FONT_SIZE = "(element) => parseFloat(getComputedStyle(element).fontSize)"
TEXTS = {
    "quorums": ".sim-narration",
    "cascading-failures": ".live-narration p",
    "design-workbench": ".wb-task",
    "design-auction": ".mock-prompt",
}


@pytest.mark.parametrize("name", TEXTS)
@pytest.mark.parametrize("size", [24, 32])
def test_the_lesson_stays_wide_and_its_text_grows(open_context, server, name, size):
    page = open_context(viewport={"width": 1280, "height": 800}).new_page()
    page.context.new_cdp_session(page).send(
        "Page.setFontSizes", {"fontSizes": {"standard": size, "fixed": size}}
    )
    page.goto(f"{server}/book/{name}.html")

    lesson = page.locator("article section").first
    assert lesson.evaluate("(lesson) => lesson.clientWidth") >= 30 * size
    assert page.locator(TEXTS[name]).first.evaluate(FONT_SIZE) >= 0.9 * size
    assert page.evaluate("document.documentElement.scrollWidth") <= 1280
