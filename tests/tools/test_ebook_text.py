"""What goes into the books, as far as it takes no browser."""

import os
import subprocess
import sys

import pytest
from building import ROOT
from ebook.answers import move_answers
from ebook.binding import bind
from ebook.books import Book, course_books
from ebook.chapters import SCREEN_ONLY, Chapter, _drop_attributes
from ebook.excerpts import print_excerpts
from ebook.listings import print_listings
from ebook.markup import element, read_article, remove
from ebook.pictures import _pictures
from ebook.simulations import run_through

from locks_and_quorums import catalog
from locks_and_quorums.figures import table
from locks_and_quorums.quiz.course import open_course
from locks_and_quorums.quiz.render import render
from locks_and_quorums.quiz.study.priorities import CORE

pytestmark = pytest.mark.slow


def test_the_core_has_the_worked_problems_and_the_whole_has_no_labs():
    core, whole = (list(book.parts) for book in course_books().values())

    assert core[: len(CORE) + 2] == [*CORE, "design-checklist", "design-ticket-booking"]
    assert {"design-wallet", "usual-answers"} < set(core) < set(whole)
    assert {"design-auction", "raft", "quiz", "glossary"} <= set(whole) - set(core)
    assert not {"troubleshooting", "machinery", "lab-the-shop", "review"} & set(whole)
    assert "design-workbench" not in whole


def test_the_consistency_map_is_printed_in_a_core_chapter_and_links_lead_there(site):
    for name, copies in ("consistency-levels", 1), ("design-checklist", 0):
        file = site / "book" / f"{name}.html"
        page = read_article(file)
        print_excerpts(page, file)
        links = {link["href"] for link in page.select("a[href$='#workbench-map']")}

        assert len(page.select("#workbench-map ~ * [data-scene]")) == copies
        assert links == {"consistency-levels.html#workbench-map"}


def test_every_printed_picture_of_the_core_has_alt_text(site):
    """Or `make ebook` writes no book."""
    for name in CORE:
        page = read_article(file := site / "book" / f"{name}.html")
        remove(page, SCREEN_ONLY)

        assert [tag for tag, alt in _pictures(page, file) if not alt] == [], name


def test_a_fix_is_shown_under_the_attack_that_broke_the_original():
    _, challenge, fix = catalog.draw("coordinator-crash").stages
    attack = [move.name for move in run_through(challenge, [])]
    run = [move.name for move in run_through(fix, attack)]

    assert run[:2] == attack[:2] != [move.name for move in run_through(fix, [])][:2]
    assert "crash" in run


def test_every_answer_has_the_letters_of_the_right_choices():
    course, checked = open_course(), 0
    for question in course.questions.values():
        if question.is_bet or question.type not in ("single", "multiple"):
            continue
        page = element(f"<article>{render(question, course)}</article>")
        keys = [control["value"] for control in page.select(".sc-row input")]
        right = [keys.index(row["data-key"]) for row in page.select("[data-right]")]
        move_answers(page, "page")
        choices = [row.get_text().strip() for row in page.select(".choices li")]
        printed = [
            each.get_text() for each in page.select(".answers .sc-reasons li > b")
        ]

        assert [each.rstrip(".") for each in printed] == [
            f"{'ABCDEFGH'[index]}. {choices[index]}".rstrip(".") for index in right
        ]
        assert not page.select(".question .sc-why")
        checked += 1
    assert checked > 100


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("", ["#b--x", "#a--x"]),
        (
            "https://example.org/book/",
            [
                *("#b--x", "#a--x"),
                "https://example.org/book/lab.html#x",
                "https://example.org/book/a.html#x",
            ],
        ),
    ],
)
def test_a_link_leads_into_the_book_or_to_the_site_or_nowhere(address, expected):
    html = (
        '<article><h1 id="x">A</h1><a href="b.html#x">b</a><a href="#x">a</a>'
        '<a href="lab.html#x">the lab</a>'
        '<p class="online"><a href="a.html#x">Play</a></p></article>'
    )
    chapters = {name: Chapter(name, html, {}) for name in "ab"}
    article = bind(Book("n", "s", {"a": "", "b": ""}, address), chapters)[1].article

    assert [link["href"] for link in article.select("a")] == expected
    assert "the lab (online)" in article.get_text()
    assert [link["href"] for link in article.select(".paged")] == expected[:2]
    assert ("Play" in article.get_text()) == bool(address)


def test_an_exercises_hints_and_solution_move_to_separate_sections():
    page = element(
        '<article><section id="exercise"><details class="run-book">'
        '<summary>Show</summary><section class="ex-task">'
        "<details><summary>Hint</summary>Think big</details>"
        "<details><summary>A solution</summary><pre>return 42</pre></details>"
        "</section></details></section></article>"
    )
    move_answers(page, "page")
    hint, solution = (link["href"] for link in page.select("#exercise .pointer a"))

    assert page.select("#exercise details, #exercise pre") == []
    assert "Think big" in page.select_one(f".hints > {hint}").text
    assert "return 42" in page.select_one(f".answers > {solution}").text
    assert "Think big" not in page.select_one(".answers").text


