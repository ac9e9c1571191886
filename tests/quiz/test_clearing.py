"""What clears a missed case, and that something always can."""

from random import Random

import pytest
from plan_readers import follow_plan, script
from questions import QUESTIONS

from locks_and_quorums.edition.study import study_data

pytestmark = pytest.mark.slow

PAPER = sorted(each.topic_id for each in QUESTIONS.values() if each.first_quiz)
HELPERS = """
let now = +new Date(2027, 2, 1, 9);
Date.now = () => now++;
const print = (value) => console.log(JSON.stringify(value));
const question = (id) => byId(catalog.questions, id);
const isWeak = (id) => weakTopics(catalog).includes(id);
const inReview = { source: "review", due: true };
function sit(right, level, scope = "all") {
  createQuiz(catalog, { scope, level, mode: "practice" });
  const [{ id, questions }] = savedQuizzes();
  for (const each of questions) saveAnswer(id, each, { answer: ["a"], right });
  finishQuiz(catalog, id);
  return questions.map(({ id }) => id);
}
"""


def run(code: str, **given: object) -> list:
    return follow_plan(then=HELPERS + code, **given)


def is_case(id: str) -> bool:
    return QUESTIONS[id].level != "recall"


def test_every_topic_has_a_case_in_its_chapter():
    data = study_data()
    shown = {each["page"]: each["questions"] for each in data["chapters"]}
    topic_of = {each["id"]: each["topic"] for each in data["questions"]}
    for topic in data["topics"]:
        cases = filter(is_case, shown[topic["page"]])
        assert topic["id"] in map(topic_of.get, cases), topic["id"]


@pytest.mark.parametrize(
    ("answers", "is_weak"),
    [
        ("-C4q +C4k", True),
        ("-C4q +C4k +C4m", True),
        ("-C4q -C4k +C4m", True),
        ("+C4 -C4s +C4k", True),
        ("-C4q +C4k +C4s", False),
        ("-C4q +C4k +aloud", False),
        ("-C4q -aloud +C4s", True),
        ("-C4k +C4m", False),
        ("-C4q +C4s -C4k +C4m", False),
        ("-P28 +P28f", False),  # This case is only in its chapter.
    ],
)
def test_only_a_case_or_a_spoken_answer_clears_a_missed_case(answers, is_weak):
    code = """for (const [sign, ...letters] of input.answers) {
      const [id, passed] = [letters.join(""), sign === "+"];
      const attempt = { covered: 0, total: 4, passed, text: "" };
      if (id === "aloud") append("interview", "C4", "attempts", attempt);
      else answer(question(id), passed);
    }
    print(weakTopics(catalog).length > 0);"""
    assert run(code, answers=answers.split()) == [is_weak]


def test_a_recall_question_moves_no_missed_case_up_a_box():
    assert run("""
      answer(question("C4q"), false, { source: "quiz" });
      for (const id of ["C4k", "C4m", "C4n"]) {
        now += 2 * DAY;
        answer(question(id), true, inReview);
        const { box, last } = scheduleOf(catalog, { id: "C4" });
        print([box, last.passed]);
      }""") == [[0, False], [0, False], [1, True]]


@pytest.mark.parametrize(
    ("events", "is_weak"),
    [
        ([{"type": "answer", "answer": ["a"], "right": True}], True),
        ([{"type": "show"}], True),
        ([{"type": "show"}, {"type": "reset"}], False),
        ([], False),
    ],
    ids=["retried", "shown", "started over", "still unsolved"],
)
def test_checking_an_answer_that_is_still_showing_clears_nothing(events, is_weak):
    code = """const { id, rev } = question("C4s");
      answer({ id, rev }, false);
      for (const each of input.events)
        append("question", id, "events", { rev, ...each });
      now += DAY;
      answer({ id, rev }, true);
      print(isWeak("C4"));"""
    assert run(code, events=events) == [is_weak]


@pytest.mark.parametrize("source", ["review", "quiz"])
def test_an_answer_copied_into_the_chapter_clears_nothing_but_blocks_nothing(source):
    code = """const copied = question("C4s");
      const others = catalog.questions.filter((each) =>
        each.topic === "C4" && each !== copied && each.level === "applied");
      const inReviewNext = () => questionToReview(catalog, { id: "C4" });
      for (const next of [() => others[0], inReviewNext, () => copied]) {
        localStorage.clear();
        answer(copied, false, { source: input.source });
        now += 3 * 60_000;
        answer(copied, true);
        const afterCopying = isWeak("C4");
        now += DAY;
        answer(next(), true, next() === others[0] ? {} : inReview);
        print([afterCopying, isWeak("C4")]);
      }"""
    assert run(code, source=source) == [[True, False]] * 3


