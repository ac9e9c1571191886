"""A finished question offers the next step, and a second press loses nothing."""

import pytest
from playwright.sync_api import expect

from ..accessibility import violations_in_both_modes
from ..pressing import (
    AS_ON_IOS,
    SCREENS,
    TEXT_AT,
    button,
    double_tap,
    expect_in_view,
    press_at,
)
from ..studying import SOLVE, Student

pytestmark = pytest.mark.slow

SEED = "localStorage['locks-and-quorums:seed'] = '3'"  # of the options' order
TYPES = ("single", "multiple", "picture", "numeric", "order")
OPEN, FINISHED = ["Check", "Show answer"], ["Next question", "Start over"]
LAST = "That was the last question."
CHANGE = """(form) => {
  const { type } = form.dataset, [one, other] = form.querySelectorAll("select");
  const field = one ?? form.querySelector("input:not(:checked)");
  if (type === "order") [one.value, other.value] = [other.value, one.value];
  else if (type === "numeric") field.value += "7";
  else field.checked = true;
  field.dispatchEvent(new Event("input", { bubbles: true }));
}"""

COUNT_CLICKS = """() => {
  window.clicks = 0;
  document.addEventListener("click", () => clicks++, true);
}"""
# A link in the explanation may come under the finger, and following it loses nothing.
STAY_ON_THE_PAGE = """() => document.addEventListener("click", (click) => {
  if (click.target.closest("a")) click.preventDefault();
})"""
MOVE_TO = """(element, y) => {
  const { top, height } = element.getBoundingClientRect();
  scrollBy({ top: top + height / 2 - y, behavior: "instant" });
}"""
ROW_TEXT = "(field) => field.closest('.sc-row').textContent"
ROOM_ABOVE = """(element) => element.getBoundingClientRect().top
  - parseFloat(getComputedStyle(element).scrollMarginTop)
  - (parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0)"""


@pytest.fixture
def visit(site, server):
    def open_at(context, type="single", *, in_card=True):
        """Open a page at a question of this type, and return its form."""
        mark = f'data-type="{type}" data-when='
        name = next(
            each.name
            for each in sorted(site.glob("book/*.html"))
            if each.name.startswith("design-") != in_card
            and 'class="sc-count"' in (html := each.read_text("utf-8"))
            and any(f'{mark}"{when}"' in html for when in ("after", "later"))
        )
        page = context.new_page()
        page.add_init_script(SEED)
        page.add_init_script(AS_ON_IOS)
        page.goto(f"{server}/book/{name}")
        form = page.locator(f"form[data-type={type}]:not([data-when=before])").first
        expect(form).to_have_attribute("data-ready", "yes")
        expect(page.locator(".sc-deck")).to_have_count(int(in_card))
        while not form.is_visible():
            button(page.locator(".sc-deck-bar"), "Next").press("Enter")
        return form

    return open_at


def solve(form):
    for box in form.locator("[type=checkbox]").all():
        box.uncheck()
    id = form.get_attribute("data-question")
    form.page.evaluate(SOLVE, f'form[data-question="{id}"]')


def buttons(form):
    return form.locator(".sc-buttons > :visible")


def place(page):
    return page.locator(".sc-deck-bar span")


def is_filled(control):
    control.page.mouse.move(0, 0)
    color = control.evaluate("(button) => getComputedStyle(button).backgroundColor")
    return color != "rgba(0, 0, 0, 0)"


@pytest.mark.weekly
@pytest.mark.parametrize("type", TYPES)
def test_the_next_step_replaces_check_until_the_answer_changes(
    device, press, visit, type
):
    form = visit(device, type)
    onward = form.locator(".sc-onward")
    finished = [onward.text_content(), "Start over"]
    expect(buttons(form)).to_have_text(OPEN)
    solve(form)

    press(button(form, "Check"))

    expect(buttons(form)).to_have_text(finished)
    expect(onward).to_be_focused()
    expect_in_view(onward)
    expect(form.locator(".sc-hint:visible")).to_have_count(0)
    form.evaluate(CHANGE)
    expect(buttons(form)).to_have_text(["Check", "Start over"])
    assert is_filled(button(form, "Check"))
    solve(form)
    expect(buttons(form)).to_have_text(finished)


@pytest.mark.weekly
@pytest.mark.parametrize("type", TYPES)
def test_a_shown_answer_leads_on_too(device, press, visit, type):
    form = visit(device, type)

    press(button(form, "Show answer"))

    expect(button(form, "Check")).to_have_count(0)
    expect(form.locator(".sc-onward")).to_be_visible()


