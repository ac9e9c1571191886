"""Flash cards: a front and a back for each question and interview answer."""

import re
from string import ascii_uppercase
from typing import NamedTuple

from ..course import Course
from ..question import PAPERS
from ..text import inline
from ..usual import DESIGN_PROBLEMS
from .items import Item, items_of


class Card(NamedTuple):
    """A card's section, as plain text, and its two sides, as HTML."""

    section: str
    front: str
    back: str


INTERVIEW = "Interview questions"
# It has a subdeck of its own, so that a reader can keep it for the site's retake.
SECOND_PAPER = PAPERS["second"]
WITHDRAWN = Card(
    "Withdrawn",
    "<p>This question has been withdrawn from the course.</p>",
    "<p>You can suspend or delete this card.</p>",
)
# What Anki takes for sound, speech, LaTeX or an answer box, and for MathJax.
ANKI_TAG = re.compile(r"\[(?=sound:|anki:|/?latex\]|/?\$\$?\]|\[type:)", re.I)
MATHJAX = re.compile(r"\\(?=[(\[])")


def _literal(html: str) -> str:
    return ANKI_TAG.sub("&#91;", MATHJAX.sub(r"<span>\\</span>", html))


def _answer(item: Item) -> str:
    """Return the back. It restates the options, because Anki scrolls them away."""
    lettered = list(zip(ascii_uppercase, item.choices, strict=False))
    if number := item.number:
        answer = f"{number.value:f}" + f" ± {number.tolerance:f}" * bool(
            number.tolerance
        )
        feedback = [(f"If you said {value:f}:", why) for value, why in number.guesses]
    elif item.kind == "order":
        lettered.sort(key=lambda pair: pair[1].position)
        answer, feedback = ", ".join(letter for letter, _ in lettered), []
    else:
        lettered.sort(key=lambda pair: not pair[1].correct)
        answer = "<br>".join(
            f"{letter}. {each.text}" for letter, each in lettered if each.correct
        )
        feedback = [
            (f"{letter} is correct.", each.feedback)
            if each.correct
            else (f"Not {letter}.", f"<i>{each.text}</i><br>{each.feedback}")
            for letter, each in lettered
        ]
    reasons = "".join(f"<p><b>{label}</b> {why}</p>" for label, why in feedback)
    return f"<p><b>Answer: {answer}</b></p>{item.explanation}{reasons}"


def cards_of(course: Course) -> dict[str, Card]:
    """Return the cards by an id that outlives any rewording."""
    cards = {}
    for item in items_of(course):
        options = "".join(f"<li>{choice.text}</li>" for choice in item.choices)
        front = item.stem + (f'<ol type="A">{options}</ol>' if options else "")
        section = SECOND_PAPER if item.paper == "second" else item.section
        cards[item.id] = Card(section, front, _answer(item))
    for question in sorted(course.questions.values(), key=lambda each: each.id[0]):
        if (usual := question.usual) and usual.asked:
            is_long = question.id.startswith(DESIGN_PROBLEMS)
            paragraphs = usual.paragraphs if is_long else [usual.say]
            cards[f"interview-{question.id}"] = Card(
                INTERVIEW,
                f"<p>{inline(usual.asked)}</p>",
                "".join(f"<p>{inline(each)}</p>" for each in paragraphs),
            )
    return {
        id: Card(section, _literal(front), _literal(back))
        for id, (section, front, back) in cards.items()
    }
