"""A simulation becomes usable before the rest of its page has loaded."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.weekly

CHAPTER = "book/race-conditions.html"


def load_all_but_the_style(page, address):
    """Load a chapter as a slow network does; return the style's waiting request."""
    page.route("**/simulation.js*", lambda route: send_script(page, route))
    styles = []
    page.route("**/book.css*", lambda route: styles.append(route))
    page.goto(address, wait_until="commit")
    expect(page.locator("html[data-script-ran]")).to_be_attached()
    return styles[0]


def send_script(page, route):
    """Send the script once the figure is parsed, and mark when it has run."""
    expect(page.locator(".sim-static").first).to_be_attached()
    script = f"{route.fetch().text()};document.documentElement.dataset.scriptRan = ''"
    route.fulfill(body=script, content_type="text/javascript")


def test_the_first_simulation_is_alive_before_its_page_is_whole(context, server):
    page = context.new_page()
    style = load_all_but_the_style(page, f"{server}/{CHAPTER}")
    assert page.locator(".sim-controls").count() == 1

    style.continue_()
    page.wait_for_load_state()
    simulations = page.locator("[data-simulation]").count()
    assert page.locator(".sim-controls").count() == simulations


def test_a_link_to_moves_waits_for_the_style_to_show_its_simulation(context, server):
    page = context.new_page()
    page.set_viewport_size({"width": 360, "height": 200})
    style = load_all_but_the_style(page, f"{server}/{CHAPTER}#race-condition=break/ann")
    assert page.locator(".sim-controls").count() == 0

    style.continue_()
    simulation = page.locator("[data-play]").first
    expect(simulation).to_be_in_viewport()
    assert simulation.locator(".sim-progress").inner_text().startswith("Move 1")
