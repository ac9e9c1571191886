"""The linearizability timeline, played on its chapter's page."""

import pytest
from playwright.sync_api import expect
from selenium.webdriver import ActionChains, Keys

from locks_and_quorums.topics.linearizability.simulation_timeline import PUZZLES

from ..accessibility import violations_in_both_modes

pytestmark = pytest.mark.weekly

PAGE = "book/linearizability.html"
PHONE = {"viewport": {"width": 360, "height": 740}, "has_touch": True}


@pytest.fixture
def timeline(open_page, server):
    page = open_page(**PHONE, reduced_motion="reduce")
    page.goto(f"{server}/{PAGE}")
    return page.locator("[data-timeline]")


def outcome(timeline):
    return timeline.get_attribute("data-outcome")


def place(timeline, slots):
    """Move the dots by keyboard, twice over because one may be in another's way."""
    for dot, slot in [
        *zip(timeline.get_by_role("slider").all(), slots, strict=True)
    ] * 2:
        distance = slot - int(dot.get_attribute("aria-valuenow"))
        for _ in range(abs(distance)):
            if (slot - int(dot.get_attribute("aria-valuenow"))) * distance > 0:
                dot.press("ArrowRight" if distance > 0 else "ArrowLeft")


def blame(timeline, puzzle, index):
    timeline.get_by_role("button", name="no valid order").tap()
    reads = [n for n, bar in enumerate(puzzle.bars) if bar.kind == "read"]
    timeline.locator(".tl-pick").nth(reads.index(index)).tap()


def test_every_history_fits_a_phone_and_can_be_solved(timeline):
    for puzzle in PUZZLES:
        assert (timeline.get_attribute("data-history"), outcome(timeline)) == (
            puzzle.id,
            "open",
        )
        expect(timeline.locator("[data-state=wrong] .tl-dot").first).to_be_visible()
        if puzzle.solution():
            place(timeline, puzzle.solution())
        else:
            blame(timeline, puzzle, puzzle.culprits()[0])
        assert outcome(timeline) == "completed"
        assert timeline.bounding_box()["height"] <= 740 - 48
        if puzzle is not PUZZLES[-1]:
            timeline.get_by_role("button", name="Next history").tap()
    expect(timeline.locator(".sim-goal")).to_contain_text("6 of 6")
    assert violations_in_both_modes(timeline.page, "[data-timeline]") == []

    timeline.page.reload()
    expect(timeline.locator("[data-completed=true]")).to_have_count(len(PUZZLES))


def test_saying_there_is_no_order_or_showing_the_answer_solves_nothing(timeline):
    for number, puzzle in enumerate(PUZZLES):
        timeline.locator(".sim-tabs button").nth(number).tap()
        for index, bar in enumerate(puzzle.bars):
            if bar.kind == "read" and index not in puzzle.culprits():
                blame(timeline, puzzle, index)
                assert outcome(timeline) == "open"
        timeline.get_by_role("button", name="Hint").tap()
        timeline.get_by_role("button", name="Show answer").tap()
        wrong = timeline.locator("[data-state=wrong]").count()
        assert bool(wrong) == (not puzzle.solution())

    expect(timeline.locator(".sim-goal")).to_contain_text("0 of 6")
    expect(timeline.locator("[data-completed=true]")).to_have_count(0)


def test_a_finger_drags_a_dot_which_counts_only_where_it_is_let_go(context, server):
    page = context.new_page()
    page.goto(f"{server}/{PAGE}")
    timeline, session = page.locator("[data-timeline]"), context.new_cdp_session(page)
    ann, bob, cal = (each.bounding_box() for each in page.locator(".tl-dot").all())

    def touch(kind, *xs):
        points = [{"x": x + 22, "y": ann["y"] + 22} for x in xs]
        session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})

    touch("touchStart", ann["x"])
    touch("touchMove", (bob["x"] + cal["x"]) / 2)
    expect(timeline.locator("[data-state=wrong]")).to_have_count(0)
    assert outcome(timeline) == "open"
    touch("touchEnd")

    expect(timeline).to_have_attribute("data-outcome", "completed")
    assert timeline.locator(".tl-strip b").all_inner_texts() == ["10", "20"]


def test_every_engine_plays_it_by_mouse_and_keyboard(reader):
    reader.has_size(1280, 800)
    reader.open(PAGE)
    ann, bob, cal = reader.all(".tl-dot")
    distance = (bob.rect["x"] + cal.rect["x"]) / 2 - ann.rect["x"]

    ActionChains(reader.driver).drag_and_drop_by_offset(ann, int(distance), 0).perform()
    assert reader.count("[data-timeline][data-outcome=completed]") == 1

    reader.keys(Keys.END)
    assert reader.words("[data-state=wrong] .tl-label") == ["read → 20"]


def test_without_a_script_every_history_is_drawn_with_its_answer(open_context, server):
    page = open_context(java_script_enabled=False).new_page()
    page.goto(f"{server}/{PAGE}")

    assert page.locator(".tl-static svg").count() == len(PUZZLES)
    expect(page.locator(".tl-static svg").first).to_be_visible()


def test_a_link_to_the_earlier_simulation_opens_its_fold(page, server):
    page.goto(f"{server}/{PAGE}#linearizable-reads=break/partition")

    expect(page.locator("[data-move=elect]")).to_be_in_viewport()
