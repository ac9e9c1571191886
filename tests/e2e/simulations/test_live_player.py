"""The live player, with the retry storm in it."""

import re
from importlib import import_module

import pytest
from building import NEEDS_RUNNER
from live_preview import preview
from playwright.sync_api import expect

from locks_and_quorums.figures.live import run
from locks_and_quorums.grading import open_task
from locks_and_quorums.topics.cascading_failures.live import SIMULATION
from locks_and_quorums.website.serving import serve

from ..accessibility import violations
from ..cells import offering
from ..reader import reading

pytestmark = pytest.mark.weekly

CHAPTER = "book/cascading-failures.html"
# Animation frames come only when a test asks for them, so nothing here is timed.
MANUAL_FRAMES = """<script>
let callbacks = [], now = 0;
window.requestAnimationFrame = (callback) => callbacks.push(callback);
window.isWaiting = () => callbacks.length > 0;
window.play = (count, gap = 100) => {
  for (let frame = 0; frame < count; frame++) {
    now += gap;
    for (const callback of callbacks.splice(0)) callback(now);
  }
};
onload = () => new IntersectionObserver((entries) => setTimeout(() => {
  window.isSeen = entries.at(-1).isIntersecting;
})).observe(document.querySelector(".live-stage"));
</script><main style="padding-bottom: 200vh">"""
PHONE = {"viewport": {"width": 360, "height": 740}}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("live")
    log = run(SIMULATION.model(1), [(0, "stall", 1)], 1_200)
    replay = SIMULATION.replay(log, "A stall", start=1_100)._repr_html_()
    pages = {
        "manual": preview(SIMULATION).replace("<main>", MANUAL_FRAMES),
        "storm": preview(SIMULATION),
        "replay": preview(SIMULATION, replay),
    }
    for name, html in pages.items():
        icon = '<link rel="icon" href="data:,"><title>'
        (folder / f"{name}.html").write_text(html.replace("<title>", icon), "utf-8")
    return folder


@pytest.fixture
def open_storm(folder, open_context):
    with serve(folder) as address:

        def open_one(fragment="", **options):
            page = open_context(**options).new_page()
            page.goto(f"{address}/manual.html{fragment}")
            page.wait_for_function("window.isSeen", polling=20)
            return page

        yield open_one


def press(page, name, role="button"):
    page.get_by_role(role, name=name).press("Enter")


def play(page, seconds):
    page.evaluate(f"play({seconds * 10})")


def tick_of(page):
    """Return the current tick, which the player publishes whenever it's used."""
    for _ in range(4):
        press(page, "Speed")
    return int(page.locator("figure").get_attribute("data-tick"))


def numbers_of(page):
    """Return the attempts per second, the goodput and the queue's length."""
    tick_of(page)
    text = page.locator(".live-summary").text_content()
    return [int(number) for number in re.findall(r"\d+", text)]


def is_done(page):
    saved = page.evaluate("localStorage['locks-and-quorums:v1:simulation:retry-storm']")
    return '"completed":true' in (saved or "")


def test_free_play_counts_as_done_only_after_the_guides_experiment(open_storm):
    page = open_storm()
    used = {name for step in SIMULATION.guide for name, _ in step.actions}
    switches = [
        each.label for each in SIMULATION.controls if each.name in used - {"stall"}
    ]
    press(page, "Show all controls")
    for label in switches:
        press(page, label, "switch")
        assert not is_done(page)

    (stall,) = (each.label for each in SIMULATION.controls if each.name == "stall")
    press(page, stall)
    assert is_done(page)


def test_the_fixes_are_offered_after_the_failure_or_a_skip(open_storm):
    page, skipped = open_storm(), open_storm()
    press(skipped, "Show all controls")
    expect(skipped.get_by_role("switch")).to_have_count(4)
    expect(skipped.get_by_role("button", name="Take the tour")).to_be_focused()

    press(page, "Stall it for 10 seconds")
    play(page, 12)
    expect(page.locator(".live-narration")).to_have_attribute("data-tone", "bad")
    expect(page.get_by_role("switch")).to_have_count(0)
    play(page, 5)
    expect(page.get_by_role("switch")).to_contain_text(["Backoff"])


