"""The manual's examples that need a server print what it shows."""

import re
import subprocess
import sys

import pytest
from manual import assert_shows, example

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("postgres_program")]


def printed_by(program, folder):
    (folder / "shop.py").write_text(program, "utf-8")
    command = [sys.executable, "shop.py"]
    return subprocess.check_output(command, cwd=folder, encoding="utf-8")


def test_the_first_race_is_found_and_for_update_fixes_it(tmp_path):
    program = example("race")
    fixed = program.replace("FROM stock", "FROM stock FOR UPDATE")

    assert_shows(printed_by(program, tmp_path), example("race-output"))
    assert printed_by(fixed, tmp_path).startswith("Passed.")


def test_a_failure_is_replayed(tmp_path):
    printed = printed_by(example("race") + example("race-replay"), tmp_path)

    _, found, replayed = printed.split("Failed.")
    steps = re.compile(r"^\d+\. .*", re.M)
    assert steps.findall(replayed) == steps.findall(found) != []


def test_the_labs_experiment_can_be_repeated(tmp_path):
    program = example("lab-setup") + example("lab-experiment") * 2 + "lab.close()"

    assert_shows(printed_by(program, tmp_path), example("lab-output") * 2)
