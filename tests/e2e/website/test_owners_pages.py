"""An owner's page has the course's frame, and an article as Jupyter Book draws it."""

import base64
import io
import re
import shutil

import nbformat
import pytest
import yaml
from building import ROOT, build
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output
from PIL import Image
from playwright.sync_api import expect
from small_book import TOC, write_book

from locks_and_quorums.figures import table
from locks_and_quorums.quiz import show
from locks_and_quorums.website.serving import serve

from ..accessibility import violations_in_both_modes

pytestmark = pytest.mark.weekly

NOTES = """# Notes

Hand in at https://example.org/submit, if $n > 1$.

- [ ] Read

```{margin}
In the margin.
```

```{admonition} Answer
:class: dropdown
Forty-two.
```

```{glossary}
resit
  A second exam.
```

## Week 1

## Week 2
"""
GLOSSARY = "---\ncourse: {}\n---\n# Terms\n\n```{glossary}\nsee\n  To look.\n```"
FOR_MATHJAX = {
    "big": r"\Big\vert a \Big\vert",
    "nested": r"\text{if $x$}",
    "braces": r"a \big{|} b",
    "canceled": r"\cancel{x}",
    "tagged": r"x \tag{1}",
    "lines": r"\begin{array}{c|c} a & b \end{array}",
    "bold": r"\boldsymbol{\alpha}",
}
# Markup as other libraries write it, with names that the course also has a use for.
WIDGET = (
    """<div id="widget"><div class="{0}" {1}><ul><li><b>Two</b></li></ul></div></div>"""
)
NAMES = ["menu", "drawer", "storm", "live", "mock", "wb"]
STYLES = """(widget) => [...widget.querySelectorAll("*")].flatMap((each) =>
  [null, "::before"].map((part) => {
    const style = getComputedStyle(each, part);
    return [...style].map((name) => `${name}: ${style.getPropertyValue(name)}`);
  }))"""
KERNEL = "---\nkernelspec: {display_name: P, language: python, name: python3}\n"
KERNEL += "jupytext: {text_representation: {format_name: myst}}\n---\n# Week\n\n"


def showing(data, *tags):
    output = new_output("display_data", data)
    return new_code_cell("draw()", outputs=[output], metadata={"tags": list(tags)})


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    folder = tmp_path_factory.mktemp("fork")
    write_book(folder)
    settings = yaml.safe_load((folder / "_config.yml").read_bytes())
    quiz = "locks_and_quorums.quiz.sphinx_extension"
    settings["sphinx"]["config"]["extensions"].append(quiz)
    settings["sphinx"]["config"]["selfcheck_folder"] = "book/quizzes"
    shutil.copytree(ROOT / "tests/quiz/data", folder / "book", dirs_exist_ok=True)
    settings["sphinx"]["config"]["html_js_files"] = ["amd.js"]
    settings["sphinx"]["config"]["html_static_path"].append("own")
    (folder / "own").mkdir()
    (folder / "own/amd.js").write_text("window.define = () => {}; define.amd = {};")
    (folder / "_config.yml").write_text(yaml.safe_dump(settings))
    (folder / "_toc.yml").write_text(f"{TOC}\n- glob: book/t*\n- glob: book/cs/*")
    (folder / "book/terms.md").write_text(GLOSSARY)
    (folder / "book/cs").mkdir()
    (folder / "book/cs/notes.md").write_text(NOTES)
    (folder / "book/cs/text.md").write_text(f"{KERNEL}Only text.")
    (folder / "book/cs/cells.md").write_text(f"{KERNEL}```{{code-cell}}\n1\n```")
    for name, formula in FOR_MATHJAX.items():
        (folder / f"book/cs/{name}.md").write_text(f"# Math\n\n$$\n{formula}\n$$")
    Image.new("RGB", (1000, 300), "white").save(plot := io.BytesIO(), "PNG")
    card = table([{"Read": 90}], "Stale.", failed=True, bars=["Read"])
    cells = [
        new_markdown_cell("# Homework"),
        showing({"image/png": base64.b64encode(plot.getvalue()).decode()}),
        showing({"text/plain": "First answer"}, "hide-output"),
        showing({"text/plain": "Second answer"}, "hide-output"),
        showing({"text/html": card._repr_html_()}),
        showing({"text/html": show("A1", folder / "book/quizzes")._repr_html_()}),
    ]
    notebook = new_notebook(cells=cells, metadata={"language_info": {"name": "python"}})
    nbformat.write(notebook, folder / "book/cs/hw.ipynb")
    return build(ROOT, folder, source=folder)


