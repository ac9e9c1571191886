"""An edited exercise cell gets one verdict on the site, in Jupyter and in `grade`."""

import ast
import json
import re
import sys
from textwrap import indent

import handing_in
import pytest
from IPython import InteractiveShell
from IPython.utils.capture import capture_output

from locks_and_quorums.grading import judge, magic, open_task
from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.starters import is_starter
from locks_and_quorums.teaching.exercises import Exercises
from locks_and_quorums.teaching.grades import Status
from locks_and_quorums.website.runpage.in_page import Thread

CORRECT = r"^Correct\."
ONE_CELL = r"Line \d+.*NameError.*only this cell"
UNGRADED = "isn't graded(?s:.*)%%task"
HELPER = "def helper(): pass\n"
NEW_CELL = "\f"
# Each edit's cells, what is said, and where something else is. None means that the
# edit can't be made there. `needy` is a right answer that calls `helper`.
EDITS = {
    "name on top": ("# Ann O'Neil\n{line}{right}", CORRECT),
    "import on top": ("from builtins import dict as helper\n{line}{needy}", CORRECT),
    "helper on top": (HELPER + "{line}{needy}", CORRECT),
    "docstring on top": ('"""Mine.\n%%task other\n"""\n{line}{right}', CORRECT),
    "blank lines on top": ("\n\n{line}{right}", CORRECT),
    "line at the bottom": ("{right}{line}", CORRECT),
    "bare name on top": ("Ann O'Neil\n{line}{right}'", "Line 1 has a syntax error"),
    "error on top": ("1 / 0\n{line}{right}", "Line 1 raises"),
    "error below": ("\n# Ann\n{line}1 / 0\n{right}", "Line 4 raises"),
    "error when doubled": ("{line}{line}1 / 0\n{right}", "Line 3 raises"),
    "error when timed": ("%%time\n{line}1 / 0\n{right}", "Line 3 raises"),
    "starter left below": ("{right}{line}{starter}", r"on line \d+ replaces the one"),
    "import elsewhere": ("from os import getpid as helper\f{line}{needy}", ONE_CELL),
    "helper elsewhere": (HELPER + "\f{line}{needy}", ONE_CELL),
    "split after the line": (
        "{line}\f{right}",
        "empty|must define",
        {"site": None, "grade": "without the %%task line"},
    ),
    "split between functions": ("{line}{needy}\f" + HELPER, ONE_CELL, {"site": None}),
    "answer in a copy": ("{line}{starter}\f{line}{right}", CORRECT, {"site": None}),
    "starter in a copy": ("{line}{right}\f{line}{starter}", CORRECT, {"site": None}),
    "pasted over the cell": ("{right}", CORRECT, {"jupyter": UNGRADED}),
    "pasted below the starter": ("{line}{starter}{right}", CORRECT),
    "pasted in a new cell": (
        "{line}{starter}\f{right}",
        "The starter code fails",
        {"site": None, "grade": "without the %%task line"},
    ),
    "line doubled": ("{line}{line}{right}", CORRECT),
    "another task's line": (
        "{line}%%task plan-a-write\n{right}",
        "Line 2.*its own",
    ),
    "indented": ("    {line}{indented}", CORRECT),
    "prompts": ("{line}>>> import math\n{right}", CORRECT),
    "fences": ("{line}```python\n{right}```", "Line 2.*Markdown"),
    "test call": ("{line}{right}" + HELPER + "print(helper())", CORRECT),
    "test under main": ("{line}{right}if __name__ == '__main__': 1 / 0", CORRECT),
    "test in the next cell": ("{line}{right}\fprint(1)", CORRECT, {"site": None}),
    "%%time on top": ("%%time\n{line}{right}", CORRECT),
    "%%time below": ("{line}%%time\n{right}", CORRECT),
    "%pip": ("{line}%pip --version\n{right}", "Line 2.*`%pip`"),
    "%pip on top": ("%pip --version\n{line}{right}", "Line 1.*`%pip`"),
    "line commented out": ("# {line}{right}", CORRECT, {"jupyter": UNGRADED}),
    "trailing comment": ("%%task {name}  # done\n{right}", CORRECT),
    "one percent sign": ("%task {name}\n{right}", "%%task", {"grade": CORRECT}),
}


