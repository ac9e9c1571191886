"""A short task of the plan is followed down its page, by pressing what is in view."""

import json
import time

import pytest
from playwright.sync_api import expect

from ..planning import Candidate, quiz_misses
from ..pressing import expect_in_view, press_at
from ..studying import COURSE, PREFIX, SOLVE, time_of

pytestmark = pytest.mark.weekly

PAGE_Y = "(element) => element.getBoundingClientRect().top + scrollY"
STORE = """Object.assign(localStorage, arguments[0]);
dispatchEvent(new StorageEvent("storage"));"""
IN_TWO_DAYS = "return new Date(Date.now() + 2 * 864e5).toLocaleDateString('sv')"
# With a referrer, so that the plan loads at once.
FOLLOW_LINK = "Object.assign(document.createElement('a'), {href: arguments[0]}).click()"
NEXT_FRAMES = "requestAnimationFrame(() => requestAnimationFrame(arguments[0]))"


@pytest.fixture
def candidate(device, server):
    candidate = Candidate(device, server)
    candidate.set_day(0)
    candidate.open("progress").save(quiz_misses(["B2q"], time_of(0)))
    candidate.set_plan(day=5, minutes=45)
    candidate.spend_a_minute()
    return candidate


def open_task(candidate, name):
    page = candidate.page
    press_at("middle", candidate.row(name).locator("a").first)
    expect(page.locator(".st-plan-note")).to_be_visible()
    assert page.evaluate("[location.hash, scrollY]") == ["", 0]
    return page


def follow_buttons(page):
    """Press each button, which is below the last one's target and above its own."""
    reached = 0
    for button in page.locator(".st-plan-step a").all():
        press_at("middle", button)
        target = page.locator("#" + button.get_attribute("href").split("#")[1])
        assert reached < button.evaluate(PAGE_Y) < target.evaluate(PAGE_Y)
        reached = target.evaluate(PAGE_Y)
    assert reached


@pytest.mark.parametrize("is_right", [True, False])
def test_a_section_leads_from_the_simulation_to_the_next_task(candidate, is_right):
    page = open_task(candidate, "quorums")

    press_at("middle", page.get_by_role("link", name="Try the simulation"))
    expect_in_view(page.locator("#opening-simulation").get_by_text("Break it").first)
    follow_buttons(page)
    question = f"form[data-question={page.url.split('#question-')[1]}]"
    expect(page.locator(question)).to_be_in_viewport()
    if is_right:
        page.evaluate(SOLVE, question)
    finish = "Check" if is_right else "Show answer"
    press_at("middle", page.locator(question).get_by_role("button", name=finish))

    end = page.locator("#check-yourself .st-plan-next")
    expect(end.get_by_role("checkbox")).to_be_checked()
    expect(end.get_by_text("still a weak topic")).to_have_count(0 if is_right else 1)
    expect(end.locator(".st-primary")).to_have_count(1)


def test_answer_a_question_turns_the_card_back_to_it(candidate):
    page = open_task(candidate, "quorums")
    button = page.get_by_role("link", name="Answer a question")
    id = button.get_attribute("href").removeprefix("#question-")
    form = page.locator(f"form[data-question={id}]")
    press_at("middle", button)
    press_at("middle", page.locator(".sc-deck-bar button:visible").last)
    expect(form).to_be_hidden()

    press_at("middle", button)
    expect(form).to_be_in_viewport()


def test_a_miss_without_time_has_its_route_which_says_what_is_just_below(candidate):
    candidate.set_plan(day=0)
    address = COURSE.find("B2q").section.replace("#", ".html#")
    book = f"{candidate.server}/book"
    candidate.page.goto(f"{book}/{address}", referer=f"{book}/progress.html")

    note = candidate.page.locator(".st-plan-note")
    expect(note).to_contain_text("no time for this")
    below = note.locator("li", has_text="(just below)").locator("a")
    expect(below).to_have_attribute("href", address)


def test_after_midnight_today_is_listed_once(candidate):
    candidate.set_day(0.52)  # 00:29
    ahead = candidate.page.locator(".st-ahead li").first

    expect(candidate.open("progress").title.first).to_have_text("Tonight")
    expect(ahead).to_contain_text("Today, from 4 a.m.")


def test_a_failed_answer_comes_back_when_the_plan_says(candidate):
    candidate.follow_today()
    page = candidate.open("interview-practice").page
    page.locator('[href="#practice-B2"]').click()
    candidate.press("key points", "Save")
    expect(page.locator(".st-result")).to_contain_text("will come back tomorrow")

    candidate.set_day(1)
    assert "#practice-B2" in str(candidate.open("progress").today())


def test_a_summary_is_checked_off_below_the_interview_answer(candidate):
    page = open_task(candidate, "distributed-locks")

    follow_buttons(page)

    assert page.url.endswith("#in-an-interview")
    expect(page.locator("#in-an-interview > :last-child .st-plan-next")).to_be_visible()
    expect(candidate.done_box).not_to_be_checked()


def test_a_reader_without_a_plan_gets_no_route(device, server):
    page = Candidate(device, server).open("quorums").page

    expect(page.locator("form[data-ready]").first).to_be_attached()
    expect(page.locator(".st-app, script[src*=plan-chapter]")).to_have_count(0)


@pytest.mark.parametrize("from_outside", [False, True])
def test_the_page_stays_still_when_the_note_above_it_shrinks(reader, from_outside):
    def store(records):
        reader.run(STORE, {PREFIX + k: json.dumps(v) for k, v in records.items()})

    def place():
        reader.driver.execute_async_script(NEXT_FRAMES)
        return reader.run("return arguments[0].getBoundingClientRect().top", below)

    now = int(time.time() * 1000)
    reader.has_size(360, 740)
    reader.open("book/progress.html")
    date = reader.run(IN_TWO_DAYS)
    store(quiz_misses(["B2q"], now - 1000))
    store({"setting:interview-date": {"at": now - 1000, "value": date}})
    if from_outside:
        reader.open("book/quorums.html")
        reader.click(".ch-plan-offer button", "Show your plan")
    else:
        reader.run(FOLLOW_LINK, "quorums.html")
    reader.wait("the route", lambda: reader.count(".st-plan-note ol a", "Answer"))
    link = reader.one(".st-plan-note ol a", "Answer")
    question = COURSE.find(link.get_attribute("href").split("#question-")[1])
    below = reader.one("#in-an-interview")
    reader.run("arguments[0].scrollIntoView({ behavior: 'instant' })", below)
    before = place()

    answer = {"id": "e", "at": now, "rev": question.rev, "type": "answer"}
    answer |= {"answer": ["key"], "right": True}
    store({f"question:{question.id}": {"events": [answer]}})
    reader.wait("the note", lambda: reader.count(".st-plan-note", "Cleared"))

    assert place() == pytest.approx(before, abs=1)
