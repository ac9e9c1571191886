"""The usual answers: quoted from the key, judged as it says, and sayable."""

import re
import shutil
from pathlib import Path

import pytest

from locks_and_quorums.quiz import QuestionError, interview, show
from locks_and_quorums.quiz.course import open_course
from locks_and_quorums.quiz.interview_box import render_box

DATA = Path(__file__).with_name("data")
SOUND = DATA / "quizzes"
OWN = open_course()
IDS = [
    f"{letter}{number}"
    for letter, count in (("A", 8), ("B", 7), ("C", 8), ("D", 7))
    for number in range(1, count + 1)
]

# Each case: what is changed in section-a.yml (old text, new text), a text in the line
# that the message must name, and the message.
BROKEN = {
    "the field is missing": (
        re.compile(r"    usual:.*?(?=    sources)", re.S),
        "",
        "  - id: A1\n",
        "`usual` is missing; add it: phrase, verdict, corrected, say, follow_ups",
    ),
    "the phrase is not in the key": (
        "Two cooks are no problem",
        "Two cooks are no trouble",
        "no trouble",
        "these are not words of A1 in answer-key.yml; quote it",
    ),
    "the verdict is another one": (
        "verdict: false",
        "verdict: holds",
        "verdict: holds",
        "answer-key.yml says false; mend the one or the other",
    ),
    "the verdict is misspelt": (
        "verdict: false",
        "verdict: conditions",
        "verdict: conditions",
        "`verdict` is conditions, not one of holds, condition, false; "
        "did you mean condition?",
    ),
    "a follow-up is missing": (
        re.compile(r"        - \{question: \"Is a log.*\n"),
        "",
        "follow_ups:",
        "`follow_ups` has 2, fewer than 3; add some",
    ),
    "there are too many follow-ups": (
        '        - {question: "Is a log',
        '        - {question: "Why?", answer: "So."}\n' * 3
        + '        - {question: "Is a log',
        "follow_ups:",
        "`follow_ups` has 6, more than 5; take some out",
    ),
    "a follow-up is no question": (
        "And with three cooks?",
        "And with three cooks.",
        "And with three",
        "is no question; end it with a question mark",
    ),
    "a field is unknown": (
        "verdict: false",
        "verdict: false\n      tone: calm",
        "      tone: calm",
        "`tone` is not a field here; remove it",
    ),
    "a follow-up has a broken formula": (
        "And with three cooks?",
        "And with $\\\\spoon$ cooks?",
        "And with $",
        r"the command `\spoon` is not known; mend the formula",
    ),
}


@pytest.fixture
def folder(tmp_path):
    """A sound copy of the small course, to be broken."""
    shutil.copytree(DATA, tmp_path / "book")
    return tmp_path / "book" / "quizzes"


def change(file, old, new):
    text = file.read_text("utf-8")
    pattern = old if isinstance(old, re.Pattern) else re.compile(re.escape(old))
    changed, count = pattern.subn(lambda match: new, text, count=1)
    assert count == 1, f"the sound file holds no {old!r}"
    file.write_text(changed, "utf-8")
    return changed


def lint(folder):
    return [str(problem) for problem in open_course(folder).problems]


@pytest.mark.parametrize("what", BROKEN)
def test_a_broken_usual_answer_is_told_where_and_how(folder, what):
    old, new, marker, message = BROKEN[what]
    file = folder / "section-a.yml"
    text = change(file, old, new)
    line = text[: text.index(marker)].count("\n") + 1

    assert f"{file}:{line}: A1: {message}" in lint(folder)


def test_an_entry_has_its_own_topic_only_if_it_is_not_in_the_key(folder):
    change(
        folder / "section-a.yml", "    usual:\n", "    usual:\n      topic: Kettles\n"
    )
    (problem,) = lint(folder)
    assert "already names the topic" in problem

    change(folder / "answer-key.yml", "  A1:", "  A17:")

    assert not lint(folder)
    assert "Kettles" in interview("A1", "A1", folder=folder)._repr_html_()


