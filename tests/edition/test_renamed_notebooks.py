"""Renamed pages in a reader's folder, at old notebook addresses, and in old hands."""

import json
import os
import subprocess
import sys
from zipfile import ZipFile

import nbformat
import pytest
from building import ROOT

from locks_and_quorums.edition import write_edition
from locks_and_quorums.edition.writing import RESTART
from locks_and_quorums.renames import renamed_pages

pytestmark = pytest.mark.slow

RENAMED = renamed_pages(ROOT / "book")
# Part of what `locks-and-quorums lab --write-only` wrote in release b8f4801.
RELEASED_FOLDER = ROOT / "tests/compat/saved_work/notebooks-b8f4801.zip"
# Without the development environment's paths, so only the setup cell finds the course.
RUN_CELLS = """
import json, sys
sys.path[:] = [path for path in sys.path if not path.endswith(("book", sys.argv[2]))]
from IPython.core.interactiveshell import InteractiveShell
from traitlets.config import Config
shell = InteractiveShell.instance(config=Config(HistoryManager={"enabled": False}))
shell.enable_gui = lambda gui=None: None
for cell in json.load(open(sys.argv[1], encoding="utf-8"))["cells"]:
    if cell["cell_type"] == "code":
        shell.run_cell("".join(cell["source"])).raise_error()
"""


def read(path):
    return nbformat.read(path, as_version=4)


def add_cell(path, code):
    notebook = read(path)
    notebook.cells.append(nbformat.v4.new_code_cell(code))
    nbformat.write(notebook, path)


def run(path):
    done = subprocess.run(
        [sys.executable, "-c", RUN_CELLS, path.name, ROOT],
        cwd=path.parent,
        env={name: value for name, value in os.environ.items() if name != "PYTHONPATH"},
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, (done.stdout + done.stderr)[-2000:]
    return done.stdout


@pytest.fixture
def source(tmp_path):
    (tmp_path / "book/redirects").mkdir(parents=True)
    (tmp_path / "book/references.bib").touch()
    (tmp_path / "_toc.yml").write_text("root: book/index\nchapters: [{file: book/a}]")
    (tmp_path / "book/a.md").write_text("# First")
    return tmp_path


def rename(source, old, new):
    (source / f"book/{old}.md").rename(source / f"book/{new}.md")
    toc = source / "_toc.yml"
    toc.write_text(toc.read_text().replace(f"book/{old}}}", f"book/{new}}}"))
    (source / f"book/redirects/{old}.yml").write_text(f"_page: {new}.html#top")


def test_a_pointer_skips_to_the_end_of_a_chain_of_renames(source):
    folder = write_edition(source, source / "out").start.parent
    rename(source, "a", "b")
    rename(source, "b", "c")

    for _ in range(2):
        assert write_edition(source, folder, pointers=True).kept == []
        for name in "ab":
            (cell,) = read(folder / f"{name}.ipynb").cells
            assert "[First](c.ipynb)" in cell.source


@pytest.mark.parametrize("pointers", [False, True])
@pytest.mark.parametrize("mine", [b"{", b"[]", b'{"cells": [], "metadata": {}}'])
def test_a_foreign_file_with_an_old_name_is_kept(source, pointers, mine):
    rename(source, "a", "b")
    path = source / "a.ipynb"
    path.write_bytes(mine)

    assert write_edition(source, source, pointers).kept == [path]
    assert path.read_bytes() == mine


@pytest.mark.parametrize("rule", ["_page: x.html", "_page: ["])
def test_a_bad_redirect_is_rejected_before_anything_is_written(source, rule):
    (source / "book/redirects/x.yml").write_text(rule)

    with pytest.raises(ValueError, match="redirects"):
        write_edition(source, source / "out")
    assert not (source / "out").exists()


def test_every_former_page_leads_to_a_page():
    assert {"leases-and-fencing", "when-is-it-a-race"} <= RENAMED.keys()
    for new in RENAMED.values():
        assert any(ROOT.glob(f"book/{new}.*")), new


def test_an_old_download_names_the_new_notebook(site):
    for old, new in RENAMED.items():
        pointer = read(site / f"_sources/book/{old}.ipynb")
        nbformat.validate(pointer)
        assert f"{new}.ipynb" in pointer.cells[0].source


def test_a_released_folder_keeps_an_edited_notebook_byte_for_byte(tmp_path):
    ZipFile(RELEASED_FOLDER).extractall(tmp_path)
    edited = tmp_path / "who-holds-the-lock.ipynb"
    add_cell(edited, "print('my', 'cell')")
    mine = edited.read_bytes()

    for _ in range(2):
        edition = write_edition(ROOT, tmp_path)
        assert edition.kept == [edited]
        assert edited.read_bytes() == mine
        names = {path.stem for path in tmp_path.glob("*.ipynb")}
        assert names & RENAMED.keys() == {edited.stem}
        (notice,) = set(edition.notices()) - {*edition.omissions, RESTART}
        for text in (notice, read(edition.start).cells[1].source):
            assert edited.name in text
            assert "distributed-locks.ipynb" in text

    edited.unlink()
    assert edited.name not in json.dumps(read(write_edition(ROOT, tmp_path).start))
