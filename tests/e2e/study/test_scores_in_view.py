"""After a press in a mock interview or in review, its result is on the screen."""

import pytest
from playwright.sync_api import expect

from ..interviewing import NAME
from ..pressing import button, expect_in_view
from ..studying import Student

pytestmark = pytest.mark.weekly


@pytest.fixture
def mock(device, server):
    return Student(device, server).open(NAME).page.locator(".mock")


def test_a_score_appears_and_a_retake_opens_at_the_prompt(mock, press):
    press(button(mock, "Show the key points"))
    mock.locator(".mock-point input").first.check()
    press(button(mock, "Save my score"), times=2)
    expect_in_view(mock.get_by_text("By your own score").first)

    press(button(mock, "Retake the interview"), times=2)
    expect_in_view(mock.locator(".mock-prompt"), mock.locator(".mock-timer"))


def test_a_new_operations_field_is_clear_of_the_timer(mock, press):
    press(mock.locator(".mock-timer button").first)
    press(button(mock, "Add an operation"), times=2)

    expect_in_view(mock.locator("textarea:focus"))


@pytest.mark.parametrize("covered", [0, 2])
def test_review_shows_a_spoken_answers_score(device, server, press, covered):
    student = Student(device, server)
    student.set_day(0)
    student.open("interview-practice").press("Start practicing", "key points", "Save")
    student.set_day(1)
    student.open("review").press("Start review", "key points")
    points = student.page.locator(".st-points input").all()
    for point in points[:covered]:
        point.check()

    press(button(student.page, "Save and continue"), times=2)

    score = student.page.locator(".st-result")
    expect(score).to_contain_text(f"{covered} of {len(points)} key points")
    expect_in_view(score)
