"""A week of 45 minutes reads what the quiz found, and says what it will do."""

from random import Random

import pytest
from plan_readers import follow_plan, script

from locks_and_quorums.edition.study import study_data
from locks_and_quorums.quiz.study.priorities import CORE

pytestmark = pytest.mark.slow

READERS = 14


def quiz_topics():
    return [t for t in study_data()["topics"] if t["inQuiz"] and t["id"][0] in "ABCD"]


def reader_of(name, missed, skipped=None):
    week = {"first": 7, "days": 7, "changeOn": None, "minutes": 45}
    answers = {"wrong": 0.25, "wrongAloud": 0.25, "covered": 0.5}
    effort = [int(day != skipped) for day in range(7)]
    ids = [topic["id"] for topic in missed]
    return week | answers | {"name": name, "missed": ids, "effort": effort}


def follow(*readers):
    return follow_plan(then=script("imperfect_readers.js"), imperfect=readers)


def done(days, *kinds):
    rows = [row for day in days for row in day["rows"]]
    return {row.get("page") for row in rows if row["done"] and row["kind"] in kinds}


@pytest.mark.parametrize(("skips", "target"), [(False, 0.97), (True, 0.95)])
def test_a_week_reads_the_misses_with_a_problem_and_a_mock(skips, target):
    missed = [Random(n).sample(quiz_topics(), 5 + n) for n in range(READERS)]
    logs = follow(
        *(
            reader_of(str(n), topics, 1 + n % 6 if skips else None)
            for n, topics in enumerate(missed)
        )
    )

    read = [
        topic["page"] in done(days, "section", "lesson")
        for topics, days in zip(missed, logs, strict=True)
        for topic in topics
    ]
    assert sum(read) / len(read) >= target
    assert all(done(days, "design") for days in logs)
    # After a lost day, the most misses leave no time to go over a mock interview.
    assert all(done(days, "mock") for days in (logs[:-1] if skips else logs))
    assert skips or all(done(days, "answer") for days in logs)


def test_what_wont_fit_on_the_first_day_never_displaces_what_was_promised():
    missed = [quiz_topics()[n - 1] for n in (2, 5, 7, 10, 13, 16, 19, 21, 23, 26, 29)]
    (days,) = follow(reader_of("Ann", missed))

    assert "paper" in {row["kind"] for row in days[0]["leftOut"]}
    assert not done(days, "paper")
    assert {topic["page"] for topic in missed} <= done(days[:6], "section", "lesson")
    assert not [row for row in days[6]["rows"] if "id" in row]


def test_a_problem_displaces_no_core_chapter_that_the_quiz_did_not_test():
    ids = "A1", "A4", "A5", "A7", "A8", "B2", "B4", "C2", "C6", "D1", "D3", "D7"
    missed = [topic for topic in quiz_topics() if topic["id"] in ids]
    untested = set(CORE) - {topic["page"] for topic in quiz_topics()}
    three_days = reader_of("Ann", missed) | {"first": 3, "effort": [1, 1, 1]}
    three_days |= {"wrong": 0, "wrongAloud": 0}
    logs = follow(*(three_days | {"minutes": each} for each in range(40, 61)))
    with_problem = [days for days in logs if done(days, "design")]

    assert "checkout-across-services" in untested
    assert with_problem
    for days in with_problem:
        assert untested <= done(days, "summary", "lesson")
