"""Playing a simulation: by pointer, keyboard and link, and on a phone."""

from dataclasses import replace

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect
from sample_scenes import SIMULATIONS, crowded
from selenium.webdriver import Keys
from storyboard import standalone_page

from locks_and_quorums.catalog import draw
from locks_and_quorums.figures.scenes import Node, Scene, counterexample
from locks_and_quorums.topics.template_chapter.diagram import model
from locks_and_quorums.website.serving import serve

from ..reader import reading

pytestmark = pytest.mark.slow

ATTACK = ["write", "ack", "reload", "read", "response"]
LISTED = "raft-log-repair"
PRESS_WITH_LEAST_SCROLLING = """(button) => {
  button.scrollIntoView({ block: "nearest" });
  button.click();
}"""
MARKUP = "<img src=x>'\"&amp;"
# Follows the hints through every stage, and measures what the browser has drawn.
PLAY_AND_MEASURE = """() => {
  const one = (selector) => document.querySelector(selector);
  const box = (element) => element.getBoundingClientRect();
  const inside = (a, b) => a.left >= b.left - 2 && a.right <= b.right + 2
    && a.top >= b.top - 2 && a.bottom <= b.bottom + 2;
  const problems = [];
  let presses = 0, tallest = 0;
  for (; presses < 500; presses += 1) {
    document.getAnimations().forEach((animation) => animation.cancel());
    const svg = box(one("svg"));
    for (const text of document.querySelectorAll("g:not(.sim-ghost) > text")) {
      const group = text.parentNode;
      // A legend or a hash ring has no box around its text.
      const unboxed = group.matches("[data-legend], [data-group=ring]");
      const frame = unboxed ? svg : box(group.firstChild);
      if (!inside(box(text), frame) || !inside(frame, svg))
        problems.push(text.textContent);
    }
    tallest = Math.max(tallest, box(one(".sim-controls")).bottom - svg.top);
    if (one("[data-outcome=completed]") && !one("[aria-pressed=true] + *")) break;
    one(".sim-primary").click();
  }
  return { problems, presses, tallest };
}"""


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("simulations")
    marked_up = replace(
        model(token=False), scene=lambda _: Scene([Node("a", status=MARKUP)])
    )
    failure = counterexample("failure", marked_up, ATTACK, intro=MARKUP)
    for figure in (draw("replication-lag"), draw(LISTED), crowded(), failure):
        (folder / f"{figure.name}.html").write_text(standalone_page(figure), "utf-8")
    return folder


@pytest.fixture(scope="module")
def address(folder):
    with serve(folder) as address:
        yield address


@pytest.fixture
def game(page, address):
    page.goto(f"{address}/replication-lag.html#replication-lag=break")
    return page


def play(page, *moves):
    for move in moves:
        page.locator(f'[data-move="{move}"]').click()


def offered(page):
    return set(
        page.locator(".sim-move").evaluate_all("all => all.map((b) => b.dataset.move)")
    )


def outcome(page):
    return page.locator(".sim").get_attribute("data-outcome")


@pytest.mark.weekly
@pytest.mark.parametrize("name", SIMULATIONS)
def test_a_simulation_fits_a_phone_from_start_to_finish(open_page, name):
    page = open_page(viewport={"width": 360, "height": 740}, reduced_motion="reduce")
    page.set_content(standalone_page(draw(name)))

    measured = page.evaluate(PLAY_AND_MEASURE)

    assert outcome(page) == "completed"
    assert measured["problems"] == []
    assert measured["tallest"] <= 740 - 48  # the site's header takes the rest


def test_every_engine_plays_it_by_pointer_and_keyboard(engine, folder):
    with reading(engine, folder) as reader:
        reader.has_size(360, 740)
        reader.open("crowded.html")
        measured = reader.run(f"return ({PLAY_AND_MEASURE})()")
        assert (measured["problems"], measured["presses"]) == ([], 8)
        assert measured["tallest"] <= 740 - 48

        reader.open("replication-lag.html")
        reader.click("[data-stage=break]")
        reader.click("[data-move=write]")
        reader.run("document.querySelector('[data-move=ack]').focus()")
        for move in ATTACK[1:]:
            if reader.run("return document.activeElement.dataset.move") == "replicate":
                reader.keys(Keys.TAB)
            assert reader.run("return document.activeElement.dataset.move") == move
            reader.keys(Keys.ENTER)
        assert reader.count("[data-outcome=completed]") == 1
        assert reader.run("return document.activeElement.className") == "sim-primary"