def cases():
    for edit, (template, usual, *rest) in EDITS.items():
        for place in ("site", "jupyter", "grade"):
            if expected := dict(*rest).get(place, usual):
                yield pytest.param(place, template, expected, id=f"{edit}-{place}")


def cells_for(task, template):
    right = task.solution.strip() + "\n"
    return template.format(
        name=task.name,
        line=f"%%task {task.name}\n",
        right=right,
        starter=task.starter.strip() + "\n",
        indented=indent(right, "    "),
        needy=re.sub(rf"def {task.asks}\(.*\n", r"\g<0>    helper()\n", right),
    ).split(NEW_CELL)


@pytest.fixture(scope="module")
def shell(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(sys.modules, "__main__", sys.modules["__main__"])
        shell = InteractiveShell.instance(ipython_dir=str(tmp_path_factory.mktemp("i")))
        shell.run_line_magic("load_ext", "locks_and_quorums.grading")
        yield shell
        InteractiveShell.clear_instance()


@pytest.fixture(scope="module")
def exercises():
    return Exercises()


@pytest.fixture
def places(shell, exercises, tmp_path, monkeypatch):
    # A process for each of so many cells would add nothing to test_answer.py.
    monkeypatch.setattr(
        magic, "judge_apart", lambda name, code, show: judge(name, code)
    )
    monkeypatch.setattr("locks_and_quorums.cli.grade.Exercises", lambda: exercises)

    def site(task, cells):
        *above, cell = cells
        if not re.search(f"(?m)^%%task {task.name}", cell):  # as cell.js does
            cell = f"%%task {task.name}\n{cell}"
        return Thread().run([*above, cell])[-1]["value"]

    def jupyter(task, cells):
        shell.run_cell(f"%%task {task.name}\npass", cell_id=f"{tmp_path}0")
        with capture_output() as output:
            results = [
                repr(shell.run_cell(cell, cell_id=f"{tmp_path}{number}").result)
                for number, cell in enumerate(cells)
            ]
        return "\n".join([*results, output.stdout, output.stderr])

    def grade(task, cells):
        page = exercises.course.pages[exercises.page_of[task.name]]
        [own] = (c for c in page.cells if f"%%task {task.name}\n" in c["source"])
        notebook = json.loads(handing_in.notebook(*cells))
        notebook["cells"][0]["id"] = own["id"]
        handing_in.write(tmp_path, {"ann/work.ipynb": json.dumps(notebook).encode()})
        [row] = handing_in.grade(tmp_path, "--only", task.name)
        heading = "Correct." if row["status"] == Status.PASSED else "Not yet."
        return f"{heading} {row['message']} {row['notes']}"

    return {"site": site, "jupyter": jupyter, "grade": grade}


@pytest.mark.slow
@pytest.mark.parametrize(("place", "template", "expected"), list(cases()))
@pytest.mark.parametrize(
    "name", ["mend-the-fence", pytest.param("repair-a-claim", marks=pytest.mark.weekly)]
)
def test_an_edit_is_graded_or_told_why_not(places, name, place, template, expected):
    task = open_task(name)

    said = places[place](task, cells_for(task, template))

    assert re.search(expected, said, re.MULTILINE), said
    assert ("Correct." in said) == (expected == CORRECT)


@pytest.mark.slow
def test_the_line_is_only_text_in_a_string_or_a_file(shell, tmp_path):
    line = "%%task find-the-rule\n"

    shell.run_cell(f"text = '''\n{line}'''")
    shell.run_cell(f"%%writefile {tmp_path / 'copy'}\n{line}")

    assert shell.user_ns["text"] == f"\n{line}"
    assert (tmp_path / "copy").read_text() == line


@pytest.mark.parametrize("top", ["", "\n", "import math\n", "%%time\n", "%%task x\n"])
def test_an_authors_grader_can_parse_and_reload_the_source(top):
    answer = Answer(f"{top}%%task x\ndef rule(): pass", "rule")
    again = Answer(answer.source, "rule")

    assert ast.parse(answer.source).body[-1].name == "rule"
    assert answer.line == again.line == (3 if top else 2)
    assert top or answer.source == "def rule(): pass"


def test_moving_the_line_does_not_make_the_starter_an_attempt():
    assert is_starter(handing_in.TASK, f"\n%%time\n{handing_in.STARTER}")
    assert not is_starter(handing_in.TASK, f"import math\n{handing_in.STARTER}")
