"""Controls and styles that all chapters share."""

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect

from ..accessibility import violations_in_both_modes
from ..cells import PAGE, START
from ..conftest import open_covers, show_all_code

pytestmark = pytest.mark.weekly

PHONE = {"width": 360, "height": 640}


@pytest.fixture
def chapter(page, samples):
    page.set_viewport_size({"width": 1280, "height": 800})
    page.goto(f"{samples}/{PAGE}")
    open_covers(page)
    return page


def test_linked_code_has_enough_contrast(chapter):
    assert violations_in_both_modes(chapter, "article a:has(> code)") == []


def test_different_sources_have_different_citations(page, server):
    page.goto(f"{server}/book/single-leader.html")
    links = page.locator("article a[href*='references.html#']", has_text="PostgreSQL")
    labels = {link.get_attribute("href"): link.text_content() for link in links.all()}

    assert len(set(labels.values())) == len(labels) > 1


@NEEDS_RUNNER
def test_folded_code_has_no_buttons_until_opened(chapter):
    folded = chapter.locator("[data-run]:has(> details.hide)")
    expect(chapter.locator("details.hide + .run-bar:visible")).to_have_count(0)

    show_all_code(chapter)

    expect(folded.first.locator(".run-edit")).to_be_visible()


@NEEDS_RUNNER
def test_an_edited_history_is_redrawn_and_marks_the_change(chapter):
    cell = chapter.locator("[data-run]", has_text="history_diagram").first
    source = cell.locator("pre").first.text_content()
    cell.locator(".run-edit").click()
    cell.locator(".cm-content").fill(source.replace("[2, 8]", "[7, 8]"))
    cell.locator(".run-go").click()

    expect(cell.locator(".run-yours .sim-canvas")).to_be_visible(timeout=START * 1000)
    expect(cell.locator(".run-yours mark")).to_contain_text("violation")
    expect(cell.locator(".run-yours figcaption")).to_contain_text("Bob")


@NEEDS_RUNNER
def test_the_chart_of_a_readers_run_keeps_its_labels_apart(chapter):
    cell = chapter.locator("[data-run]", has_text="history_diagram").first
    cell.locator(".run-edit").click()
    cell.locator(".cm-content").fill(
        "from locks_and_quorums.figures.seconds import Seconds\n"
        "Seconds([(80, 0), (0, 0), (20, 80)], (1, 2), 'A stall')"
    )
    cell.locator(".run-go").click()

    labels = cell.locator(".run-yours svg text")
    expect(labels).to_have_count(5, timeout=START * 1000)
    on_time, late, scale, stall, end = (each.bounding_box() for each in labels.all())
    for left, right in [(on_time, late), (late, scale), (stall, end)]:
        assert left["x"] + left["width"] + 10 < right["x"]
