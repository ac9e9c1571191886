"""Rules for the text of a page: its title, links and metadata."""

import re
from pathlib import Path

import nbformat
from markdown_it import MarkdownIt

from locks_and_quorums.source_note import without_source_note
from locks_and_quorums.website.chapters.words import FENCED

BOOK = Path(__file__).resolve().parents[3] / "book"
LINK = re.compile(r"\]\(<?([^)>\s]+)>?\)")
TWO_PRICES = re.compile(r"\$\d(?:[^<$]|<br\b)*\$\d+")
CODE_SPAN = re.compile(r"(`+)[^\n]*?\1")
# What JupyterLab sets aside before it parses the Markdown. A blank line ends it.
FORMULA = re.compile(r"(\$\$?)(?:(?!\n\s*\n)[^$])+\1")


def prose(notebook):
    """Return the text of the Markdown cells, without code and directives' options."""
    cells = [cell.source for cell in notebook.cells if cell.cell_type == "markdown"]
    return "\n\n".join(cells)


def one_title_in_the_first_cell(notebook):
    """A page has one h1, and it stands first."""
    cells = without_source_note(notebook.cells)
    first, *others = [FENCED.sub("", cell.source) for cell in cells] or [""]
    titles = re.findall(r"^# .+", first, re.M)
    if cells[0].cell_type != "markdown" or len(titles) != 1:
        return ["the first cell must hold the title, `# ...`, once"]
    return [
        f"cell {number}: a second title; use `## ...`"
        for number, (cell, text) in enumerate(
            zip(cells[1:], others, strict=True), len(notebook.cells) - len(others) + 1
        )
        if cell.cell_type == "markdown" and re.search(r"^# .+", text, re.M)
    ]


def prices_are_kept_apart(notebook: nbformat.NotebookNode) -> list[str]:
    """JupyterLab pairs even escaped dollar signs, unless an element separates them."""
    markdown = MarkdownIt("commonmark").enable("table")
    code = re.compile(r"<code\b.*?</code>|<!--.*?-->", re.S)
    return [
        f"cell {number}: {pair!r} would be typeset as mathematics; write each "
        r"price's sign as <span>\$</span>"
        for number, cell in enumerate(notebook.cells, 1)
        if cell.cell_type == "markdown" and "$" in cell.source
        for pair in TWO_PRICES.findall(code.sub("<code>", markdown.render(cell.source)))
    ]


def no_formula_crosses_a_comment(notebook: nbformat.NotebookNode) -> list[str]:
    """JupyterLab pairs dollar signs in comments too, and so misses a comment's end."""
    return [
        f"cell {number}: JupyterLab would take {formula[0]!r} for mathematics; "
        "remove the dollar sign from the comment"
        for number, cell in enumerate(notebook.cells, 1)
        if cell.cell_type == "markdown"
        for formula in FORMULA.finditer(
            CODE_SPAN.sub("``", FENCED.sub("", cell.source)).replace(r"\$", "")
        )
        if "<!--" in formula[0] or "-->" in formula[0]
    ]


def links_lead_to_pages(notebook):
    """Every relative link names a file beside the notebook.

    A target without a dot is a label, which the build of the site looks up.
    """
    return [
        f"cell {number}: no file {target!r} beside the notebook"
        for number, cell in enumerate(notebook.cells, 1)
        if cell.cell_type == "markdown"
        for target in LINK.findall(FENCED.sub("", cell.source))
        if "." in target
        and not re.match(r"[a-z]+:|#", target)
        and not (BOOK / target.partition("#")[0]).is_file()
    ]


def has_a_teaser(notebook):
    """The lists of chapters and labs say in a line what a page is for."""
    teaser = notebook.metadata.get("course", {}).get("teaser", "")
    if len(teaser.split()) >= 3:
        return []
    return [f"metadata course.teaser: {len(teaser.split())} words, at least 3"]


def describes_itself(notebook):
    """The metadata say in a sentence what the page is about, for search engines."""
    meta = notebook.metadata.get("myst", {}).get("html_meta", {})
    length = len(meta.get("description", ""))
    if 50 <= length <= 160:
        return []
    return [f"metadata myst.html_meta.description: {length} characters, not 50 to 160"]
