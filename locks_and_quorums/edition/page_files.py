"""Copy the pictures and data that an owner's pages name into the reader's folder.

Only a file that a page names by its exact path is handed out, because its neighbors
may be private.
"""

import os
import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote

from locks_and_quorums.busy_files import when_free
from locks_and_quorums.website.listing import PAGE_SUFFIX

from .course import Course, Page
from .handout import without_solution
from .sections import PARSER

# Comments are matched too, so that a path in one is skipped.
STRING = re.compile(r"""#.*|(["'])(?P<path>.*?)\1""")
HTML_LINK = re.compile(r"""(?s)<!--.*?-->|\b(?:src|href)=(["'])(?P<path>.*?)\1""")
REFUSED = (
    "Didn't copy {name}, which {page} names, because it's hidden, linked, excluded "
    "or outside book/."
)
KEPT = "Kept {path}, which differs from the course's. Rename it to get a fresh copy."


def copy_files(course: Course, destination: Path, solutions: bool) -> list[str]:
    """Copy the files that the folder lacks, and return a notice of each exception."""
    notices = []
    for page in course.included:
        for name in _paths_in(page, solutions):
            if file := file_to_copy(course, page, name):
                copy = destination / file.relative_to(course.book)
                if not _copy(file, copy):
                    notices.append(KEPT.format(path=copy))
            elif page.is_ordinary and _named_file(page, name):
                notices.append(REFUSED.format(name=name, page=page.filename))
    return list(dict.fromkeys(notices))


def file_to_copy(course: Course, page: Page, name: str) -> Path | None:
    """Return the file that a path in a page refers to, if readers may have it."""
    file = _named_file(page, name)
    if not file or not file.is_relative_to(course.book):
        return None
    inside = file.relative_to(course.book)
    is_private = (
        any(part.startswith(".") for part in inside.parts)
        or file.resolve() != course.book.resolve() / inside
        or course.is_excluded(f"book/{inside.as_posix()}")
    )
    return None if is_private else file


def _named_file(page: Page, name: str) -> Path | None:
    """Return the file at a path, unless it's a page, which only `_toc.yml` can add."""
    if page.folder is None or PAGE_SUFFIX.search(name):
        return None
    path = os.path.abspath(page.folder / name)
    return Path(path) if os.path.isfile(path) else None


def _paths_in(page: Page, solutions: bool) -> Iterator[str]:
    for cell in page.cells:
        if cell["cell_type"] == "markdown":
            text = cell["source"] if solutions else without_solution(cell["source"])
            yield from (unquote(url).partition("#")[0] for url in _urls(text))
        elif cell["cell_type"] == "code" and page.is_ordinary:
            yield from _matched(STRING, cell["source"])


def _urls(markdown: str) -> Iterator[str]:
    for block in PARSER.parse(markdown):
        for token in (block, *(block.children or ())):
            if token.type.startswith("html_"):
                yield from _matched(HTML_LINK, token.content)
            elif url := token.attrGet("href") or token.attrGet("src"):
                yield str(url)


def _matched(pattern: re.Pattern[str], text: str) -> Iterator[str]:
    return (match["path"] for match in pattern.finditer(text) if match["path"])


def _copy(file: Path, copy: Path) -> bool:
    """Return False if something else is in its place, which may be the reader's."""
    if os.path.lexists(copy):
        return copy.is_file() and copy.read_bytes() == file.read_bytes()
    copy.parent.mkdir(parents=True, exist_ok=True)
    # A half-written file would look like an edited one, and never be replaced.
    partial = copy.with_name(f".{copy.name}.{os.getpid()}")
    shutil.copyfile(file, partial)
    when_free(partial.replace, copy)
    return True
