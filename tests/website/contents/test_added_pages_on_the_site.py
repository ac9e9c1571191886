"""An owner's pages build as in any Jupyter Book, and leave the landing page alone."""

import os
import subprocess
import sys

import nbformat
import pytest
import yaml
from bs4 import BeautifulSoup
from building import ROOT, build
from manual import example, suppress_warnings_as_in_the_manual
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook
from small_book import write_book

pytestmark = pytest.mark.slow

TOC = """format: jb-book
root: book/index
parts:
  - caption: Leases
    chapters:
      - file: book/a
      - file: book/lab-b.ipynb
"""


def write_notebook(path, *cells, **metadata):
    metadata["language_info"] = {"name": "python"}
    path.parent.mkdir(exist_ok=True)
    nbformat.write(new_notebook(cells=list(cells), metadata=metadata), path)


def read(site, page):
    return BeautifulSoup((site / f"book/{page}.html").read_text("utf-8"), "html.parser")


def syllabus(site):
    return [link["href"] for link in read(site, "index").select(".course-syllabus a")]


@pytest.fixture
def book(tmp_path):
    write_book(tmp_path)
    settings = yaml.safe_load((tmp_path / "_config.yml").read_bytes())
    extensions = settings["sphinx"]["config"]["extensions"]
    extensions.append("locks_and_quorums.website.contents")
    settings["exclude_patterns"].append("**/answers*")
    (tmp_path / "_config.yml").write_text(yaml.safe_dump(settings))
    (tmp_path / "_toc.yml").write_text(TOC)
    with (tmp_path / "book/index.md").open("a") as page:
        page.write("\n\n```{course-start}\n```\n\n```{course-syllabus}\n```\n")
    return tmp_path


def update(book):
    """Build only what has changed, and return the warnings."""
    command = [sys.executable, "-c", "from jupyter_book.cli.main import main; main()"]
    done = subprocess.run(
        [*command, "build", "-q", book],
        env=os.environ | {"PYTHONPATH": str(ROOT), "NO_COLOR": "1"},
        capture_output=True,
        text=True,
        check=True,
    )
    return done.stderr


def test_the_manuals_example_adds_plain_pages(book):
    (book / "_toc.yml").write_text(TOC + example("own-pages"))
    (book / "book/syllabus.md").write_text("# Syllabus\n\n| Week |\n|---|\n| 1 |")
    exercise = new_markdown_cell("# Zebra\n\n## Exercise: count them")
    write_notebook(book / "book/week1/lab-1.ipynb", new_code_cell("1"), exercise)
    write_notebook(book / "book/week1/answers.ipynb", new_markdown_cell("# Marks"))

    site = build(ROOT, book, source=book)

    sidebar = [link["href"] for link in read(site, "a").select("nav.bd-links a")]
    assert sidebar[-2:] == ["syllabus.html", "week1/lab-1.html"]
    assert "week1/lab-1.html" in (site / "_static/sections.js").read_text("utf-8")
    assert syllabus(site) == ["a.html", "lab-b.html"]
    assert read(site, "week1/lab-1").select(".ch-meta") == []
    assert list(site.rglob("answers*")) == []


@pytest.mark.weekly
def test_a_mistake_is_reported_and_its_correction_restores_the_landing_page(book):
    (book / "_toc.yml").write_text(TOC + "      - file: book/mine\n")
    title, mine = new_markdown_cell("# Mine\n\nOn leases."), book / "book/mine.ipynb"
    site = book / "_build/html"
    write_notebook(mine, title, course={})
    assert "course.teaser" in update(book)
    assert syllabus(site) == []

    write_notebook(mine, title)
    assert update(book) == ""
    assert syllabus(site) == ["a.html", "lab-b.html"]

    write_notebook(mine, title, course={"teaser": "Renew one."})
    update(book)
    assert "mine.html" in syllabus(site)


@pytest.mark.weekly
def test_a_missing_file_gets_jupyter_books_own_warning(book):
    (book / "_toc.yml").write_text(TOC + "      - file: book/absent\n")

    assert "nonexisting document 'book/absent'" in update(book)


@pytest.mark.weekly
def test_a_markdown_notebook_may_have_commands_and_magics(book):
    cells = ["!ls", "x = 1\n%time x", "%%bash\necho $HOME?"]
    head = "jupytext: {text_representation: {format_name: myst}}"
    head += "\nkernelspec: {name: python3, display_name: Python, language: python}"
    text = "".join(f"\n```{{code-cell}} ipython3\n{cell}\n```\n" for cell in cells)
    (book / "book/notes.md").write_text(f"---\n{head}\n---\n# Notes\n{text}")
    (book / "_toc.yml").write_text(TOC + "      - file: book/notes\n")

    page = read(build(ROOT, book, source=book), "notes")

    assert [each.text.strip() for each in page.select(".cell_input pre")] == cells


@pytest.mark.weekly
def test_a_removed_page_stops_a_strict_build_until_the_manuals_setting_is_added(book):
    (book / "_toc.yml").write_text(TOC.replace("      - file: book/lab-b.ipynb\n", ""))
    with pytest.raises(pytest.fail.Exception, match="lab-b"):
        build(ROOT, book / "_build/strict", source=book)
    suppress_warnings_as_in_the_manual(book)

    page = read(build(ROOT, book, source=book), "a").article

    assert "See the lab." in page.get_text()
    assert page.select("a[href*=lab-b]") == []
