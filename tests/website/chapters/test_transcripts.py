"""A transcript's commands, notes and errors are set apart from the replies."""

import pytest
from bs4 import BeautifulSoup

from locks_and_quorums.website.chapters.transcripts import marked

# Each is a transcript in pieces, with the kind of each piece that is marked.
TRANSCRIPTS = [
    [
        ("note", "-- the link fails"),
        ("command", "ann=# UPDATE stock\n  SET qty = 0 WHERE qty < 1;"),
        ("error", "ERROR 40001: could not serialize\naccess\nDETAIL: why"),
        ("command", "ann=# ROLLBACK;"),
        (None, "ROLLBACK"),
    ],
    [
        ("note", "# n1 is cut off"),
        ("command", "n1$ etcdctl put price 50"),
        ("error", "Error: context deadline exceeded"),
        (None, "<b>Bob</b> & Ann paid $5; no errors"),
    ],
]


@pytest.mark.parametrize("pieces", TRANSCRIPTS)
def test_the_parts_are_marked_and_the_text_stays_the_same(pieces):
    text = "\n".join(piece for _, piece in pieces)

    page = BeautifulSoup(marked(text), "html.parser")

    assert page.text == text
    found = [(each["class"], each.text) for each in page.find_all()]
    assert found == [([f"tr-{kind}"], piece) for kind, piece in pieces if kind]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["lab-a-cluster-cut-in-two", "split-brain"])
def test_a_lab_and_a_chapter_that_quotes_it_are_marked(site, name):
    html = (site / f"book/{name}.html").read_text("utf-8")

    page = BeautifulSoup(html, "html.parser")

    assert all(page.select(f".tr-{kind}") for kind in ("command", "note", "error"))
