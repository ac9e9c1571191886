"""Budgets, output, the simulated clock and pasted code."""

import logging
import subprocess
import sys
import textwrap

import pytest
from building import ROOT

from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.answer import Answer, AnswerError

SOLUTION = open_task("find-the-rule").solution
LOOP = "def work(n):\n    for _ in range(n):\n        pass\n    return n"


def output_of(code):
    result = judge("find-the-rule", code + SOLUTION)
    assert result.ok, result.text
    return result.output.splitlines()


def test_each_call_has_its_own_budget():
    total = Answer(LOOP, "work").watch(lambda work: work(1_500_000) + work(1_500_000))

    assert total == 3_000_000


def test_all_copies_of_a_solution_share_the_total_budget(monkeypatch):
    monkeypatch.setattr("locks_and_quorums.grading.limits.MAX_TOTAL", 100_000)
    answer = Answer(LOOP, "work")

    with pytest.raises(AnswerError, match="too slow to grade"):
        answer.watch(lambda work: [work.on_server(n)(5_000) for n in range(30)])


def test_output_is_limited_to_the_first_distinct_lines():
    *lines, note = output_of("for n in range(9_999): print(n // 3)")

    assert lines == [str(n) for n in range(20)]
    assert "first 20" in note
    assert len(output_of("print('x' * 1_000_000, end='')")[0]) < 400


def test_output_before_an_error_is_kept():
    assert judge("find-the-rule", "print('here')\n1 / 0").output == "here"


def test_logging_works_on_every_run_and_leaves_nothing_behind():
    before = list(logging.root.handlers), logging.root.level
    code = "import logging\nlogging.basicConfig(level='DEBUG')\nlogging.debug('hi')"

    assert output_of(code) == output_of(code) == ["DEBUG:root:hi"]
    assert (logging.root.handlers, logging.root.level) == before
    assert "answer" not in sys.modules


def test_sleeping_advances_the_simulated_clock():
    code = "import time\nt = time.time()\ntime.sleep(86_400)\nprint(time.time() - t)"

    assert output_of(code) == ["86400.0"]


def test_a_local_class_still_sees_the_current_arguments():
    source = """
        from dataclasses import dataclass
        def echo(n):
            @dataclass
            class Box:
                value: int = n
            return Box().value
    """
    echo = Answer(source, "echo")

    assert [echo(1), echo(2)] == [1, 2]


PASTED = [
    textwrap.indent(SOLUTION, "    "),
    "# Ann's comment" + textwrap.indent(SOLUTION, "\t"),
    SOLUTION.replace(" ", "\xa0"),
    "\ufeff" + SOLUTION.replace("\n", "\u200b\r\n"),
]


@pytest.mark.parametrize("source", PASTED)
def test_pasted_code_passes(source):
    assert judge("find-the-rule", source).ok


@pytest.mark.slow
def test_pasted_cells_pass_in_ipython(tmp_path):
    cell = "%%task find-the-rule" + SOLUTION
    indented = textwrap.indent(cell, "  ")
    cells = ["\n" + cell, indented, indented.replace(" ", "\xa0")]
    program = f"""
from IPython import InteractiveShell
shell = InteractiveShell.instance(ipython_dir={str(tmp_path)!r})
shell.run_cell("%load_ext locks_and_quorums.grading")
for cell in {cells!r}:
    shell.run_cell(cell).raise_error()
    assert shell.last_execution_result.result.judged.ok
"""
    subprocess.run([sys.executable, "-c", program], cwd=ROOT / "book", check=True)
