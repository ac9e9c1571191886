"""The README and the docs lead somewhere, and their examples work as printed."""

import json
import re
import subprocess
import sys
from collections import Counter
from functools import cache
from urllib.parse import urldefrag

import nbformat
import pytest
from bs4 import BeautifulSoup
from building import ROOT
from chapter_models import Section
from handing_in import CHAPTER, RIGHT, WRONG, notebook, write
from listings import all_listings
from manual import DOCS, assert_shows, example, pattern_of, run_cell
from markdown_it import MarkdownIt
from nbformat.v4 import new_code_cell, new_notebook, new_output

from locks_and_quorums.cli import main
from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.quiz.study.priorities import CORE

PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")])
EXCERPT = re.compile(r"^<!-- from: (\S+) -->\n(`{3,})\w*\n(.*?)^\2$", re.M | re.S)


def rendered(page):
    html = MarkdownIt().enable("table").render(page.read_text("utf-8"))
    return BeautifulSoup(html, "html.parser")


def relative_links(page):
    tags = rendered(page).select("a[href], img[src]")
    links = (tag.get("href") or tag["src"] for tag in tags)
    return [urldefrag(link) for link in links if ":" not in link]


@cache
def anchors(page):
    """Name the headings as GitHub does, which numbers the repeated ones."""
    headings = rendered(page).select("h1, h2, h3, h4, h5, h6")
    slugs = Counter(
        re.sub(r"[^\w -]", "", each.text.lower()).replace(" ", "-") for each in headings
    )
    return {*slugs, *(f"{slug}-{n}" for slug in slugs for n in range(1, slugs[slug]))}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_every_relative_link_leads_to_a_file(page):
    files = [to for to, _ in relative_links(page)]

    assert [to for to in files if not (page.parent / to).exists()] == []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_every_anchor_leads_to_a_heading(page):
    broken = [
        f"{to}#{anchor}"
        for to, anchor in relative_links(page)
        if anchor and anchor not in anchors(page.parent / (to or page.name))
    ]

    assert broken == []


def test_the_readme_links_to_the_core_and_to_no_page_that_needs_myst():
    links = {to for to, _ in relative_links(ROOT / "README.md")}

    assert {f"book/{name}.ipynb" for name in CORE} <= links
    for page in (ROOT / to for to in links if to.endswith(".md")):
        own = {anchor for to, anchor in relative_links(page) if not to}
        assert own <= set(anchors(page)), page


@pytest.mark.parametrize(
    "page",
    [ROOT / "CONTRIBUTING.md", *sorted(DOCS.glob("authoring/*.md"))],
    ids=lambda page: page.name,
)
def test_an_authors_command_names_the_python_that_has_the_packages(page):
    code = "\n".join(each.text for each in rendered(page).select("code"))

    assert re.findall(r"(?<!\S)python3? .*", code) == []


def source_of(path):
    text = path.read_text("utf-8")
    if path.suffix != ".ipynb":
        return text
    return "\n".join("".join(cell["source"]) for cell in json.loads(text)["cells"])


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_every_excerpt_is_in_its_source(page):
    text = page.read_text("utf-8")
    excerpts = EXCERPT.findall(text)

    assert len(excerpts) == text.count("\n<!-- from:")
    for name, _, excerpt in excerpts:
        assert re.search(pattern_of(excerpt), source_of(ROOT / name)), name


def test_every_example_that_is_marked_has_a_test():
    tests = "".join(map(source_of, ROOT.glob("tests/**/test_*.py")))
    blocks = (each for each in all_listings(DOCS) if each.code.endswith("\n"))
    marked = {each.name for each in blocks if each.name}

    assert marked - set(re.findall(r'example\("([\w-]+)"\)', tests)) == set()


def test_the_cell_shows_the_question_above_it():
    html = run_cell(example("show-question"))._repr_html_()
    options = re.findall("text: (.+)", source_of(DOCS / "authoring/questions.md"))

    assert len(options) == 3
    assert all(option in html for option in options)


def test_the_exercises_cell_gets_its_verdict():
    _, name, code = example("exercise-cell").split(maxsplit=2)

    assert code.strip() == open_task(name).starter.strip()
    assert_shows(judge(name, code).text, example("exercise-verdict"))


def python(*arguments, cwd=ROOT):
    command = [sys.executable, *arguments]
    return subprocess.run(command, cwd=cwd, capture_output=True, text=True).stdout


@pytest.mark.slow
def test_the_exercises_lint_passes():
    command, output = example("exercise-lint").split("\n", 1)

    assert_shows(python(*command.removeprefix("$ .venv/bin/python").split()), output)


def test_the_figures_are_drawn():
    assert "read is stale" in run_cell(example("simulation"))._repr_html_()
    assert "lagging" in run_cell(example("diagram"))._repr_html_()


@pytest.mark.slow
def test_the_sweep_runs_the_templates_model():
    names = {"__name__": "__main__"}
    run_cell(Section("template-chapter").model, names)
    run_cell(example("sweep"), names)

    findings = [repr(names["sweep"](lag)) for lag in (100, 400)]
    short, long = (int(re.search(r"(\d+) of 51", each)[1]) for each in findings)
    assert long - short == 30  # one for each 10 ms


def test_the_design_fails_in_the_order_shown():
    assert_shows(str(run_cell(example("design"))), example("design-result"))


@pytest.mark.slow
def test_the_tools_open_in_a_notebook():
    assert "address" in run_cell(example("workbench"))._repr_html_()
    assert "st-app" in run_cell(example("study-tool"))._repr_html_()


@pytest.mark.slow
def test_the_grades_are_the_ones_shown(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name, code in ("ann", RIGHT), ("bob", WRONG):
        write(tmp_path, {f"class/{name}/{CHAPTER}": notebook(code)})
    command = re.search("quorums (grade .*?)#", source_of(DOCS / "teaching.md"))[1]

    assert main(command.split()) == 0
    assert_shows((tmp_path / "grades.csv").read_text("utf-8-sig"), example("grades"))


@pytest.mark.slow
def test_a_stored_output_that_differs_is_reported_as_shown(tmp_path):
    stored = new_output("stream", text="A stale read takes 5 steps.\n")
    code = 'print("A stale read takes 6 steps.")'
    cell = new_code_cell(code, outputs=[stored], execution_count=1)
    nbformat.write(new_notebook(cells=[cell]), tmp_path / "page.ipynb")

    options = "--nbval", "--nbval-current-env", "--color=no"
    assert_shows(
        python("-m", "pytest", *options, cwd=tmp_path), example("output-differs")
    )
