"""Released import names are aliases, which never get in the way of a reader's own."""

import os
import subprocess
import sys

import pytest
from building import ROOT

from locks_and_quorums.compat.aliases import PACKAGES

MODULES = (ROOT / "tests/compat/releases/modules.txt").read_text("utf-8").split()
INSTALL = (ROOT / "locks_and_quorums/locks_and_quorums.pth").read_text("utf-8")
CHECK_ALIASES = """
import importlib, importlib.util, sys
for name in sys.stdin.read().split():
    if name.endswith("__main__"):  # importing one may run it
        assert importlib.util.find_spec(name), name
        continue
    module = importlib.import_module(name)
    assert module.__name__.startswith("locks_and_quorums"), name
    assert module is importlib.import_module(module.__name__), name
modules = {id(each): each for each in list(sys.modules.values())}.values()
files = [vars(each).get("__file__") or "" for each in modules]
ours = [file for file in files if "locks_and_quorums" in file]
assert len(ours) == len(set(ours)), "a module was loaded twice"
from minicluster import search
assert callable(search)
"""


def run(program, folder, *later_paths, text=""):
    """Run Python as in an installation, whose .pth file adds the aliases."""
    paths = [str(ROOT), *map(str, later_paths)]
    # The development environment has book/, and thus the stubs, on its path.
    start = "import sys; sys.path[:] = [p for p in sys.path if not p.endswith('book')]"
    done = subprocess.run(
        [sys.executable, "-c", f"{start}\n{INSTALL}\n{program}"],
        cwd=folder,
        env=os.environ | {"PYTHONPATH": os.pathsep.join(paths)},
        input=text,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr[-2000:]
    return done.stdout.split()


@pytest.mark.slow
@pytest.mark.parametrize("order", [1, -1], ids=["packages first", "modules first"])
def test_every_released_module_is_the_same_object_as_todays(tmp_path, order):
    run(CHECK_ALIASES, tmp_path, text=" ".join(MODULES[::order]))


@pytest.mark.slow
def test_the_stubs_give_the_same_modules_without_an_installation():
    program = f"import {', '.join(PACKAGES)}\n{CHECK_ALIASES}"
    command = [sys.executable, "-E", "-c", program]
    subprocess.run(
        command, cwd=ROOT / "book", input=" ".join(MODULES), text=True, check=True
    )


@pytest.mark.parametrize(
    ("file", "name"),
    [
        ("live.py", "live"),
        ("workbench/__init__.py", "workbench"),
        ("labs/redis.py", "labs.redis"),
        ("labs/week1/run.py", "labs.week1.run"),
    ],
)
@pytest.mark.parametrize("place", ["folder", "site-packages"])
def test_another_module_with_a_released_name_wins(tmp_path, place, file, name):
    (tmp_path / "folder").mkdir()
    path = tmp_path / place / file
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("print('mine')")
    program = f"import minicluster, openers, {name}"

    assert run(program, tmp_path / "folder", tmp_path / "site-packages") == ["mine"]


def test_another_package_does_not_gain_the_courses_modules(tmp_path):
    (tmp_path / "workbench").mkdir()
    (tmp_path / "workbench/__init__.py").touch()
    program = "from importlib.util import find_spec; print(find_spec('workbench.shop'))"

    assert run(program, tmp_path) == ["None"]


def test_a_folder_without_code_does_not_hide_a_released_name(tmp_path):
    (tmp_path / "exercises").mkdir()
    (tmp_path / "exercises/notes.txt").touch()

    run("from exercises import judge", tmp_path)


@pytest.mark.slow
def test_the_course_never_imports_an_old_name(tmp_path):
    for name in PACKAGES:
        (tmp_path / f"{name}.py").write_text("raise SystemExit('mine')")
    program = """
import importlib, pkgutil, locks_and_quorums as course
for found in pkgutil.walk_packages(course.__path__, "locks_and_quorums."):
    if not found.name.endswith("__main__"):
        importlib.import_module(found.name)
"""

    run(program, tmp_path, ROOT / "tools")
