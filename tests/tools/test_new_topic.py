"""`make new` writes a draft that works as it is, and never overwrites anything."""

import os
import shutil
import subprocess
import sys

import pytest
import yaml
from authoring import new_topic
from building import ROOT, build

from locks_and_quorums.quiz.course import open_course

pytestmark = pytest.mark.weekly

NAME = "sample-topic-with-a-very-long-name"


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        *((name, "lowercase") for name in ("", "Raft", "a_b", "a b", "../a", "2pc")),
        ("a" * 37, "36"),
        ("async", "keyword"),
        ("lab-tea", "lab-"),
        ("redlock", "book/redlock.ipynb"),
        ("glossary", "book/glossary.md"),
        ("how-raft-works", "book/redirects"),
        ("lease-expiry", "simulation.py"),
        ("find-the-rule", "exercise.py"),
        ("layers", "tests/test_layers.py"),
    ],
)
def test_an_invalid_or_used_name_is_refused(name, reason, capsys, monkeypatch):
    monkeypatch.delattr(new_topic, "draft_files")  # so a mistake here can't write

    assert new_topic.main([name]) == 2
    assert reason in capsys.readouterr().err


@pytest.mark.parametrize("section", ["a", "AB", "Z"])
def test_an_invalid_section_is_refused(section):
    with pytest.raises(ValueError, match="SECTION"):
        new_topic.draft_files(NAME, section)


def test_questions_get_free_ids_and_their_sections_title():
    files = new_topic.draft_files(NAME, "C")
    written = yaml.safe_load(files[new_topic.paths_of(NAME)[1] / "questions.yml"])

    assert (written["section"], written["title"]) == ("C", open_course().titles["C"])
    for question in written["questions"]:
        assert question["id"][0] == "C"
        assert question["id"] not in open_course().files


def test_a_failed_step_leaves_nothing_behind(tmp_path, monkeypatch):
    paths = tmp_path / "a.ipynb", tmp_path / "topic", tmp_path / "tests"
    files = {paths[0]: "{", paths[1] / "protocol.py": "def"}
    monkeypatch.setattr(new_topic, "paths_of", lambda name: paths)
    monkeypatch.setattr(new_topic, "draft_files", lambda name, section: files)

    assert new_topic.main([NAME]) == 2
    assert list(tmp_path.iterdir()) == []


@pytest.fixture
def checkout(tmp_path):
    root = tmp_path / "course"
    ignored = shutil.ignore_patterns(".*", "_build", "node_modules", "__pycache__")
    root.mkdir()
    for name in ("book", "docs", "locks_and_quorums", "tests", "tools"):
        shutil.copytree(ROOT / name, root / name, ignore=ignored)
    for path in [*filter(os.path.isfile, ROOT.iterdir())]:
        shutil.copy(path, root)
    for packages in ROOT.glob("tools/*/node_modules"):
        (root / packages.relative_to(ROOT)).symlink_to(packages)
    return root


def run(root, *arguments):
    done = subprocess.run(
        [sys.executable, *arguments],
        cwd=root,
        env=os.environ | {"PYTHONPATH": f"{root}{os.pathsep}{root}/tools"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


SHARED_TESTS = (
    *("-m", "pytest", "-q", "tests/topics/test_protocol_listings.py"),
    "tests/quiz/exports/test_anki_deck.py::test_the_recorded_revisions_are_current",
    "tests/test_notebooks.py::test_only_drafts_are_missing_from_the_toc",
    "tests/website/chapters/test_experiments_link.py::test_in_jupyter",
)


def test_a_draft_passes_its_checks_and_stays_out_of_the_course(checkout):
    count = "-m", "locks_and_quorums.quiz", "lint"
    questions = run(checkout, *count)

    run(checkout, "tools/authoring/new_topic.py", NAME)

    assert f"{NAME}.ipynb: unchanged" in run(
        checkout, "tools/authoring/check_page.py", NAME
    )
    assert run(checkout, *count) == questions
    run(checkout, *SHARED_TESTS)


def test_one_line_publishes_a_draft(checkout, tmp_path):
    run(checkout, "tools/authoring/new_topic.py", NAME)
    toc, line = checkout / "_toc.yml", "      - file: book/clock-skew\n"
    toc.write_text(toc.read_text().replace(line, f"{line}      - file: book/{NAME}\n"))

    run(checkout, *SHARED_TESTS)
    run(checkout, "tools/checks/lists.py", "--check")
    pages = build(checkout, tmp_path) / "book"

    assert f'data-task="{NAME}"' in (pages / f"{NAME}.html").read_text("utf-8")
    for page in ("index", "machinery-protocols", "progress", "usual-answers"):
        assert f'href="{NAME}.html' in (pages / f"{page}.html").read_text("utf-8")
