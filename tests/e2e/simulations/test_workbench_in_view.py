"""After a press in the workbench, its result is on the screen."""

import pytest

from ..designing import WORKBENCH
from ..pressing import button, expect_in_view, press_at

pytestmark = pytest.mark.weekly


@pytest.fixture
def bench(device, server):
    page = device.new_page()
    page.goto(server + WORKBENCH)
    return page.locator("article")


def test_a_briefs_score_stays_in_view(bench, press):
    score = bench.locator(".wb-score")
    press(button(bench, "Briefs"))
    press(button(bench, "Show a solution"))
    # Undo is meant to be pressed in quick succession.
    for name, times in ("Use this design", 2), ("Start over", 2), ("Undo", 1):
        before = score.inner_text()
        press(button(bench, name), times)

        assert score.inner_text() != before
        expect_in_view(score)


def test_the_score_does_not_cover_a_services_first_menu(bench):
    press_at("middle", button(bench, "Briefs"))
    press_at(0.35, bench.locator(".wb-diagram button:visible").nth(-3))

    expect_in_view(bench.locator(".wb-panel .wb-field label:visible").first, words=1)


def test_apply_shows_its_result(bench, press):
    for name in "Free play", "Show the fastest safe design", "Apply":
        press(button(bench, name), times=2)

    expect_in_view(bench.get_by_text("no safe design in this model is faster"))
