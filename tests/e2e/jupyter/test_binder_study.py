"""The study tools in JupyterLab, and progress that moves between it and the site.

The tests share one window, in which several notebooks stay open.
"""

import re
from collections import Counter
from datetime import date, timedelta

import pytest

from locks_and_quorums.grading import open_task

from ..binder import running_binder
from ..jupyterlab import PANEL, QUORUMS, Reader, answer, expect, expect_section
from ..studying import COURSE, PREFIX, SOLVE, Student

pytestmark = pytest.mark.slow

TASK = open_task("finish-the-read")
SOLUTION = f"%%task {TASK.name}\n{TASK.solution.strip()}"
TODAY = "[new Date().getFullYear(), new Date().getMonth() + 1, new Date().getDate()]"
READY = "[data-live] :is(.st-title, .sc-filters)"


@pytest.fixture(scope="module")
def lab(browser, tmp_path_factory):
    viewport = {"width": 1280, "height": 1000}
    with (
        running_binder() as binder,
        browser.new_context(viewport=viewport, reduced_motion="reduce") as context,
    ):
        context.set_default_timeout(90_000)
        reader = Reader(context.new_page(), binder.url, tmp_path_factory.mktemp("lab"))
        reader.page.goto(f"{binder.url}/lab")
        reader.wait_for("00-start-here")
        reader.screenshot("start")
        reader.running = set()
        yield reader


def visit(lab, name):
    """Show a tool's notebook. The first time, run it, which must end at its top."""
    lab.switch_to(name)
    if name not in lab.running:
        lab.running.add(name)
        lab.run_all()
        expect(lab.notebook.locator(READY).first).to_be_in_viewport()
        expect(lab.notebook.locator("h1")).to_be_in_viewport()
    return lab.notebook.locator("[data-live]").first


def visit_chapter(lab):
    lab.switch_to(QUORUMS)
    if QUORUMS not in lab.running:
        lab.running.add(QUORUMS)
        lab.run_all()


def record(lab, key):
    return lab.page.evaluate(f"JSON.parse(localStorage.getItem('{PREFIX}{key}'))")


def solve_exercise(lab):
    visit_chapter(lab)
    cell = lab.cell("%%task")
    lab.submit(cell, SOLUTION)
    expect(cell.locator("[data-task]")).to_have_attribute("data-passed", "true")
    lab.page.wait_for_function(
        f"localStorage.getItem('{PREFIX}exercise:{TASK.name}')?.includes('solution')"
    )


@pytest.mark.weekly
def test_only_the_readers_own_runs_count_as_attempts(lab):
    row = visit(lab, "progress").locator(f"[data-chapter={QUORUMS}]")
    visit_chapter(lab)
    cell = lab.cell("%%task")
    expect(cell.locator("[data-live] .ex-starter")).to_be_attached()
    lab.submit(cell, f"%%task {TASK.name}\n{TASK.starter}\nunused = 1")
    lab.page.wait_for_function(f"localStorage.getItem('{PREFIX}exercise:{TASK.name}')")
    expect(row.locator("td").nth(1)).to_have_text("To do")

    solve_exercise(lab)
    saved = record(lab, f"exercise:{TASK.name}")
    assert [each["passed"] for each in saved["attempts"]] == [False, True]
    assert saved["solution"] == SOLUTION
    expect(row.locator("td").nth(1)).to_have_text("Done")


