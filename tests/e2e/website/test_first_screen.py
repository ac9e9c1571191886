"""Something to move is on the first screen, on a phone and on a desktop.

A control counts if it can be used, lies wholly within the window, and is not covered.
"""

import pytest
from building import ROOT, pages_of_the_book

from ..reader import reading

pytestmark = pytest.mark.weekly

SCREENS = [(360, 740), (1280, 800)]  # CSS pixels: a phone and a desktop
LANDING, *OTHERS = pages_of_the_book()
CHAPTERS = [
    name
    for name in OTHERS
    if (ROOT / f"{name}.ipynb").exists()
    and not name.startswith(("book/lab-", "book/own-"))
    # A design problem opens with its brief.
    and (not name.startswith("book/design-") or name == "book/design-workbench")
]
HELD = [LANDING, *CHAPTERS]  # the pages that have to have something to move
MOVABLE = (
    ".sim-move, .sim-primary, .live-narration button, .raft-server, "
    "[data-knobs] .xp-controls :is(select, input)"
)
ON_THE_FIRST_SCREEN = """
const isUsable = (control) =>
  !control.disabled && control.getAttribute("aria-disabled") !== "true";
const isWhole = ({ left, top, right, bottom }) =>
  left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
const isOnTop = (control, { left, top, width, height }) =>
  control.contains(document.elementFromPoint(left + width / 2, top + height / 2));
return [...document.querySelectorAll(arguments[0])].filter((control) => {
  const box = control.getBoundingClientRect();
  return isUsable(control) && isWhole(box) && isOnTop(control, box);
}).length;"""


def movable(reader):
    """Count what can be moved on the first screen."""
    return reader.run(ON_THE_FIRST_SCREEN, MOVABLE)


@pytest.mark.elsewhere(HELD[:2])
@pytest.mark.parametrize("name", HELD)
@pytest.mark.parametrize("size", SCREENS)  # last, so that all pages have one size first
def test_something_to_move_is_on_the_first_screen(visitor, size, name):
    visitor.has_size(*size)  # first: what moves when a window changes may cover
    visitor.open(f"{name}.html")

    assert movable(visitor)
    if size == SCREENS[0] and "design-" not in name:
        assert_next_shows_the_whole_picture(visitor)


# The parts of the opening simulation that are whole and uncovered.
IN_VIEW = """
const figure = document.querySelector("figure:is(.sim, .live)");
const parts = {
  canvas: ".live-stage, .tl-board",
  narration: ".live-narration",
  primary: ".live-narration button",
};
return Object.keys(parts).filter((name) => {
  const part = figure.querySelector(`${parts[name]}, .sim-${name}`);
  const { left, top, width, bottom } = part.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) =>
    part.contains(document.elementFromPoint(left + width / 2, y)));
});"""


def assert_next_shows_the_whole_picture(visitor):
    assert {"narration", "primary"} <= set(visitor.run(IN_VIEW))

    visitor.run(
        "document.querySelector('.sim-primary, .live-narration button').click()"
    )

    # A live simulation scrolls once it has painted its response.
    whole = ["canvas", "narration", "primary"]
    visitor.wait("the whole picture", lambda: visitor.run(IN_VIEW) == whole)


def test_what_is_below_covered_or_greyed_does_not_count(engine, small_book):
    with reading(engine, small_book) as reader:
        reader.has_size(1280, 800)
        reader.open("openers.html")
        assert movable(reader) == 2

        hide = "const all = [...document.querySelectorAll('.sim-move, .sim-primary')];"
        reader.run(f"{hide} all[0].setAttribute('aria-disabled', 'true')")
        assert movable(reader) == 1
        reader.run(f"{hide} all[1].style.cssText = 'position: relative; z-index: -1'")
        assert movable(reader) == 0

        reader.reload()
        reader.run("document.querySelector('figure').style.marginTop = '100vh'")
        assert movable(reader) == 0
