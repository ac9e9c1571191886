"""A builder that can't make the course says what to use instead."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from building import ROOT
from small_book import write_book

pytestmark = pytest.mark.weekly


@pytest.mark.parametrize("name", ["dirhtml", "singlehtml", "latex", "linkcheck"])
def test_only_an_unsupported_builder_warns(tmp_path, name):
    write_book(tmp_path)
    program = Path(sys.executable).with_name("jupyter-book")
    done = subprocess.run(
        [program, "build", "-q", tmp_path, "--builder", name],
        env=os.environ | {"PYTHONPATH": str(ROOT), "COURSE_REPOSITORY_URL": "none"},
        capture_output=True,
        text=True,
    )
    warnings = [line for line in done.stderr.splitlines() if "make ebook" in line]

    assert done.returncode == 0, done.stderr
    assert [name in each for each in warnings] == [True] * (name != "linkcheck")