def test_a_lost_game_says_so_and_goes_back_to_where_it_could_be_won(game):
    play(game, "write", "replicate", "ack")
    assert outcome(game) == "unreachable"
    expect(game.locator(".sim-note")).to_be_visible()

    game.locator(".sim-primary").click()
    assert (outcome(game), offered(game)) == ("open", {"ack", "replicate"})

    game.get_by_role("button", name="Undo").click()
    assert offered(game) == {"write"}


def test_a_walkthrough_has_only_back_and_next(game):
    controls = game.locator(".sim-controls").get_by_role("button")
    expect(controls).to_have_text(["Hint", "Undo", "Reset", "Share"])

    game.locator("[data-stage=work]").click()
    expect(controls).to_have_text(["Back", "Next"])
    start = offered(game)
    controls.last.click()
    assert offered(game) != start
    controls.first.click()
    assert offered(game) == start


def test_a_fix_gives_its_verdict_at_once_and_lets_the_reader_play_on(page):
    page.set_content(standalone_page(draw("redlock-majority")))
    page.locator("[data-stage=fix]").click()
    play(page, "crash-r3", "start-r3")
    assert outcome(page) == "open"

    play(page, "acquire-Bob")
    assert outcome(page) == "completed"
    play(page, "wait")
    assert outcome(page) == "completed"

    page.get_by_role("button", name="Undo").click(click_count=2)
    assert outcome(page) == "open"


def test_a_hint_marks_the_best_move_without_making_it(game):
    play(game, "write")
    game.get_by_role("button", name="Hint").click()

    expect(game.locator(".sim-hinted")).to_have_attribute("data-move", "ack")
    assert offered(game) == {"ack", "replicate"}


def test_a_completed_stage_is_remembered(game):
    play(game, *ATTACK)
    game.reload()

    expect(game.locator("[data-completed=true]")).to_have_attribute(
        "data-stage", "break"
    )


def test_a_shared_link_replays_the_run(game, open_page):
    game.evaluate("Object.defineProperty(navigator, 'clipboard', {}) && null")
    play(game, *ATTACK[:3])
    game.get_by_role("button", name="Share").click()
    other = open_page()
    other.goto(game.locator(".sim-shared input").input_value())

    assert offered(other) == offered(game) == {"read", "replicate"}


@pytest.mark.parametrize(
    "run", ["break/write/gone", "gone/write", "0.1.0", "break/%E0"]
)
def test_a_link_that_does_not_fit_says_so(page, address, run):
    page.goto(f"{address}/replication-lag.html#replication-lag={run}")

    expect(page.locator(".sim-outcome")).to_contain_text("changed")
    assert offered(page) == {"write"}


@pytest.mark.parametrize("motion", ["reduce", "no-preference"])
def test_messages_move_unless_motion_is_reduced(game, motion):
    game.emulate_media(reduced_motion=motion)
    script = "button => { button.click(); return document.getAnimations().length }"

    assert bool(game.locator(".sim-move").evaluate(script)) == (motion != "reduce")


def test_a_counterexample_has_numbered_steps_and_its_text_stays_text(page, address):
    page.goto(f"{address}/failure.html")
    expect(page.locator(".sim-narration")).to_have_text(MARKUP)
    expect(page.locator("[data-node]")).to_contain_text(MARKUP)
    expect(page.locator("ol > li")).to_have_count(len(ATTACK))

    page.locator("ol").get_by_role("button").last.click()

    assert outcome(page) == "completed"
    assert page.evaluate("localStorage.length") == 0


def drawing(page):
    return page.locator("svg:visible").last.get_attribute("aria-label")


