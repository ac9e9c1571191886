"""The store, and work that is saved in one edition and opened in the next."""

import json
import re

import pytest
from building import NEEDS_RUNNER, ROOT
from playwright.sync_api import expect

from locks_and_quorums.browser.modules import join
from locks_and_quorums.grading.task import open_task
from locks_and_quorums.quiz import show
from locks_and_quorums.quiz.widget import widget_of
from locks_and_quorums.website.serving import serve

from ..accessibility import violations_in_both_modes
from ..answering import answer, place, question, verdict
from ..cells import PAGE
from ..storage import EVERYTHING, NO_STORAGE, RESTORE, SECOND, record, rewrite_pages

pytestmark = pytest.mark.slow

SCRIPTS = ROOT / "locks_and_quorums" / "browser" / "scripts"
EXERCISE = '[data-cell="exercise:find-the-rule"]'
RIGHT, WRONG = "The second write rests", "Both cooks act"


@pytest.fixture(scope="module")
def address(small_book):
    with serve(small_book) as address:
        yield address


@pytest.fixture
def tea(page, address):
    page.goto(f"{address}/tea.html")
    return page


def store(page, expression):
    """Evaluate with a fresh copy of the store's module, as each script has one."""
    return page.evaluate(
        f"() => {{ {join(SCRIPTS / 'store.js')} return {expression} }}"
    )


def write(cell, code):
    if not cell.locator(".cm-content").count():
        cell.locator(".run-edit").click()
    cell.locator(".cm-content").press("Control+a")
    cell.page.keyboard.insert_text(code)


def test_every_attempt_is_logged_with_its_time(tea):
    start = tea.evaluate("Date.now()")
    answer(tea, WRONG)
    question(tea, "A1").get_by_role("button", name="Start over").click()
    answer(tea, RIGHT)
    place(tea, "4")
    events = record(tea, "question:A1")["events"]
    times = [start, *(each["at"] for each in events), tea.evaluate("Date.now()")]

    assert [each["type"] for each in events] == ["answer", "reset", "answer"]
    assert [each.get("right") for each in events] == [False, None, True]
    assert times == sorted(times)
    assert record(tea, "question:A1a")["events"][0]["right"] is True


def test_an_answer_survives_rewording(tea):
    answer(tea, RIGHT)
    rewrite_pages(tea, lambda html: html.replace('data-hash="', 'data-hash="0'))
    tea.reload()

    assert question(tea, "A1").get_by_label(RIGHT).is_checked()


def test_a_new_revision_is_asked_again_and_the_old_attempt_is_kept(tea):
    answer(tea, RIGHT)
    rewrite_pages(tea, lambda html: html.replace('data-rev="1"', 'data-rev="2"'))
    tea.reload()
    expect(verdict(tea, "A1")).to_contain_text("earlier edition")
    answer(tea, WRONG)

    expect(tea.locator(".sc-count")).to_contain_text("1 of 4")
    assert [each["rev"] for each in record(tea, "question:A1")["events"]] == [1, 2]
    question(tea, "A1").get_by_role("button", name="Start over").click()
    expect(tea.locator(".sc-count")).to_contain_text("0 of 4")


def test_damage_costs_only_the_damaged_entry_and_is_backed_up(tea):
    answer(tea, WRONG)
    text = json.dumps({"events": [None, *record(tea, "question:A1")["events"]]})
    tea.evaluate(RESTORE, {"locks-and-quorums:v1:question:A1": text})
    answer(tea, RIGHT)

    assert len(record(tea, "question:A1")["events"]) == 2
    assert tea.evaluate(EVERYTHING)["locks-and-quorums:damaged:v1:question:A1"] == text


def test_data_of_a_newer_version_is_left_alone(tea):
    newer = {"locks-and-quorums:v2:question:A1": "another format"}
    extended = {"box": 3, "events": [{"type": "skip", "at": 1, "rev": 1}]}
    tea.evaluate(RESTORE, newer)
    tea.evaluate(RESTORE, {"locks-and-quorums:v1:question:A1": json.dumps(extended)})
    tea.reload()
    answer(tea, RIGHT)
    saved = record(tea, "question:A1")

    assert tea.locator("[data-notice=newer]").is_visible()
    assert tea.evaluate(EVERYTHING).items() >= newer.items()
    assert saved["events"].pop()["right"]
    assert saved == extended


@pytest.mark.parametrize("blocked", [False, True])
def test_simulations_and_visits(tea, blocked):
    if blocked:
        tea.evaluate(f"() => {{ {NO_STORAGE} }}")
    assert store(tea, "[simulationOf('quorum'), lastVisit()]") == [None, None]
    won = "{stage: 'break', moves: ['read'], completed: true}"
    for run in (won, won, "{stage: 'fix', moves: ['write'], completed: false}"):
        assert store(tea, f"recordSimulation('quorum', {run})") is not blocked
    store(tea, "recordVisit('book/index')")
    saved = store(tea, "simulationOf('quorum')")

    assert (saved["stage"], saved["moves"]) == ("fix", ["write"])
    assert (saved["completed"], saved["completedStages"]) == (True, ["break"])
    assert len(saved["runs"]) == 1
    assert store(tea, "lastVisit().page") == "book/index"