@pytest.mark.weekly
def test_an_edited_cell_is_graded_or_says_why_not(lab):
    visit_chapter(lab)
    lab.submit(lab.cell("%%task"), f"import math  # by Ann\n{SOLUTION}\nmath.pi")
    cell = lab.cell("# by Ann")
    expect(cell.locator("[data-task]")).to_have_attribute("data-passed", "true")
    lab.submit(cell, f"# by Ann\n{TASK.solution}")
    expect(cell).to_contain_text(f"%%task {TASK.name}")
    lab.screenshot("lost-line")

    # The kernel has never seen the copy with its line.
    cell.locator(".jp-InputPrompt").click()
    lab.command("notebook:duplicate-below")
    lab.submit(lab.notebook.locator(".jp-CodeCell.jp-mod-active"), "# a copy\npass")
    expect(lab.cell("# a copy")).to_contain_text("isn't graded")
    lab.cell("# a copy").locator(".jp-InputPrompt").click()
    lab.command("notebook:delete-cell")
    lab.submit(lab.cell("# by Ann"), SOLUTION)
    expect(cell.locator("[data-task]")).to_have_attribute("data-passed", "true")


@pytest.mark.weekly
def test_interview_practice_keeps_the_keys_and_the_address_to_itself(lab):
    tool = visit(lab, "interview-practice")
    cells, address = lab.page.evaluate(f"{PANEL}.model.cells.length"), lab.page.url
    tool.locator("a[href='#practice-B2']").press("Enter")
    expect(tool.locator(".st-title")).to_be_focused()
    lab.page.keyboard.type("abddx")  # JupyterLab would add and delete cells
    typed = "a dd x\nb m"
    tool.get_by_role("textbox").click()
    lab.page.keyboard.type(typed)
    lab.screenshot("interview")
    for key in "Tab", "Enter", "Tab", "Space":
        lab.page.keyboard.press(key)
    tool.get_by_role("button", name="Save and continue").press("Enter")

    (attempt,) = record(lab, "interview:B2")["attempts"]
    assert (attempt["text"], attempt["covered"]) == (typed, 1)
    assert lab.page.evaluate(f"{PANEL}.model.cells.length") == cells
    assert lab.page.url == address
    tool.get_by_role("link", name="Read the chapter").click()
    lab.wait_for(QUORUMS)


@pytest.mark.weekly
def test_review_follows_another_notebook_and_links_to_a_section(lab):
    tool = visit(lab, "review")
    before = tool.text_content()
    visit_chapter(lab)
    answer(lab, "B1b")
    expect(tool).not_to_have_text(before)

    visit(lab, "review")
    tool.get_by_role("button", name="early").click()
    while not tool.locator("[data-card]").count():  # a spoken topic may come first
        tool.get_by_role("button", name="Skip", exact=True).click()
    question = COURSE.find(tool.locator("[data-card]").get_attribute("data-card"))
    lab.page.evaluate(SOLVE)
    tool.get_by_role("button", name="Check").click()
    lab.screenshot("review")
    tool.locator(".sc-more a").first.click()
    expect_section(lab, question.section)


def miss_in_a_quiz(lab, id):
    lab.page.evaluate(
        """([key, rev]) => {
          const event = { at: Date.now(), rev, type: "dont-know", source: "quiz" };
          const events = JSON.parse(localStorage.getItem(key))?.events ?? [];
          localStorage.setItem(key, JSON.stringify({ events: [...events, event] }));
          dispatchEvent(new StorageEvent("storage", { key }));
        }""",
        [f"{PREFIX}question:{id}", COURSE.find(id).rev],
    )


def set_plan(place, days, minutes):
    if not place.get_by_label("Interview date").is_visible():
        place.locator(".st-settings summary").press("Enter")
    today = date(*place.get_by_label("Interview date").evaluate(TODAY))
    place.get_by_label("Interview date").fill(str(today + timedelta(days)))
    place.get_by_label("Minutes per day").fill(str(minutes))
    place.get_by_label("Minutes per day").press("Enter")


