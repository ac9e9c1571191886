"""Whatever a reader does has a spoken result, and nothing talks endlessly."""

import pytest
from building import NEEDS_RUNNER, ROOT
from playwright.sync_api import expect

from locks_and_quorums.topics.raft.live import SIMULATION

from ..cells import PAGE
from ..frames import READY, address_of
from ..interviewing import NAME, press
from ..listening import Listener
from ..storage import rewrite_pages
from ..studying import Student

pytestmark = pytest.mark.slow


@pytest.fixture
def student(context, server):
    return Student(context, server)


def test_the_quiz_speaks_each_question_and_its_verdict(student):
    listener = Listener(student.open("quiz").page)
    press(student.page, "Start quiz")
    listener.hears("Question 1 of 30")

    student.solve()
    press(student.page, "Check")
    assert listener.focused == "Correct."

    student.page.keyboard.press("Enter")
    listener.hears("Question 2 of 30")


def test_a_question_that_a_release_stored_is_spoken_and_can_be_reread(page, server):
    current, released = 'sc-verdict" aria-live="polite"', 'sc-verdict" role="status"'
    rewrite_pages(page, lambda html: html.replace(current, released))
    assert released in page.goto(f"{server}/book/quorums.html").text()
    form, listener = page.locator("form[data-question]:visible").last, Listener(page)

    form.locator("input").first.press("Space")
    form.get_by_role("button", name="Check").press("Enter")

    listener.hears(form.locator(".sc-verdict").inner_text())
    assert not page.locator(".sc-verdict[role=status]").count()


def test_an_import_says_whether_it_worked(student):
    listener = Listener(student.open("progress").page)
    files = {"README.md": "hasn’t changed"}
    files["tests/compat/saved_work/progress-8e7850e7.json"] = "Import complete"
    for name, result in files.items():
        student.page.locator("[type=file]").set_input_files(ROOT / name)
        expect(student.page.locator(".st-result:focus")).to_contain_text(result)
        assert result in listener.focused
        listener.hears(result)  # after a file chooser, Orca ignores a move of the focus


@pytest.mark.weekly
def test_a_slider_speaks_its_charts_new_finding(page, server):
    page.goto(f"{server}/book/distributed-locks.html")
    figure = page.locator("[data-knobs]").first
    finding = figure.locator(".chart-caption:visible")
    before, listener = finding.inner_text(), Listener(page)

    figure.get_by_role("slider").first.press("Home")

    expect(finding).not_to_have_text(before)
    listener.hears(finding.inner_text())


@pytest.mark.weekly
@pytest.mark.parametrize("address", ["book/quiz.html", "book/raft.html", "search.html"])
def test_the_skip_link_passes_the_toolbar(page, server, address):
    page.goto(f"{server}/{address}")

    page.get_by_role("link", name="Skip to main content").press("Enter")
    expect(page.locator("#main-content:target h1")).to_be_in_viewport(ratio=1)
    page.keyboard.press("Tab")

    expect(page.locator("#main-content :focus")).to_have_count(1)
    expect(page.locator("#main-content .bd-header-article")).to_have_count(0)


def test_an_exam_says_once_that_its_last_minute_has_begun(student):
    page = student.page
    page.clock.install()
    student.open("quiz")
    page.locator("input[value=exam]").check()
    page.locator("input[name=timed]").check()
    press(page, "Start quiz")
    minutes = int(page.get_by_role("timer").inner_text().partition(":")[0])
    listener = Listener(page)

    page.clock.fast_forward((minutes - 2) * 60_000)
    while not page.locator(".st-urgent").count():
        page.clock.run_for(10_000)
    page.clock.run_for(30_000)

    assert listener.heard == ["60 seconds left."]


@pytest.mark.weekly
def test_a_challenge_speaks_its_goal_and_moves_and_can_be_reread(page, server):
    page.goto(f"{server}/book/distributed-locks.html")
    figure = page.locator("[data-play]").first
    figure.locator("[data-stage]").first.wait_for()
    listener = Listener(page)

    figure.locator("[data-stage]").nth(1).press("Enter")
    goal = figure.locator(".sim-goal").inner_text()
    listener.hears(goal)
    figure.locator("[data-move]").first.press("Enter")
    listener.hears(figure.locator(".sim-narration").inner_text())

    assert listener.heard.count(goal) == 1
    assert not figure.locator(":is(.sim-narration, .sim-outcome)[role=status]").count()


@pytest.mark.weekly
@pytest.mark.parametrize("name", ["quorums", "design-wallet"])
def test_a_diagram_is_read_as_its_description_alone(page, server, name):
    page.goto(f"{server}/book/{name}.html")
    labels = page.locator(".sim-canvas svg[role=img] text")
    is_hidden = "(all) => all.map((each) => !!each.closest('[aria-hidden=true]'))"

    assert set(labels.evaluate_all(is_hidden)) == {True}


@pytest.mark.weekly
@NEEDS_RUNNER
def test_a_first_run_speaks_its_start_and_result_but_no_percentage(context, samples):
    page = context.new_page()
    page.goto(f"{samples}/{PAGE}")
    listener = Listener(page)

    page.locator('[data-cell="exercise:find-the-rule"] .run-go').press("Enter")

    listener.hears("The starter code fails", timeout=120_000)
    assert sum("first time only" in each for each in listener.heard) == 1
    assert not [each for each in listener.heard if "%" in each]


@pytest.mark.weekly
def test_a_copy_is_spoken(page, server):
    page.goto(f"{server}/book/quorums.html")
    listener = Listener(page)
    page.locator(".copybtn:visible").first.press("Enter")

    listener.hears("Copied")


@pytest.mark.weekly
def test_a_timer_speaks_when_it_is_pressed_but_not_while_it_counts(student):
    page = student.page
    page.clock.install()
    toggle = student.open(NAME).page.locator(".mock-timer button").first
    toggle.wait_for()
    listener = Listener(page)

    for _ in range(2):
        toggle.press("Enter")
        page.clock.run_for(5000)

    assert listener.heard == ["The timer is running.", "The timer is paused."]


@pytest.mark.weekly
def test_the_workbench_speaks_a_new_problem_and_the_whole_score(student):
    page = student.open("design-workbench").page
    press(page, "Skip")
    listener = Listener(page)
    assert listener.focused == page.locator(".wb-task").first.inner_text()

    press(page, "Free play")
    page.locator(".wb-presets button[aria-pressed=false]").last.press("Enter")

    tiles = page.locator(".wb-score:visible > *").all_text_contents()
    assert len(tiles) == 3
    listener.hears(". ".join(tiles))


@pytest.mark.weekly
def test_a_live_simulation_speaks_a_line_in_one_piece_and_a_servers_state(
    browser, tmp_path
):
    with browser.new_context() as context:
        page = context.new_page()
        page.goto(address_of(SIMULATION, tmp_path))
        listener = Listener(page)
        assert page.evaluate("(ready) => runUntil(ready)", READY)
        assert page.locator(".live-narration p").text_content() in listener.heard

        page.locator(".live-skip").press("Enter")
        assert page.evaluate("runUntil('.raft-tools:not([hidden])')")
        page.locator("[data-tool=cut]").press("Enter")
        page.locator("button[data-node=n1]").press("Enter")
        assert page.evaluate("runUntil('[data-announcer]:not(:empty)')")

        assert [each for each in listener.heard if "n1: " in each and "cut off" in each]