def test_the_side_column_appears_with_its_first_switch(open_storm):
    page = open_storm(viewport={"width": 1280, "height": 800})
    figure, stage = page.locator("figure"), page.locator(".live-stage")
    whole = figure.bounding_box()
    assert stage.bounding_box()["width"] > 0.99 * whole["width"]

    press(page, "Stall it for 10 seconds")
    play(page, 17)

    expect(page.get_by_role("switch")).to_be_visible()
    assert stage.bounding_box()["width"] < 0.75 * whole["width"]
    assert figure.bounding_box()["height"] == whole["height"]


def test_the_guide_plays_through_by_keyboard_on_a_phone(open_storm):
    page = open_storm(**PHONE)
    narration, seen = page.locator(".live-narration"), {}
    button = narration.locator("button")
    for index, step in enumerate(SIMULATION.guide):
        expect(narration).to_contain_text(step.text)
        assert narration.bounding_box()["height"] < 100
        play(page, step.ticks / 100 + 0.5)
        seen[index] = numbers_of(page)
        if step.button:
            button.press("Enter")

    assert (seen[0], seen[4]) == ([80, 80, 0], [320, 0, 1000])
    assert seen[8][1] >= 80
    assert is_done(page)
    expect(button).to_be_hidden()
    expect(page.get_by_role("switch")).to_have_count(4)
    for _ in range(15):
        expect(narration).to_contain_text("Recovered.")
        play(page, 1)
    assert numbers_of(page) == [80, 80, 0]


def test_a_frame_writes_no_attribute_that_is_unchanged(open_storm):
    page = open_storm()
    play(page, 1)
    needless = page.evaluate("""() => {
      const observer = new MutationObserver(() => {});
      observer.observe(document.body, { subtree: true, attributeOldValue: true });
      play(20, 16);
      return observer.takeRecords()
        .filter((one) => one.oldValue === one.target.getAttribute(one.attributeName))
        .map((one) => one.attributeName);
    }""")

    assert needless == []


def test_a_taps_response_is_painted_a_frame_before_the_picture(open_storm):
    page = open_storm()
    play(page, 1)
    picture = "document.querySelector('canvas').toDataURL()"
    before = page.evaluate(picture)
    press(page, "Stall it for 10 seconds")

    page.evaluate("play(1)")
    expect(page.locator(".live-narration")).to_contain_text("Stalled.")
    assert page.evaluate(picture) == before
    page.evaluate("play(1)")
    assert page.evaluate(picture) != before


def test_time_passes_only_while_it_plays_on_screen(open_storm):
    page = open_storm()
    play(page, 1)
    start = tick_of(page)

    page.evaluate("play(1, 3_600_000)")  # one frame after an hour in the background
    assert tick_of(page) == start + 10
    press(page, "Pause")
    play(page, 5)
    assert tick_of(page) == start + 10
    press(page, "Play")
    page.evaluate("scrollTo(0, 9999)")
    page.wait_for_function("!isSeen", polling=20)
    play(page, 5)
    assert not page.evaluate("isWaiting()")
    assert tick_of(page) == start + 10
    press(page, "Restart")
    assert tick_of(page) == SIMULATION.warm_up


def test_it_starts_paused_under_reduced_motion(open_storm):
    page = open_storm(reduced_motion="reduce")
    play(page, 2)
    assert tick_of(page) == SIMULATION.warm_up

    press(page, "Play")
    play(page, 2)
    assert tick_of(page) > SIMULATION.warm_up


