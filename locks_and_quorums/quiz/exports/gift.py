"""GIFT, the text format that Moodle's question bank imports."""

import re
from collections.abc import Iterator
from html import escape

from ..course import Course
from .items import Item, quizzes_of


def _escape(text: str) -> str:
    """Escape rendered HTML, whose attributes and entities contain GIFT's syntax."""
    return re.sub(r"([\\~=#{}:])", r"\\\1", text).replace("\n", r"\n")


def _html(text: str) -> str:
    # The prefix also protects text that starts like a weight or a format.
    return f"[html]{_escape(text)}"


def _name(text: str) -> str:
    """Moodle strips the tags from a name, and displays the rest as HTML."""
    return escape(" ".join(text.split()), quote=False)


def _answers(item: Item) -> Iterator[str]:
    if number := item.number:
        yield f"={number.value:f}:{number.tolerance:f}"
        for value, feedback in number.guesses:
            yield f"=%0%{value:f}:0#{_html(feedback)}"
        yield f"~#{_html(number.otherwise)}"
    for choice in item.choices:
        if item.kind == "order":
            yield f"={_html(choice.text)} -> {choice.position}"
            continue
        mark = "=" if choice.correct else "~"
        if item.kind == "multiple":
            # Moodle accepts a third as 33.33333%, but not as 33.33%.
            share = 100 / sum(each.correct for each in item.choices)
            mark = f"~%{share if choice.correct else -100:.7g}%"
        yield f"{mark}{_html(choice.text)}#{_html(choice.feedback)}"


def gift_file(course: Course) -> bytes:
    """Return the questions, with a category for each paper and each section."""
    parts = []
    for group in quizzes_of(course):
        category = _name(group.title).replace("/", "//")
        parts.append(f"$CATEGORY: Locks and Quorums/{category}")
        for item in group.items:
            # Moodle reads tags from a comment, and can draw a random question by tag.
            tag = f"// [tag:topic-{item.topic}]"
            start = f"::{_escape(_name(item.title))}::{_html(item.stem)}{{"
            lines = [tag, start + "#" * bool(item.number), *_answers(item)]
            parts.append("\n".join([*lines, f"####{_html(item.explanation)}", "}"]))
    return ("\n\n".join(parts) + "\n").encode()
