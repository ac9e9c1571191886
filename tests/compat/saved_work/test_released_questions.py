"""Released questions and question files keep working as the course changes."""

import json
import shutil
from pathlib import Path

import pytest
import yaml

from locks_and_quorums.layout import PACKAGE
from locks_and_quorums.quiz import QuestionError, interview, reveal, show
from locks_and_quorums.quiz.course import HOME, open_course

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
RELEASES = {"2766407": 18, "f022be3": 102, "b8f4801": 195}  # with their question counts


@pytest.fixture(scope="module", params=RELEASES)
def released(request, tmp_path_factory):
    """A release's question files, in a folder that borrows today's pages.

    They are as released, except that third-party quotations are placeholders.
    """
    folder = tmp_path_factory.mktemp("released")
    shutil.unpack_archive(HERE / f"quizzes-{request.param}.zip", folder)
    return request.param, open_course(folder / "quizzes")


@pytest.fixture
def quizzes(tmp_path):
    shutil.copytree(HERE.parents[1] / "quiz" / "data", tmp_path / "book")
    return tmp_path / "book" / "quizzes"


def change(quizzes, id, edit):
    file = quizzes / "section-a.yml"
    section = yaml.safe_load(file.read_text("utf-8"))
    edit(next(each for each in section["questions"] if each["id"] == id))
    file.write_text(yaml.safe_dump(section), "utf-8")


def test_released_question_files_load_and_render(released):
    name, course = released

    assert course.errors == []
    assert len(course.questions) == RELEASES[name]
    for id in course.questions:
        assert f'data-question="{id}"' in show(id, course.folder)._repr_html_()


def test_a_link_to_a_renamed_chapter_leads_to_its_new_page(released):
    course = released[1]

    for question in course.questions.values():
        assert course.book.page(question.section.split("#")[0]), question.id


# Later releases save the rev with each answer.
@pytest.mark.parametrize("released", ["2766407", "f022be3"], indirect=True)
def test_the_frozen_map_has_the_rev_of_every_released_wording(released):
    name, course = released
    lines = (
        (PACKAGE / "browser/releases" / f"{name}.jsonl").read_text("utf-8").splitlines()
    )
    rows = map(json.loads, lines)

    assert {key: rev for kind, key, rev in rows if kind == "questions"} == {
        f"{each.id}:{each.hash}": each.rev for each in course.questions.values()
    }


def test_every_released_id_can_be_shown_and_no_rev_goes_back(released):
    for id, old in released[1].questions.items():
        shown = show(id)
        assert shown.question.rev >= old.rev
        assert f'data-rev="{shown.question.rev}"' in shown._repr_html_()


def test_a_question_with_the_same_rev_still_fits_saved_answers(released):
    def meaning(question):
        options, number = question.asks()
        keys = {(each.key, each.correct) for each in options}
        return question.type, keys, number.get("value")

    for id, old in released[1].questions.items():
        new = show(id).question
        assert new.rev > old.rev or meaning(new) == meaning(old), f"{id}: raise `rev`"


@pytest.mark.parametrize("id", ["A1", "A1a", "A4"])
def test_a_retired_question_outlives_its_section_and_sources(quizzes, id):
    change(quizzes, id, lambda q: q.update(section="gone#gone", sources=["gone"]))
    with pytest.raises(QuestionError, match="gone"):
        show(id, quizzes)
    change(quizzes, id, lambda q: q.update(retired=True))
    html = show(id, quizzes)._repr_html_()

    assert open_course(quizzes).errors == []
    assert id not in open_course(quizzes).questions
    assert "data-retired" in html
    assert "sc-explanation" in html
    assert "href" not in html
    assert "data-reveal" in reveal("A1a", quizzes)._repr_html_()
    assert "data-box" in interview("A1", folder=quizzes)._repr_html_()


def test_a_retired_id_cannot_be_reused(quizzes):
    shutil.copy(HOME / "quizzes" / "retired.yml", quizzes)

    with pytest.raises(QuestionError, match=r"retired\.yml"):
        show("A1a", quizzes)


@pytest.mark.parametrize("sentences", [1, 20])
def test_an_interview_answer_can_have_any_length(quizzes, sentences):
    text = "The second write is based on a stale read. " * sentences
    change(quizzes, "A1", lambda q: q["usual"].update(say=text, corrected=text))

    assert open_course(quizzes).errors == []
