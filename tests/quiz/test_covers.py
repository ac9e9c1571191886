"""Which parts of a page are covered until a bet is placed."""

import re

import nbformat
import pytest
from bs4 import BeautifulSoup
from small_site import SOUND, build, edit, page

from locks_and_quorums.quiz import reveal, show

pytestmark = pytest.mark.weekly

FIGURE = '<figure><img alt="" src="x.svg"></figure>\n'


def covered(html):
    """Return the HTML of all that the prediction's cover hides."""
    return "".join(map(str, BeautifulSoup(html, "html.parser").select(".sc-waits-A1a")))


@pytest.fixture
def told(book):
    """A page with a bet, another question, a figure, and what settles the bet."""
    edit(book / "tea.md", "Four of them lose", f"{FIGURE}\n```{{quiz}} A4\n```\n\nFour")
    return book


def test_only_the_reveal_of_a_bet_without_a_result_is_covered(told):
    out, warnings = build(told)
    html = page(out, "tea")

    assert warnings == ""
    assert "<figure>" not in covered(html)
    assert "<p>Four" not in covered(html)
    assert 'data-reveal="A1a"' in covered(html)
    assert "data-question" not in covered(html)
    assert html.count('<div class="sc-cover"') == 1
    assert html.index("<p>Four") < html.index('class="sc-cover"')


def test_explanations_after_the_answer_are_never_covered(book):
    answer = "```{reveal} A1a\n```\n"
    edit(
        book / "tea.md", answer, f"{answer}\nTwo are safe.\n\n## Why: a gap\n\nA gap.\n"
    )

    out, warnings = build(book)

    assert warnings == ""
    html = page(out, "tea")
    assert html.rindex("sc-waits-") < html.index("data-reveal")
    assert "Two are safe" not in covered(html)


def test_a_bet_that_nothing_settles_covers_nothing(told):
    edit(told / "tea.md", "```{reveal} A1a\n```\n", "")

    out, warnings = build(told)

    assert warnings == ""
    assert "sc-waits-" not in page(out, "tea")


def test_a_cover_is_kept_by_the_key_of_its_bet(told):
    out, _ = build(told)
    html = page(out, "tea")

    form = re.search(r'<form [^>]*data-question="A1a" data-hash="(\w+)"', html)
    assert f'"locks-and-quorums:question:A1a:{form[1]}"' in html
    cover = re.search(r'<div class="sc-cover" [^>]*data-hash="(\w+)"', html)
    assert cover[1] == form[1]


def test_other_builders_get_no_cover(told):
    out, _ = build(told, "text")

    assert "Skip and show" not in (out / "tea.txt").read_text("utf-8")


def showing(shown, source="shown", tags=("hide-input",)):
    """Make a cell that has displayed a question, or printed a text."""
    if isinstance(shown, str):
        output = nbformat.v4.new_output("stream", text=shown)
    else:
        output = nbformat.v4.new_output("display_data", shown._repr_mimebundle_())
    metadata = {"tags": list(tags)}
    return nbformat.v4.new_code_cell(source, outputs=[output], metadata=metadata)


def test_results_are_covered_and_the_lesson_between_them_is_not(book):
    file = book / "live.ipynb"
    notebook = nbformat.read(file, 4)
    notebook.cells += [
        showing("earlier"),
        showing(show("A1a", SOUND)),
        showing("first"),
        showing("second"),
        nbformat.v4.new_markdown_cell("## Heading\n\nProse.\n\n```sql\nCOMMIT\n```"),
        showing("third"),
        showing("fourth", source="listing", tags=()),
        showing(show("A3", SOUND)),
        showing(reveal("A1a", SOUND)),
        showing("later"),
    ]
    nbformat.write(notebook, file)

    out, warnings = build(book)

    assert warnings == ""
    html = BeautifulSoup(page(out, "live"), "html.parser")
    *results, answer = html.select(".sc-waits-A1a")
    texts = [each.text.strip() for each in results]
    assert texts == ["first", "second", "third", "fourth"]
    assert answer.select('[data-reveal="A1a"]')
    placeholders = [each.text.strip() for each in html.select(".sc-cover + *")]
    assert placeholders == ["first", "third", "fourth"]


@pytest.mark.parametrize("tags", [["explanation"], []])
def test_the_paragraph_after_the_reveal_is_covered_if_it_is_tagged(book, tags):
    file = book / "live.ipynb"
    notebook = nbformat.read(file, 4)
    notebook.cells += [
        showing(show("A1a", SOUND)),
        showing("result"),
        showing(reveal("A1a", SOUND), tags=["remove-input"]),
        nbformat.v4.new_markdown_cell("(why)=\nBecause.", metadata={"tags": tags}),
        nbformat.v4.new_markdown_cell("The fix."),
    ]
    nbformat.write(notebook, file)

    out, warnings = build(book)

    assert warnings == ""
    html = page(out, "live")
    assert ("Because." in covered(html)) == bool(tags)
    assert "The fix." not in covered(html)
    assert html.count('<div class="sc-cover"') == 1