def test_settings_wait_for_play_but_a_button_ends_a_pause(open_storm):
    page = open_storm()
    press(page, "Pause")
    start = tick_of(page)
    press(page, "Show all controls")
    press(page, "Backoff", "switch")
    page.get_by_role("slider").press("ArrowLeft")
    play(page, 2)

    assert tick_of(page) == start
    expect(page.get_by_role("switch", name="Backoff")).to_be_checked()
    expect(page.locator(".live-narration")).to_contain_text("Press Play")
    press(page, "Stall the database")
    play(page, 2)
    assert tick_of(page) > start
    expect(page.locator(".live-narration")).to_contain_text("Stalled")


def test_a_picture_that_is_off_screen_follows_the_theme_for_printing(open_storm):
    pictures = "[...document.querySelectorAll('canvas')].map((c) => c.toDataURL())"
    light, page = (
        open_storm(color_scheme=scheme, reduced_motion="reduce")
        for scheme in ("light", "dark")
    )
    assert page.evaluate(pictures) != light.evaluate(pictures)
    page.evaluate("scrollTo(0, 9999)")
    page.wait_for_function("!isSeen", polling=20)
    page.evaluate("document.documentElement.dataset.theme = 'light'")

    assert page.evaluate(pictures) == light.evaluate(pictures)


def test_a_paused_picture_follows_the_pixel_density(open_storm):
    page = open_storm(reduced_motion="reduce")
    session = page.context.new_cdp_session(page)
    for width, ratio in [(1290, 2), (1300, 1)]:  # the figure's own width stays the same
        metrics = {"width": width, "height": 900, "deviceScaleFactor": ratio}
        session.send("Emulation.setDeviceMetricsOverride", metrics | {"mobile": False})
        page.wait_for_function(
            """(ratio) => [...document.querySelectorAll("canvas")]
              .every((canvas) => canvas.width === ratio * canvas.clientWidth)""",
            arg=ratio,
            polling=20,
        )


def test_only_one_button_stalls_the_database_at_a_time(open_storm):
    page = open_storm()
    stall = page.get_by_role("button", name="Stall")
    expect(stall).to_have_text(["Stall it for 10 seconds"])

    press(page, "Show all controls")
    expect(stall).to_have_text(["Stall the database"])


def test_a_shared_run_is_the_same_in_another_browser_and_in_pandas(open_storm):
    page = open_storm()
    play(page, 30)
    press(page, "Stall it for 10 seconds")
    play(page, 4)
    press(page, "Skip the tour")
    press(page, "Backoff", "switch")
    page.get_by_role("slider").press("ArrowLeft")
    play(page, 9)
    press(page, "Share")
    link = page.locator(".live-notice input").input_value()

    other = open_storm(link[link.index("#") :])
    play(other, 30)

    assert (tick_of(other), numbers_of(other)) == (tick_of(page), numbers_of(page))
    expect(other.get_by_role("switch", name="Backoff")).to_be_checked()
    events = SIMULATION.dataframe(link)
    last_second = events[events.tick >= tick_of(page) - 100]
    assert last_second.kind.isin(["queued", "dropped"]).sum() == numbers_of(page)[0]


@pytest.mark.parametrize(
    ("text", "problem"), [("1/50/9.sta", "damaged"), ("1/9999999", "too long")]
)
def test_a_bad_link_gets_a_message_and_a_fresh_start(open_storm, text, problem):
    page = open_storm(f"#retry-storm={text}", **PHONE)

    expect(page.locator(".live-notice")).to_contain_text(problem)
    expect(page.locator(".live-notice")).to_be_in_viewport()
    expect(page.locator(".live-narration")).to_have_attribute("data-step", "0")


