"""The live Raft cluster, used as a reader would use it."""

import pytest
from selenium.webdriver.common.by import By

from locks_and_quorums.topics.raft.live import GUIDE, SIMULATION

from ..frames import READY, address_of

pytestmark = pytest.mark.weekly

VIOLATED = "[data-holds=false]"


@pytest.fixture
def address(tmp_path):
    return address_of(SIMULATION, tmp_path)


def test_the_guide_loses_a_write_and_then_keeps_one(engine, address):
    engine.get(address)
    for _ in range(2):
        engine.find_element(By.CSS_SELECTOR, "[aria-label^=Speed]").click()
    violations = []
    for _ in filter(lambda step: step.button or step.choices, GUIDE):
        assert engine.execute_script("return runUntil(arguments[0])", READY)
        found = engine.find_elements(By.CSS_SELECTOR, VIOLATED)
        violations.append([each.get_attribute("data-property") for each in found])
        engine.find_element(By.CSS_SELECTOR, READY).click()

    unsafe = [["leader-complete"], ["leader-complete", "writes-kept"]]
    assert violations == [[]] * 8 + unsafe + [[]] * 2
    summary = engine.find_element(By.CSS_SELECTOR, ".live-summary")
    assert summary.get_attribute("textContent").count("log length 4") == 5
    assert engine.execute_script("return errors") == []


def test_the_tour_judges_predictions_and_reveals_controls_as_it_goes(browser, address):
    with browser.new_context(viewport={"width": 360, "height": 740}) as context:
        page = context.new_page()
        page.goto(address)
        controls = page.locator("[data-control]:visible, [data-tool]:visible")
        counts, titles = [controls.count()], []
        for step in filter(lambda step: step.button or step.choices, GUIDE):
            assert page.evaluate("(ready) => runUntil(ready)", READY)
            counts.append(controls.count())
            if step.answer:
                titles.append(page.locator(".live-narration b").inner_text())
                if titles[-1].startswith("Not"):
                    assert not page.locator(".live-narration[data-tone=good]").count()
            if len(counts) == 2:
                page.locator(READY).focus()
            if step.choices:  # the first choice has the focus, so take the third
                page.keyboard.press("Tab")
                page.keyboard.press("Tab")
            page.keyboard.press("Enter")

        assert titles == ["As you predicted."] + ["Not as you predicted."] * 2
        assert counts == [0, 1, 1, 2, 2, 2, 2, 2, 3, 3, 3, 3, 7]
        assert page.evaluate("errors") == []


@pytest.mark.parametrize(("by", "width"), [("pointer", 320), ("keyboard", 1280)])
def test_each_tool_acts_on_the_server_that_is_pressed(browser, address, by, width):
    with browser.new_context(viewport={"width": width, "height": 740}) as context:
        page = context.new_page()
        page.goto(address)
        page.get_by_role("button", name="Show all controls").click()
        assert page.evaluate("runUntil('.raft-tools:not([hidden])')")

        def use(tool, name, expected, where=".live-summary"):
            for selector in (f"[data-tool={tool}]", f"[data-node={name}]"):
                button = page.locator(selector)
                button.click() if by == "pointer" else button.press("Enter")
            assert page.evaluate("(given) => runUntil(...given)", [where, expected])

        use("timeout", "n4", "n4: leader")
        use("write-to", "n1", "Refused", ".live-narration")
        use("write-to", "n4", "Committed entries: 1")
        use("crash", "n1", "n1: crashed")
        use("crash", "n1", "n1: follower")
        use("cut", "n4", "n4: leader, cut off")
        use("cut", "n4", "n4: leader, term 1")
        assert page.evaluate("errors") == []
