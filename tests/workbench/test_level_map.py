"""The e-commerce consistency map shows the textbook design."""

import pytest
from bs4 import BeautifulSoup

from locks_and_quorums.workbench import PRESETS, change
from locks_and_quorums.workbench.level_map import consistency_map

pytestmark = pytest.mark.slow


def sides():
    """Return each service's level as drawn: above the dashed line, and below it."""
    drawing = BeautifulSoup(consistency_map()._repr_html_(), "html.parser")
    (line,) = drawing.select(".sim-dashed")
    boundary = int(line["d"].split()[1].partition("H")[0])
    above, below = {}, {}
    for node in drawing.select("[data-node]"):
        name, level = node.select("text")
        side = above if int(name["y"]) < boundary else below
        side[name.text] = level.text
    return above, below


def test_the_line_separates_the_strong_services_from_the_others():
    above, below = sides()

    assert above == {
        "Search": "eventual",
        "Catalog": "eventual",
        "Cart": "session",
        "Profile": "session",
    }
    assert below == dict.fromkeys(["Inventory", "Payment", "Order"], "strong")


def test_the_levels_follow_the_preset(monkeypatch):
    design = change(PRESETS["textbook"], "cart", read="leader", ack="majority")
    monkeypatch.setitem(PRESETS, "textbook", design)
    above, below = sides()

    assert "Cart" not in above
    assert below["Cart"] == "strong"
