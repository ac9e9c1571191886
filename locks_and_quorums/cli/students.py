"""The class folder that `grade` and `report` take."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from locks_and_quorums.teaching.folders import MachineError, Student, UnreadableError
from locks_and_quorums.teaching.roster import read_roster

from .errors import CommandError


@contextmanager
def students_in(folder: Path) -> Iterator[list[Student]]:
    """Yield the students, whose unpacked files last until the block ends.

    What was skipped is listed then, so that it doesn't scroll out of sight.
    """
    with TemporaryDirectory(prefix="class-", ignore_cleanup_errors=True) as scratch:
        try:
            roster = read_roster(folder.expanduser(), Path(scratch))
        except UnreadableError as error:
            raise CommandError(f"{folder} {error}") from None
        except MachineError as error:
            raise CommandError(str(error)) from None
        try:
            if not roster.students:
                raise CommandError(
                    f"{folder} has no subfolders. Put each student's files in a "
                    "subfolder or zip file that is named after them, or use the "
                    "download from Canvas or Moodle as it is."
                )
            yield roster.students
        except MachineError as error:
            raise CommandError(str(error)) from None
        finally:
            for notice in roster.notices:
                print(notice, file=sys.stderr)