@pytest.mark.weekly
def test_the_plan_leads_into_a_chapter_and_on_to_its_next_item(lab):
    visit_chapter(lab)
    miss_in_a_quiz(lab, "B2")
    plan = visit(lab, "progress")
    set_plan(plan, days=10, minutes=720)  # time for everything, in whatever order
    rows = plan.locator(".st-today li", has=lab.page.locator(f"a[href*='{QUORUMS}.']"))
    row = rows.first
    row.locator("a").click()
    lab.wait_for(QUORUMS)
    expect(lab.notebook.locator("h1")).to_be_in_viewport()

    note = lab.cell("set_up(").locator(".st-plan-note")
    section = COURSE.find("B2").section
    note.locator(f"a[href$='#{section.partition('#')[2]}']").click()
    expect_section(lab, section)
    expect(note).to_contain_text("I don’t know")
    lab.screenshot("note")
    link = note.get_by_role("link", name="Answer this question")
    other = link.get_attribute("href").partition("#question-")[2]
    assert other != "B2"
    link.click()
    expect(lab.notebook.locator(f"form[data-question={other}]")).to_be_in_viewport()
    end = lab.cell("**Next:**")
    end.get_by_role("checkbox").first.press("Space")
    expect(row).to_have_attribute("data-done", "true")
    lab.screenshot("next")
    end.get_by_role("link", name="See your plan").press("Enter")
    lab.wait_for("progress")


@pytest.mark.weekly
def test_a_sections_task_lists_its_route_from_the_top(lab):
    name = "consistency-levels"
    lab.switch_to(name)
    lab.run_all()
    miss_in_a_quiz(lab, "D5q")
    plan = visit(lab, "progress")
    set_plan(plan, days=1, minutes=45)
    row = plan.locator(".st-today li", has=lab.page.locator(f"a[href*='{name}.']"))
    expect(row).to_contain_text("Study a section")
    row.locator("a").click()
    lab.wait_for(name)
    expect(lab.notebook.locator("h1")).to_be_in_viewport()

    steps = lab.cell("set_up(").locator(".st-plan-note li")
    expect(steps.first).to_contain_text("Try the simulation")
    lab.screenshot("route")
    for anchor in "in-short", COURSE.find("D5q").section.partition("#")[2]:
        lab.cell("set_up(")
        steps.locator(f"a[href$='#{anchor}']").click()
        expect_section(lab, f"{name}#{anchor}")
    lab.cell("set_up(")
    link = steps.last.get_by_role("link", name="Answer this question")
    id = link.get_attribute("href").partition("#question-")[2]
    link.click()
    form = lab.notebook.locator(f"form[data-question={id}]")
    form.get_by_role("button", name="Show answer").click()

    expect(lab.cell("**Next:**")).to_contain_text("still a weak topic")
    expect(row).to_have_attribute("data-done", "true")
    expect(lab.notebook.locator(".st-plan-step")).to_have_count(0)


@pytest.mark.weekly
def test_the_core_and_the_plan_lead_through_the_checklist(lab):
    lab.switch_to("checkout-across-services")
    for name, title in ("checklist", "Design checklist"), ("ticket-booking", "ticket"):
        lab.cell("edition-navigation").get_by_role("link", name=title).click()
        lab.wait_for(f"design-{name}")

    for name in ("checklist", "workbench"):
        plan = visit(lab, "progress")
        set_plan(plan, days=10, minutes=720)
        plan.get_by_role("link", name=f"design {name}").first.click()
        lab.wait_for(f"design-{name}")


@pytest.mark.weekly
def test_the_interview_day_leads_to_the_weak_topics_on_the_cheat_sheet(lab):
    miss_in_a_quiz(lab, "A1")
    plan = visit(lab, "progress")
    set_plan(plan, days=0, minutes=60)
    plan.locator("[data-kind=sheet] a").click()
    lab.wait_for("usual-answers")
    sheet = visit(lab, "usual-answers")
    expect(sheet.get_by_label("Only my weak topics")).to_be_checked()
    expect(sheet.locator("[data-answer=A1]")).to_be_visible()
    expect(sheet.locator("[data-answer=A2]")).to_be_hidden()
    lab.screenshot("sheet")

    sheet.locator("[data-answer=A1]").get_by_role("link", name="Practice").click()
    lab.wait_for("interview-practice")
    if "interview-practice" not in lab.running:
        lab.run_all()
    asked = COURSE.find("A1").usual.asked
    expect(lab.notebook.locator(".st-asked")).to_have_text(asked)


