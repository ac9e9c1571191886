"""Read the course's own notation, one operation per line: `ann: write(1) [0, 20]`."""

import ast
import re
from typing import Any, NamedTuple, NoReturn

from .edn import Boolean
from .events import hashable
from .history import SILENT, HistoryError, Operation, shorten
from .models import KeyValue
from .workloads import ARGUMENTS, Histories, check_supported

QUOTED = r"""'(?:[^'\\]|\\.)*+'|"(?:[^"\\]|\\.)*+\""""
START = re.compile(r"(.+?):\s*+(\w++)\s*+\(")
# Strings are matched too, so that times and a # inside one don't end the operation.
TIMES = re.compile(
    rf"(?<![\w\\])[bru]?(?:{QUOTED})"
    r"|\[\s*(\d{1,30})\s*,\s*(\d{1,30}|None)\s*\]\s*+(?=#|$)"
)
BODY = re.compile(rf"((?>{QUOTED}|.)*?)\)(?:\s*+(?:→|->)\s*+(.+))?")
PIECE = re.compile(rf"{QUOTED}|.")
WORDS = {"nil": None, "null": None, "true": True, "false": False}
ACKNOWLEDGMENT = re.compile(
    r":?(?:ok(?:ay)?|true|none|nil|null|void|done|ack(?:ed|nowledged)?|yes|1"
    r"|success(?:ful)?|succeeded|written|stored|committed|applied|20[014](?: ok)?)",
    re.IGNORECASE,
)
FAILURE = re.compile(
    r":?(?:timed?[ _-]?out|no answer|unknown|info|fail|failed|failure|refused"
    r"|unavailable|err|\w*(?:error|exception)|\?+)",
    re.IGNORECASE,
)
NEVER_ANSWERED = ", never answered"
READS = ("read", "get")
# Unquoted text that is probably not meant as a string, such as `1;`, `007` or `NULL`.
ODD_WORD = re.compile(
    r"\W|^0\d|^(?:nil|null|none|undefined|empty|true|false)$", re.IGNORECASE
)
HOW_TO_WRITE_A_VALUE = (
    "Remove any stray punctuation, write nil, true and false in lowercase, or quote "
    "the value if it really is this text"
)


class _Line(NamedTuple):
    """An operation, with its arguments and its answer (or "") as they were written."""

    where: str
    operation: Operation
    arguments: list[str]
    answer: str


def is_operation(line: str) -> bool:
    """Return whether a line has the shape of an operation."""
    return _times(line, START.match(line)) is not None


def _times(line: str, start: re.Match[str] | None) -> re.Match[str] | None:
    matches = TIMES.finditer(line, start.end()) if start else ()
    return next((match for match in matches if match[1]), None)


def read_notation(text: str, initial: Any = None) -> Histories:
    """Return the operations by key. Blank lines and # comments are allowed."""
    histories: Histories = {}
    lines: list[_Line] = []
    for number, line in enumerate(map(str.strip, text.split("\n")), 1):
        if line and not line.startswith("#"):
            lines.append(_line(line, f"line {number}"))
            operation = lines[-1].operation
            key = operation.args[0] if operation.name in KeyValue.names else None
            histories.setdefault(key, []).append(operation)
            if None in histories and len(histories) > 1:
                raise HistoryError(f"line {number}: give all operations a key, or none")
    _reject_slips(lines, initial)
    return histories


def _reject_slips(lines: list[_Line], initial: Any) -> None:
    """Raise HistoryError if a slip may be why a read's result is never written.

    Such a read would be a violation, so odd text alone never rejects a history.
    """
    operations = [line.operation for line in lines]
    stored = {None, "", *(arg for each in operations for arg in each.args)}
    initial = initial if isinstance(initial, bool) else hashable(initial)
    reads = [
        line
        for line in lines
        if line.answer and line.operation.name in READS
        if line.operation.result not in stored and line.operation.result != initial
    ]
    for where, read, _, answer in reads:
        if FAILURE.fullmatch(answer):
            _reject_answer(where, read, "is never written (quote it if it's a value)")
    if any(each.name == "append" for each in operations):
        # A result can then be made of several values.
        letters = {c for v in [initial, *stored] if isinstance(v, str) for c in v}
        reads = [read for read in reads if set(str(read.operation.result)) - letters]
    if reads:
        _reject_odd_values(reads, lines)


