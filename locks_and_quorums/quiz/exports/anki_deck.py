"""An Anki deck that can be imported again without losing the reader's schedule."""

import re
import sqlite3
from collections.abc import Iterable
from contextlib import closing
from itertools import count
from zlib import crc32

from genanki.deck import Deck
from genanki.model import Model
from genanki.note import Note
from genanki.package import Package

from ..course import Course
from .archive import zipped
from .cards import INTERVIEW, SECOND_PAPER, WITHDRAWN, Card, cards_of
from .revisions import exported_revisions

CREATED = 1_767_225_600  # fixed, so that importing keeps the reader's card styling
# Never change the id or the fields: Anki would refuse to update existing notes.
NOTE_TYPE = Model(
    1_583_920_417,
    "Locks & Quorums",
    fields=[{"name": name} for name in ("ID", "Front", "Back", "Extra")],
    templates=[
        {
            "name": "Question",
            "qfmt": "{{Front}}",
            "afmt": '{{FrontSide}}<hr id="answer">{{Back}}{{Extra}}',
        }
    ],
    css=".card { max-width: 40em; margin: auto; padding: 1em; text-align: left; "
    "font: 18px/1.5 sans-serif } li { margin: .4em 0 } pre { white-space: pre-wrap }",
)


def _subdeck_names(course: Course, cards: Iterable[Card]) -> dict[str, str]:
    """Number the sections, because Anki takes new cards in the order of the names."""
    used = {card.section for card in cards}
    in_order = dict.fromkeys([*course.titles.values(), INTERVIEW, SECOND_PAPER])
    sections = [each for each in in_order if each in used]
    width = len(str(len(sections)))  # Anki puts 10 before 2.
    return {each: f"{n:0{width}}. {each}" for n, each in enumerate(sections, 1)}


def anki_deck(course: Course) -> bytes:
    """Return an .apkg file with a subdeck for each section."""
    cards = cards_of(course)
    names = _subdeck_names(course, cards.values())
    decks: dict[str, Deck] = {}
    dates = []
    for position, (id, revision) in enumerate(
        exported_revisions(course.folder, cards).items()
    ):
        card, guid = cards.get(id, WITHDRAWN), f"locks-and-quorums/{id}"
        # Two colons would start a subdeck, so a word joiner goes between them.
        title = re.sub("(?<=:)(?=:)", "\u2060", names.get(card.section, card.section))
        name = f"Locks & Quorums::{title}"
        deck = decks.setdefault(name, Deck(crc32(name.encode()), name))
        tags = [] if id in cards else ["withdrawn"]
        fields = [id, card.front, card.back, ""]
        deck.add_note(Note(NOTE_TYPE, fields, tags=tags, guid=guid, due=position))
        dates.append((revision.modified, guid))
    with closing(sqlite3.connect(":memory:")) as database:
        package = Package(list(decks.values()))
        package.write_to_db(database.cursor(), CREATED, count(CREATED * 1000))
        database.executemany("UPDATE notes SET mod = ? WHERE guid = ?", dates)
        database.commit()
        return zipped({"collection.anki2": database.serialize(), "media": b"{}"})