@pytest.mark.parametrize("width", [360, 1280])
@pytest.mark.parametrize("scripts", [True, False])
def test_a_listed_walkthrough_teaches_without_a_press(
    open_page, address, width, scripts
):
    page = open_page(
        viewport={"width": width, "height": 740}, java_script_enabled=scripts
    )
    page.goto(f"{address}/{LISTED}.html")

    stage = draw(LISTED).stages[0].stage
    expect(page.locator("li:visible")).to_have_text([s.narration for s in stage.steps])
    for text in (stage.intro, stage.conclusion):
        expect(page.get_by_text(text).filter(visible=True).first).to_be_visible()
    controls = page.locator(".sim-controls button:visible")
    expect(controls).to_have_text(["Back", "Next"] if scripts else [])
    assert ("y=8" in drawing(page)) == scripts  # without them, it ends repaired


def test_a_listed_walkthrough_follows_back_its_list_and_a_released_link(page, address):
    page.goto(f"{address}/{LISTED}.html#{LISTED}=work/timer-n1/n1-n2")
    steps = page.locator("li").get_by_role("button")
    expect(steps.nth(1)).to_have_attribute("aria-current", "step")

    page.get_by_role("button", name="Back", exact=True).click()
    expect(steps.first).to_have_attribute("aria-current", "step")

    steps.nth(2).press("Space")
    expect(steps.nth(2)).to_have_attribute("aria-current", "step")
    steps.last.press("Enter")
    expect(steps.last).to_be_focused()
    assert outcome(page) == "completed"
    assert Axe().run(page, context=".sim").response["violations"] == []


@pytest.mark.weekly
def test_a_listed_walkthrough_keeps_its_current_step_in_a_laptops_window(page, address):
    page.set_viewport_size({"width": 1366, "height": 625})
    page.goto(f"{address}/{LISTED}.html")
    steps = page.locator("li").get_by_role("button")
    next_button = page.get_by_role("button", name="Next", exact=True)

    for buttons in ([next_button] * steps.count(), steps.all()):
        for button, step in zip(
            buttons, draw(LISTED).stages[0].stage.steps, strict=True
        ):
            button.evaluate(PRESS_WITH_LEAST_SCROLLING)
            told = page.locator(".sim-narration")
            expect(told).to_have_text(step.narration)
            expect(told).to_be_in_viewport(ratio=0.99)
            expect(page.locator(".sim-canvas")).to_be_in_viewport(ratio=0.99)


@pytest.mark.weekly
def test_listed_steps_survive_a_reader_view_that_removes_buttons(page, address):
    page.goto(f"{address}/{LISTED}.html")
    page.locator("button").evaluate_all("(all) => all.forEach((each) => each.remove())")

    steps = draw(LISTED).stages[0].stage.steps
    expect(page.locator("li")).to_have_text([step.narration for step in steps])


@pytest.mark.parametrize("name", [LISTED, "replication-lag"])
def test_a_walkthrough_prints_its_end_and_keeps_the_readers_place(page, address, name):
    page.goto(f"{address}/{name}.html")
    page.get_by_role("button", name="Next", exact=True).click()
    before, stored = drawing(page), page.evaluate("JSON.stringify(localStorage)")
    drawn = draw(name).stages[0]

    page.emulate_media(media="print")
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(page.locator("li:visible")).to_have_count(len(drawn.stage.steps))
    assert drawn.stage.conclusion in page.inner_text(".sim")
    assert outcome(page) == "completed"
    assert drawing(page) != before

    page.evaluate("dispatchEvent(new Event('afterprint'))")
    assert drawing(page) == before
    assert page.evaluate("JSON.stringify(localStorage)") == stored


def test_without_javascript_it_is_a_drawing_and_a_list_of_steps(open_page, address):
    page = open_page(java_script_enabled=False)
    page.goto(f"{address}/replication-lag.html")
    expect(page.locator("[data-node]:visible")).to_have_count(3)
    expect(page.locator("button, .sim-action, li:visible")).to_have_count(0)

    page.locator("summary").nth(1).click()

    expect(page.locator("li:visible")).to_have_count(len(ATTACK))


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_a_game_in_progress_has_no_axe_violations(game, theme):
    game.emulate_media(reduced_motion="reduce")
    game.evaluate(f"document.documentElement.dataset.theme = '{theme}'")
    play(game, "write", "replicate")

    assert Axe().run(game, context=".sim").response["violations"] == []