def _reject_odd_values(unexplained: list[_Line], lines: list[_Line]) -> None:
    for where, read, _, answer in unexplained:
        if _may_be_a_slip(answer, read.result):
            raise HistoryError(
                f"{where}: the {read.name}'s result {shorten(answer, 40)!r} is never "
                f"written. {HOW_TO_WRITE_A_VALUE}"
            )
    results = {line.operation.result for line in lines}
    for where, write, texts, _ in lines:
        is_unread = write.name not in READS and write.args[-1] not in results
        if is_unread and _may_be_a_slip(texts[-1], write.args[-1]):
            raise HistoryError(
                f"{where}: the value {shorten(texts[-1], 40)!r} is never read, and "
                f"{unexplained[0].where} reads one that is never written. "
                + HOW_TO_WRITE_A_VALUE
            )


def _may_be_a_slip(text: str, value: Any) -> bool:
    if isinstance(value, tuple):
        return text[0] not in "([" or text.endswith(",")  # Python reads `1,` as a tuple
    return value == text and bool(ODD_WORD.search(text))


def _line(line: str, where: str) -> _Line:
    start = START.match(line)
    times = _times(line, start)
    middle = line[start.end() : times.start()].strip() if start and times else ""
    body = BODY.fullmatch(middle.removesuffix(NEVER_ANSWERED))
    if not (start and times and body):
        raise HistoryError(
            f"{where}: {shorten(line)!r} is not an operation; "
            "write it like ann: write(1) [0, 20] or bob: read() -> 1 [10, 25], "
            "where the times must be integers"
        )
    client, name = start[1], start[2].lower()
    check_supported(name, where)
    texts = _split(body[1])
    args = tuple(_value(each, where) for each in texts)
    if len(args) != (count := ARGUMENTS[name]):
        raise HistoryError(
            f"{where}: {name} takes {count} argument{'s' * (count != 1)}"
        )
    is_unanswered = times[2] == "None" or middle.endswith(NEVER_ANSWERED)
    ret = None if is_unanswered else int(times[2])
    if ret is not None and not body[2] and name not in SILENT:
        raise HistoryError(f"{where}: the {name} has no result; add one after ->")
    result = _value(body[2], where) if body[2] else None
    operation = Operation(client, name, args, result, int(times[1]), ret)
    answer = "" if is_unanswered else body[2] or ""
    if answer and name in SILENT and not _is_acknowledged(operation, answer):
        _reject_answer(where, operation, "isn't an acknowledgment such as ok")
    if answer and name == "cas" and not isinstance(result, bool):
        _reject_answer(where, operation, "isn't True or False")
    return _Line(where, operation, texts, answer)


def _is_acknowledged(write: Operation, answer: str) -> bool:
    value, result = write.args[-1], write.result
    if write.name == "append" and isinstance(result, str) and isinstance(value, str):
        is_echo = result.endswith(value)  # some stores return the whole new string
    else:
        is_echo = result == value and type(result) is type(value)
    word = answer.strip("'\"")
    is_failure = result is False or FAILURE.fullmatch(word)
    return bool(ACKNOWLEDGMENT.fullmatch(word)) or (is_echo and not is_failure)


def _reject_answer(where: str, operation: Operation, problem: str) -> NoReturn:
    raise HistoryError(
        f"{where}: the {operation.name}'s result {shorten(repr(operation.result), 40)} "
        f"{problem}. If it timed out, write its times as [{operation.call}, None]. "
        "If it certainly had no effect, remove the line"
    )


def _split(text: str) -> list[str]:
    """Split arguments at the commas outside quotes and brackets."""
    arguments, start, depth = [], 0, 0
    for piece in PIECE.finditer(text):
        depth += (piece[0] in "([{") - (piece[0] in ")]}")
        if piece[0] == "," and not depth:
            arguments.append(text[start : piece.start()].strip())
            start = piece.end()
    return [*arguments, text[start:].strip()] if text.strip() else []


def _value(text: str, where: str) -> Any:
    """Return a Python literal's value. A bare word is a string."""
    try:
        value = hashable(ast.literal_eval(text))
    except (ValueError, SyntaxError, TypeError, MemoryError, OverflowError) as error:
        # The parser's stack overflows with this error too, but only on over a hundred
        # tokens. If memory really ran out, taking 1 for "1" would invent a violation.
        if isinstance(error, MemoryError) and len(re.findall(r"\W", text)) < 100:
            raise
        if not text or re.search(r"""[][(){}]|^['"]""", text):
            raise HistoryError(f"{where}: invalid value {shorten(text)!r}") from None
        return WORDS.get(text, text)
    return value.value if isinstance(value, Boolean) else value
