"""Work that is carried between two browsers is combined."""

import pytest
from playwright.sync_api import expect

from ..studying import Student, carry, time_of

pytestmark = pytest.mark.slow


@pytest.fixture
def devices(open_context, server):
    pair = [Student(open_context(timezone_id="UTC"), server) for _ in range(2)]
    for each in pair:
        each.set_day(0)
    return pair


def quiz_of(student):
    (quiz,) = student.records("quiz").values()
    return quiz


def verdicts(student):
    return [each["right"] for each in quiz_of(student)["answers"]]


def answer(student, count, mode):
    student.open("quiz")
    for _ in range(count):
        student.solve()
        student.press(*(["Check"] if mode == "Practice" else []), "Next")


@pytest.mark.parametrize(("mode", "first"), [("Practice", True), ("Exam", False)])
def test_a_quiz_continued_on_both_keeps_every_answer(devices, mode, first):
    laptop, phone = devices
    laptop.open("quiz").start_quiz("C", mode)
    carry(laptop, phone)
    answer(laptop, 6, mode)
    for each in devices:
        each.set_day(0.1)
    phone.open("quiz").press("know")
    carry(phone, laptop)

    # The first answer counts in practice, and the last one in an exam.
    assert verdicts(laptop) == [first] + [True] * 5
    assert laptop.records("conflict") == {}
    before = laptop.storage()
    carry(phone, laptop)
    assert laptop.storage() == before
    carry(laptop, phone)
    assert quiz_of(phone) == quiz_of(laptop)
    expect(phone.open("quiz").title).to_contain_text("7 of 8")


def test_a_submitted_exam_gains_and_grades_the_other_copys_answers(devices):
    laptop, phone = devices
    laptop.open("quiz").start_quiz("C", "Exam")
    laptop.press("know", "Back")
    carry(laptop, phone)
    laptop.set_day(0.1)
    answer(laptop, 3, "Exam")
    phone.set_day(0.2)
    phone.open("quiz").press("Finish now")
    laptop.set_day(0.3)
    carry(phone, laptop)
    carry(phone, laptop)

    expect(laptop.open("quiz").title).to_have_text("3 of 3 correct")
    logs = laptop.records("question")
    assert [
        [event["type"] for event in logs[each["id"]]["events"]]
        for each in quiz_of(laptop)["answers"]
    ] == [["dont-know", "answer"], ["answer"], ["answer"]]


def work(day, text):
    at = time_of(day)
    fields = ("operation", "invariant", "level", "reason", "technology", "tradeoff")
    return {
        "checklist:x7k2": dict.fromkeys(fields, text) | {"at": at, "order": 1},
        "design:shop": {"at": at, "setup": f"faults.lag/cart.{text}.any.merge"},
        "setting:interview-date": {"at": at, "value": f"2027-04-{20 + day}"},
        "interview:A1": {"at": at, "draft": text, "attempts": []},
        "exercise:a-task": {"attempts": [{"at": at, "passed": True}], "solution": text},
        "simulation:a-race": {"at": at, "stage": "break", "moves": [text], "runs": []},
    }


def test_a_round_trip_has_no_conflicts(devices):
    laptop, phone = devices
    laptop.open("quiz").start_quiz("C")
    laptop.save(work(-2, "first"))
    answer(laptop, 3, "Practice")
    carry(laptop, phone)
    answer(phone, 2, "Practice")
    phone.press("Finish now")
    phone.save(work(-1, "second"))
    carry(phone, laptop)

    assert laptop.records("conflict") == {}
    assert laptop.records("interview")["A1"]["draft"] == "second"
    expect(laptop.open("quiz").title).to_have_text("5 of 5 correct")


def test_edits_on_both_are_offered_in_words(devices):
    laptop, phone = devices
    laptop.open("progress").save(work(-3, "first"))
    carry(laptop, phone)
    laptop.save(work(-2, "laptop"))
    phone.save(work(-1, "phone"))
    carry(phone, laptop)

    versions = laptop.page.locator(".st-versions details")
    expect(versions).to_have_count(6)
    for version in versions.all():
        version.locator("summary").click()
        is_date = "Interview date" in version.locator("summary").inner_text()
        expected = "2027-04-18" if is_date else "laptop"
        expect(version.locator("pre")).to_contain_text(expected)
        assert not set(version.inner_text()) & set('{}[]"')
        assert "x7k2" not in version.inner_text()
    laptop.save({"visit:last": {"page": "index", "at": 1}})
    expect(laptop.page.locator(".st-versions [open]")).to_have_count(6)


def test_the_same_value_on_both_is_no_conflict(devices):
    for day, each in enumerate(devices):
        date = {"at": time_of(-day), "value": "2027-04-01"}
        each.open("progress").save({"setting:interview-date": date})
    carry(*devices)
    assert devices[1].records("conflict") == {}


def test_a_quiz_that_an_earlier_release_displaced_is_joined_not_reopened(devices):
    student = devices[0].open("quiz")
    student.start_quiz("C")
    answer(student, 2, "Practice")
    ((id, quiz),) = student.records("quiz").items()
    for each in quiz["answers"]:
        del each["at"]
    ended = quiz | {"finished": time_of(0), "answers": quiz["answers"][:1]}
    displaced = {"kind": "quiz", "id": id, "record": quiz}
    student.open("progress").save({f"quiz:{id}": ended, "conflict:c": displaced})
    student.page.locator(".st-versions summary").click()
    student.press("Add these answers")

    assert student.records("conflict") == {}
    expect(student.open("quiz").title).to_have_text("2 of 2 correct")
