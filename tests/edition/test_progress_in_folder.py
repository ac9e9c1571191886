"""The kernel's side of progress.json: its folder, and replacing it safely."""

import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from building import ROOT
from filelock import FileLock

from locks_and_quorums import busy_files
from locks_and_quorums.browser import folder
from locks_and_quorums.edition import progress_file

pytestmark = pytest.mark.slow


@pytest.fixture
def kernel_in(monkeypatch):
    def start(path, is_edition=True, **variables):
        for name in "JUPYTERHUB_USER", "BINDER_REPO_URL":
            monkeypatch.delenv(name, raising=False)
        for name, value in variables.items():
            monkeypatch.setenv(name, value)
        path.mkdir(parents=True, exist_ok=True)
        monkeypatch.chdir(path)
        monkeypatch.setattr(folder, "_folder", None)
        return folder.notebook_folder(is_edition=is_edition)

    return start


def test_a_notebook_belongs_to_the_edition_around_it(kernel_in, tmp_path):
    (tmp_path / "course/.course").mkdir(parents=True)
    course = kernel_in(tmp_path / "course")
    assert kernel_in(tmp_path / "course/week1", is_edition=False) == course
    os.chdir(tmp_path)
    assert folder.notebook_folder() == course

    download = kernel_in(tmp_path / "Downloads")
    assert download.path == tmp_path / "Downloads"
    assert download.cache != course.cache


def test_only_binder_and_ones_own_notebooks_use_the_shared_keys(kernel_in, tmp_path):
    assert kernel_in(tmp_path, JUPYTERHUB_USER="x1", BINDER_REPO_URL="url") is None
    assert kernel_in(tmp_path, is_edition=False) is None
    assert kernel_in(tmp_path, is_edition=False, JUPYTERHUB_USER="ann") is not None


@pytest.mark.parametrize("is_recreated", [False, True])
def test_a_renamed_folder_is_followed(kernel_in, tmp_path, is_recreated):
    (tmp_path / "course/.course").mkdir(parents=True)
    course = kernel_in(tmp_path / "course/notes")
    course.path.rename(tmp_path / "week-1")
    if is_recreated:  # as the hub does at the next start
        course.path.mkdir()

    assert course.locate() == tmp_path / "week-1"


@pytest.mark.parametrize("trash", [None, ".local/share/Trash/files", ".Trash"])
def test_a_deleted_folder_is_reported_and_not_made_again(kernel_in, tmp_path, trash):
    course = kernel_in(tmp_path / "course")
    if trash:
        (tmp_path / trash).mkdir(parents=True)
        course.path.rename(tmp_path / trash / "course")
    else:
        course.path.rmdir()

    with pytest.raises(OSError, match="moved or deleted"):
        progress_file.replace(course.locate() / "progress.json", "", "new")
    assert not course.path.exists()


def test_concurrent_writers_lose_nothing_and_see_whole_files(tmp_path):
    path = tmp_path / "progress.json"

    def append(line):
        found = progress_file.read(path)
        while line not in (found.text or ""):
            assert (found.text or "\n").endswith("\n")
            text = f"{found.text or ''}{line}"
            found = progress_file.replace(path, found.version, text)

    lines = [f"<{number}>\n" for number in range(24)]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(append, lines))
    assert sorted(path.read_text().splitlines(keepends=True)) == sorted(lines)


def test_a_link_and_its_targets_permissions_are_kept(tmp_path):
    target, link = tmp_path / "backed-up.json", tmp_path / "progress.json"
    target.write_text("old")
    target.chmod(0o640)
    link.symlink_to(target)

    progress_file.replace(link, progress_file.read(link).version, "new")
    assert link.is_symlink()
    assert (target.read_text(), target.stat().st_mode & 0o777) == ("new", 0o640)


def test_a_held_lock_and_an_oversized_file_are_errors(tmp_path, monkeypatch):
    path = tmp_path / "progress.json"
    monkeypatch.setattr(progress_file, "LOCK_SECONDS", 0)
    monkeypatch.setattr(progress_file, "MAX_BYTES", 3)
    lock = FileLock(tmp_path / ".progress.json.lock")
    with lock, pytest.raises(OSError, match="locked"):
        progress_file.replace(path, "", "new")
    path.write_text("long")
    with pytest.raises(ValueError, match="is over"):
        progress_file.replace(path, "", "new")
    assert path.read_text() == "long"


def test_the_image_has_the_package_and_command_under_another_home(tmp_path):
    image, prefix = tmp_path / "image", tmp_path / "env"
    (image / "book").mkdir(parents=True)
    (image / "book/references.bib").touch()
    (image / "book/a.md").write_text("# First")
    (image / "_config.yml").touch()
    (image / "_toc.yml").write_text("root: book/index\nchapters: [{file: book/a}]")
    for name in "binder", "locks_and_quorums":
        subprocess.run(["cp", "-R", ROOT / name, image], check=True)
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", prefix], check=True)
    # This lends the libraries without their .pth files, which name the checkout.
    libraries = next(path for path in sys.path if path.endswith("site-packages"))
    env = {"PATH": f"{prefix}/bin:/usr/bin:/bin", "PYTHONPATH": libraries}
    building = env | {"HOME": tmp_path / "built"}
    subprocess.run(["binder/postBuild"], cwd=image, env=building, check=True)
    assert "On Binder" in (image / "book/00-start-here.ipynb").read_text("utf-8")

    student = {"cwd": tmp_path, "env": env | {"HOME": tmp_path}, "check": True}
    subprocess.run(["python", "-c", "import locks_and_quorums"], **student)
    subprocess.run(["locks-and-quorums", "lab", "--write-only", "course"], **student)
    start = (tmp_path / "course/00-start-here.ipynb").read_text("utf-8")
    assert "progress.json" in start
    assert "Binder" not in start


@pytest.mark.parametrize("method", ["open", "replace"])
def test_saving_waits_for_a_file_that_windows_says_is_in_use(
    tmp_path, monkeypatch, method
):
    def held_open(*arguments):
        if path in arguments and next(refusals, False):
            raise PermissionError(13, "Access is denied")
        return usual(*arguments)

    path, usual = tmp_path / "progress.json", getattr(Path, method)
    first = progress_file.replace(path, "", "first")
    monkeypatch.setattr(Path, method, held_open)
    monkeypatch.setattr(busy_files, "PATIENCE_SECONDS", 60)
    refusals = iter([True, True])
    second = progress_file.replace(path, first.version, "second")
    assert list(refusals) == []

    monkeypatch.setattr(busy_files, "PATIENCE_SECONDS", 0.1)
    refusals = iter(lambda: True, False)
    with pytest.raises(PermissionError):
        progress_file.replace(path, second.version, "third")
    monkeypatch.undo()
    assert path.read_text() == "second"
