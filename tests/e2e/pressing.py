"""Press by coordinates, and look at the screen without scrolling.

Playwright scrolls to whatever it clicks, and calls an element visible even if it's off
the screen or behind another one.
"""

import time

SCREENS = {
    "phone": {
        "viewport": {"width": 360, "height": 640},
        "is_mobile": True,
        "has_touch": True,
    },
    "laptop": {"viewport": {"width": 1366, "height": 650}},
}
# Where a control's lower edge is, as a share of the screen's height.
PLACES = {"middle": 0.53, "bottom": 0.985}
AT_REST = """async (element) => {
  for (let still = 0, before; still < 6; ) {
    await new Promise(requestAnimationFrame);
    const now = `${scrollY} ${element.getBoundingClientRect().top}`;
    still = now === before ? still + 1 : 0;
    before = now;
  }
}"""
# Twice, because a section is laid out only when it comes near the screen.
REACH = f"""async (control, share) => {{
  for (const _ of [1, 2]) {{
    const top = control.getBoundingClientRect().bottom - share * innerHeight;
    scrollBy({{ top, behavior: "instant" }});
    await ({AT_REST})(control);
  }}
  const box = control.getClientRects()[0];
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  return control.contains(document.elementFromPoint(x, y)) && {{ x, y }};
}}"""
# For each word, or each edge of a field: whether it's on the screen and uncovered.
SEEN = r"""(element) => {
  const isSeen = (x, y) => element.contains(document.elementFromPoint(x, y));
  if (element.matches("input, textarea")) {
    const { x, width, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].map((y) => [`y=${y}`, isSeen(x + width / 2, y)]);
  }
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT), words = [];
  for (let node; (node = walker.nextNode()); ) {
    if (!node.parentElement.checkVisibility()) continue;
    for (const word of node.data.matchAll(/\S+/g)) {
      const range = new Range();
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      for (const { x, y, width, height } of range.getClientRects())
        words.push([word[0], isSeen(x + width / 2, y + height / 2)]);
    }
  }
  return words;
}"""
TEXT_AT = "({ x, y }) => document.elementFromPoint(x, y).textContent"
# Safari on iOS gives every tap a click count of 1.
AS_ON_IOS = """{
  const count = Object.getOwnPropertyDescriptor(UIEvent.prototype, "detail").get;
  Object.defineProperty(UIEvent.prototype, "detail", {
    get() { return Math.min(1, count.call(this)); },
  });
}"""


def press_at(place, control, times=1):
    """Scroll a control to a place on the screen, click that point and return it."""
    page = control.page
    control.wait_for()
    point = control.evaluate(REACH, PLACES.get(place, place))
    assert point, f"{control} is covered"
    # Also on a phone, where the machine's speed would decide which taps are double.
    page.mouse.move(**point)
    for count in range(1, times + 1):
        page.mouse.down(click_count=count)
        page.mouse.up(click_count=count)
        page.locator("html").evaluate(AT_REST)
    return point


def expect_in_view(*elements, words=None):
    """Assert that each element's text, or its first `words`, is in plain view."""
    for element in elements:
        element.wait_for()
        element.evaluate(AT_REST)
        seen = element.evaluate(SEEN)[:words]
        hidden = [word for word, is_seen in seen if not is_seen]
        assert seen, f"{element} shows nothing"
        assert not hidden, f"off the screen or covered: {' '.join(hidden)}"


def button(root, name):
    """Find the first visible button or fold that has these words."""
    return root.locator(":is(button, summary):visible", has_text=name).first


def double_tap(place, control, gap=0.15):
    """Tap a control's point twice, and return the text that the second tap met.

    The touches carry their own times, so the machine's speed doesn't matter.
    """
    page = control.page
    point = control.evaluate(REACH, PLACES.get(place, place))
    assert point, f"{control} is covered"
    devtools = page.context.new_cdp_session(page)
    # Later than any earlier press, which would otherwise count as the first tap.
    start = time.time() + 1
    for when in start, start + gap:
        met = page.evaluate(TEXT_AT, point)
        for type, points in ("touchStart", [point]), ("touchEnd", []):
            touch = {"type": type, "touchPoints": points, "timestamp": when}
            devtools.send("Input.dispatchTouchEvent", touch)
        page.locator("html").evaluate(AT_REST)
    return met
