"""In short is all that a skimmer reads, so it has the words for an interview."""

import re

import nbformat
import pytest
from building import ROOT, pages_of_the_book
from chapter_models import CHAPTERS

# A draft has its own title and the template's box.
PAGES = pages_of_the_book()
PUBLISHED = [chapter for chapter in CHAPTERS if f"book/{chapter}" in PAGES]
# What the box has to name, where that isn't the title's own words.
INSTEAD = {
    "cap-theorem": ["consistency", "availability", "partition"],
    "cascading-failures": ["bulkhead", "retry budget", "load shedding"],
    "checkout-across-services": ["outbox", "saga"],
    "cluster-sizing": ["quorum", "failure domain"],
    "consistency-levels": ["consistency level"],
    "consistency-spectrum": ["causal consistency", "consistency model"],
    "eventual-consistency": ["eventual consistency", "converge"],
    "linearizability": ["linearizable"],
    "raft-commit": ["commit rule"],
    "write-conflicts": ["conflict", "crdt"],
}


def plain(text):
    return " ".join(text.lower().replace("*", "").split())


@pytest.mark.parametrize("chapter", PUBLISHED)
def test_the_box_names_the_terms_in_the_title(chapter):
    cells = nbformat.read(ROOT / f"book/{chapter}.ipynb", 4).cells
    prose = "\n".join(each.source for each in cells if each.cell_type == "markdown")
    (box,) = (c.source for c in cells if "summary" in c.metadata.get("tags", ()))
    topic = re.search(r"^# ([^:\n]+)", prose, re.M)[1]
    in_title = [term.removesuffix("s") for term in plain(topic).split(" and ")]

    assert [t for t in INSTEAD.get(chapter, in_title) if t not in plain(box)] == []
