"""Run makes room for the start of its verdict."""

import pytest
from playwright.sync_api import expect

from ..cells import START
from ..pressing import expect_in_view

pytestmark = pytest.mark.weekly


def test_a_double_click_on_run_grades_and_shows_the_verdict(device, server, press):
    page = device.new_page()
    page.set_default_timeout(START * 1000)
    page.goto(f"{server}/book/race-conditions.html")
    cell = page.locator("[data-cell^='exercise:']").first

    press(cell.locator(".run-go"), times=2)

    expect_in_view(cell.locator(".run-yours .ex-verdict"), words=3)
    for name in "Hint", "solution":
        expect(cell.locator("summary", has_text=name).first).to_be_attached()
        expect(cell.locator("[open] > summary", has_text=name)).to_have_count(0)