def move_progress(source, destination, folder):
    """Both are the part of a page that has the export and import buttons."""
    with source.page.expect_download() as download:
        source.get_by_role("button", name="Export progress").click()
    path = folder / download.value.suggested_filename
    download.value.save_as(path)
    with destination.page.expect_file_chooser() as chooser:
        destination.get_by_role("button", name="Import progress").click()
    chooser.value.set_files(path)
    expect(destination.locator(".st-result")).to_contain_text("Import complete")


@pytest.mark.smoke
def test_progress_moves_to_the_site_and_back(lab, context, server, tmp_path):
    def expect_the_same_progress():
        expect(site.locator(".st-left-out")).to_have_attribute("aria-busy", "false")
        for part in ".st-plan", ".st-tiles", ".st-weak":
            expect(plan.locator(part)).to_have_text(site.locator(part).text_content())
        assert rows(plan) == rows(site)

    def rows(place):
        return sorted(place.locator("[data-chapter]").all_text_contents())

    solve_exercise(lab)
    miss_in_a_quiz(lab, "C1")
    plan = visit(lab, "progress")
    set_plan(plan, days=10, minutes=45)
    student = Student(context, server).open("progress")
    site, site_file = student.page, student.page.locator("[data-progress-file]")
    move_progress(lab.cell("import progress_file"), site_file, tmp_path)
    exercise = site.locator(f"[data-chapter={QUORUMS}] td").nth(1)
    expect(exercise).to_have_text("Done")
    expect(site.locator(".st-plan")).to_contain_text("in 10 days")
    expect_the_same_progress()
    student.open(QUORUMS)
    expect(site.locator(".run-solved pre")).to_have_text(SOLUTION)

    student.open("quiz").start_quiz("D")
    missed = student.question.id
    student.press("I don’t know", "Finish now")
    student.open("progress")
    set_plan(site, days=6, minutes=90)
    move_progress(site_file, lab.cell("import progress_file"), tmp_path)
    lab.screenshot("imported")
    expect(plan).to_contain_text("in 6 days")
    expect_the_same_progress()
    assert record(lab, f"question:{missed}") == student.records("question")[missed]
    assert student.records("exercise") == {
        TASK.name: record(lab, f"exercise:{TASK.name}")
    }


def take_the_quiz(lab, quiz, missed):
    """Answer every question, and say "I don't know" to the topics in `missed`."""
    quiz.get_by_label("Topics").select_option("all")
    quiz.get_by_role("button", name="Start quiz").press("Enter")
    asked = []
    for number in range(1, 31):
        expect(quiz.locator(".st-title")).to_have_text(f"Question {number} of 30")
        asked.append(
            COURSE.find(quiz.locator("[data-card]").get_attribute("data-card"))
        )
        if asked[-1].topic_id in missed:
            quiz.get_by_role("button", name="know").press("Enter")
        else:
            lab.page.evaluate(SOLVE, f'[data-card="{asked[-1].id}"]')
            quiz.get_by_role("button", name="Check").press("Enter")
        quiz.locator(".st-sticky .st-primary").press("Enter")
    return {each.paper_id for each in asked}


