"""The rules for a question that is in one of the quiz's papers."""

import re
from collections.abc import Iterator
from pathlib import Path
from string import ascii_lowercase
from typing import TYPE_CHECKING, Any, cast

from .reading import Problem, read_yaml

if TYPE_CHECKING:
    from ..course import Course

# In a notebook's JSON, a backslash comes before each double quote.
SHOWN = re.compile(r"""(?:\bshow\(\s*\\?["']|\{quiz\}\s+)(\w+)""")


def check_paper(
    course: Course, fields: dict[str, Any]
) -> Iterator[tuple[tuple[str], str]]:
    """Check that the quiz can ask the question, and that its place is free."""
    names = [name for name in ("first_quiz", "paper") if fields.get(name)]
    if not names:
        return
    if len(names) > 1:
        yield ("paper",), "a question is in one paper only; remove this or `first_quiz`"
    if not fields.get("standalone") or fields.get("when") == "before":
        text = "the quiz asks only standalone questions, and no predictions; remove it"
        yield (names[0],), text
    if paper := fields.get("paper"):
        topic = fields.get("quiz_topic") or fields["id"].rstrip(ascii_lowercase)
        for other in course.questions.values():
            if (other.paper, other.topic_id) == (paper, topic):
                text = f"{other.id} is already this paper's question on {topic}"
                yield ("paper",), f"{text}; remove one of the two"


def shown_in_pages(course: Course) -> Iterator[Problem]:
    """Report each paper question that a page shows, which spends it before the quiz.

    This reads every page, so only the `lint` command does it. An author's own course
    gets a warning for `first_quiz`, which earlier releases let a page show.
    """
    book = course.book
    if book.folder.resolve() != course.folder.resolve().parent:
        return  # The pages are borrowed, so their ids mean other questions.
    for page in filter(None, map(book.page, book.pages())):
        for id in dict.fromkeys(SHOWN.findall(page.read_text("utf-8", "replace"))):
            question = course.questions.get(id)
            if question and question.paper_id:
                name = "first_quiz" if question.first_quiz else "paper"
                file = course.files[id]
                text = f"{page.name} shows this paper question; take it off the page"
                is_warning = question.first_quiz and course.is_external
                yield Problem(file, _line_of(file, id, name), id, text, is_warning)


def _line_of(file: Path, id: str, field: str) -> int:
    source = read_yaml(file)
    questions: list[Any] = cast(dict[str, Any], source.value)["questions"]
    ids = [isinstance(each, dict) and each.get("id") for each in questions]
    return int(source.line(("questions", ids.index(id), field)))