@pytest.mark.weekly
def test_a_keyboard_works_through_a_card(context, visit):
    first = visit(context)
    page, keys = first.page, first.page.keyboard
    form = page.locator(".sc-deck form:visible")
    solve(form)
    form.locator("input:checked").press("Enter")
    keys.press("Enter")
    expect(place(page)).to_contain_text("Question 1 ")
    keys.press("Tab")
    expect(button(form, "Next question")).to_be_focused()
    assert is_filled(button(form, "Next question"))
    assert violations_in_both_modes(page, ".sc-deck") == []

    button(form, "Next question").press("Enter")
    expect(buttons(form)).to_have_text(OPEN)
    solve(form)
    button(form, "Check").focus()
    for _ in range(4):
        keys.down("Enter")
    keys.up("Enter")
    expect(place(page)).to_contain_text("Question 2 ")
    expect(button(form, "Next question")).to_be_focused()
    expect(form.locator(".sc-verdict")).to_have_attribute("aria-live", "polite")

    page.reload()
    expect(place(page)).to_contain_text("Question 3 ")
    button(page.locator(".sc-deck-bar"), "Previous").click()
    expect(buttons(form)).to_have_text(FINISHED)


@pytest.mark.weekly
def test_the_last_question_show_all_and_print(context, visit):
    page = visit(context).page
    page.set_viewport_size({"width": 320, "height": 640})
    card, bar = page.locator(".sc-deck"), page.locator(".sc-deck-bar")
    form, count = card.locator("form:visible"), card.locator("form").count()
    for _ in range(count - 1):
        button(form, "Show answer").press("Enter")
        button(form, "Next question").press("Enter")
    solve(form)
    button(form, "Check").press("Enter")
    page.keyboard.press("Enter")

    expect(buttons(form)).to_have_text([LAST, "Start over"])
    expect(form.get_by_text(LAST)).to_be_focused()
    expect(bar.locator("button:visible")).to_have_text(["Show all", "Previous"])
    assert page.evaluate("document.documentElement.scrollWidth") == 320

    page.emulate_media(media="print")
    expect(card.locator(":is(button, .sc-onward):visible")).to_have_count(0)
    page.emulate_media(media="screen")
    button(bar, "Show all").press("Enter")
    expect(buttons(card)).to_have_text(["Check", "Start over"] * count)


@pytest.mark.weekly
def test_a_hint_returns_on_paper_and_after_starting_over(context, server, site):
    name = next(
        each.name
        for each in sorted(site.glob("book/*.html"))
        if 'class="sc-hint"' in each.read_text("utf-8")
    )
    page = context.new_page()
    page.goto(f"{server}/book/{name}")
    button(page.locator(".sc-deck-bar"), "Show all").click()
    form = page.locator(".sc-deck form:has(.sc-hint)").first
    hint = form.locator(".sc-hint").first

    button(form, "Show answer").click()

    expect(hint).to_be_hidden()
    page.emulate_media(media="print")
    expect(hint).to_be_visible()
    page.emulate_media(media="screen")
    button(form, "Start over").click()
    expect(hint).to_be_visible()


@pytest.mark.parametrize("where", ["middle", "bottom"])
def test_outside_a_card_check_stays_and_a_second_press_keeps_the_answer(
    device, visit, where
):
    page = visit(device, in_card=False).page
    for form in page.locator("form[data-type=single][data-when=after]").all():
        check, verdict = button(form, "Check"), form.locator(".sc-verdict")
        wrong = form.locator(".sc-reasons > :not([data-right])").first
        form.locator(f'[value="{wrong.get_attribute("data-key")}"]').check()
        press_at(where, check)
        assert is_filled(check)
        solve(form)

        point = press_at(where, check)

        expect(check).to_be_focused()
        assert not is_filled(check)
        page.mouse.click(**point)
        expect(verdict).to_contain_text("Correct after")


@pytest.mark.weekly
@pytest.mark.parametrize("first", ["Check", "Show answer"])
@pytest.mark.parametrize("in_card", [True, False])
def test_start_over_is_never_in_line_with_the_pointer(device, visit, first, in_card):
    """Notes and scrolling move the row up and down, so only its columns are safe."""
    page = visit(device, in_card=in_card).page
    for form in page.locator("form[data-question]:not([data-when=before])").all():
        solve(form)
        point = press_at("bottom", button(form, first))

        assert button(form, "Start over").bounding_box()["x"] > point["x"]
        if in_card:
            form.locator(".sc-onward").press("Enter")


