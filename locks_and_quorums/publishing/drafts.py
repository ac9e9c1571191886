"""A topic's folder is a draft, and stays private, until a published page uses it."""

import re
from pathlib import Path

from locks_and_quorums.discovery import NAME
from locks_and_quorums.layout import GENERATED, PACKAGE, files_under

from .listing import exclusions

QUESTIONS = "questions.yml"
# What comes before the name of a simulation, an exercise or a question that is used.
USE = (
    r"(%%task +|(```|:::)\{[\w-]+\} +"
    r"""|\b(draw|live|simulation|open_\w+|judge\w*|show|reveal|interview)\(\s*["'])"""
)
QUESTION_ID = re.compile(r"""(?m)^[ -]*id: *["']?([\w-]+)""")


def topic_pages(root: Path) -> dict[Path, Path]:
    """Return each topic's folder, with the place of the chapter that has its name."""
    return {
        topic: root / "book" / f"{topic.name.replace('_', '-')}.ipynb"
        for topic in root.glob(f"{PACKAGE.name}/topics/*/")
        if topic.name not in GENERATED
    }


def unused_drafts(
    root: Path, private: set[Path], chapters: set[Path], published: str
) -> set[Path]:
    """Add every topic to the private files, except for what is used.

    Each of the `chapters` uses the topic of its name. `published` is the text of the
    listed pages, and of the modules that they import.
    """
    pages, private = topic_pages(root), set(private)
    drafts = {topic for topic, page in pages.items() if page not in chapters}
    used = pages.keys() - drafts
    while drafts:  # a draft that is used can use another
        published += "".join(map(_code_of, used))
        if not (used := {topic for topic in drafts if _is_used(topic, published)}):
            break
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
