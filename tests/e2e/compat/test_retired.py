"""Links to retired exercises and simulations lead on, and saved code stays readable."""

import base64
import json

import pytest
from building import NEEDS_RUNNER, ROOT
from playwright.sync_api import expect
from releases.records import read_code

from locks_and_quorums import retired
from locks_and_quorums.browser.migration import released_maps

from ..studying import PREFIX

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

SAVED = json.loads(
    (ROOT / "tests/compat/saved_work/storage-f022be3.json").read_text("utf-8")
)
OLD_PAGE = "book/does-redlock-survive-two-failures"
SOLUTION = f"%%task which-lock\n{read_code('exercises')['which-lock']['solutions'][0]}"
POSITION = [cell[-1] for cell in released_maps()["cells"][OLD_PAGE]].index("which-lock")


def restore(page, server, entries):
    page.goto(f"{server}/search.html")
    page.evaluate("(entries) => { Object.assign(localStorage, entries); }", entries)


@pytest.mark.parametrize("name", ["never-existed", "constructor"])
def test_a_link_to_an_unknown_simulation_stays_and_says_so(page, server, name):
    page.goto(f"{server}/book/redlock.html#{name}=0.1")

    expect(page.locator("[data-notice=link]")).to_be_visible()
    assert "/book/redlock.html" in page.url


@pytest.mark.parametrize(
    "cell", [{"number": POSITION}, {"cell": "exercise:which-lock"}], ids=str
)
@pytest.mark.parametrize("path", [OLD_PAGE, "book/archive/which-lock"])
def test_an_old_code_link_shows_its_code(page, server, path, cell):
    payload = json.dumps(cell | {"code": SOLUTION}).encode()
    fragment = base64.urlsafe_b64encode(payload).decode().rstrip("=")
    page.goto(f"{server}/{path}.html#edit={fragment}")

    expect(page.locator("[data-notice=link] pre")).to_have_text(SOLUTION)


EDITS = {POSITION: {"book": "%%task which-lock", "mine": SOLUTION}}
SOLVED = {"attempts": [{"at": 1, "passed": True}], "solution": SOLUTION}


@pytest.mark.parametrize(
    ("key", "record"),
    [
        (f"locks-and-quorums:edits:{OLD_PAGE}.html", EDITS),
        (f"{PREFIX}exercise:which-lock", SOLVED),  # as Jupyter saves it, with no edit
    ],
    ids=["an edit", "a solution"],
)
def test_saved_code_is_on_the_progress_page_and_in_its_file(page, server, key, record):
    page.set_viewport_size({"width": 360, "height": 740})
    restore(page, server, {key: json.dumps(record)})
    page.goto(f"{server}/book/archive/which-lock.html")

    entry = page.locator(".sw-code summary", has_text="which-lock")
    expect(entry).to_be_in_viewport()
    entry.click()
    expect(page.locator(".sw-code pre")).to_have_text(SOLUTION)
    assert json.dumps(SOLUTION) in exported(page)


def test_a_damaged_record_hides_no_other_solution(page, server):
    records = {"which-lock": SOLVED, "order-the-locks": {"attempts": 5}}
    stored = {f"{PREFIX}exercise:{name}": json.dumps(r) for name, r in records.items()}
    restore(page, server, stored)
    page.goto(f"{server}/book/progress.html")

    expect(page.locator(".sw-code pre")).to_have_text(SOLUTION)


def test_retired_simulations_stay_in_the_exported_file(page, server):
    restore(page, server, SAVED["localStorage"])
    page.goto(f"{server}/book/archive/two-buyers.html#archive")
    page.evaluate("savedWork.ready")

    expect(page.locator("#retired")).to_be_in_viewport()
    text = exported(page)
    assert {"two-buyers", "ten-shards"} <= {n for n in retired.SIMULATIONS if n in text}


def exported(page):
    with page.expect_download() as download:
        page.get_by_role("button", name="Export").click()
    return download.value.path().read_text("utf-8")
