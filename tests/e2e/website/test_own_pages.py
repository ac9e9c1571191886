"""A publisher's long title and displayed formulas fit the page."""

import pytest
import yaml
from building import ROOT, build
from small_book import write_book

from locks_and_quorums.website.serving import serve

pytestmark = pytest.mark.weekly

FORMULA = r"$$\begin{aligned} a + b + c &= 1 \\ b &= 2 + x \end{aligned}$$"


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    folder = tmp_path_factory.mktemp("fork")
    write_book(folder)
    settings = yaml.safe_load((folder / "_config.yml").read_bytes())
    settings["title"] = "Distributed Systems at Example University: Notes and Labs"
    (folder / "_config.yml").write_text(yaml.safe_dump(settings))
    with (folder / "book/index.md").open("a") as page:
        page.write(f"\n\n{FORMULA}\n")
    with serve(build(ROOT, folder, source=folder)) as address:
        yield address


@pytest.mark.parametrize("width", [320, 360])
def test_a_long_title_keeps_the_header_on_one_row(open_page, address, width):
    page = open_page(viewport={"width": width, "height": 640})
    page.goto(f"{address}/book/a.html")

    assert page.locator(".bd-header-article").bounding_box()["height"] <= 48
    assert page.evaluate("document.documentElement.scrollWidth") == width


def test_a_formula_is_centered_and_its_rows_are_aligned(page, address):
    def center(element):
        box = element.bounding_box()
        return box["x"] + box["width"] / 2

    page.goto(f"{address}/book/index.html")

    for pair in "article, mtable", "mo:text('=')":
        one, other = map(center, page.locator(pair).all())
        assert one == pytest.approx(other, abs=1)
