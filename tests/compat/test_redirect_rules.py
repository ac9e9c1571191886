"""Redirect files are validated, and old anchors end up at their targets."""

import pytest
from bs4 import BeautifulSoup
from sphinx.errors import ConfigError

from locks_and_quorums.website.redirects.pages import with_old_anchors
from locks_and_quorums.website.redirects.rules import read_rules

pytestmark = [pytest.mark.slow, pytest.mark.portable]

BODY = '<section id="title"><h1>T</h1><section id="new"><h2>N</h2></section></section>'


@pytest.mark.parametrize(
    "line",
    ["b: #new", "a: again", "'#b': new", "b: [c]", "b: two words", "_page: anchor"],
)
def test_a_mistake_is_reported_with_its_line(tmp_path, line):
    (tmp_path / "page.yml").write_text(f"a: top\n{line}\n")

    with pytest.raises(ConfigError, match=r"page\.yml:2"):
        read_rules(tmp_path / "page.yml")


def test_anchors_that_look_like_other_yaml_types_stay_text(tmp_path):
    (tmp_path / "page.yml").write_text("no: 404\n", "utf-8-sig")

    assert read_rules(tmp_path / "page.yml") == {"no": "404"}


def test_old_anchors_follow_renames_and_never_duplicate_an_id():
    rules = {"oldest": "old", "old": "new", "h1": "top", "new": "top"}
    rules |= {"loop": "loop", "dangling": "nowhere"}

    page = BeautifulSoup(with_old_anchors(BODY, rules), "html.parser")

    assert {span["id"]: span.parent["id"] for span in page("span")} == {
        "h1": "title",
        "oldest": "new",
        "old": "new",
    }
