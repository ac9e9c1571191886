"""A chapter's experiment, or else its model, ends in a link to Your own experiments."""

import json

import pytest
from bs4 import BeautifulSoup
from building import ROOT
from chapter_models import PUBLISHED

from locks_and_quorums.edition.course import Course
from locks_and_quorums.edition.notebooks import build_notebook

pytestmark = pytest.mark.slow

LINK = "[Your own experiments](own-experiments.ipynb)"


def heading_before_the_link(name):
    cells = json.loads((ROOT / f"book/{name}.ipynb").read_bytes())["cells"]
    tagged = [c for c in cells if "experiment" in c["metadata"].get("tags", ())]
    lines = [line for cell in tagged for line in cell["source"]]
    headings = (line[3:].strip() for line in lines if line.startswith("## "))
    return next(headings, "Run it yourself")


def test_on_the_site(site):
    for name in PUBLISHED:
        page = BeautifulSoup((site / f"book/{name}.html").read_bytes(), "html.parser")
        title = heading_before_the_link(name)
        [heading] = [h for h in page.select("section > h2") if title in h.text]
        last = heading.find_next_siblings("p")[-1]

        assert last.a["href"] == "own-experiments.html", name


def test_in_jupyter():
    course = Course(ROOT)
    for name in PUBLISHED:
        cells = build_notebook(course, course.pages[name])["cells"]
        text = "\n".join(cell["source"] for cell in cells)
        heading = f"## {heading_before_the_link(name)}"
        section = text.partition(heading)[2].partition("\n## ")[0]

        assert section.rstrip().endswith(f"{LINK}."), name
