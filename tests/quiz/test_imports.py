"""The first cell of a chapter: it takes nothing but the standard library."""

import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
# -I and -S: no packages are installed, as in the core of Pyodide.
BARE = [sys.executable, "-I", "-S", "-c"]
CELL = """
import sys
sys.path.insert(0, sys.argv[1])
from locks_and_quorums.figures import knobs
from locks_and_quorums.quiz import QuestionError, progress, progress_chart, show
figure = knobs(lambda n: n // 2 + 1, n=range(3, 8))
print(figure._repr_mimebundle_()["text/plain"])
"""


def run(code, *arguments):
    return subprocess.run(
        [*BARE, code, *arguments], capture_output=True, text=True, timeout=60
    )


def test_the_environment_is_bare():
    """Or the tests below would show nothing."""
    assert "No module named 'yaml'" in run("import yaml").stderr


def test_a_chapter_begins_with_the_standard_library_alone():
    done = run(CELL, ROOT)

    assert done.stderr == ""
    assert done.stdout == "Knobs: n (5 settings)\n"


@pytest.mark.parametrize("part", ["quiz", "figures"])
def test_a_part_imports_without_any_library(part):
    code = (
        f"import sys; sys.path.insert(0, sys.argv[1]); import locks_and_quorums.{part}"
    )
    done = run(code, ROOT)

    assert (done.returncode, done.stderr) == (0, "")
