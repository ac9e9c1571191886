"""Run each answer in its own process, with limits. This is no security boundary."""

import json
import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from enum import StrEnum
from tempfile import TemporaryDirectory, TemporaryFile
from threading import Event

from locks_and_quorums.layout import BOOK, PACKAGE

from .exercises import Answer

POLL_SECONDS = 0.01
INHERITED = ("PATH", "LANG", "LD_LIBRARY_PATH", "PYTHONHOME", "PYTHONPYCACHEPREFIX")


class Status(StrEnum):
    """What became of one student's exercise."""

    PASSED = "passed"
    FAILED = "failed"
    UNCHECKED = "unchecked"
    TIMED_OUT = "timed out"
    CRASHED = "crashed"
    NOT_ATTEMPTED = "not attempted"
    MISSING = "missing"
    DAMAGED = "damaged"
    OVERSIZED = "oversized"


class Runner:
    """Judges answers. Several threads may use it at once."""

    def __init__(self, seconds: int, megabytes: int) -> None:
        self.seconds, self.megabytes = seconds, megabytes
        self._stopping = Event()

    def stop(self) -> None:
        """End the running answers, and refuse further ones."""
        self._stopping.set()

    def can_limit_memory(self) -> bool:
        """Try the limit in a process of its own, since it can't be lifted again."""
        command = [sys.executable, "-P", "-m", f"{__package__}.memory_limit"]
        command.append(str(self.megabytes))
        with TemporaryDirectory() as scratch:
            return subprocess.call(command, env=_environment(scratch)) == 0

    def judge(self, answer: Answer) -> tuple[Status, str]:
        """Return the status and the grader's message."""
        command = [sys.executable, "-P", "-m", f"{__package__}.worker", answer.exercise]
        # Files instead of pipes, which a forked child could hold open forever.
        with (
            TemporaryDirectory(ignore_cleanup_errors=True) as scratch,
            TemporaryFile() as code,
            TemporaryFile() as result,
        ):
            code.write(answer.code.encode("utf-8", "surrogatepass"))
            code.seek(0)
            process = subprocess.Popen(
                [*command, str(self.seconds), str(self.megabytes)],
                stdin=code,
                stdout=result,
                stderr=subprocess.DEVNULL,
                cwd=scratch,
                env=_environment(scratch),
                start_new_session=True,
            )
            if not self._finishes(process):
                return Status.TIMED_OUT, (
                    f"Still running after {self.seconds} s, perhaps in an endless loop."
                )
            result.seek(0)
            try:
                passed, message = json.load(result)
            except (ValueError, TypeError):
                return Status.CRASHED, (
                    f"Python exited with code {process.returncode} before grading "
                    "finished."
                )
        if passed is None:
            return Status.UNCHECKED, str(message)
        return Status.PASSED if passed is True else Status.FAILED, str(message)

    def _finishes(self, process: subprocess.Popen[bytes]) -> bool:
        """Wait for the process, then kill it and everything that it started."""
        deadline = time.monotonic() + self.seconds
        try:
            while process.poll() is None:
                if self._stopping.wait(POLL_SECONDS):
                    raise InterruptedError
                if time.monotonic() > deadline:
                    return False
            return True
        finally:
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()


def _environment(scratch: str) -> dict[str, str]:
    """Leave out the instructor's variables, which a message could repeat."""
    paths = [str(PACKAGE.parent), *filter(os.path.isabs, sys.path), str(BOOK)]
    return {name: os.environ[name] for name in INHERITED if name in os.environ} | {
        "HOME": scratch,
        "TMPDIR": scratch,
        "PYTHONPATH": os.pathsep.join(paths),
        "PYTHONHASHSEED": "0",
        "MALLOC_ARENA_MAX": "2",  # each thread's arena counts toward the memory limit
    }
