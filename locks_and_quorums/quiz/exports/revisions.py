"""When each flash card last changed.

Anki applies a correction only if the note is newer than the reader's copy. Dating every
note with the time of the export would overwrite readers' own edits and make builds
differ, so the dates are stored beside the questions.
"""

import json
import time
from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from locks_and_quorums.atomic_files import write_text

from .cards import WITHDRAWN, Card

FILENAME = "card-revisions.json"
UNRECORDED = 1_000_000_000  # a Unix time before any recorded revision


class Revision(NamedTuple):
    """A digest of a card's content, and the Unix time at which it was new."""

    digest: str
    modified: int


def stored_revisions(folder: Path) -> dict[str, Revision]:
    """Return the recorded revisions by card id."""
    path = folder / FILENAME
    stored = json.loads(path.read_bytes()) if path.exists() else {}
    return {id: Revision(*fields) for id, fields in stored.items()}


def current_revisions(folder: Path, cards: Mapping[str, Card]) -> dict[str, Revision]:
    """Return a revision for every card, past or present. Changed ones are dated now."""
    stored, current = stored_revisions(folder), {}
    for id in dict.fromkeys([*cards, *stored]):
        digest = sha256(json.dumps(cards.get(id, WITHDRAWN)).encode()).hexdigest()[:12]
        last = stored.get(id, Revision("", 0))
        now = max(int(time.time()), last.modified + 1)
        current[id] = last if last.digest == digest else Revision(digest, now)
    return current


def exported_revisions(folder: Path, cards: Mapping[str, Card]) -> dict[str, Revision]:
    """Return the revisions to export. A newly published card needs no record yet.

    It gets a fixed early date, so builds are the same and its first record is newer.
    """
    stored = stored_revisions(folder)
    return {
        id: each._replace(modified=UNRECORDED) if stored and id not in stored else each
        for id, each in current_revisions(folder, cards).items()
    }


def save_revisions(folder: Path, cards: Mapping[str, Card]) -> None:
    """Record the current revisions, one per line so that branches merge cleanly."""
    revisions = sorted(current_revisions(folder, cards).items())
    lines = ",\n".join(f' "{id}": {json.dumps(each)}' for id, each in revisions)
    write_text(folder / FILENAME, f"{{\n{lines}\n}}\n")
