"""Every kind of slider follows a drag or a tap, and ignores a finger that scrolls."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.weekly

PHONE = {"viewport": {"width": 360, "height": 740}, "has_touch": True}
SLIDERS = {
    "live": ("sharding", "[data-control=traffic] input"),
    "knob": ("sample", "[data-knobs] [type=range]"),
    "prediction": ("network-partitions", ".sc-range input"),
    "timeline track": ("linearizability", ".tl-track"),
    "timeline dot": ("linearizability", ".tl-dot"),
}
WATCH = """(slider) => {
  window.inputs = 0;
  slider.addEventListener("input", () => inputs++);
}"""
STATE = """(slider) => ({
  value: slider.value ?? slider.parentElement.querySelector(".tl-dot").style.cssText,
  inputs,
  saved: Object.keys(localStorage).filter((key) => /:(simulation|question):/.test(key)),
})"""
AT_REST = """async () => {
  for (let stillFrames = 0; stillFrames < 12; ) {
    const before = scrollY;
    await new Promise(requestAnimationFrame);
    stillFrames = scrollY === before ? stillFrames + 1 : 0;
  }
}"""


def touch(slider, at, across=0, down=0):
    """Touch the slider, move the finger and lift it. Return how far the page moved."""
    page = slider.page
    for _ in range(2):  # a phone lays out the rest of the page at its first scroll
        slider.evaluate("e => e.scrollIntoView({block: 'center', behavior: 'instant'})")
        page.evaluate(AT_REST)
    box, top = slider.bounding_box(), page.evaluate("scrollY")
    x, y = box["x"] + box["width"] * at, box["y"] + box["height"] / 2
    session = page.context.new_cdp_session(page)
    for step in range(11 if across or down else 1):
        point = {"x": x + across * step / 10, "y": y + down * step / 10}
        kind = "touchMove" if step else "touchStart"
        session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [point]})
    session.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    page.evaluate(AT_REST)
    return page.evaluate("scrollY") - top


@pytest.mark.parametrize("kind", SLIDERS)
def test_only_a_drag_or_a_tap_moves_a_slider(open_context, server, samples, kind):
    name, selector = SLIDERS[kind]
    page = open_context(is_mobile=True, **PHONE).new_page()
    page.goto(f"{samples if name == 'sample' else server}/book/{name}.html")
    slider = page.locator(selector).first
    slider.evaluate(
        "e => { while (e = e.parentElement.closest('details')) e.open = true }"
    )
    slider.evaluate(WATCH)
    before = slider.evaluate(STATE)

    assert touch(slider, 0.8, across=-40, down=-200) > 100
    assert slider.evaluate(STATE) == before
    if kind == "live":
        expect(page.locator(".live-narration button").first).to_be_visible()

    assert touch(slider, 0.5, across=45, down=8) == 0
    dragged = slider.evaluate(STATE)
    assert dragged["value"] != before["value"]
    if kind != "timeline dot":
        touch(slider, 0.2)
        tapped = slider.evaluate(STATE)
        assert tapped["value"] != dragged["value"]
        assert tapped["inputs"] - dragged["inputs"] == (kind != "timeline track")
