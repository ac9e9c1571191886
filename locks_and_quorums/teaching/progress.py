"""Read a student's progress files, keeping what a report needs.

See docs/maintaining/saved-work.md.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from typing import Any

from .folders import (
    Student,
    UnreadableError,
    is_json,
    is_notebook,
    read_json,
    unread_notes,
)

FORMAT, VERSION = "locks-and-quorums-progress", 1
# Canvas puts a number for the file before its name, and one for the attempt after it.
EXPORT = re.compile(rf"(_\d+_)?{FORMAT}-\d{{4}}-\d\d-\d\d(-\d+)?")
MAX_FILE_MB = 20
LOGS = {"question": "events", "exercise": "attempts", "simulation": "runs"}
YEAR_2200 = 7_258_118_400_000  # in milliseconds
Entry = dict[str, Any]


@dataclass(frozen=True)
class Attempt:
    """A student's first try at one revision of a question."""

    at: float
    missed: bool
    wrong_answer: tuple[str, ...]  # empty unless they gave one


@dataclass
class Progress:
    """The union of a student's progress files."""

    name: str
    problems: list[str]
    has_file: bool = False
    attempts: dict[tuple[str, int], Attempt] = field(default_factory=dict)
    exercises: dict[str, bool] = field(default_factory=dict)  # whether it was solved
    stages: dict[str, set[str]] = field(default_factory=dict)  # the completed ones
    last_active: float = 0

    def add(self, kind: str, id: str, entry: Entry) -> None:
        """Take in one entry of a record's log."""
        at = entry.get("at")
        at = at if isinstance(at, int | float) and 0 < at < YEAR_2200 else 0
        self.last_active = max(self.last_active, at)
        if kind == "exercise":
            self.exercises[id] = self.exercises.get(id) or entry.get("passed") is True
        elif kind == "simulation" and entry.get("completed") is True:
            self.stages.setdefault(id, set()).add(str(entry.get("stage")))
        elif kind == "question" and isinstance(entry.get("rev"), int | float):
            key, attempt = (id, entry["rev"]), _attempt(entry, at)
            if attempt and (key not in self.attempts or at < self.attempts[key].at):
                self.attempts[key] = attempt


def read_progress(student: Student) -> Progress:
    """Merge the notebook folder's file and any exported ones."""
    files, unreadable = read_progress_files(student)
    problems = [f"{name} {error}." for name, error in unreadable.items()]
    progress = Progress(student.name, problems, has_file=bool(files))
    for name, records in files:
        if damaged := _read_records(records, progress):
            problems.append(f"{name} was read, except for damaged records ({damaged}).")
    problems += [
        f"{name} {error}."
        for name, error in student.unreadable.items()
        if not is_json(name) and not is_notebook(name)  # a zip file or a folder
    ]
    if not files:
        progress.problems = problems or ["No progress file was found."]
        progress.problems += unread_notes(
            student, other_json(student, files, unreadable)
        )
    return progress


def read_progress_files(
    student: Student,
) -> tuple[list[tuple[str, list[Any]]], dict[str, UnreadableError]]:
    """Return each progress file's name and records, and the unusable ones' errors."""
    files = []
    errors = {name: e for name, e in student.unreadable.items() if is_json(name)}
    for file in student.json_files:
        try:
            files.append((file.name, _records_in(file.path)))
        except UnreadableError as error:
            errors[file.name] = error
    return files, {
        name: error
        for name, error in errors.items()
        if "progress" in PurePosixPath(name).name.lower()
        or name in student.marked_as_progress
        or isinstance(error, _UnusableError)
    }


def other_json(
    student: Student, files: list[tuple[str, list[Any]]], errors: Iterable[str]
) -> list[str]:
    """Name the JSON files that `read_progress_files` took for something else."""
    used = {*dict(files), *errors}
    names = [file.name for file in student.json_files]
    names += filter(is_json, student.unreadable)
    return [name for name in names if name not in used]


class _UnusableError(UnreadableError):
    """The file says that it is a progress file, so its name doesn't matter."""


def _records_in(path: Path) -> list[Any]:
    content = read_json(path, MAX_FILE_MB)
    if not isinstance(content, dict) or content.get("format") != FORMAT:
        raise UnreadableError("isn't a progress file")
    version = content.get("version")
    if isinstance(version, int) and version > VERSION:
        raise _UnusableError("is from a newer version of the course")
    if version != VERSION or not isinstance(content.get("records"), list):
        raise _UnusableError("is damaged")
    return list(content["records"])


def _read_records(records: list[Any], progress: Progress) -> int:
    """Add the records' logs, and count the records that are damaged."""
    damaged = 0
    for record in records:
        try:
            if log := LOGS.get(record["kind"]):
                for entry in record["record"].get(log, ()):
                    progress.add(record["kind"], str(record["id"]), entry)
        except KeyError, TypeError, AttributeError:
            damaged += 1
    return damaged


def _attempt(event: Entry, at: float) -> Attempt | None:
    kind, right = event.get("type"), event.get("right")
    answer = event.get("answer")
    wrong = tuple(map(str, answer)) if isinstance(answer, list) and not right else ()
    if kind in ("dont-know", "show"):
        return Attempt(at, True, ())
    if kind == "answer" and isinstance(right, bool):
        return Attempt(at, not right or event.get("guessed") is True, wrong)
    if kind == "summary" and event.get("tries"):  # migrated from the first releases
        return Attempt(at, not right or event["tries"] != 1, wrong)
    return None


def undated(filename: str) -> str:
    """Return the name that all of a student's exports share, or any other as it is.

    >>> undated("locks-and-quorums-progress-2026-12-18.json")
    'progress.json'
    """
    return EXPORT.sub("progress", filename)
