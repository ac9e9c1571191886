"""A live simulation's switches show whether they are a fault or a defense."""

import pytest

from ..accessibility import violations_in_both_modes

pytestmark = pytest.mark.weekly


def test_the_hang_switch_is_not_colored_like_a_defense(page, server):
    page.goto(f"{server}/book/circuit-breakers.html")
    page.get_by_role("button", name="Show all controls").click()
    colors = {}
    for name in ("hung", "timeout", "breaker"):
        switch = page.locator(f"[data-control={name}]").first
        switch.click()
        colors[name] = page.locator(
            f"[data-control={name}][aria-checked=true] i"
        ).first.evaluate("(track) => getComputedStyle(track).backgroundColor")

    assert colors["hung"] != colors["timeout"] == colors["breaker"]
    assert violations_in_both_modes(page, ".live-switch") == []