def test_a_recall_question_finishes_the_section_and_leaves_the_case_to_review():
    assert run("""
      const section = () => currentPlan(catalog).situation.pages
        .find(({ page }) => page === "split-brain").brief;
      const inTodaysReview = () => currentPlan(catalog).today
        .some(({ kind, open }) => kind === "review" && open.includes("C4"));
      answer(question("C4q"), false, { id: "q", source: "quiz" });
      print(section().done);
      answer(question("C4k"), true);
      print(section().done);
      now += DAY;
      print(section() ?? null);
      answer(question("C4k"), true);
      print(inTodaysReview());""") == [False, True, None, True]


def test_a_section_is_not_done_because_an_earlier_review_asked_a_definition():
    """It would be done again each morning, and so never be read or reviewed."""
    assert run("""
      answer(question("C4q"), false, { id: "q", source: "quiz" });
      answer(question("C4k"), true, inReview);
      now += DAY;
      const { pages } = currentPlan(catalog).situation;
      print(pages.find(({ page }) => page === "split-brain").brief.done);
    """) == [False]


def test_review_asks_every_other_case_before_it_repeats_a_missed_one():
    results = run("""
      for (const first of catalog.questions.filter((q) => q.paper === "first")) {
        localStorage.clear();
        answer(first, false, { source: "quiz" });
        const cases = catalog.questions.filter((q) =>
          q.topic === first.topic && q.quizTopic && !q.paper && q.level !== "basic");
        const ask = () => {
          const asked = questionToReview(catalog, { id: first.topic });
          answer(asked, false, inReview);
          return asked.id;
        };
        print([cases.map(({ id }) => id), cases.map(ask), ask() === first.id]);
      }""")

    assert len(results) == len(PAPER)
    for cases, asked, repeats_the_oldest in results:
        assert sorted(asked) == sorted(cases)
        assert repeats_the_oldest


@pytest.mark.parametrize("level", ["basic", "mixed", "applied"])
def test_a_perfect_later_quiz_clears_every_miss(level):
    code = """for (const scope of ["all", "all", "P"]) sit(false, "mixed", scope);
      print(weakTopics(catalog).length);
      for (const scope of ["all", "P"]) print(sit(true, input.level, scope));
      print(weakTopics(catalog));"""
    before, full, part, after = run(code, level=level)

    assert before == len(full + part)
    assert all(map(is_case, full + part))
    assert after == []


def test_a_later_quiz_clears_a_chapter_that_lends_it_questions():
    assert run("""
      for (const sitting of [1, 2]) sit(true, "mixed");
      answer(question("B10b"), false);
      print(isWeak("B10"));
      sit(true, "basic");
      print(isWeak("B10"));""") == [True, False]


def test_a_topic_with_no_case_for_review_is_cleared_by_what_it_has():
    assert run("""
      for (const each of catalog.questions)
        if (each.level === "applied") delete each.quizTopic;
      answer(question("C4s"), false);
      answer(questionToReview(catalog, { id: "C4" }), true, inReview);
      print(isWeak("C4"));""") == [False]


@pytest.mark.parametrize(
    "seeds",
    [[0], pytest.param(range(1, 13), marks=pytest.mark.weekly)],
    ids=["one pair", "twelve pairs"],
)
def test_definitions_never_clear_a_missed_case_and_learning_clears_them_all(seeds):
    """Both readers follow the plan for 14 `days` after they `missed` some topics."""
    plans = [
        {
            "missed": Random(seed).sample(PAPER, [14, 5, 16, 1][seed % 4]),
            "days": 14,
            "hasDate": seed % 3 != 1,
        }
        for seed in seeds
    ]
    kinds = ("definitions", "learner")
    readers = [plan | {"kind": kind} for plan in plans for kind in kinds]
    logs = follow_plan(then=script("clearing_readers.js"), clearing=readers)

    for reader, weak_by_day in zip(readers, logs, strict=True):
        missed = set(reader["missed"])
        if reader["kind"] == "definitions":
            assert all(missed <= set(weak) for weak in weak_by_day), reader
        else:
            assert not missed & set(weak_by_day[-1]), reader
