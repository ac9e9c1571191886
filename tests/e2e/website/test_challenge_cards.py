"""The landing page's cards lead through challenges, which can be passed on."""

import pytest
from building import ROOT
from playwright.sync_api import expect

from locks_and_quorums.website.contents.cards import cards_in
from locks_and_quorums.website.contents.toc import notebooks

pytestmark = pytest.mark.slow

CARDS = ".course-challenges a"
COUNT = sum(len(cards_in(ROOT, page)) for page in notebooks(ROOT))
PHONE = {"width": 360, "height": 740}


@pytest.fixture
def visitor(open_context, server):
    context = open_context(viewport=PHONE, reduced_motion="reduce")
    context.grant_permissions(["clipboard-read", "clipboard-write"])
    page = context.new_page()
    page.goto(f"{server}/book/index.html")
    return page


def win(page):
    """Follow the hints to the goal, and return the figure and the moves' count."""
    figure = page.locator("[data-next]")
    expect(figure).to_have_attribute("data-kind", "challenge")
    expect(figure).to_have_attribute("data-outcome", "open")
    expect(figure.locator(".sim-next")).to_have_count(0)
    while figure.get_attribute("data-outcome") == "open":
        figure.get_by_role("button", name="Hint").click()
        figure.get_by_role("button", name="Show me").click()
    return figure, figure.locator(".sim-history li").count()


def copied(figure, button):
    figure.get_by_role("button", name=button, exact=True).click()
    subject = "unsolved" if button == "Share" else "these moves"
    expect(figure.locator(".sim-shared")).to_contain_text(subject)
    return figure.page.evaluate("navigator.clipboard.readText()")


def test_a_win_is_shared_unsolved_and_marks_only_its_card(visitor, server):
    visitor.locator(CARDS).first.click()
    figure, moves = win(visitor)
    expect(figure.locator(".sim-primary")).to_have_text("Try the fix")
    challenge = copied(figure, "Share")
    solution = copied(figure, "Copy my solution instead")

    for link, made in (solution, moves), (challenge, 0):
        visitor.goto(f"{server}/book/glossary.html")
        visitor.goto(link)
        expect(figure).to_have_attribute("data-kind", "challenge")
        expect(figure.locator(".sim-history li")).to_have_count(made)
    visitor.goto(f"{server}/book/index.html")
    marks = ["✓ Solved"] + [""] * (COUNT - 1)
    expect(visitor.locator(f"{CARDS} em")).to_have_text(marks)
    expect(visitor.locator("[data-start]")).to_contain_text("Start")


@pytest.mark.weekly
def test_each_win_leads_to_the_next_card_and_the_last_one_back(visitor):
    cards = visitor.locator(CARDS)
    listed = cards.evaluate_all("all => all.map((a) => [a.href, a.textContent])")
    cards.first.press("Enter")

    for address, text in listed:
        expect(visitor).to_have_url(address)
        figure, moves = win(visitor)
        assert f"{moves}\xa0moves" in text
        assert figure.locator(".sim-goal").text_content() in text
        expect(figure.locator(".sim-next")).to_be_in_viewport()
        figure.locator(".sim-next").click()

    expect(visitor.locator(f"{CARDS} em")).to_have_text(["✓ Solved"] * COUNT)
    expect(cards.first).to_be_in_viewport()
    height = visitor.locator(".course-challenges").bounding_box()["height"]
    assert height < 2 * PHONE["height"]


@pytest.mark.weekly
def test_a_reader_of_the_chapter_is_not_led_away(visitor, server):
    visitor.goto(f"{server}/book/race-conditions.html")
    visitor.locator("[data-next] [data-stage=break]").click()
    figure, _ = win(visitor)

    expect(figure.locator(".sim-next")).to_have_count(0)


@pytest.mark.weekly
@pytest.mark.parametrize("fragment", ["lease-expiry=pause", "lease-expiry%3Dbreak"])
def test_no_challenge_link_starts_the_course(visitor, server, fragment):
    visitor.goto(f"{server}/book/distributed-locks.html#{fragment}")
    visitor.goto(f"{server}/book/index.html")

    expect(visitor.locator("[data-start]")).to_contain_text("Start")
