"""Running out of memory, at any point, never looks like a violation."""

import ast
import json
import sys
import weakref
from unittest.mock import Mock

import pytest

from locks_and_quorums.cli import check, main
from locks_and_quorums.simulator import check_history


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", sys.path[:])
    (tmp_path / "history").write_text("Ann: write(1) [0, 1]\nBob: read() -> 1 [2, 3]")
    return lambda *options: main(["check", "history", *options])


@pytest.mark.parametrize("options", [[], ["--html=out.html"]])
def test_the_history_is_freed_before_the_report(run, monkeypatch, capsys, options):
    held = []

    def exhaust(*_, **__):
        history = set()
        held.append(weakref.ref(history))
        raise MemoryError

    def needing_memory(function):
        def call(*arguments):
            if held[0]() is not None:
                raise MemoryError
            return function(*arguments)

        return call

    monkeypatch.setattr(check, "check_history", exhaust)
    monkeypatch.setattr("locks_and_quorums.figures.history.history_diagram", exhaust)
    for name in "HistoryReport", "_print", "_write_page":
        monkeypatch.setattr(check, name, needing_memory(getattr(check, name)))

    assert run("--json", *options) == 3
    assert json.loads(capsys.readouterr().out)["status"] == "undecided"


@pytest.mark.parametrize("step", ["import_module", "check._print", "check._write_page"])
def test_any_other_step_may_run_out(run, monkeypatch, capsys, step):
    monkeypatch.setattr(f"locks_and_quorums.cli.{step}", Mock(side_effect=MemoryError))

    assert run("--html=out.html") == 3
    assert "out of memory" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("step", "code"), [("traceback.format_exc", 3), ("builtins.print", 4)]
)
def test_reporting_another_error_may_run_out(run, step, code):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(check, "check_history", Mock(side_effect=SystemError))
        patch.setattr(step, Mock(side_effect=MemoryError))

        assert run() == code


def test_a_number_that_could_not_be_parsed_does_not_become_a_string(run, monkeypatch):
    monkeypatch.setattr(ast, "literal_eval", Mock(side_effect=[MemoryError, 1]))

    assert run() == 3


def test_a_value_that_overflows_the_parser_is_bad_input():
    assert check_history(f"Ann: write([{'-' * 7000}1]) [0, 1]").status == "bad input"
