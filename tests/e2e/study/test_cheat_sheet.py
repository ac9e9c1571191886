"""The cheat sheet shows and prints only what the reader asks for."""

import re

import pytest
from playwright.sync_api import expect

from locks_and_quorums.quiz.study.catalog import page_name
from locks_and_quorums.quiz.study.priorities import CORE

from ..accessibility import violations
from ..studying import COURSE, Student, attempt

pytestmark = pytest.mark.slow

TOPICS = [id for id, each in COURSE.questions.items() if each.usual]
ENTRIES = ".sc-usual:visible"


@pytest.fixture
def student(open_context, server):
    student = Student(open_context(timezone_id="UTC"), server)
    student.set_day(3)
    student.open("usual-answers").save(
        {
            "question:A1": {"events": [attempt(0, False)]},
            "question:A2": {"events": [attempt(0, True, "A2")]},
            "question:C2": {"events": [attempt(0, False, "C2")]},
        }
    )
    return student


def shown(page):
    return [each.get_attribute("data-answer") for each in page.locator(ENTRIES).all()]


def printed_pages(page):
    return len(re.findall(rb"/Type /Page\b", page.pdf(format="Letter")))


def test_weak_topics_follow_the_readers_answers(student):
    page = student.page
    assert sorted(shown(page)) == sorted(TOPICS)
    page.get_by_label("Only my weak topics").press("Space")
    page.reload()
    assert shown(page) == ["A1", "C2"]
    expect(page.locator("article h2:visible")).to_have_count(2)
    assert violations(page, ".bd-article") == []

    student.save({"question:A1": {"events": [attempt(0, False), attempt(2, True)]}})
    assert shown(page) == ["C2"]

    page.goto(f"{student.server}/book/usual-answers.html#answer-A2")
    expect(page.locator("#answer-A2")).to_be_in_viewport()
    expect(page.get_by_label("Only my weak topics")).not_to_be_checked()


def test_the_cores_part_combines_with_the_weak_topics(student):
    core = [id for id in TOPICS if page_name(COURSE.find(id)) in CORE]
    outside = next(id for id in TOPICS if id not in core and COURSE.find(id).standalone)
    student.save({f"question:{outside}": {"events": [attempt(0, False, outside)]}})
    page = student.page
    page.goto(f"{student.server}/book/usual-answers.html#core-topics")
    expect(page.get_by_label("Only the core")).to_be_checked()
    assert sorted(shown(page)) == sorted(core)
    page.get_by_label("Only my weak topics").check()
    assert shown(page) == ["A1", "C2"]

    page.goto(f"{student.server}/book/usual-answers.html#answer-{outside}")
    expect(page.locator(f"#answer-{outside}")).to_be_in_viewport()


def test_a_reader_without_misses_is_told_why_the_sheet_is_empty(page, server):
    page.goto(f"{server}/book/usual-answers.html#weak-topics")

    expect(page.locator(".sc-filters [role=status]")).to_contain_text("no missed")
    assert shown(page) == []


def test_a_reader_who_cleared_every_miss_is_not_sent_to_the_quiz(student):
    cleared = {
        f"question:{id}": {"events": [attempt(0, True, id)]} for id in ("A1", "C2")
    }
    student.save(cleared)
    student.page.get_by_label("Only my weak topics").check()

    expect(student.page.locator(".sc-filters [role=status]")).to_contain_text("no weak")


def test_each_filter_shortens_the_printout(student):
    page = student.page
    everything = printed_pages(page)
    page.get_by_label("Only the strong answers").check()
    strong = printed_pages(page)
    page.get_by_label("Only my weak topics").check()

    assert everything > strong > printed_pages(page) == 1
    page.emulate_media(media="print")
    expect(page.locator(".sc-stronger:visible")).to_have_count(2)
    expect(page.locator(".sc-trap:visible, .sc-filters:visible")).to_have_count(0)


def test_without_a_script_the_sheet_is_whole_and_has_no_controls(open_context, server):
    page = open_context(java_script_enabled=False).new_page()
    page.goto(f"{server}/book/usual-answers.html#weak-topics")

    expect(page.locator(ENTRIES)).to_have_count(len(TOPICS))
    expect(page.locator(".sc-filters")).to_be_hidden()
