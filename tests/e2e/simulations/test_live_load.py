"""The live circuit breaker and the live shards, played through as a reader would."""

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect
from selenium.webdriver.common.by import By

from locks_and_quorums.grading import open_task
from locks_and_quorums.topics.circuit_breakers.live import SIMULATION as BREAKER
from locks_and_quorums.topics.sharding.live import SIMULATION as SHARDS

from ..cells import offering
from ..frames import READY, address_of

pytestmark = pytest.mark.weekly

# What the picture's summary says before each of the guide's buttons.
BREAKER_STEPS = [
    " 0 errors",
    "50 of 50",
    "50 of 50",
    "open, and 0 of 50",
    "100 fallbacks",
    "up, the breaker is closed",
    "up, the breaker is open",
]
SHARD_STEPS = [
    "15,000 writes a second, 0 are",
    "40,000 are",
    "60,000 writes a second, 0 are",
    "18,000 are",
    "13,000 are",
    "Shards per read: 9",
]


@pytest.mark.parametrize(
    ("simulation", "summaries", "ending"),
    [(BREAKER, BREAKER_STEPS, "Steady"), (SHARDS, SHARD_STEPS, "Keeping up")],
    ids=["breaker", "shards"],
)
def test_the_guide_plays_through(engine, tmp_path, simulation, summaries, ending):
    def reaches(*wanted):
        return engine.execute_script("return runUntil(...arguments)", *wanted)

    engine.get(address_of(simulation, tmp_path))
    engine.find_element(By.CSS_SELECTOR, "[aria-label^=Speed]").click()
    for summary in summaries:
        assert reaches(READY)
        assert reaches(".live-summary", summary), summary
        engine.find_element(By.CSS_SELECTOR, READY).click()

    assert reaches(".live-narration p", ending)
    assert engine.execute_script("return errors") == []


@pytest.mark.parametrize(
    ("simulation", "actions", "words"),
    [
        (BREAKER, "breaker.1 hung.1", "nothing to count"),
        (BREAKER, "breaker.1 errors.20 threshold.2 cooldown.2", "Flapping"),
        (SHARDS, "traffic.60000 shards.10 share.50", "Hot key"),
        (SHARDS, "traffic.60000 shards.4 buckets.32", "Expensive reads"),
        (SHARDS, "traffic.180000 shards.4", "Overloaded"),
    ],
)
def test_free_play_names_the_problem(context, tmp_path, simulation, actions, words):
    timed = "".join(f"/0.{action}" for action in actions.split())
    page = context.new_page()
    page.goto(f"{address_of(simulation, tmp_path)}#{simulation.name}=1/9000{timed}")

    assert page.evaluate("(words) => runUntil('.live-narration p', words)", words)


@NEEDS_RUNNER
def test_a_readers_breaker_plays_on_the_site(context, server):
    task, page = open_task("finish-the-breaker"), context.new_page()
    page.goto(f"{server}/book/circuit-breakers.html")
    cell = page.locator("[data-run]", has_text="%%task")
    code = f"%%task {task.name}\n{task.solution}"
    link = offering(cell.get_attribute("data-cell"), code)
    page.evaluate("(hash) => { location.hash = hash }", link)
    page.get_by_role("button", name="Use this code").click()
    cell.locator(".run-notice").wait_for(state="detached")  # the editor has loaded
    cell.locator(".run-go").click()

    replay = cell.locator("[data-passed=true] [data-log]")
    replay.locator(".live-stage").scroll_into_view_if_needed(timeout=120_000)
    expect(replay.locator(".live-summary")).to_contain_text("rejecting", timeout=60_000)
