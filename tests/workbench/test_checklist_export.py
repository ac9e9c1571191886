"""The checklist's Markdown shows what the reader typed."""

import random

import pytest
from bs4 import BeautifulSoup
from live_ports import run_script
from markdown_it import MarkdownIt

from locks_and_quorums.layout import PACKAGE

pytestmark = pytest.mark.slow

FIELDS = ("operation", "level", "reason", "invariant", "technology", "tradeoff")
SQL = """UPDATE classes SET free_seats = free_seats - 1 -- one seat
  WHERE id = $1 AND free_seats > 0"""
PIECES = ["# ", "- ", "1. ", "> ", "===", "---", "a | b", "-|-", ":-:", "```", "~~~"]
PIECES += ["`", "<img src=x>", "[a](b)", "*", "_", "\\", "&amp;", "    ", "\n", "\n"]


def exported(*rows):
    """Export each row by itself, and return the rendered lists."""
    filled = [dict.fromkeys(FIELDS, "") | row for row in rows]
    driver = """for (const row of input)
      console.log(JSON.stringify(checklistMarkdown([row])));"""
    texts = run_script(PACKAGE / "workbench/scripts/markdown.js", driver, filled)
    markdown = MarkdownIt().enable(["table", "strikethrough"])
    return [BeautifulSoup(markdown.render(text), "html.parser") for text in texts]


def test_code_is_exported_as_it_was_typed():
    (page,) = exported({"technology": SQL, "invariant": "`free_seats * 2` >= 0"})

    assert [each.text for each in page.select("code")] == ["free_seats * 2", f"{SQL}\n"]


def test_the_sentence_has_its_own_words_once():
    typed = {"operation": "For forms", "level": "I'll use it", "reason": "Because of X"}
    plain = {"operation": "forms", "level": "it", "reason": "of X"}

    sentences = [page.li.text for page in exported(typed, plain)]

    assert sentences == ["For forms, I’ll use it because of X."] * 2


def test_any_text_keeps_its_lines_and_stays_text():
    rng = random.Random(1)
    texts = ["".join(["A", *rng.choices(PIECES, k=8), "Z."]) for _ in range(300)]
    rows = [{"reason": text, "technology": text} for text in texts]

    def lines(text):
        squeezed = ("".join(each.replace("`", "").split()) for each in text.split("\n"))
        return [each for each in squeezed if each]

    for text, page in zip(texts, exported(*rows), strict=True):
        tags = [each.name for each in page.find_all()]
        assert {*tags} <= {"h1", "ul", "li", "p", "br", "pre", "code"}, text
        assert (tags.count("h1"), tags.count("li")) == (1, 2), text
        detail = page.li.ul.extract()
        for block in page.select("pre"):
            block.insert_before("\n")
        assert lines(detail.text.replace("Technology:", "")) == lines(text)
        assert lines(page.li.text.partition("because")[2]) == lines(text)


def test_a_period_is_added_only_where_a_sentence_has_no_end():
    reasons = ['he said "no."', "(it is rare!)", "of these:", 'he said "no"', "f(x)"]
    pages = exported(*({"reason": each} for each in reasons))

    endings = [page.li.text.partition("because ")[2] for page in pages]
    assert endings == [*reasons[:3], 'he said "no".', "f(x)."]


def test_a_reason_keeps_its_indentation():
    (page,) = exported({"reason": SQL})

    assert page.code.text == SQL.partition("\n")[2] + "\n"


def test_a_url_is_one_link():
    url = "https://example.com/~ann/a_b_(c)?x=1&y=[2]&q=rate(total[5m])"
    pages = exported({"reason": url}, {"tradeoff": f"(see {url}), and *more*"})
    pages += exported({"reason": f"[{url}]"})

    assert [page.a.text for page in pages] == [url] * 3
    assert "), and *more*." in pages[1].text
