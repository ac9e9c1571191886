"""The `check` subcommand: report whether a history is linearizable."""

import json
import os
import sys
from html import escape
from pathlib import Path
from string import Template
from typing import Any

from locks_and_quorums.layout import PACKAGE
from locks_and_quorums.simulator import HistoryError, check_history
from locks_and_quorums.simulator.judging.pasted import MAX_SIZE, read_histories
from locks_and_quorums.simulator.judging.report import HistoryReport

from .errors import CommandError
from .output import replacing

EXIT_CODES = {"linearizable": 0, "not linearizable": 1, "bad input": 2, "undecided": 3}
ASCII_PUNCTUATION = str.maketrans({"→": "->", "…": "...", "’": "'"})
OUT_OF_MEMORY = HistoryReport("undecided", "Undecided: the checker ran out of memory.")
STYLE = PACKAGE / "figures/static/simulation.css"
PAGE = Path(__file__).with_name("diagram.html")


def run(
    file: str, as_json: bool, html: Path | None, initial: str | None, limit: int | None
) -> int:
    """Check a file, print the report, and return the verdict's exit code."""
    if html and _is_input(html, file):
        raise CommandError(f"--html would overwrite the history in {html}")
    try:
        report, figure = _check(file, initial, limit, draw=bool(html))
    except MemoryError:
        # Allocate nothing here, because the traceback still holds the history.
        report, figure = OUT_OF_MEMORY, ""

    if as_json:
        _print(json.dumps(report.as_data(), indent=2))
    elif report.status == "bad input":
        print(_describe(report), file=sys.stderr)
    else:
        _print(_describe(report))
    if html and report.status != "bad input":
        _write_page(html, file, report, figure)
    return EXIT_CODES[report.status]


def _check(
    file: str, initial: str | None, limit: int | None, draw: bool
) -> tuple[HistoryReport, str]:
    """Return the report, and its diagram as HTML if there is one."""
    try:
        value, text = _initial_value(initial), _read(file)
        if not draw:
            return check_history(text, value, limit=limit), ""
        from locks_and_quorums.figures.history import history_diagram  # slow to load

        drawing = history_diagram(text, value, limit=limit)
    except HistoryError as error:
        return HistoryReport("bad input", f"Bad input: {error}"), ""
    return drawing.verdict, drawing._repr_html_() if drawing.steps else ""


def _is_input(output: Path, file: str) -> bool:
    try:
        return os.path.samestat(output.stat(), os.stat(0 if file == "-" else file))
    except OSError:
        return False


def _read(file: str) -> bytes:
    try:
        with open(0 if file == "-" else file, "rb", closefd=file != "-") as stream:
            return stream.read(MAX_SIZE + 1)  # enough for the checker to reject it
    except OSError as error:
        raise HistoryError(f"can't read {file}: {error.strerror}") from None


def _initial_value(text: str | None) -> Any:
    """Parse a value exactly as the course's notation would."""
    if not text:
        return text
    try:
        return read_histories(f"initial: write({text}) [0, 1]")[None][0].args[0]
    except HistoryError:
        raise HistoryError(
            f"--initial takes one value, such as 0, nil or a string, not {text!r}"
        ) from None


def _describe(report: HistoryReport) -> str:
    lines = [report.message]
    if report.violation is not None:
        lines.append(
            "Counterexample:"
            if report.is_counterexample
            else "Operations leading up to it (the proof depends on others too):"
        )
        lines += [f"  {operation}" for operation in report.excerpt]
    if report.operations:
        lines.append(f"Operations: {report.operations:,}. Keys: {report.keys:,}.")
    return "\n".join(map(_printable, lines))


def _printable(line: str) -> str:
    """Escape control characters, which a terminal would act on."""
    return "".join(c if c.isprintable() else ascii(c)[1:-1] for c in line)


def _print(text: str) -> None:
    if sys.stdout and not sys.stdout.encoding.lower().startswith("utf"):
        text = text.translate(ASCII_PUNCTUATION)
    try:
        print(text, flush=True)
    except OSError as error:
        # Otherwise Python's final flush fails too, and replaces the exit code.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        if not isinstance(error, BrokenPipeError):  # as in `check FILE | head -1`
            raise CommandError(f"can't print the report: {error.strerror}") from None


def _write_page(path: Path, file: str, report: HistoryReport, figure: str) -> None:
    page = Template(PAGE.read_text("utf-8")).substitute(
        name=escape("Standard input" if file == "-" else Path(file).name),
        status=report.status,
        style=STYLE.read_text("utf-8"),
        figure=figure.replace("<details>", "<details open>")
        or f"<p>{escape(report.message)}</p>",
    )
    with replacing(path) as output:
        output.write(page.encode("utf-8", "backslashreplace"))
