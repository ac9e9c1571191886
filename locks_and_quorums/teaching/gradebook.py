"""Write grades as a CSV file that a spreadsheet opens without reinterpreting it."""

import codecs
import csv
import re
from typing import BinaryIO

from .grades import Grade
from .runner import SCORES

COLUMNS = ("student", "exercise", "status", "score", "message", "notebook", "notes")
FORMULA = re.compile(r"\s*[=+\-@\uff1d\uff0b\uff0d\uff20]")
NUMBER_OR_DATE = re.compile(r"[\d.,/:%\- ]+(e[+-]?\d+)?|true|false", re.I)
PLAIN_NUMBER = re.compile(r"[1-9]\d{0,10}")  # a student number that is shown as typed


class Gradebook:
    """Writes the header, and then rows as they arrive."""

    def __init__(self, file: BinaryIO) -> None:
        # Without the byte-order mark, Excel assumes a legacy encoding.
        text = codecs.getwriter("utf-8-sig")(file, "backslashreplace")
        self._writer = csv.writer(text, quoting=csv.QUOTE_NONNUMERIC)
        self._writer.writerow(COLUMNS)

    def add(self, grades: list[Grade]) -> None:
        """Write a row for each grade."""
        for grade in grades:
            row = {name: as_text(value) for name, value in vars(grade).items()}
            score = SCORES.get(grade.status, "")
            self._writer.writerow(row.get(name, score) for name in COLUMNS)


def as_text(value: str) -> str:
    """Put an apostrophe before what a spreadsheet would evaluate or reformat.

    >>> [as_text(each) for each in ("=cmd", "007", "3-4", "20231234", "Ann")]
    ["'=cmd", "'007", "'3-4", '20231234', 'Ann']
    """
    value = re.sub(r"[\x00-\x1f\x7f]+", " ", value)
    is_converted = NUMBER_OR_DATE.fullmatch(value) and not PLAIN_NUMBER.fullmatch(value)
    return f"'{value}" if is_converted or FORMULA.match(value) else value
