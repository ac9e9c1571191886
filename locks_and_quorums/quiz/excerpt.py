"""Read only the file that holds a question, since a chapter shows just a few.

Reading and linting the whole course takes longer than the rest of most chapters.
"""

import re
from collections.abc import Sequence
from pathlib import Path

from .course import HOME, Course, is_open, open_course, question_files
from .source.answer_key import read_key
from .source.links import Book
from .source.lint import check_file
from .source.reading import read_yaml

QUIZZES = HOME / "quizzes"
KEY = QUIZZES / "answer-key.yml"
_EXCERPTS: dict[Path, Course] = {}


def course_with(ids: Sequence[str], folder: str | Path | None = None) -> Course:
    """Return a course that has these questions, or the whole one if any is in doubt."""
    files = [] if folder or is_open(QUIZZES) else _files_with(ids)
    if len(files) == 1:
        course = read_excerpt(files[0])
        if not course.errors and all(id in course.questions for id in ids):
            return course
    whole: Course = open_course(folder)
    return whole


def _files_with(ids: Sequence[str]) -> list[Path]:
    names = "|".join(re.escape(str(id)) for id in ids)
    declared = re.compile(rf"id: *['\"]?({names})\b".encode())
    files = question_files(QUIZZES)
    # The answer key repeats the ids of topics.
    return [
        each for each in files if each != KEY and declared.search(each.read_bytes())
    ]


def read_excerpt(file: Path) -> Course:
    """Read one file of questions. It has errors if it relies on another topic's."""
    course = _EXCERPTS.get(file)
    if course and course.book.is_fresh():
        return course
    course = _EXCERPTS[file] = Course(QUIZZES, Book(HOME), [file])
    source = read_yaml(course.book.note(file))
    # Lint checks the misconceptions' links, which lead all over the book.
    shared = read_yaml(course.book.note(QUIZZES / "misconceptions.yml")).value
    own = source.value.get("misconceptions") if isinstance(source.value, dict) else None
    for entries in (shared, own):
        course.misconceptions |= entries if isinstance(entries, dict) else {}
    read_key(course, course.book.note(KEY))
    check_file(course, source, set(), shares_section=True)
    return course
