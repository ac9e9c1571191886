"""What a returning reader gets from the setup cell alone, in a real kernel."""

import os
import re
import subprocess
from html import unescape

import nbformat
import pytest
from building import ROOT
from nbclient import NotebookClient

from locks_and_quorums.edition import write_edition
from locks_and_quorums.edition.course import Course
from locks_and_quorums.edition.outdated import RECORD, outdated_notice

pytestmark = pytest.mark.slow

CHAPTER = "distributed-locks.ipynb"


def run(path, *sources, session=""):
    """Run the setup cell and some others, and return the HTML that each one shows."""
    notebook = nbformat.read(path, as_version=4)
    setup = next(cell for cell in notebook.cells if cell.id == "edition-setup")
    notebook.cells = [setup, *map(nbformat.v4.new_code_cell, sources)]
    env = os.environ | {"JPY_SESSION_NAME": session}
    NotebookClient(notebook, timeout=120).execute(cwd=path.parent, env=env)
    return [
        "".join(each.get("data", {}).get("text/html", "") for each in cell.outputs)
        for cell in notebook.cells
    ]


def edit_an_earlier_version(path):
    notebook = nbformat.read(path, as_version=4)
    notebook.metadata.edition.checksum = "of an earlier version"
    notebook.cells[0].source += "\n\nMy notes"
    nbformat.write(notebook, path)


@pytest.fixture
def chapter(tmp_path):
    write_edition(ROOT, tmp_path, only=[CHAPTER])
    return tmp_path / CHAPTER


def test_it_is_enough_for_exercises_and_questions(chapter):
    hooks = {"%%task": "task", "show(": "question", "reveal(": "reveal"}
    hooks["interview("] = "box"
    sources = [cell.source for cell in nbformat.read(chapter, as_version=4).cells]
    cells = [
        next(each for each in sources if re.match(rf"(# .*\n)?{re.escape(call)}", each))
        for call in hooks
    ]
    again = "show = 1; course_kernel.set_up({}); assert show == 1"

    setup, *outputs, _ = run(chapter, *cells, again)

    assert "newer version" not in setup
    for hook, html in zip(hooks.values(), outputs, strict=True):
        assert f"data-{hook}" in html


@pytest.mark.weekly
def test_it_does_not_import_nbformat(chapter):
    """With jsonschema 4.25, that alone takes longer than all the rest."""
    run(chapter, "import sys; assert not {'nbformat', 'jsonschema'} & {*sys.modules}")


def test_an_outdated_chapter_says_so_and_its_steps_keep_the_readers_work(chapter):
    edit_an_earlier_version(chapter)
    mine = chapter.read_bytes()
    write_edition(ROOT, chapter.parent)

    (notice,) = run(chapter)
    name, copy, command, _ = map(unescape, re.findall("<code>(.*?)</code>", notice))
    assert name == CHAPTER
    copy = chapter.rename(chapter.with_name(copy))
    assert outdated_notice(chapter.parent, CHAPTER) == ""
    terminal = {"PATH": os.defpath}
    subprocess.run(command, shell=True, check=True, cwd=chapter.parent, env=terminal)

    assert copy.read_bytes() == mine
    assert b"My notes" not in chapter.read_bytes()
    assert outdated_notice(chapter.parent, CHAPTER) == ""


@pytest.mark.weekly
def test_a_lab_is_recognized_by_its_session(tmp_path):
    lab = tmp_path / "lab-selling-the-last-item.ipynb"
    write_edition(ROOT, tmp_path, only=[lab.name])
    edit_an_earlier_version(lab)
    write_edition(ROOT, tmp_path)

    assert f"<code>{lab.name}</code>" in run(lab, session=str(lab))[0]


@pytest.mark.weekly
def test_only_a_notebook_that_missed_an_update_has_a_notice(chapter):
    folder = chapter.parent
    old, page = next(iter(Course(ROOT).former_notebooks.items()))
    chapter.write_bytes(chapter.read_bytes().replace(b"# Distributed", b"# My"))
    assert write_edition(ROOT, folder).kept == [chapter]
    assert outdated_notice(folder, CHAPTER) == ""

    (folder / old).write_bytes(chapter.read_bytes())
    write_edition(ROOT, folder)
    assert f'href="{page.filename}"' in outdated_notice(folder, old)
    for damaged in "{", "[]", f'{{"{old}": 1}}':
        (folder / RECORD).write_text(damaged)
        assert outdated_notice(folder, old) == ""
