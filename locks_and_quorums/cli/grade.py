"""The `grade` subcommand: regrade students' code, and write a CSV file."""

import os
import signal
import sys
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path

from locks_and_quorums.teaching.confinement import readable_paths
from locks_and_quorums.teaching.exercises import Exercises
from locks_and_quorums.teaching.folders import Student, unread_notes
from locks_and_quorums.teaching.gradebook import Gradebook
from locks_and_quorums.teaching.grades import exercises_in, grade_class
from locks_and_quorums.teaching.progress import other_json, read_progress_files
from locks_and_quorums.teaching.runner import Runner, why_not_confined

from .errors import CommandError
from .output import replacing
from .python_version import say_if_untested
from .students import students_in


def run(
    folder: Path,
    output: Path,
    only: Sequence[str],
    timeout: int | None,
    memory: int,
    jobs: int | None,
    unconfined: bool,
) -> int:
    """Grade every student. A bad submission is a row in the file, and no error."""
    if not hasattr(os, "killpg"):
        raise CommandError("grade needs Linux or macOS, so on Windows, run it in WSL.")
    say_if_untested()
    readable = None if unconfined else _confinement()
    exercises, totals = Exercises(), Counter[str]()
    runner = Runner(timeout, memory, readable)
    _say_if_memory_is_unlimited(runner)
    doubtful = []
    with ExitStack() as stack:
        # Answers have their own sessions, so only unwinding this block ends them.
        for each in (signal.SIGTERM, signal.SIGHUP):
            if signal.getsignal(each) == signal.SIG_DFL:  # nohup ignores SIGHUP
                signal.signal(each, signal.default_int_handler)
                stack.callback(signal.signal, each, signal.SIG_DFL)
        students = stack.enter_context(students_in(folder))
        _refuse_readable_work(students, readable or [])
        stack.callback(_say_what_is_unread, students)
        names = _select(students, exercises, only, folder)
        results = grade_class(students, names, exercises, runner, jobs or _cpus())
        with replacing(output) as file, closing(results):
            gradebook = Gradebook(file)
            for number, grades in enumerate(results, 1):
                gradebook.add(grades)
                statuses = Counter[str](grade.status for grade in grades)
                totals += statuses
                _say(f"[{number}/{len(students)}] {grades[0].student!r}", statuses)
                if any(grade.doubts_the_author for grade in grades):
                    doubtful.append(repr(grades[0].student))
        _say(f"Wrote {output}", totals)
    if doubtful:
        who = ", ".join(doubtful)
        print(f"May be several students' work (see the notes): {who}", file=sys.stderr)
    return 0


def _confinement() -> list[str]:
    """Return what an answer may read, or refuse to run any."""
    if reason := why_not_confined():
        raise CommandError(
            f"can't confine the students' code on this system: {reason.rstrip('.')}. "
            "To grade anyway, and let an answer read and change your files, add "
            "--unconfined."
        )
    try:
        return readable_paths()
    except ValueError as error:  # a slip in _toc.yml
        raise CommandError(str(error)) from None


def _refuse_readable_work(students: list[Student], readable: list[str]) -> None:
    allowed = set(map(Path, readable))
    for student in students:
        for file in student.notebooks + student.json_files:
            path = file.path.resolve()
            if places := allowed.intersection([path, *path.parents]):
                raise CommandError(
                    f"every answer may read {min(places)}, which holds the work of "
                    f"{student.name!r}. Move the class's folder elsewhere."
                )


def _select(
    students: list[Student], exercises: Exercises, only: Sequence[str], folder: Path
) -> list[str]:
    try:
        names = exercises.select(only) if only else exercises_in(students, exercises)
    except ValueError as error:
        raise CommandError(str(error)) from None
    if not names:
        raise CommandError(
            f"found no exercises in {', '.join(only) or folder}. "
            "Name the chapters to grade with --only. Labs aren't graded."
        )
    return names


def _say_if_memory_is_unlimited(runner: Runner) -> None:
    if not runner.can_limit_memory():
        print(
            f"This system refuses a limit of {runner.megabytes} MB, so an answer can "
            "use all of its memory. Grade in a Linux container to have the limit.",
            file=sys.stderr,
        )


def _say_what_is_unread(students: list[Student]) -> None:
    """A row has these notes only if it didn't pass, and there may be no rows at all."""
    for student in students:
        files, errors = read_progress_files(student)
        visible = replace(student, hidden=[])  # every notebook folder has checkpoints
        for note in unread_notes(visible, other_json(student, files, errors)):
            # A file's name can have characters that would steer the terminal.
            text = "".join(each if each.isprintable() else "?" for each in note)
            print(f"{student.name!r}: {text}", file=sys.stderr)


def _cpus() -> int:
    if hasattr(os, "sched_getaffinity"):
        return len(os.sched_getaffinity(0))
    return os.cpu_count() or 1


def _say(subject: str, statuses: Counter[str]) -> None:
    counts = ", ".join(f"{count} {name}" for name, count in statuses.most_common())
    print(f"{subject}: {counts}", file=sys.stderr)
