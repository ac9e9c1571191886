"""Long lines of Python stand in elements of their own, and say what they said."""

import re
from html import unescape

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sphinx.highlighting import PygmentsBridge

from locks_and_quorums.website.lightpage.long_lines import FITS, wrap_long_lines
from locks_and_quorums.website.lightpage.slim import slim

pytestmark = [pytest.mark.slow, pytest.mark.portable]

SOURCE = st.text(alphabet='ab"#\n <&', max_size=300)
WRAPPED = re.compile(r'<span class="l(\d+)">')


def page(source):
    """Return a page with some highlighted Python."""
    code = PygmentsBridge("html").highlight_block(source, "python", force=True)
    return slim(f'<div class="highlight-python notranslate">{code}</div>')


def text(html):
    return unescape(re.sub(r"<[^>]*>", "", html))


@given(SOURCE)
def test_the_text_stays_and_every_element_ends(source):
    before = page(source)
    after = wrap_long_lines(before)

    assert text(after) == text(before)
    assert after.count("<span") == after.count("</span>")
    assert len(WRAPPED.findall(after)) == sum(
        len(line) > FITS for line in text(before).split("\n")
    )


def test_a_string_over_several_lines_keeps_its_colour_in_each():
    long = "a" * (FITS + 1)
    made = wrap_long_lines(page(f'if ok:\n    """{long}\n    b {long}"""\n'))

    lines = [line for line in made.split("\n") if long in line]
    assert [WRAPPED.findall(line) for line in lines] == [["4"], ["4"]]
    assert all(line.count('<span class="s">') == 1 for line in lines)


def test_only_a_comment_after_code_may_move_down_by_itself():
    comment = "# " + "a" * FITS
    made = wrap_long_lines(page(f"if ok:\n    {comment}\n    go()  {comment}\n"))

    marked = [line for line in made.split("\n") if "trailing" in line]
    assert [text(line).strip() for line in marked] == [f"go()  {comment}"]


def test_other_languages_stay_as_they_are():
    other = f'<div class="highlight"><pre>{"a" * 99}</pre></div>'

    assert wrap_long_lines(other) == other
