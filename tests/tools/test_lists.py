"""`make lists` prints the chapters and labs of `_toc.yml`, and checks their order."""

import shutil

import pytest
from building import ROOT
from checks.lists import main

pytestmark = pytest.mark.slow


@pytest.fixture
def course(tmp_path):
    """Copy what the lists are made from; return the folder."""
    shutil.copy(ROOT / "_toc.yml", tmp_path)
    (tmp_path / "book").symlink_to(ROOT / "book")
    return tmp_path


def test_the_lists_are_printed_with_the_labs_by_themselves(course, capsys):
    assert main([], course) == 0

    chapters, labs = capsys.readouterr().out.split("| Lab |")
    assert "(book/race-conditions.ipynb)" in chapters
    assert "(book/lab-" not in chapters
    assert labs.index("lab-selling") < labs.index("lab-who-waits")


def test_the_check_is_silent_when_it_passes(capsys):
    assert main(["--check"]) == 0
    assert capsys.readouterr().out == ""


def test_a_lab_that_follows_no_chapter_is_told(course, capsys):
    toc = course / "_toc.yml"
    lab = "      - file: book/lab-a-lock-in-redis\n"
    text = toc.read_text("utf-8").replace(f"        sections:\n    {lab}", "")
    last = "  - caption: Labs\n    chapters:\n"
    toc.write_text(text + last + lab, "utf-8")

    assert main(["--check"], course) == 1
    assert "lab-a-lock-in-redis follows no chapter" in capsys.readouterr().out
