"""A diagram in the precomputed preview of an Explore cell."""

import pytest
from playwright.sync_api import expect

from ..cells import PAGE

pytestmark = pytest.mark.weekly


def test_the_quorum_preview_follows_its_sliders_and_is_not_clipped(page, samples):
    page.set_viewport_size({"width": 320, "height": 740})
    page.goto(f"{samples}/{PAGE}#figures")
    preview = page.locator("[data-knobs]")
    for name in ("W", "R"):
        preview.get_by_role("slider", name=name).press("End")
    drawing = preview.locator("svg:visible")
    drawing.evaluate("(svg) => svg.scrollIntoView({block: 'center'})")

    expect(drawing.get_by_text("overlap", exact=True)).to_have_count(5)
    expect(drawing).to_be_in_viewport(ratio=0.99)
