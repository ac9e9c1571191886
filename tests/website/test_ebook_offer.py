"""The site offers the books only while they exist."""

import shutil

import pytest
from bs4 import BeautifulSoup

from locks_and_quorums.website import ebooks

pytestmark = pytest.mark.slow

PAGES = ("index.html", "quorums.html")


@pytest.fixture
def copy(site, tmp_path):
    """Two pages of the real site, with nothing on offer."""
    folder = tmp_path / "html"
    (folder / "book").mkdir(parents=True)
    for name in PAGES:
        html = (site / "book" / name).read_text("utf-8")
        (folder / "book" / name).write_text(ebooks.OFFER.sub("", html), "utf-8")
    return folder


def contents(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def offered(folder, name, place):
    soup = BeautifulSoup((folder / "book" / name).read_text("utf-8"), "html.parser")
    links = soup.select(f"{place} [data-ebook] a")
    return [(folder / "book" / link["href"]).read_text() for link in links]


def test_the_offer_comes_and_goes_with_the_books(copy):
    before = contents(copy)
    ebooks.offer(copy)
    assert contents(copy) == before

    books = ["locks-and-quorums-core.pdf", "locks-and-quorums.epub"]
    stills = ["stills-retry-storm.html", "stills-quorum-reads.html"]
    ebooks.folder_for(copy).mkdir()
    for name in books + stills:
        (ebooks.folder_for(copy) / name).write_text(name)
    ebooks.offer(copy)
    ebooks.offer(copy)

    assert offered(copy, "index.html", "section >") == books
    for page, pictures in zip(PAGES, stills, strict=True):
        assert offered(copy, page, ".menu-download-buttons") == books
        assert offered(copy, page, "figure") == [pictures]

    shutil.rmtree(ebooks.folder_for(copy))
    ebooks.offer(copy)
    assert contents(copy) == before
