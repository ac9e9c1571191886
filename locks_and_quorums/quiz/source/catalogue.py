"""The catalogue of misconceptions: read first, since questions name its entries."""

from typing import TYPE_CHECKING, Any

from . import schema
from .pointers import check_link
from .reading import Source, read_yaml
from .report import is_unreadable, report
from .writing import texts

if TYPE_CHECKING:
    from ..course import Course


def check_catalogue(course, file):
    """Read the misconceptions into the course, with all their problems.

    Returns the file as it was read.
    """
    source = read_yaml(file)
    if not isinstance(source.value, dict) and not source.faults:
        source.faults.append((1, "must be a mapping of ids; write `some-id: {...}`"))
    if not is_unreadable(course, source):
        _read_entries(course, source, source.value)
    return source


def check_own(course: Course, source: Source) -> None:
    """Read the misconceptions that a file of questions declares for itself."""
    is_sound = isinstance(source.value, dict) and not source.faults
    entries = source.value.get("misconceptions") if is_sound else None
    if isinstance(entries, dict):  # anything else is reported with the questions
        _read_entries(course, source, entries, "misconceptions")


def _read_entries(
    course: Course, source: Source, entries: dict[str, Any], *outer: str
) -> None:
    for name, entry in entries.items():
        wrong = schema.fault(name, "key") or schema.fault(entry, "misconception")
        if not wrong and name in course.misconceptions:
            wrong = (), "another file declares this misconception; rename or remove it"
        found = [wrong] if wrong else [*texts(entry), *check_link(course, entry, "see")]
        for place, *text in found:
            report(course, source, name, ((*outer, name, *place), *text))
        if not wrong:
            see = course.book.current(entry["see"])
            course.misconceptions[name] = entry | {"see": see}


def check_unused(course, source, used, *outer):
    """Warn of each misconception in a file that no question names."""
    for name in source.value.get(*outer, ()) if outer else source.value:
        if name not in used:
            text = "no question uses this misconception; use or remove it"
            report(course, source, name, ((*outer, name), text, "warning"))
