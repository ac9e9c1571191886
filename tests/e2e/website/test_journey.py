"""A reader's way through the course, the same in Chromium, Firefox and WebKit.

The questions are found on the pages, so new chapters are walked through as they come.
"""

from functools import partial

import pytest
from building import ROOT, pages_of_the_book
from harness.engine_programs import ENGINES
from selenium.webdriver.common.keys import Keys

from ..journey import (
    answer_wrong_then_right,
    first_question,
    place_a_bet,
    verdict_on,
)

pytestmark = pytest.mark.slow

PAGES = pages_of_the_book()
CHAPTER = next(name for name in PAGES if (ROOT / f"{name}.ipynb").exists())
PHONE = (360, 740)
DESKTOP = (1280, 800)
CONTENTS = "[aria-controls=pst-primary-sidebar]"
SECTIONS = "[aria-controls=pst-secondary-sidebar]"


@pytest.fixture
def chapter(reader):
    """Open the first chapter of the site on a phone."""
    reader.has_size(*PHONE)
    reader.open(f"{CHAPTER}.html")
    return reader


@pytest.mark.smoke
@pytest.mark.parametrize("engine", ENGINES, indirect=True)  # none of them is weekly
def test_the_first_chapters_race_is_played_on_its_diagram(chapter):
    figure = '[data-play="race-condition"]'
    chapter.click(f"{figure} .sim-tabs button:nth-child(2)")
    for move in ("ann", "bob", "ann", "bob"):
        button = f'{figure} [data-move="{move}"]'
        chapter.wait("the animation to end", partial(chapter.count, button))
        chapter.click(button)
    assert chapter.one(figure).get_attribute("data-outcome") == "completed"


def test_a_bet_is_placed_kept_and_settled_by_the_run(chapter):
    bet = first_question(chapter, is_bet=True, of_type=("numeric", "single"))
    chapter.open(f"{CHAPTER}.html#question-{bet.id}")  # it may be in a fold
    reveal = f'[data-reveal="{bet.id}"]'
    assert chapter.count(reveal) == 0, "it is covered"
    place_a_bet(chapter, bet)
    said = verdict_on(chapter, bet)
    settled = chapter.text(reveal)
    assert settled.startswith("Explanation")

    chapter.reload()
    assert verdict_on(chapter, bet) == said
    assert chapter.text(reveal) == settled


def test_a_wrong_then_a_right_answer_are_told_and_kept(chapter):
    question = first_question(chapter, is_bet=False, of_type=("single",))
    chapter.open(f"{CHAPTER}.html#question-{question.id}")
    answer_wrong_then_right(chapter, question)

    chapter.reload()
    assert verdict_on(chapter, question) == "Correct after 2 tries."
    chosen = f'{question.form} input[value="{question.right[0]}"]'
    assert chapter.one(chosen).is_selected()
    chapter.open("book/progress.html")
    row = f'tr[data-question="{question.id}"] .sc-state'
    chapter.click(f".st-questions:has({row}) summary")
    assert chapter.text(row) == "Correct after 2 tries"


def focused(reader, selector):
    """See whether the focus is on the element of a selector."""
    return reader.run("return document.activeElement.matches(arguments[0])", selector)


def test_on_a_phone_the_contents_open_in_a_drawer_and_lead_on(chapter):
    drawer = "#pst-primary-sidebar-modal"
    assert chapter.one(CONTENTS).get_attribute("aria-expanded") == "false"
    chapter.click(CONTENTS)
    assert chapter.one(CONTENTS).get_attribute("aria-expanded") == "true"
    assert chapter.count(f"{drawer} .bd-links a") > 1

    chapter.keys(Keys.ESCAPE)
    chapter.wait("a closed drawer", lambda: not chapter.count(drawer))
    assert focused(chapter, CONTENTS)

    chapter.click(CONTENTS)
    chapter.click(f"{drawer} .bd-links [open] li:not(.current) > a")
    moved = f"return !location.pathname.endsWith('/{CHAPTER}.html')"
    chapter.wait("the next chapter", lambda: chapter.run(moved))
    assert chapter.count("h1") == 1
    assert chapter.count(drawer) == 0


def test_on_a_phone_a_section_is_reached_from_its_drawer(chapter):
    drawer = "#pst-secondary-sidebar-modal"
    chapter.click(SECTIONS)
    section = f"{drawer} nav a[href*='#']"
    target = chapter.one(section).get_attribute("href").partition("#")[2]
    chapter.click(section)

    chapter.wait("a closed drawer", lambda: not chapter.count(drawer))
    top = "return document.getElementById(arguments[0]).getBoundingClientRect().top"
    assert 0 <= chapter.run(top, target) < PHONE[1] / 2


def test_search_by_keys_leads_to_the_words(reader):
    reader.has_size(*DESKTOP)
    reader.open(f"{CHAPTER}.html")
    reader.chord(Keys.CONTROL, "k")
    reader.wait("the search field", lambda: focused(reader, "dialog input"))
    reader.keys("fencing", Keys.ENTER)
    results = "#search-results li a"
    reader.wait("a result", lambda: reader.count(results))

    reader.click(results)
    reader.wait(
        "a page", lambda: reader.run("return location.pathname") != "/search.html"
    )
    reader.wait("a mark", lambda: reader.count("article .highlighted"))
    assert "fencing" in reader.text("article .highlighted").lower()
