"""In every chapter, the links that lead to its model and to the lines in it."""

import re

import nbformat
import pytest
from bs4 import BeautifulSoup
from building import NEEDS_RUNNER, ROOT, pages_of_the_book

from locks_and_quorums.website.chapters.parts import parts_of

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

CHANGE = re.compile(r"^\d\. .*<!-- shows: ", re.MULTILINE)
QUOTES = re.compile(r"`([^`]+)` to `[^`]+`|Swap the lines `([^`]+)` and `([^`]+)`")


@pytest.fixture(scope="module")
def chapters(site):
    """The built page and the text of Run it yourself, for each chapter."""
    found = []
    for name in pages_of_the_book():
        if (path := ROOT / f"{name}.ipynb").exists():
            for part in parts_of(nbformat.read(path, 4)):
                if part.is_run:
                    html = (site / f"{name}.html").read_text("utf-8")
                    text = "\n".join(piece.source for piece in part.pieces)
                    found.append((BeautifulSoup(html, "lxml"), text))
    assert found
    return found


def test_the_line_under_the_title_links_to_the_model(chapters):
    for page, _ in chapters:
        link = page.select_one(".ch-meta").find("a", string="Run it yourself")

        assert page.find(id=link["href"][1:]).select("[data-model]")


def test_each_suggested_edit_marks_the_code_to_change(chapters):
    for page, text in chapters:
        groups = QUOTES.findall("\n".join(CHANGE.findall(text)))
        quotes = [quote for group in groups for quote in group if quote]

        assert quotes
        assert [each.text for each in page.select(".run-quote")] == quotes


def test_show_all_code_does_not_suggest_that_part_of_a_model_is_hidden(chapters):
    buttons = [each for page, _ in chapters for each in page.select(".ch-all-code")]

    assert buttons
    assert not any(each.find_parent("section") for each in buttons)


def test_a_labs_suggestions_stay_plain_code(site):
    labs = list(site.glob("book/lab-*.html"))

    assert labs
    for path in labs:
        assert not BeautifulSoup(path.read_bytes(), "lxml").select(".run-quote"), path
