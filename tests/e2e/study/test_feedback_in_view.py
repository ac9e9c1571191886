"""After a press on a chapter's question, its result is on the screen."""

from functools import partial

import pytest
from playwright.sync_api import expect

from ..pressing import SCREENS, button, expect_in_view, press_at

pytestmark = pytest.mark.weekly

RIGHT, WRONG = "[data-right]", ":not([data-right])"
SEED = "localStorage['locks-and-quorums:seed'] = '3'"  # of the options' order
TOP = "(element) => element.getBoundingClientRect().top + scrollY"
NOTE_CLICKS = """() => {
  window.clicks = [];
  for (const type of ["click", "dblclick"])
    document.addEventListener(type, (event) => clicks.push(event.detail), true);
}"""


@pytest.fixture
def open_questions(site, server):
    def open_all(context, type="single"):
        """Return the scored questions of a type, in a chapter that has a hint too."""
        mark = f'data-type="{type}" data-when="after"'
        pages = {
            each.name: each.read_text("utf-8") for each in site.glob("book/*.html")
        }
        hinted = sorted(name for name in pages if 'class="sc-hint"' in pages[name])
        name = max(hinted, key=lambda name: pages[name].count(mark))
        page = context.new_page()
        page.add_init_script(SEED)
        page.goto(f"{server}/book/{name}")
        button(page.locator(".sc-deck-bar"), "Show all").click()
        forms = page.locator(f".sc-deck form[data-type={type}][data-when=after]").all()
        assert forms
        return forms

    return open_all


def option(form, which):
    key = form.locator(f".sc-reasons > {which}").first.get_attribute("data-key")
    return form.locator(f'.sc-row:has([value="{key}"])')


def answer(press, form, which):
    option(form, which).locator("input").check()
    press(button(form, "Check"))


def expect_feedback(form, which, verdict):
    row = option(form, which)
    note = row.locator("+ .sc-note")
    reason = form.locator(f".sc-reasons > {which} .sc-why").first.text_content()
    expect_in_view(row, note)
    expect(note).to_have_text(f"{verdict} {reason}")


@pytest.mark.parametrize(
    ("which", "verdict"), [(RIGHT, "Correct."), (WRONG, "Incorrect.")]
)
def test_a_phone_shows_the_choice_and_why(open_context, open_questions, which, verdict):
    for form in open_questions(open_context(**SCREENS["phone"])):
        answer(partial(press_at, "bottom"), form, which)

        expect_feedback(form, which, verdict)
        expect(form.locator(".sc-note:visible")).to_have_count(1)


def test_each_try_shows_its_feedback(device, press, open_questions):
    for form in open_questions(device):
        press(button(form, "Check"))
        expect_in_view(form.get_by_text("Choose an answer first"))
        for which, verdict in (WRONG, "Incorrect."), (RIGHT, "Correct."):
            answer(press, form, which)
            expect_feedback(form, which, verdict)


def test_a_hint_the_answer_and_the_other_reasons_appear(device, press, open_questions):
    forms = open_questions(device)
    hints = forms[0].page.locator(".sc-deck .sc-hint:visible").all()
    assert hints
    for hint in hints:
        press(button(hint, "Hint"))
        expect_in_view(hint)
    for form in forms:
        press(button(form, "Show answer"))
        expect_feedback(form, RIGHT, "Correct answer:")
        press(button(form, "Why the others are wrong"))
        notes = form.locator(".sc-others .sc-note")
        expect_in_view(notes.first)
        expect(notes).to_have_count(form.locator(".sc-row").count() - 1)


def test_a_partly_right_answer_never_reads_correct(device, press, open_questions):
    for form in open_questions(device, "multiple"):
        answer(press, form, RIGHT)

        expect_in_view(form.get_by_text("Not quite"))
        assert "Correct." not in form.inner_text()


def test_selecting_every_option_shows_a_mistake(device, press, server):
    page = device.new_page()
    page.add_init_script(SEED)
    page.goto(f"{server}/book/design-wallet.html")  # taller than a phone's screen
    form = page.locator("form[data-type=multiple]").first
    for box in form.locator("input").all():
        box.check()

    press(button(form, "Check"))

    row = form.locator(".sc-row:has(+ .sc-note:not(.sc-good))").first
    expect_in_view(row, row.locator("+ .sc-note"))


def test_the_card_stays_put_and_turns_to_a_stem(device, press, open_questions):
    card = open_questions(device)[0].page.locator(".sc-deck")
    press(button(card, "Show one at a time"))
    before = card.evaluate(TOP)
    press(button(card, "Show answer"))
    assert card.evaluate(TOP) == pytest.approx(before, abs=1)

    press(button(card, "Next question"), times=2)

    expect(card.locator(".sc-deck-bar")).to_contain_text("Question 2 ")
    expect_in_view(card.locator(".sc-name:visible"))


def test_a_second_click_reaches_nothing(device, press, open_questions):
    form = open_questions(device)[0]
    option(form, WRONG).locator("input").check()
    form.page.evaluate(NOTE_CLICKS)
    for name in "Check", "Show answer", "Why the others are wrong":
        press(button(form, name), times=2)

    assert form.page.evaluate("clicks") == [1, 1, 1]


def test_print_keeps_every_reason(context, open_questions):
    form = open_questions(context)[0]
    answer(partial(press_at, "middle"), form, RIGHT)
    form.page.emulate_media(media="print")

    options = form.locator(".sc-row").count()
    expect(form.locator(".sc-reasons .sc-why:visible")).to_have_count(options)
    expect(form.locator(".sc-others")).to_be_hidden()