@pytest.mark.parametrize("where", ["middle", "bottom"])
def test_a_double_tap_on_an_iphone_keeps_the_feedback(open_context, visit, where):
    form = visit(open_context(**SCREENS["phone"]))
    solve(form)
    form.page.evaluate(COUNT_CLICKS)

    double_tap(where, button(form, "Check"))

    assert form.page.evaluate("clicks") == 1
    expect(place(form.page)).to_contain_text("Question 1 ")
    expect(form.locator(".sc-verdict")).to_contain_text("Correct")
    expect(form.locator(".sc-explanation")).to_be_visible()


@pytest.mark.parametrize("in_card", [True, False])
def test_a_slower_second_tap_never_changes_the_answer(open_context, visit, in_card):
    page = visit(open_context(**SCREENS["phone"]), in_card=in_card).page
    page.evaluate(STAY_ON_THE_PAGE)
    if in_card:
        button(page.locator(".sc-deck-bar"), "Show all").press("Enter")
    for form in page.locator("form[data-type=single]:not([data-when=before])").all():
        for where in 0.3, 0.5, 0.7, 0.985:
            solve(form)
            chosen = form.locator("input:checked").input_value()

            double_tap(where, button(form, "Check"), gap=0.6)

            expect(form.locator("input:checked")).to_have_value(chosen)
            expect(form.locator(".sc-verdict")).to_contain_text("Correct")
            button(form, "Start over").press("Enter")


def test_an_option_under_the_pointer_ignores_one_more_press(context, visit):
    form = visit(context)
    solve(form)
    other = form.locator("input:not(:checked)").first.element_handle()
    point = press_at("middle", button(form, "Check"))
    other.evaluate(MOVE_TO, point["y"])
    assert form.page.evaluate(TEXT_AT, point) in other.evaluate(ROW_TEXT)

    for is_chosen in False, True:
        form.page.mouse.click(**point)
        assert other.is_checked() == is_chosen


@pytest.mark.weekly
def test_a_slower_tap_on_next_question_turns_the_card(open_context, visit):
    form = visit(open_context(**SCREENS["phone"]))
    solve(form)
    point = press_at("bottom", button(form, "Check"))
    form.locator(".sc-onward").evaluate(MOVE_TO, point["y"])

    form.page.mouse.click(**point)

    expect(place(form.page)).to_contain_text("Question 2 ")


@pytest.mark.weekly
def test_the_explanation_shows_as_far_as_the_choice_allows(device, press, visit):
    page = visit(device).page
    form, scrolled = page.locator(".sc-deck form:visible"), 0
    for _ in range(page.locator(".sc-deck form").count()):
        solve(form)
        press(button(form, "Check"))
        if form.get_attribute("data-type") == "single":
            row = form.locator(".sc-row:has(:checked)")
            expect_in_view(row, row.locator("+ .sc-note"), form.locator(".sc-onward"))
            if row.evaluate(ROOM_ABOVE) > 2:
                expect_in_view(form.locator(".sc-explanation"))
            scrolled += 1
        form.locator(".sc-onward").press("Enter")
    assert scrolled


@pytest.mark.weekly
def test_the_quiz_shows_an_explanation_above_its_bar(device, press, server):
    student = Student(device, server)
    student.open("quiz").start_quiz("A")
    card = student.page.locator("[data-card]")
    for _ in range(3):
        student.solve()
        press(button(student.page.locator(".st-sticky"), "Check"))
        expect_in_view(card.locator(".sc-verdict"), card.locator(".sc-explanation"))
        student.press("Next")


@pytest.mark.weekly
def test_a_double_tap_on_an_iphone_skips_one_question_of_an_exam(open_context, server):
    phone = SCREENS["phone"] | {"viewport": {"width": 375, "height": 553}}
    student = Student(open_context(**phone), server)
    student.page.add_init_script(AS_ON_IOS)
    student.open("quiz").start_quiz("A", "Exam")

    assert "know" in double_tap("bottom", button(student.page, "know"))

    expect(student.title).to_contain_text("Question 2 ")


@pytest.mark.weekly
def test_quick_taps_step_through_a_simulation(open_context, visit):
    page = visit(open_context(**SCREENS["phone"])).page
    following = button(page.locator("figure.sim"), "Next")
    following.evaluate("(b) => b.addEventListener('click', () => taps++)")
    page.evaluate("taps = 0")

    double_tap("middle", following)

    assert page.evaluate("taps") == 2
