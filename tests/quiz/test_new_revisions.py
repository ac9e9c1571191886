"""Raising a question's `rev` costs the reader of an earlier release nothing.

`exports/test_anki_deck.py` checks the same for their flash cards.
"""

import json
from pathlib import Path

import pytest
from building import ROOT
from live_ports import run_script
from plan_readers import STORAGE, follow_plan
from questions import QUESTIONS

from locks_and_quorums.edition.study import study_data

pytestmark = pytest.mark.slow

# The scored questions of each chapter, as that release asked them.
CHAPTERS = json.loads(
    Path(__file__).with_name("chapter-questions-390f7f33.json").read_bytes()
)
RESTORE = """
Object.assign(localStorage, input.stored);
const print = (value) => console.log(JSON.stringify(value));
Date.now = () => Date.parse("2027-01-02T12:00:00Z");
"""
RAISE = """
for (const question of catalog.questions) question.rev += 1;
for (const { questions } of catalog.chapters)
  for (const id in questions) questions[id] += 1;
"""


def stored_by(release):
    path = ROOT / f"tests/compat/saved_work/storage-{release}.json"
    return json.loads(path.read_bytes())["localStorage"]


def run(code, release):
    return follow_plan(then=RESTORE + code, stored=stored_by(release))


def progress(code, release="74f872e2", **given):
    module = ROOT / "locks_and_quorums/quiz/scripts/study/completion.js"
    given["stored"] = stored_by(release)
    return list(run_script(module, RESTORE + code, given, STORAGE))


def test_a_finished_chapter_stays_finished():
    code = """for (const [id, { rev, options }] of input.answered) {
        const answer = Object.keys(options).filter((key) => options[key]);
        recordQuestion(id, rev, { type: "answer", answer, right: true });
      }
      print(input.chapters.filter((each) => !isFull(questionProgress(each))));"""
    answered = [each for chapter in CHAPTERS.values() for each in chapter.items()]
    today = [each for each in study_data()["chapters"] if each["page"] in CHAPTERS]

    assert len(today) == len(CHAPTERS)
    assert any(QUESTIONS[id].rev > old["rev"] for id, old in answered)
    assert progress(code, "390f7f33", answered=answered, chapters=today) == [[]]


def test_a_question_with_the_same_rev_has_the_same_options():
    for chapter in CHAPTERS.values():
        for id, old in chapter.items():
            new = QUESTIONS[id]
            options = {each.key: each.correct for each in new.asks()[0]}
            assert new.rev > old["rev"] or options == old["options"], id


@pytest.mark.parametrize(
    ("release", "answered", "expected"),
    [("74f872e2", 6, "30 of 30"), ("390f7f33", 7, "28 of 30")],
)
def test_the_unfinished_quiz_keeps_its_length_and_asks_the_rewritten_questions(
    release, answered, expected
):
    code = f"""{RAISE}
      const quiz = savedQuizzes().find(({{ finished }}) => !finished);
      const asked = askable(catalog, quiz).map((q) => currentQuestion(catalog, q));
      for (const each of asked)
        saveAnswer(quiz.id, each, {{ answer: [], right: true }});
      finishQuiz(catalog, quiz.id);
      const logged = (id) => byId(readRecord("question", id).events, quiz.id).rev;
      print([quizScore(readQuiz(quiz.id)), asked.map((q) => logged(q.id) === q.rev)]);
    """
    ((score, revs),) = run(code, release)

    assert score == expected
    assert revs == [False] * answered + [True] * (30 - answered)


@pytest.mark.parametrize("release", ["74f872e2", "390f7f33"])
def test_the_plan_and_the_weak_topics_stay_as_they_were(release):
    show = """{
      const { situation: { pages, topics }, weak } = currentPlan(catalog);
      const steps = pages.map(({ isKnown, whole }) => [isKnown, whole?.steps ?? null]);
      print({ weak: weak.length, topics, steps });
    }"""
    before, after = run(show + RAISE + show, release)

    assert before["weak"] > 0
    assert after == before


@pytest.mark.parametrize(
    ("later", "done"),
    [
        ([], 3),
        ([{"type": "answer", "answer": ["a"], "right": False}, {"type": "show"}], 3),
        ([{"type": "reset"}], 2),
    ],
)
def test_earlier_right_answers_count_until_the_reader_starts_over(later, done):
    code = """for (const event of input.later) recordQuestion("A1", 9, event);
      print(questionProgress({ questions: { A1g: 9, A1: 9, A1h: 9, A2q: 9 } }));"""

    # The reader missed A2q.
    assert progress(code, later=later) == [[done, 4]]
