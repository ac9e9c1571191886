"""A broken task stops `make lint` with its file, its line and its mend."""

import shutil
import subprocess
import sys

import pytest
from building import ROOT

pytestmark = pytest.mark.weekly

FILE = "locks_and_quorums/topics/race_conditions/exercise.py"


@pytest.fixture
def lint(tmp_path):
    """Return a function that lints a copy of the task whose text was changed."""
    shutil.copytree(ROOT / "locks_and_quorums", tmp_path / "locks_and_quorums")
    path = tmp_path / FILE

    def run(old, new, name="find-the-rule"):
        text = path.read_text("utf-8")
        assert old in text
        path.write_text(text.replace(old, new), "utf-8")
        return subprocess.run(
            [sys.executable, "-m", "locks_and_quorums.grading", "lint", name],
            cwd=tmp_path,
            env={},
            capture_output=True,
            text=True,
            check=False,
        )

    return run


def line_of(words):
    lines = (ROOT / FILE).read_text("utf-8").splitlines()
    return next(n for n, line in enumerate(lines, 1) if words in line)


def test_a_repair_that_fails_is_named_with_its_line(lint):
    done = lint(' or shop.stock != shop.had - sold\n"', '\n"')

    first = done.stdout.splitlines()[0]
    assert done.returncode == 1
    assert first.startswith(f"{FILE}:{line_of('both comparisons')}: find-the-rule: ")
    assert "'both comparisons' should pass" in first


def test_a_trick_that_passes_is_named_with_its_line(lint):
    right = "not 0 <= shop.stock == shop.had - len(shop.sold_to)"
    done = lint('shop.stock < 0\n"', f'{right}\n"')

    assert done.returncode == 1
    assert "'the starter' should fail" in done.stdout


def test_a_task_that_lacks_a_hint_is_named(lint):
    done = lint("hints=(", "hints=()[:0] + (")
    assert done.returncode == 0, "the change by itself is harmless"

    done = lint("hints=()[:0] + (", 'hints=("One more.",) + (')
    line = line_of("hints=(")
    assert done.stdout.startswith(f"{FILE}:{line}: find-the-rule: has 3 hints; give 2")


def test_a_file_that_does_not_parse_is_named_with_its_line(lint):
    done = lint("SHOPS = [", "SHOPS = [[")

    assert done.returncode == 1
    assert f"{FILE}:{line_of('SHOPS = [')}: find-the-rule: failed to import" in (
        done.stdout
    )


def test_a_starter_may_have_any_length(lint):
    done = lint('STARTER = """', 'STARTER = """' + "\n# A comment." * 30)

    assert done.returncode == 0, done.stdout


def test_a_search_that_could_stop_early_is_reported(lint):
    done = lint("grading.searches import", "simulator import")

    assert done.returncode == 1
    assert done.stdout.startswith(f"{FILE}:{line_of('.searches')}: ")


def test_a_name_that_there_is_not_gets_those_there_are(lint):
    done = lint("SHOPS", "SHOPS", name="nothing")

    assert done.stdout.startswith("unknown exercise 'nothing'")
    assert ", find-the-rule, " in done.stdout