@pytest.mark.weekly
def test_the_plan_leads_to_the_second_paper_and_its_report_to_a_chapter(lab):
    lab.page.evaluate(
        """() => {
          for (const key of Object.keys(localStorage))
            if (/:v1:(question|quiz):/.test(key)) localStorage.removeItem(key);
          dispatchEvent(new StorageEvent("storage"));
        }"""
    )
    quiz = visit(lab, "quiz")
    expect(quiz.get_by_label("Basic")).to_be_hidden()
    assert take_the_quiz(lab, quiz, missed=["A1", "B2"]) == {"first"}
    # The paper waits two days after the first, so that one has to be older.
    lab.page.evaluate(
        """() => {
          const earlier = (time) => time - 5 * 86400000;
          for (const [key, text] of Object.entries(localStorage))
            if (/:v1:(question|quiz):/.test(key))
              localStorage[key] = text.replace(/\\b\\d{13}\\b/g, earlier);
          dispatchEvent(new StorageEvent("storage"));
        }"""
    )
    plan = visit(lab, "progress")
    set_plan(plan, days=4, minutes=720)
    plan.locator("a[href$='#second-paper']").click()
    lab.wait_for("quiz")
    assert take_the_quiz(lab, quiz, missed=["B2", "C1"]) == {"second"}
    lab.screenshot("second-paper")

    for change in ("repaired", "stillMissed", "newlyMissed"):
        expect(quiz.locator(f"[data-change={change}] a")).to_have_count(1)
    quiz.locator("[data-change=stillMissed] a").click()
    lab.wait_for(QUORUMS)


def window_listeners(lab):
    session = lab.page.context.new_cdp_session(lab.page)
    window = session.send("Runtime.evaluate", {"expression": "window"})["result"]
    found = session.send(
        "DOMDebugger.getEventListeners", {"objectId": window["objectId"]}
    )
    session.detach()
    types = [each["type"] for each in found["listeners"]]
    # Each of JupyterLab's editors adds these two when it is first rendered.
    return Counter(type for type in types if type not in ("resize", "scroll"))


@pytest.mark.weekly
@pytest.mark.parametrize(
    ("name", "cells"),
    [
        ("progress", {"import plan": ".st-plan", "progress_file": "[type=file]"}),
        (QUORUMS, {"set_up(": ".st-plan-note", 'show("B2")': "form[data-ready]"}),
    ],
)
def test_running_a_cell_again_leaves_no_listeners_behind(lab, name, cells):
    def rerun():
        for source, ready in cells.items():
            cell = lab.cell(source)
            expect(cell.locator(ready)).to_be_attached()
            cell.locator(ready).evaluate("(element) => { element.dataset.old = '' }")
            lab.command("notebook:run-cell")
            expect(cell.locator(f"{ready}:not([data-old])")).to_be_attached()

    miss_in_a_quiz(lab, "B2")
    set_plan(visit(lab, "progress"), days=10, minutes=120)
    if name == QUORUMS:
        visit_chapter(lab)
    rerun()
    before = window_listeners(lab)
    assert before["course:written"]
    rerun()
    rerun()
    assert window_listeners(lab) == before


@pytest.mark.weekly
def test_the_tools_follow_the_dark_theme(lab):
    visit(lab, "progress")
    lab.notebook.locator("h1").scroll_into_view_if_needed()
    lab.screenshot("progress")
    lab.command("apputils:change-theme", theme="JupyterLab Dark")
    lab.page.locator("body[data-jp-theme-light=false]").wait_for(state="attached")
    for name in sorted(lab.running - {QUORUMS}):
        visit(lab, name)
        title = lab.notebook.locator(READY).first
        expect(title).to_have_css("color", re.compile(r"rgba?\(2\d\d,"))
        lab.screenshot(f"dark-{name}")


@pytest.mark.weekly
def test_a_stored_verdict_does_not_count(lab):
    solve_exercise(lab)
    lab.command("docmanager:save")
    lab.page.evaluate(f"localStorage.removeItem('{PREFIX}exercise:{TASK.name}')")
    lab.page.on("dialog", lambda dialog: dialog.accept())
    lab.open(QUORUMS)
    lab.running.clear()
    # The verdict comes alive once the kernel's widgets have been restored.
    verdict = lab.cell("%%task").locator("[data-live] [data-task]")
    expect(verdict).to_have_attribute("data-passed", "true")
    assert record(lab, f"exercise:{TASK.name}") is None
