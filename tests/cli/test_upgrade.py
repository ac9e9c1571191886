"""pip upgrades the newest release, and the reader's work comes along."""

from types import SimpleNamespace

import nbformat
import pytest
from building import ROOT
from last_release import unpack_release
from wheel_hooks import TO_BUILD_SITE, read_requirements

from locks_and_quorums.grading.task import open_task

from .installing import PROJECT, Installation, commit_all, copy_project

pytestmark = pytest.mark.slow

LAB = ["locks-and-quorums", "lab", "--write-only", "--only=A", "notebooks"]
EXERCISE = "find-the-rule"


def solve_exercise(path):
    notebook = nbformat.read(path, as_version=4)
    (cell,) = (c for c in notebook.cells if c.source.startswith(f"%%task {EXERCISE}"))
    cell.source = f"%%task {EXERCISE}\n{open_task(EXERCISE).solution}"
    nbformat.write(notebook, path)
    return path.read_bytes()


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory):
    folder = tmp_path_factory.mktemp("upgrade")
    # The release may declare a library that was dropped, and isn't here to be linked.
    todays = read_requirements(ROOT, *TO_BUILD_SITE)
    course = Installation(folder, unpack_release(folder / "release"), libraries=todays)
    assert course.run(*LAB).returncode == 0
    edited = course.cwd / "notebooks/race-conditions.ipynb"
    work = solve_exercise(edited)

    # Only the new version's rule publishes this file.
    repository = copy_project(folder / "repository")
    (repository / "book/new.csv").touch()
    with (repository / "locks_and_quorums/publishing/course-files.txt").open("a") as f:
        f.write("new.csv\n")
    page = repository / "book/atomic-updates.ipynb"
    page.write_bytes(page.read_bytes().replace(b'"# Atomic', b'"# Corrected atomic'))
    course.install("--upgrade", commit_all(repository))

    updated = course.run(*LAB)
    assert updated.returncode == 0, updated.stderr
    return SimpleNamespace(course=course, edited=edited, work=work, said=updated.stdout)


def test_the_new_version_is_installed_by_its_own_rule(upgraded):
    packages, version = upgraded.course.packages, PROJECT["project"]["version"]

    assert (packages / f"locks_and_quorums-{version}.dist-info").is_dir()
    assert (packages / "locks_and_quorums/source/book/new.csv").exists()


def test_an_edit_is_kept_and_the_other_notebooks_are_updated_once(upgraded):
    folder = upgraded.edited.parent
    assert upgraded.edited.read_bytes() == upgraded.work
    assert b"# Corrected atomic" in (folder / "atomic-updates.ipynb").read_bytes()
    assert "restart any kernel" in upgraded.said
    written = {path: path.stat().st_mtime_ns for path in folder.glob("*.ipynb")}

    again = upgraded.course.run(*LAB).stdout

    assert {path: path.stat().st_mtime_ns for path in written} == written
    assert f"Kept your changes to {upgraded.edited}" in again
    assert "restart any kernel" not in again


def test_the_kept_notebooks_exercise_is_graded(upgraded):
    cells = nbformat.read(upgraded.edited, as_version=4).cells
    (setup,) = (cell.source for cell in cells if cell.id == "edition-setup")
    (answer,) = (c.source for c in cells if c.source.startswith(f"%%task {EXERCISE}"))
    program = f"""
from IPython.core.interactiveshell import InteractiveShell
shell = InteractiveShell.instance()
shell.run_cell({setup!r}).raise_error()
print(shell.run_cell({answer!r}).result)
"""
    done = upgraded.course.run("python", "-c", program, cwd=upgraded.edited.parent)

    assert done.stdout.splitlines()[-1].startswith("Correct."), done.stdout
