"""Keep a search's `print` calls to one run, instead of repeating them in each."""

import io
import sys
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stdout
from dataclasses import replace

from .found import Question


class Silence:
    """Holds back what a search prints. `question` is the one to ask meanwhile."""

    def __init__(self, question: Question) -> None:
        self.latest = io.StringIO()  # what the current run has printed
        self.was_needed = False
        self._begin = question.execution
        self.question = replace(question, execution=self._begin_anew)

    def _begin_anew(self, race: object, schedule: str = "") -> object:
        self.was_needed |= self.latest.tell() > 0
        self.latest.seek(0)
        self.latest.truncate()
        return self._begin(race, schedule)


@contextmanager
def silenced(question: Question) -> Iterator[Silence]:
    """Print nothing, except for the output of a run that raises an error."""
    silence = Silence(question)
    try:
        with redirect_stdout(silence.latest):
            yield silence
        silence.was_needed |= silence.latest.tell() > 0
    except BaseException as error:
        if not getattr(error, "is_silent", False):  # unless the search starts over
            sys.stdout.write(silence.latest.getvalue())
        raise
