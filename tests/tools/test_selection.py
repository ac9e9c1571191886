"""What `pytest` selects in a small project that has the course's settings."""

import os
import re
import shutil
import subprocess
import sys

import nbformat
import pytest
from building import ROOT
from nbformat.v4 import new_code_cell, new_notebook

pytestmark = pytest.mark.slow

FILES = {
    "tests/conftest.py": "import hypothesis",
    "tests/test_quick.py": "def test_it(): pass",
    "tests/test_slow.py": "import pytest\n@pytest.mark.slow\ndef test_it(): pass",
    "tests/e2e/test_browser.py": "def test_it(): pass",
    "tests/servers/test_server.py": "def test_it(): pass",
}
QUICK = {"quick", "chapter"}
ALL = QUICK | {"slow", "browser", "server", "lab"}


@pytest.fixture
def collect(tmp_path):
    """Return a command's exit code, the short names of its files, and its output."""
    for folder in "book", "tests/e2e", "tests/servers":
        (tmp_path / folder).mkdir(parents=True)
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    notebook = new_notebook(cells=[new_code_cell("1")])
    for name in "chapter", "lab-a":
        nbformat.write(notebook, tmp_path / f"book/{name}.ipynb")
    shutil.copy(ROOT / "pyproject.toml", tmp_path)

    def run(*arguments, without=(), no_skip=""):
        hide = f"sys.modules.update({dict.fromkeys(without)})"
        code = f"import sys, pytest; {hide}; sys.exit(pytest.main())"
        env = {"PYTHONPATH": str(ROOT / "tools"), "LOCKS_NO_SKIP": no_skip}
        env |= {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": "-pnbval"}
        done = subprocess.run(
            [sys.executable, "-c", code, "-q", "--collect-only", *arguments],
            cwd=tmp_path,
            env=os.environ | env,
            capture_output=True,
            text=True,
        )
        names = set(re.findall(r"(?:test_|book/)([a-z]+)\S*::", done.stdout))
        return done.returncode, names, done.stdout + done.stderr

    return run


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ([], QUICK),
        (["--maxfail", "1"], QUICK),
        (["--quick", "-k", "not nothing"], QUICK),
        (["--quick", "-m", "slow"], {"slow"}),
        (["."], ALL),
        (["-m", ""], ALL),
        (["--lf"], ALL),
        (["-m", "slow"], {"slow"}),
        (["-k", "browser"], {"browser"}),
        (["--nbval", "book"], {"chapter", "lab"}),
    ],
)
def test_only_a_command_that_chooses_nothing_is_narrowed(collect, arguments, expected):
    code, names, said = collect(*arguments)

    assert (code, names) == (0, expected)
    assert said.count("make test-slow") == (expected == QUICK)


@pytest.mark.parametrize("package", ["hypothesis", "playwright"])
def test_without_the_tests_packages_it_selects_the_chapters(collect, package):
    code, names, said = collect(without=[package])

    assert (code, names) == (0, {"chapter"})
    assert re.search("tests/.*`make test`", said)


@pytest.mark.parametrize(
    ("arguments", "no_skip"),
    [(["tests/test_quick.py::test_it"], ""), (["."], ""), (["--quick"], ""), ([], "1")],
)
def test_asking_for_tests_without_their_packages_fails(collect, arguments, no_skip):
    code, _, said = collect(*arguments, without=["hypothesis"], no_skip=no_skip)

    assert code == pytest.ExitCode.USAGE_ERROR
    assert re.fullmatch(".*`make test`.*", said.strip())


def test_the_ordinary_users_copy_of_the_server_tests_needs_none(collect, tmp_path):
    (tmp_path / "tests/conftest.py").unlink()  # as in labs_as_ordinary_user.sh

    code, names, _ = collect("tests/servers", without=["hypothesis"], no_skip="1")

    assert (code, names) == (0, {"server"})
