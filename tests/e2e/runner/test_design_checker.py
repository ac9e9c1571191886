"""The design checker runs in the page, and its verdict fits a phone."""

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect

from locks_and_quorums.grading import open_task

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]
START = 60_000  # milliseconds that Python may take to start, on a busy machine
RECORD_CHANGES = """(status) => {
  window.changes = [];
  new MutationObserver((records) => changes.push({
    text: status.textContent,
    isSpoken: records.some(({ target }) => !target.closest("[aria-hidden=true]")),
  })).observe(status, { childList: true, subtree: true });
}"""


def test_a_design_fails_with_a_diagram_and_passes_once_repaired(open_context, server):
    page = open_context(viewport={"width": 360, "height": 740}).new_page()
    page.goto(f"{server}/book/design-ticket-booking.html")
    cell = page.locator("[data-run]", has_text="async def seat_map")
    verdict = cell.locator(".run-yours .ex-task")
    expect(cell.locator(".ex-starter")).to_be_hidden()
    expect(cell.get_by_text("Hint 1 of 2")).to_be_visible()

    cell.locator(".run-edit").click()
    cell.locator(".cm-content").press("Control+End")
    page.keyboard.insert_text("\n# unchanged")
    cell.locator(".run-go").click()

    expect(verdict).to_have_attribute("data-passed", "false", timeout=START)
    expect(verdict.locator("svg[data-scene]")).to_be_visible()
    expect(verdict.locator("svg[data-scene]")).to_contain_text("expires")
    assert page.evaluate("document.documentElement.scrollWidth") <= 360

    cell = page.locator("[data-run]:has(.cm-content)")
    solution = open_task("sell-a-seat").solution
    cell.locator(".cm-content").press("Control+a")
    unmodeled = solution.replace("SELECT", "SELECT DISTINCT")
    page.keyboard.insert_text(f"%%task sell-a-seat{unmodeled}")
    cell.locator(".run-go").click()

    expect(verdict.locator(".ex-unchecked")).to_be_visible(timeout=START)
    expect(verdict).to_have_attribute("data-passed", "false")
    expect(verdict.locator(".ex-steps, figure")).to_have_count(0)

    cell.locator(".cm-content").press("Control+a")
    page.keyboard.insert_text(f"%%task sell-a-seat{solution}")
    cell.locator(".run-go").click()

    expect(verdict).to_have_attribute("data-passed", "true", timeout=START)


@pytest.mark.weekly
def test_the_template_gives_its_stored_verdict(open_context, server):
    page = open_context().new_page()
    page.goto(f"{server}/book/design-your-own.html")

    page.locator(".run-go").click()

    expect(page.locator(".run-status")).to_contain_text("matches", timeout=START)
    expect(page.locator(".ex-how")).to_have_count(0)
    expect(page.locator("[data-run-output]")).to_be_visible()

    page.locator(".run-edit").click()
    page.locator(".cm-content").press("Control+End")
    page.keyboard.insert_text(
        "\nDesign({'db': Postgres(SCHEMA)}, {'Ann': request(shorten, 'a', 'b')},"
        " faults=[], eventually={'someone gets the link': winners}).check()"
    )
    page.locator(".run-go").click()

    expect(page.locator(".run-yours .ex-good")).to_be_visible(timeout=START)
    expect(page.locator("[data-run-output]")).to_be_hidden()


def test_a_starters_failure_is_folded_without_javascript(open_context, server):
    page = open_context(java_script_enabled=False).new_page()
    page.goto(f"{server}/book/design-wallet.html")
    expect(page.locator(".ex-starter")).to_have_count(2)
    expect(page.locator(".ex-starter:visible")).to_have_count(0)

    page.locator(".run-book > summary").first.click()

    expect(page.locator(".ex-starter:visible")).to_have_count(1)


def test_a_folded_exercise_opens_from_its_link_and_keeps_its_code(open_context, server):
    page = open_context().new_page()
    page.goto(f"{server}/book/design-chat.html")
    cell = page.locator('[data-cell="exercise:merge-read-markers"]')
    expect(cell).to_be_hidden()

    page.goto(f"{server}/book/design-chat.html#the-requirements-change")
    cell.locator(".run-edit").click()
    cell.locator(".cm-content").press("Control+a")
    solution = open_task("merge-read-markers").solution
    page.keyboard.insert_text(f"%%task merge-read-markers{solution}")
    cell.locator(".run-go").click()

    verdict = cell.locator(".run-yours .ex-task")
    expect(verdict).to_have_attribute("data-passed", "true", timeout=START)
    page.reload()
    expect(cell.locator(".run-solved")).to_be_visible()
    expect(cell.locator(".run-own pre")).to_contain_text("zadd")


@pytest.mark.weekly
def test_a_verdict_counts_its_scenarios_for_the_eye_only(open_context, server):
    page = open_context().new_page()
    page.goto(f"{server}/book/atomic-updates.html")
    cell = page.locator('[data-cell="exercise:buy-with-credit"]')
    cell.locator(".run-edit").click()
    cell.locator(".cm-content").press("Control+a")
    page.keyboard.insert_text(open_task("buy-with-credit").solution)
    status = cell.locator(".run-status")
    status.evaluate(RECORD_CHANGES)

    cell.locator(".run-go").click()

    verdict = cell.locator(".run-yours .ex-task")
    expect(verdict).to_have_attribute("data-passed", "true", timeout=START)
    changes = [each for each in page.evaluate("changes") if "scenario" in each["text"]]
    assert [each["text"] for each in changes[1:]] == [
        f"Running… Checking scenario {number} of 6." for number in range(2, 7)
    ]
    assert not any(each["isSpoken"] for each in changes[1:])
    expect(status).not_to_contain_text("Checking")
