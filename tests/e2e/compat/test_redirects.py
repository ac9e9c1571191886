"""Old links and the 404 page in a browser, on a small site under a path prefix."""

import pytest
from playwright.sync_api import expect

from locks_and_quorums.website.redirects.pages import (
    not_found_page,
    redirect_page,
    with_old_anchors,
)
from locks_and_quorums.website.serving import serve

pytestmark = pytest.mark.slow

BODY = """<link rel="icon" href="data:,"><section id="title"><h1>Title</h1>
<p style="height: 300vh"></p><section id="fix"><h2>The fix</h2></section></section>"""


@pytest.fixture
def book(tmp_path):
    folder = tmp_path / "course/book"
    folder.mkdir(parents=True)
    renamed = {"repair": "fix", "moved": "other.html#fix"}
    removed = {"_page": "new.html", "a": "fix", "b": "other.html#fix"}
    (folder / "new.html").write_text(with_old_anchors(BODY, renamed))
    (folder / "other.html").write_text(BODY)
    (folder / "old.html").write_text(redirect_page("Course", removed), "utf-8")
    with serve(tmp_path) as address:
        yield f"{address}/course/book"


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("old.html", "new.html"),
        ("old.html?highlight=x#a", "new.html?highlight=x#fix"),
        ("old.html#b", "other.html#fix"),
        ("old.html#two-buyers=0.1", "new.html#two-buyers=0.1"),
        ("old.html#moved", "other.html#fix"),
    ],
)
def test_a_removed_page_forwards_its_fragment(page, book, old, new):
    page.goto(f"{book}/{old}", wait_until="commit")

    expect(page).to_have_url(f"{book}/{new}")


def test_old_links_work_without_javascript(open_context, book):
    page = open_context(java_script_enabled=False).new_page()

    page.goto(f"{book}/old.html", wait_until="commit")
    expect(page).to_have_url(f"{book}/new.html")
    expect(page.get_by_role("link")).to_have_count(0)
    page.goto(f"{book}/new.html#repair")
    expect(page.locator("h2")).to_be_in_viewport()
    page.goto(f"{book}/new.html#moved")
    page.get_by_role("link").click()
    expect(page).to_have_url(f"{book}/other.html#fix")


@pytest.mark.parametrize("path", ["typo", "book/a/b/typo.html"])
@pytest.mark.parametrize(
    ("prefix", "configured"), [("/", False), ("/a/course/", False), ("/course/", True)]
)
def test_the_404_page_leads_back(browser, tmp_path, prefix, configured, path):
    folder = tmp_path / prefix.strip("/")
    (folder / "book").mkdir(parents=True)
    (folder / "book/index.html").write_text(BODY)
    html = not_found_page("Course", prefix if configured else "", "book/index.html")
    (folder / "404.html").write_text(html, "utf-8")

    with (
        serve(tmp_path) as address,
        browser.new_page() as page,
    ):
        root = address + prefix
        page.goto(root + path)
        expect(page.locator("a")).to_have_js_property("href", f"{root}book/index.html")
        page.get_by_role("searchbox").fill("raft")
        page.keyboard.press("Enter")
        expect(page).to_have_url(f"{root}search.html?q=raft")


def test_the_course_has_a_404_page(page, server):
    page.goto(f"{server}/404.html")
    page.get_by_role("link").click()

    expect(page).to_have_url(f"{server}/book/index.html")
