"""Work that was saved or shared under a page's old name opens on the renamed page."""

import json

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect

from ..cells import offering
from ..storage import FILL
from ..studying import PREFIX

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

OLD, NEW = "book/who-holds-the-lock", "book/distributed-locks"
TEXT_OF = "(cell) => cell.querySelector('.cell_input pre').textContent.trimEnd()"


def code(mine, page=OLD, book="0", **fields):
    return {"page": page, "book": book, "mine": mine, "older": [], **fields}


def store(page, server, records):
    page.goto(f"{server}/search.html")
    entries = {PREFIX + key: json.dumps(value) for key, value in records.items()}
    page.evaluate("(entries) => { Object.assign(localStorage, entries); }", entries)


def stored_code(page):
    return {
        key.removeprefix(f"{PREFIX}code:"): json.loads(text)
        for key, text in page.evaluate("({ ...localStorage })").items()
        if key.startswith(f"{PREFIX}code:")
    }


def first_cell(page, server):
    page.goto(f"{server}/{NEW}.html")
    cell = page.locator(f'[data-cell^="{NEW}#"]').first
    return cell, cell.get_attribute("data-cell").partition("#")[2]


def test_code_is_in_its_cell_and_a_link_offers_its_own_there(page, server):
    cell, id = first_cell(page, server)
    saved = code("print('saved')", book=cell.evaluate(TEXT_OF), at=5, extra="kept")
    store(page, server, {f"code:{OLD}#{id}": saved})

    link = f"{server}/{OLD}.html{offering(f'{OLD}#{id}', 'print(2)')}"
    page.goto(link, wait_until="commit")

    expect(cell.locator(".run-notice pre")).to_have_text("print(2)")
    expect(cell).to_contain_text("print('saved')")
    expect(page.locator(".sw-notice")).to_have_count(0)
    assert stored_code(page) == {f"{NEW}#{id}": saved | {"page": NEW}}


def test_the_landing_page_continues_in_the_renamed_chapter(page, server):
    store(page, server, {"visit:last": {"page": "who-holds-the-lock", "at": 5}})
    page.goto(f"{server}/book/index.html")

    expect(page.locator("[data-start]")).to_have_attribute(
        "href", f"{server}/{NEW}.html"
    )


@pytest.mark.parametrize(("at", "order"), [(1, "new old"), (3, "old new")])
def test_code_under_both_names_keeps_both_versions(page, server, at, order):
    records = {
        f"code:{OLD}#a": code("old", at=at),
        f"code:{NEW}#a": code("new", NEW, at=2),
    }
    for _ in range(2):
        store(page, server, records)
        page.reload()
        (record,) = stored_code(page).values()
        versions = [each["mine"] for each in (record, *record["older"])]
        assert versions == order.split()


def test_with_full_storage_the_code_is_shown_once_and_left_in_place(page, server):
    store(page, server, {f"code:{OLD}#a": code("mine")})
    page.evaluate(FILL.replace("localStorage.clear();", ""))
    page.goto(f"{server}/book/progress.html")

    expect(page.locator("[data-saved-code] pre")).to_have_text(["mine"])
    assert stored_code(page) == {f"{OLD}#a": code("mine")}


def test_an_edit_with_old_imports_is_kept_as_an_older_version(page, server):
    before, now = (
        "from minicluster import a\na()",
        "from locks_and_quorums.x import a\na()",
    )
    store(page, server, {"code:x#a": code(f"{before} # mine", "x", before)})

    shown = page.evaluate("(now) => savedWork.codeFor('x#a', now)", now)

    assert shown["mine"] == now
    assert [each["mine"] for each in shown["older"]] == [f"{before} # mine"]