def test_memory_stays_flat_in_a_long_storm(open_storm):
    page = open_storm(reduced_motion="reduce")  # which draws fewer frames
    session = page.context.new_cdp_session(page)
    press(page, "Stall it for 10 seconds")
    for name in ("Speed", "Speed"):
        press(page, name)
    sizes = []
    for _ in range(2):
        page.evaluate("""() => { for (let round = 0; round < 110; round++) {
          const backoff = document.querySelector("[data-control=backoff]");
          backoff.click();
          play(5);
          backoff.click();
        } }""")
        session.send("HeapProfiler.collectGarbage")
        sizes.append(session.send("Runtime.getHeapUsage")["usedSize"])

    assert sizes[1] - sizes[0] < 300_000  # 70,000 more attempts would take megabytes
    press(page, "Share")
    expect(page.locator(".live-notice")).to_contain_text("too long")


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_a_storm_is_accessible(open_storm, scheme):
    page = open_storm(color_scheme=scheme, viewport={"width": 320, "height": 640})
    press(page, "Stall it for 10 seconds")
    press(page, "Skip the tour")
    press(page, "Backoff", "switch")
    play(page, 12)

    assert violations(page, "figure") == []
    assert page.evaluate("document.documentElement.scrollWidth") == 320


def test_a_model_and_a_log_play_in_every_engine(engine, folder):
    with reading(engine, folder) as reader:
        reader.open("storm.html")
        reader.click(".live-narration button")
        reader.wait("a queue", lambda: reader.count("[data-control=stall]", "1 s"))
        reader.open("replay.html")
        reader.wait("the end", lambda: reader.count("[data-tick='1200']"))
        assert reader.count(".live-narration[data-tone=bad]") == 1


@NEEDS_RUNNER
def test_a_readers_solution_plays_on_the_site(context, server):
    task, page = open_task("survive-the-stall"), context.new_page()
    page.goto(f"{server}/{CHAPTER}")
    cell = page.locator("[data-run]", has_text="%%task")
    code = f"%%task {task.name}\n{task.solution}"
    page.evaluate(
        "(hash) => { location.hash = hash }",
        offering(cell.get_attribute("data-cell"), code),
    )
    page.get_by_role("button", name="Use this code").click()
    expect(cell.locator(".run-status")).to_have_text("Edited.")
    cell.locator(".run-go").click()

    replay = cell.locator("[data-passed=true] [data-log]")
    replay.locator(".live-stage").scroll_into_view_if_needed(timeout=120_000)
    expect(replay.locator("[data-tone=good]")).to_be_visible(timeout=60_000)


@pytest.mark.parametrize("width", [360, 1280])
@pytest.mark.parametrize(
    "topic", ["sharding", "cascading_failures", "circuit_breakers"]
)
def test_ending_a_tour_moves_no_slider_and_has_a_way_back(
    open_context, tmp_path, topic, width
):
    simulation = import_module(f"locks_and_quorums.topics.{topic}.live").SIMULATION
    file = tmp_path / "tour.html"
    file.write_text(preview(simulation).replace("<main>", MANUAL_FRAMES), "utf-8")
    page = open_context(viewport={"width": width, "height": 1400}).new_page()
    page.goto(file.as_uri())
    page.wait_for_function("window.isSeen", polling=20)
    slider = page.get_by_role("slider").first
    way_back = "Take the tour" if slider.is_visible() else "Back to the tour"
    for _ in range(100):
        if slider.is_visible():
            break
        page.locator(".live-narration button:visible").first.press("Enter")
        play(page, 3)
    expect(page.locator(".live-skip")).to_be_visible()
    before = slider.bounding_box()
    sentence = page.locator(".live-narration p")
    left_at = sentence.inner_text()

    slider.press("ArrowRight")

    expect(sentence).not_to_have_text(left_at)
    assert slider.bounding_box()["y"] == before["y"]
    press(page, way_back)
    expect(sentence).to_have_text(left_at)


def test_the_storms_tour_is_true_for_a_reader_who_waits(open_storm):
    page = open_storm()
    narration = page.locator(".live-narration p")
    for label in "Stall it for", "Try backoff", "Add a retry budget":
        press(page, label)
        play(page, 60)
    expect(narration).to_contain_text("Draining.")
    assert numbers_of(page)[2] > 300

    press(page, "Add deadlines")
    play(page, 60)
    assert numbers_of(page) == [80, 80, 0]
    expect(narration).to_contain_text(SIMULATION.guide[-1].text)
    press(page, "Stall the database")
    play(page, 1)
    expect(narration).to_contain_text("Stalled.")
