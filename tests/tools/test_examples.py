"""A property gets the same examples whatever else the tests have loaded."""

import subprocess
import sys

import pytest
from building import ROOT

pytestmark = pytest.mark.slow

PROGRAM = """
import sys
sys.path[:0] = ["tests", "tests/support", "."]
import conftest
{more}
from hypothesis import given, settings, strategies as st
drawn = []

@settings(derandomize=True, database=None)
@given(st.integers())
def draw(number):
    drawn.append(number)

draw()
print(drawn)
"""


def examples(more=""):
    """Return what a property is given in a new Python that has loaded more."""
    program = PROGRAM.format(more=more)
    command = [sys.executable, "-c", program]
    return subprocess.run(command, cwd=ROOT, capture_output=True, check=True).stdout


def test_what_is_loaded_changes_no_example():
    assert examples() == examples(
        "import locks_and_quorums.topics.raft.simulation_election"
    )
