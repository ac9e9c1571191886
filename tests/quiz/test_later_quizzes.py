"""What a quiz after the reader's first does to the rest of its day."""

import os
from random import Random

import pytest
from plan_readers import follow_plan, script

pytestmark = pytest.mark.slow

READERS = int(os.environ.get("PLAN_READERS", "60"))
FIRST = {"scope": "all", "mode": "practice", "marks": "rrwrw" * 6}


def make_quiz(random):
    wrong = random.choice([0, 0.2, 0.5, 1])
    answers = range(random.choice([2, 30, 30]))
    return {
        "scope": random.choice(["all", "all", "P", "A", "C"]),
        "mode": random.choice(["practice", "exam"]),
        "marks": "".join("w" if random.random() < wrong else "r" for _ in answers),
        "itemsBefore": random.choice([0, 1, 2, 100]),  # of the day's list
    }


def make_reader(seed):
    """A reader who follows the plan from a first quiz, and takes more on one `day`."""
    random = Random(seed)
    days = random.choice([None, 1, 2, 3, 5, 6, 7])
    return {
        "days": days,
        "minutes": random.choice([20, 45, 45, 90, 240]),
        "first": make_quiz(random),
        "day": random.randint(0, min(days or 2, 4)),
        "quizzes": [make_quiz(random) for _ in range(random.randint(1, 3))],
    }


def retake(*readers):
    return follow_plan(then=script("later_quizzes.js"), retaking=readers)


@pytest.fixture(scope="module")
def logs():
    readers = [make_reader(seed) for seed in range(READERS)]
    return list(zip(readers, retake(*readers), strict=True))


@pytest.mark.weekly
def test_a_later_quiz_never_adds_to_what_is_left_of_the_day(logs):
    finished_days = replanned = 0
    for reader, log in logs:
        for quiz in log["quizzes"]:
            before, after = quiz["before"], quiz["after"]
            assert quiz["during"]["minutes"] <= before["minutes"], reader
            assert after["minutes"] <= quiz["during"]["minutes"], reader
            finished_days += not before["open"]
            replanned += bool(set(after["open"]) - set(before["open"]))
    assert finished_days
    assert replanned


@pytest.mark.weekly
def test_the_list_that_a_later_quiz_leaves_can_be_finished(logs):
    for reader, log in logs:
        assert set(log["evening"]["open"]) <= {"second-paper"}, reader
        for quiz in log["quizzes"]:
            assert quiz["during"]["notDue"] == quiz["after"]["notDue"] == [], reader


@pytest.mark.parametrize(
    ("days", "day", "scope", "done"),
    [(10, 0, "P", 0), (None, 1, "A", 100), (4, 2, "all", 100)],
    ids=["Part 2 at once", "after a finished day", "two days before the interview"],
)
def test_a_later_quiz_full_of_misses_lengthens_no_day(days, day, scope, done):
    quiz = FIRST | {"scope": scope, "marks": "w" * 30, "itemsBefore": done}
    reader = {"days": days, "minutes": 90, "first": FIRST, "day": day}
    (log,) = retake(reader | {"quizzes": [quiz]})
    ((before, _, after),) = (each.values() for each in log["quizzes"])

    assert after["minutes"] <= before["minutes"]
    assert bool(after["open"]) == (not done)


def test_the_second_papers_misses_take_the_place_of_unfinished_work():
    second = FIRST | {"marks": "w" + "r" * 29, "itemsBefore": 0}
    reader = {"days": 10, "minutes": 45, "first": FIRST, "day": 5, "quizzes": [second]}
    (log,) = retake(reader)
    ((before, _, after),) = (quiz.values() for quiz in log["quizzes"])

    assert {"second-paper", "review"} <= set(before["open"])
    assert after["notDue"] == []
    (added,) = set(after["open"]) - set(before["open"])
    assert added.startswith("race-conditions:")
    assert after["minutes"] <= before["minutes"] - 30


@pytest.mark.parametrize(("days", "counts"), [(3, False), (4, True)])
def test_a_first_quiz_takes_no_time_from_the_last_three_days(days, counts):
    code = """Date.now = () => +new Date(2027, 0, 4, 9);
      const value = isoDay(currentDay() + input.days);
      save("setting", "interview-date", { at: 1, value });
      takeQuiz(["A1", "B2"]);
      console.log(minutesLeft(currentPlan(catalog).today));"""
    (left,) = follow_plan(then=code, days=days)
    assert left <= 15 if counts else left >= 40