@pytest.fixture(scope="module")
def address(built):
    with serve(built) as address:
        yield f"{address}/book"


def test_markdown_works_as_in_jupyter_book(open_page, address):
    page = open_page(viewport={"width": 1400, "height": 900})
    page.goto(f"{address}/cs/notes.html")

    expect(page.locator("article a[href='https://example.org/submit']")).to_be_visible()
    expect(page.locator("article [type=checkbox], article math")).to_have_count(2)
    page.get_by_text("In the margin.").hover()  # which fails if something covers it
    expect(page.get_by_text("Forty-two.")).to_be_hidden()
    page.locator(".admonition.dropdown button").click()
    expect(page.get_by_text("Forty-two.")).to_be_visible()


def test_a_plot_stays_as_it_is_and_each_hidden_cell_opens(open_page, address):
    page = open_page(viewport={"width": 1400, "height": 900}, color_scheme="dark")
    page.goto(f"{address}/cs/hw.html")

    plot = page.locator(".cell_output img")
    assert plot.bounding_box()["width"] > 600
    assert "invert" not in plot.evaluate("(img) => getComputedStyle(img).filter")
    page.locator("details.hide summary").first.click()
    expect(page.get_by_text("First answer")).to_be_visible()
    expect(page.get_by_text("Second answer")).to_be_hidden()


def test_the_courses_question_and_card_work_in_both_modes(page, address):
    page.goto(f"{address}/cs/hw.html")

    page.get_by_role("button", name="Show answer").click()

    expect(page.locator(".sc-explanation")).to_be_visible()
    assert page.locator(".sim-bar").bounding_box()["width"] > 50
    assert violations_in_both_modes(page, ".text_html") == []


def test_only_a_page_that_needs_mathjax_loads_it(built):
    pages = {
        path.stem: path.read_text("utf-8") for path in built.glob("book/**/*.html")
    }

    assert {name for name, html in pages.items() if "mathjax@" in html} == {
        *FOR_MATHJAX
    }


def test_a_markdown_notebooks_binder_button_opens_a_file_that_binder_has(built):
    pages = (built / f"book/cs/{name}.html" for name in ("text", "cells"))
    found = [re.findall(r'lab/tree/([^"]+)', page.read_text("utf-8")) for page in pages]

    assert found == [["book/cs/text.ipynb"], []]


def test_search_works_beside_requirejs(open_page, address):
    page = open_page()
    page.goto(f"{address}/../search.html?q=homework")

    expect(page.locator("#search-results a[href*=hw]").first).to_be_visible()
    assert page.evaluate("'amd' in define")


def test_no_sheet_of_ours_styles_another_librarys_output(open_page, address):
    """In Jupyter, a chapter's styles also reach the notebooks in other tabs."""
    page = open_page()
    page.goto(f"{address}/cs/hw.html")
    for sheet in (ROOT / "locks_and_quorums").rglob("*.css"):
        page.add_style_tag(path=sheet)

    def styles(classes="", attributes=""):
        page.locator(".text_html").first.evaluate(
            "(output, html) => { output.innerHTML = html; }",
            WIDGET.format(classes, attributes),
        )
        return page.locator("#widget").evaluate(STYLES)

    plain = styles()
    assert [name for name in NAMES if styles(name) != plain] == []
    assert styles(attributes='data-correct="true"') == plain


def test_the_courses_pages_keep_their_styles_and_glossary(built):
    chapter = (built / "book/a.html").read_text("utf-8")

    assert "book.css" in chapter
    assert "togglebutton" not in chapter
    assert "terms.html#term-see" in chapter
