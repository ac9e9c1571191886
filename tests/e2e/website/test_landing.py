"""The landing page leads a new reader in, and a returning one back."""

import pytest
from building import ROOT
from playwright.sync_api import expect

from locks_and_quorums.topics.cascading_failures.live import GUIDE
from locks_and_quorums.website.contents.toc import notebooks

pytestmark = pytest.mark.slow

# A step scrolls once it has been painted.
AFTER_SCROLLING = """async (element) => {
  for (const wait of [requestAnimationFrame, setTimeout, requestAnimationFrame])
    await new Promise((resolve) => wait(resolve));
  return element.getBoundingClientRect().toJSON();
}"""

# Animation frames come only when the test asks for them.
MANUAL_FRAMES = """let callbacks = [], now = 0;
window.requestAnimationFrame = (callback) => callbacks.push(callback);
window.nextFrame = () => {
  now += 100;
  for (const callback of callbacks.splice(0)) callback(now);
};"""
PLAY_UNTIL = """(selector) => {
  for (let frame = 0; frame < 50 && !document.querySelector(selector); frame++)
    nextFrame();
  return document.querySelector(selector);
}"""


def test_start_becomes_continue_after_a_chapter_was_opened(page, server):
    chapters = [f"{server}/{each.name}.html" for each in notebooks(ROOT)]
    start = page.locator("[data-start]")
    page.goto(f"{server}/book/index.html")
    expect(start).to_have_js_property("href", chapters[0])
    links = page.locator(".course-syllabus a")
    listed = links.evaluate_all("all => all.map((a) => a.href)")
    assert sorted(listed) == sorted([*chapters, f"{server}/book/design-checklist.html"])

    page.goto(chapters[4])
    page.goto(f"{server}/book/glossary.html")
    page.goto(f"{server}/book/index.html")

    expect(start).to_contain_text("Continue")
    expect(start).to_have_js_property("href", chapters[4])


def test_the_simulation_runs_beside_the_ways_in(page, server):
    page.set_viewport_size({"width": 1280, "height": 800})
    page.goto(f"{server}/book/index.html")
    for part in (".course-headline", ".course-start", ".live-stage"):
        expect(page.locator(part)).to_be_in_viewport(ratio=1)

    page.locator(".live-narration button").click()

    expect(page.locator(".live-narration")).to_have_attribute("data-step", "1")


@pytest.mark.weekly
@pytest.mark.parametrize("name", ["index", "raft"])
@pytest.mark.parametrize(("width", "height"), [(1280, 600), (375, 553), (640, 400)])
def test_a_tours_words_stay_in_a_short_window(page, server, name, width, height):
    page.set_viewport_size({"width": width, "height": height})
    page.goto(f"{server}/book/{name}.html")
    narration = page.locator(".live-narration").first
    page.locator("figure.live").first.scroll_into_view_if_needed()

    narration.locator("button[aria-disabled=false]").click()

    header = page.locator(".bd-header-article").bounding_box()
    box = narration.evaluate(AFTER_SCROLLING)
    assert header["y"] + header["height"] <= box["top"] < box["bottom"] <= height


@pytest.mark.weekly
def test_the_tour_ends_recovered_with_a_link_to_its_chapter(open_context, server):
    page = open_context(viewport={"width": 360, "height": 640}).new_page()
    page.add_init_script(MANUAL_FRAMES)
    page.goto(f"{server}/book/index.html")
    page.locator(".live-stage").evaluate("(stage) => stage.scrollIntoView(false)")
    narration = page.locator(".live-narration")
    link, button = (
        narration.get_by_role("link"),
        ".live-narration [aria-disabled=false]",
    )

    for _ in filter(lambda step: step.button, GUIDE):
        page.wait_for_function(PLAY_UNTIL, arg=button, polling=20)
        expect(link).to_have_count(0)
        page.locator(button).press("Enter")
    page.wait_for_function(PLAY_UNTIL, arg=".live-progress[hidden]", polling=20)

    expect(narration).to_contain_text("Recovered.")
    expect(link).to_be_in_viewport(ratio=1)
    expect(link).to_be_focused()
    link.press("Enter")
    expect(page).to_have_url(f"{server}/book/cascading-failures.html#in-short")


@pytest.mark.weekly
def test_a_glance_at_the_tours_chapter_does_not_start_the_course(page, server):
    page.goto(f"{server}/book/index.html")
    chapter = page.locator("figure.live").get_attribute("data-chapter")

    page.goto(f"{server}/book/{chapter}")
    expect(page.locator("#in-short")).to_be_in_viewport()
    page.goto(f"{server}/book/index.html")

    expect(page.locator("[data-start]")).to_contain_text("Start")


def test_the_sidebar_starts_hidden_and_its_button_shows_it(page, server):
    page.goto(f"{server}/book/index.html")
    expect(page.locator(".bd-links")).to_be_hidden()

    page.locator(".contents-toggle").click()

    expect(page.locator(".bd-links")).to_be_visible()
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def test_a_link_to_the_earlier_simulation_still_replays(page, server):
    page.goto(f"{server}/book/index.html#replication-lag=break/write")

    expect(page.locator("[data-move=ack]")).to_be_in_viewport()


def test_a_notebook_is_saved_although_its_host_calls_it_json(page, server):
    page.goto(f"{server}/book/quorums.html")
    page.locator(".menu-download-buttons summary").click()
    with page.expect_download() as download:
        page.locator(".menu-download-buttons a[href$='.ipynb']").click()

    assert download.value.suggested_filename == "quorums.ipynb"
