"""A question that no page shows doesn't count toward the chapter that teaches it."""

import json
import re

import pytest
from small_site import build, edit, page

pytestmark = pytest.mark.slow


def test_a_chapters_score_and_check_mark_need_only_the_questions_it_shows(book):
    edit(book / "tea.md", "```{quiz} A3\n```\n", "")
    out, warnings = build(book)
    script = (out / "_static" / "sidebar-marks.js").read_text("utf-8")
    chapters = json.loads(re.search(r"^markSidebar\((.*)\);$", script, re.M)[1])

    assert warnings == ""
    needed = {each["page"]: set(each["questions"]) for each in chapters}
    assert needed["tea"] == {"A1", "A2", "A4"}
    assert 'data-question="A3"' not in page(out, "tea")
    assert 'data-question="A3"' in page(out, "progress")
