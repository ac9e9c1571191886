"""A draft is an unlisted chapter. Its topic folder stays private unless it's used."""

import re
from pathlib import Path

from locks_and_quorums.discovery import NAME
from locks_and_quorums.layout import PACKAGE, files_under

from .listing import exclusions

QUESTIONS = "questions.yml"
# What comes before the name of a simulation, an exercise or a question that is used.
USE = (
    r"(%%task +|(```|:::)\{[\w-]+\} +"
    r"""|\b(draw|live|simulation|open_\w+|judge\w*|show|reveal|interview)\(\s*["'])"""
)
QUESTION_ID = re.compile(r"""(?m)^[ -]*id: *["']?([\w-]+)""")


def unused_drafts(root: Path, private: set[Path], published: str) -> set[Path]:
    """Add the drafts' topics to the private files, except for what is used.

    `published` is the text of the listed pages, and of the modules that they import.
    """
    topics = set(root.glob(f"{PACKAGE.name}/topics/*/"))
    pages = {t: root / "book" / f"{t.name.replace('_', '-')}.ipynb" for t in topics}
    names = {path.name for path in private}  # the notebook may have been put away
    drafts = {
        topic
        for topic, page in pages.items()
        if page in private or (page.name in names and not page.exists())
    }
    used, private = topics - drafts, set(private)
    while drafts and used:  # a draft that is used can use another
        published += "".join(map(_code_of, used))
        used = {topic for topic in drafts if _is_used(topic, published)}
        drafts -= used
        for topic in used:
            is_kept_back = exclusions(root)(f"book/{pages[topic].name}")
            if not is_kept_back and _is_named(_question_ids(topic), published):
                private.discard(pages[topic])  # its questions link to it
            else:
                private.update(topic.glob(QUESTIONS))
    return private.union(*map(files_under, drafts))


def _code_of(topic: Path) -> str:
    files = (path for path in files_under(topic) if path.suffix == ".py")
    return "".join(f"\n{path.read_text('utf-8-sig')}" for path in files)


def _question_ids(topic: Path) -> list[str]:
    texts = (path.read_text("utf-8-sig") for path in topic.glob(QUESTIONS))
    return QUESTION_ID.findall("".join(texts))


def _is_used(topic: Path, text: str) -> bool:
    imported = rf"(topics[./]|topics import (\(\s*)?(\w+,\s*)*|from \.\.){topic.name}\b"
    names = [*NAME.findall(_code_of(topic)), *_question_ids(topic)]
    return bool(re.search(imported, text)) or _is_named(names, text)


def _is_named(names: list[str], text: str) -> bool:
    return any(re.search(rf"{USE}{re.escape(n)}(?![\w-])", text) for n in names)