def test_a_usual_answer_that_the_key_lacks_is_told(folder):
    change(folder / "answer-key.yml", "  A1:", "  A7:")

    (told,) = lint(folder)

    assert "A1: answer-key.yml has no answer A1 that this could be; remove it" in told


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("  C: Milk\n", "", "there is no section C above; add its title"),
        ("verdict: holds", "verdict: hold", "`verdict` is hold, not one of holds"),
        ("  C2: {", "  see: {", "is not an id; write a letter and a number"),
        ("A: Tea and its making", "A: Tea", "answer-key.yml calls section A `Tea`;"),
        ('topic: "Cream", ', "", "`topic` is missing; add it"),
    ],
)
def test_a_broken_key_is_told(folder, old, new, message):
    file = folder / "answer-key.yml"
    change(file, old, new)

    assert any(message in told for told in lint(folder))


def test_without_a_key_no_question_needs_the_field(folder):
    change(folder / "section-a.yml", BROKEN["the field is missing"][0], "")
    (folder / "answer-key.yml").unlink()

    assert lint(folder) == []


def test_the_course_has_all_its_answers_in_order():
    part_2 = [f"P{number}" for number in (2, 4, 22, 13, 14, 15, 17, 19, 20, 27)]
    assert list(OWN.key.answers) == IDS + part_2
    verdicts = [OWN.key.answers[id].verdict for id in IDS]
    assert (verdicts.count("holds"), verdicts.count("false")) == (7, 1)
    assert OWN.key.answers["A1"].verdict == "condition"
    assert list(OWN.key.titles) == ["A", "B", "C", "D", "P"]


def test_the_course_has_its_usual_answers():
    told = [question for question in OWN.questions.values() if question.usual]

    assert {question.id for question in told} >= set(IDS[:8])


def test_the_box_holds_all_that_is_to_be_said():
    html = interview("A1", folder=SOUND)._repr_html_()

    assert html.count('data-usual="A1"') == 1
    assert "<h2>" not in html, "the page has the heading"
    heads = re.findall("<dt>(.*?)</dt>", html)
    assert heads == [
        "Common answer",
        "What to know",
        "A stronger answer",
        "Follow-up questions",
    ]
    assert "<q>Two cooks are no problem</q>" in html
    assert '<span class="sc-mark" data-verdict="false">Incorrect</span>' in html
    assert "lose a spoonful in <code>4</code> of 6 orders" in html
    assert html.count("<details><summary>") == 3
    assert "<h3>" not in html, "one question needs no name of its own"


def test_the_sites_box_does_not_call_a_right_answer_a_trap():
    html = render_box([OWN.find_usual("A2")], OWN, brief=True)

    assert re.findall("<dt>(.*?)</dt>", html)[-2:] == ["Common answer", "What to know"]


def test_a_box_for_two_questions_names_both():
    html = interview("A3", "A4")._repr_html_()

    assert re.findall(r'data-usual="(\w+)"', html) == ["A3", "A4"]
    topics = [OWN.key.answers[id].topic for id in ("A3", "A4")]
    assert re.findall("<h3>(.*?)</h3>", html) == topics
    assert re.findall("<dl>\n<dt>(.*?)</dt>", html) == ["The interviewer asks"] * 2


def test_a_box_needs_no_kernel_and_stores_html_alone():
    bundle = interview("A1", folder=SOUND)._repr_mimebundle_()

    assert set(bundle) == {"text/plain", "text/html"}
    assert bundle["text/plain"] == "In an interview: A1"
    assert "<script" not in bundle["text/html"]
    assert not re.search(r"\sid=", bundle["text/html"])


@pytest.mark.parametrize(
    ("ids", "message"),
    [
        ((), r'name the questions of the chapter: interview\("A1"\)'),
        (("A9",), "there is no question `A9`"),
        (("A1a",), "`A1a` has no field `usual`; add it to its file"),
    ],
)
def test_a_box_that_cannot_be_is_one_error(ids, message):
    with pytest.raises(QuestionError, match=message):
        interview(*ids, folder=SOUND)


def test_what_is_said_is_not_the_question(folder):
    """Words may be polished without a reader losing an answer."""
    before = show("A1", folder).question.hash
    change(folder / "section-a.yml", "I ask what", "I always ask what")

    assert show("A1", folder).question.hash == before


def test_a_phrase_with_signs_of_html_is_shown_as_it_is(folder):
    change(folder / "answer-key.yml", "Two cooks are no problem", "Two <b> & two")
    change(folder / "section-a.yml", "Two cooks are no problem", "Two <b> & two")
    course = open_course(folder)

    html = render_box([course.find("A1")], course)

    assert "<q>Two &lt;b&gt; &amp; two</q>" in html