def test_a_printed_verdict_has_no_numbers_of_steps_that_are_not_printed():
    page = element(
        '<article><section id="exercise"><details class="run-book">'
        '<summary>Show</summary><section class="ex-task"><p class="ex-verdict">'
        "<code>a</code> expired (steps 2, 3 and 5). Then Ann retried (step 11).</p>"
        "<details><summary>A solution</summary><pre>return 42</pre></details>"
        "</section></details></section></article>"
    )
    move_answers(page, "page")

    assert "a expired. Then Ann retried." in page.select_one(".hints").text


def test_a_results_bars_keep_their_lengths():
    result = table([{"Load": 1}, {"Load": 2}], "Uneven.", bars=["Load"])
    page = element(f"<article>{result._repr_html_()}</article>")

    _drop_attributes(page)

    widths = (bar["style"].removeprefix("width:") for bar in page.select(".sim-bar"))
    short, long = (float(each.removesuffix("em")) for each in widths)
    assert long == 2 * short > 0


def bound(texts, **options):
    chapters = {
        name: Chapter(name, f"<article><h1>{name}</h1>{text}</article>", {})
        for name, text in texts.items()
    }
    book = Book("n", "s", dict.fromkeys(texts, ""), **options)
    return {entry.name: entry.article for entry in bind(book, chapters)}


@pytest.mark.parametrize("is_short", [True, False])
def test_only_the_short_book_omits_optional_parts_with_their_answers(is_short):
    link = '<a href="{0}.html">{0}</a>'
    topic = f'<div class="sc-usual"><p class="sc-more">{link}</p></div>'
    answer = '<div class="answer"><p class="label"><a href="#{}">x</a></p></div>'
    text = (
        '<p id="first"><a href="#second">more</a></p>'
        '<section class="further"><p id="second">Optional</p></section>'
        f'<div class="sc-sheet">{topic.format("a")}{topic.format("b")}</div>'
        '<section class="answers">'
        f"{answer.format('first')}{answer.format('second')}</section>"
    )
    page = bound({"a": text}, abridges=frozenset("ab" if is_short else ""))["a"]

    assert ("Optional" in page.text) != is_short
    assert ("more (whole course)" in page.text) == is_short
    assert len(page.select(".answer")) == (1 if is_short else 2)
    kept = [each.text[0] for each in page.select(".sc-usual")]
    assert kept == (["a"] if is_short else ["a", "b"])


def test_a_listing_has_a_block_for_each_line_that_knows_its_indent():
    page = element(
        '<div data-cell="exercise:x"><div class="cell_input"><pre>'
        '<span class="l0">%%task x\n</span>\n<span class="k">if</span> a &lt; b:\n\n\n'
        '<span class="l4">    <span class="sd">"Two\n      lines"</span>\n</span>'
        "</pre></div></div>"
    )
    print_listings(page)
    lines = page.select("pre > .line")

    assert page.text == 'if a < b:\n\n    "Two\n      lines"\n'
    assert [line["class"] for line in lines] == [f"line l{n}" for n in (0, 0, 4, 6)]
    assert [each.text for each in page.select(".sd")] == ['"Two', '      lines"']


def test_an_introduction_stays_with_its_figure_and_other_figures_float():
    cell = (
        '<div class="cell"><div class="cell_output {}"><div class="output">{}'
        "</div></div></div>"
    ).format
    figure = '<figure id="{}"></figure>'.format
    simulation = cell("docutils", '<div class="simulation"></div>')
    listing = '<div class="cell_input"></div>'
    page = bound(
        {
            "a": f"<h2><span id='h'></span>H</h2><p>First.</p>{simulation}"
            f"<p>Later.</p>{simulation}"
            f"<p>Like this:</p>{cell('docutils', figure('introduced'))}"
            f"<p>Prose.</p>{cell('docutils', figure('free'))}"
            f"{cell('sc-waits-A1 docutils', figure('answer'))}"
            + cell("docutils", figure("output")).replace(">", f">{listing}", 1)
        }
    )["a"]

    assert [each.text for each in page.select(".lead-in")] == ["First.", "Like this:"]
    assert [each["id"] for each in page.select(".floating")] == ["a--free"]


def test_a_book_lists_only_the_references_that_it_cites():
    texts = {
        "a": '<a href="references.html#cited">Lamport</a>',
        "references": '<p class="citation" id="cited">Paxos</p>'
        '<p class="citation" id="other">Raft</p>',
    }
    citations = bound(texts)["references"].select(".citation")

    assert [each.text for each in citations] == ["Paxos"]


def test_without_chromium_the_command_says_what_to_install(tmp_path):
    done = subprocess.run(
        [sys.executable, "-m", "ebook", "--site", tmp_path / "html"],
        cwd=ROOT / "tools",
        env=os.environ | {"CHROMIUM": str(tmp_path / "none")},
        capture_output=True,
        text=True,
        check=False,
    )

    assert done.returncode == 1
    assert "apt-get install chromium" in done.stderr
    assert list(tmp_path.iterdir()) == []
