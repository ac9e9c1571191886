"""`make watch` shows what a writer saves, in the browser that is open already."""

import json
import shutil
import subprocess
import sys

import pytest
from building import ROOT
from playwright.sync_api import expect

pytestmark = pytest.mark.weekly

CHAPTER = "book/race-conditions"
CONTENTS = f"""\
format: jb-book
root: book/index
parts:
  - caption: A part
    chapters:
      - file: {CHAPTER}
      - file: book/glossary
"""
PATIENCE = 180_000  # ms; a restart compiles and builds, which takes a busy machine 60 s


@pytest.fixture(scope="module")
def watched(tmp_path_factory):
    """Watch a book of three of the pages; give its folder and its address."""
    tmp_path = tmp_path_factory.mktemp("watched")
    for name in ("book", "locks_and_quorums", "tools"):
        ignored = shutil.ignore_patterns("__pycache__", "node_modules")
        shutil.copytree(ROOT / name, tmp_path / name, ignore=ignored)
    packages = "tools/runpage/node_modules"
    (tmp_path / packages).symlink_to(ROOT / packages)
    for name in ("_config.yml", "LICENSE", "LICENSE-text"):
        shutil.copy(ROOT / name, tmp_path)
    (tmp_path / "_toc.yml").write_text(CONTENTS, "utf-8")
    process = subprocess.Popen(
        [sys.executable, tmp_path / "tools/authoring/watch.py", "--port", "0"],
        cwd=tmp_path,
        env={"PATH": "/usr/bin:/bin", "PYTHONPATH": ".:tools"},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    told = next(line for line in process.stdout if line.startswith("The book: "))
    yield tmp_path, told.split()[2].removesuffix("/book/index.html")
    process.terminate()
    process.communicate()


def edit(path, old, new):
    """Replace a piece of a file once, as an editor does at a save."""
    text = path.read_text("utf-8")
    assert old in text
    path.write_text(text.replace(old, new, 1), "utf-8")


def add_sentence(folder, sentence):
    """Add a paragraph to the chapter's introduction."""
    path = folder / f"{CHAPTER}.ipynb"
    notebook = json.loads(path.read_bytes())
    notebook["cells"][1]["source"].append(f"\n\n{sentence}")
    path.write_text(json.dumps(notebook), "utf-8")


def test_a_saved_edit_is_shown_without_a_press(page, watched):
    folder, address = watched
    page.goto(f"{address}/{CHAPTER}.html")
    add_sentence(folder, "One brave item is left.")

    expect(page.locator("article")).to_contain_text(
        "One brave item is left", timeout=PATIENCE
    )


def test_a_new_chapter_stands_in_every_side_bar(page, watched):
    folder, address = watched
    page.goto(f"{address}/book/glossary.html")
    (folder / "book" / "more.md").write_text(
        "# One more chapter\n\nIt says something.\n"
    )
    edit(
        folder / "_toc.yml",
        "- file: book/glossary\n",
        "- file: book/glossary\n      - file: book/more\n",
    )
    side_bar = page.locator("#pst-primary-sidebar")

    expect(side_bar).to_contain_text("One more chapter", timeout=PATIENCE)
    page.goto(f"{address}/{CHAPTER}.html")
    expect(side_bar).to_contain_text("One more chapter")


def test_changed_code_of_an_extension_is_used(browser, watched):
    folder, address = watched
    # A page that asks for news while the process starts anew is refused, and asks on.
    page = browser.new_page()
    page.goto(f"{address}/{CHAPTER}.html")
    edit(
        folder / "locks_and_quorums" / "website" / "lightpage" / "slim.py",
        "return PYTHON.sub(in_few_colours, html)",
        'return html.replace("brave buyers", "brave shoppers")',
    )
    add_sentence(folder, "Two brave buyers overlap.")

    expect(page.locator("article")).to_contain_text("brave shoppers", timeout=PATIENCE)
    page.close()


def test_an_edit_is_shown_first_and_the_search_catches_up(page, watched):
    folder, address = watched
    index = folder / "_build/html/_static/sections.js"
    page.goto(f"{address}/{CHAPTER}.html")
    add_sentence(folder, "A zebra buys one.")

    expect(page.locator("article")).to_contain_text("A zebra", timeout=PATIENCE)
    page.wait_for_load_state("load")  # so that the next one is the catch-up's
    assert "zebra" not in index.read_text("utf-8")

    page.wait_for_event("load", timeout=PATIENCE)
    assert "zebra" in index.read_text("utf-8")
