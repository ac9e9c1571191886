"""Getting to the search, to the study plan from it, and back to its results."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.weekly


@pytest.mark.parametrize("words", ["study plan", "export progress", "import progress"])
def test_the_plan_and_its_file_are_found(page, server, words):
    page.goto(f"{server}/search.html?q={words}")
    first = page.locator("#search-results a").first

    assert first.get_attribute("href").startswith("book/progress.html")


def test_back_returns_to_the_result_that_was_opened(page, server):
    page.goto(f"{server}/search.html?q=lock")
    link = page.locator("#search-results li").nth(9).locator("a").first
    expect(link).not_to_be_in_viewport()
    link.click()
    page.wait_for_url("**/book/**")
    page.go_back()

    assert page.evaluate("performance.getEntries()[0].type") == "back_forward"
    expect(link).to_be_in_viewport()
    expect(link).to_be_focused()


@pytest.mark.parametrize(
    ("key", "code", "opens"),
    [("л", "KeyK", True), ("k", "KeyV", True), ("t", "KeyK", False)],
    ids=["Cyrillic", "Dvorak's K", "Dvorak's T"],
)
def test_the_shortcut_follows_the_keyboard_layout(page, server, key, code, opens):
    page.goto(f"{server}/book/glossary.html")
    page.dispatch_event("body", "keydown", {"key": key, "code": code, "ctrlKey": True})

    expect(page.locator("#pst-search-dialog")).to_be_visible(visible=opens)


@pytest.mark.parametrize("script", ["search.js", "sections.js"])
def test_a_search_whose_script_does_not_arrive_says_so(context, page, server, script):
    page.route(f"**/{script}*", lambda route: route.abort())
    page.goto(f"{server}/search.html?q=lock")

    expect(page.locator("#search-summary")).to_contain_text("once you’re online")
    context.complaints.clear()  # about the failed request