def test_a_notebook_gets_the_migration_from_its_kernel(context, tea):
    widget = widget_of(show("A1")._repr_html_(), "")
    assert widget.migration == ""
    tea.expose_function(
        "sync", lambda state: widget.set_state(state) or widget.migration
    )
    tea.evaluate(RESTORE, SECOND["localStorage"])
    model = """const state = {};
    let changed;
    upgradeFromKernel({
      get: (name) => state[name],
      set: (name, value) => { state[name] = value; },
      on: (event, callback) => { changed = callback; },
      save_changes: async () => { state.migration = await sync(state); changed(); },
    });"""
    tea.evaluate(f"() => {{ {join(SCRIPTS / 'upgrade.js')} {model} }}")
    tea.wait_for_function("savedWork.allCode().length === 4")

    assert record(tea, "question:A6")["events"][0]["tries"] == 2


@NEEDS_RUNNER
def test_a_solved_exercise_stays_solved(page, samples):
    page.goto(f"{samples}/{PAGE}")
    cell = page.locator(EXERCISE)
    solution = open_task("find-the-rule").solution.strip()
    for code, passed in (("x = 1", "false"), (solution, "true")):
        write(cell, code)
        cell.locator(".run-go").click()
        cell.locator(f".run-yours [data-passed={passed}]").wait_for(timeout=60_000)
    page.reload()

    attempts = record(page, "exercise:find-the-rule")["attempts"]
    assert [each["passed"] for each in attempts] == [False, True]
    expect(cell.locator(".run-solved")).to_be_visible()
    expect(cell.locator(".run-hints summary").first).to_be_visible()
    assert not cell.locator(".ex-verdict").is_visible()
    write(cell, "x = 2")
    page.reload()
    assert cell.locator(".run-solved pre").text_content() == solution
    assert violations_in_both_modes(page, EXERCISE) == []


@NEEDS_RUNNER
def test_code_that_an_earlier_grader_passed_keeps_its_credit_but_not_its_green(
    page, samples
):
    page.goto(f"{samples}/{PAGE}")
    cell, box = page.locator(EXERCISE), page.locator(f"{EXERCISE} .run-solved")
    code = "%%task find-the-rule\nx = 1"
    write(cell, code)
    passed = {"attempts": [{"id": "x", "at": 1, "passed": True}], "solution": code}
    key = "locks-and-quorums:v1:exercise:find-the-rule"
    page.evaluate(RESTORE, {key: json.dumps(passed)})
    page.reload()
    expect(box).to_contain_text("Solved. Your code")
    green = box.evaluate("(box) => getComputedStyle(box).borderLeftColor")

    cell.locator(".run-go").click()
    expect(box).to_contain_text("latest run didn't pass", timeout=60_000)
    expect(cell.locator(".run-yours ~ .run-solved")).to_be_visible()
    page.reload()

    expect(box).to_contain_text("latest run didn't pass")
    expect(box).not_to_have_css("border-left-color", green)
    attempts = record(page, "exercise:find-the-rule")["attempts"]
    assert [each["passed"] for each in attempts] == [True, False]


@NEEDS_RUNNER
def test_code_survives_a_removed_cell_a_new_starter_and_a_new_address(page, samples):
    page.goto(f"{samples}/{PAGE}")
    write(page.locator(EXERCISE), "mine = 1")
    html = page.request.get(page.url).text().replace(" data-run>", ">", 1)
    html, count = re.subn(
        r'(?s)("exercise:find-the-rule".*?)</pre>', r"\1#</pre>", html
    )
    assert count == 1
    bare = page.url.removesuffix(".html")
    page.route(bare, lambda route: route.fulfill(body=html, content_type="text/html"))
    page.goto(bare)

    assert page.locator(f"{EXERCISE} .run-own pre").text_content() == "mine = 1"


@NEEDS_RUNNER
def test_two_tabs_that_edit_one_cell_keep_both_versions(context, samples):
    one, two = (context.new_page().locator(EXERCISE) for _ in range(2))
    for cell in (one, two):
        cell.page.goto(f"{samples}/{PAGE}")
        cell.locator(".run-edit").click()
        cell.locator(".cm-content").wait_for()
    write(one, "one = 1")
    expect(two.locator(".run-status")).to_contain_text("another tab")
    write(two, "two = 2")

    expect(two.locator(".run-notice pre")).to_have_text("one = 1")
    assert record(two.page, "code:exercise:find-the-rule")["mine"] == "two = 2"
