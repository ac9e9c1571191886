"""The study plan, interviews and edited models that recent releases saved open whole.

Nothing here depends on what a model's cells hold today.
"""

import json
from base64 import urlsafe_b64decode
from datetime import datetime

import pytest
from bs4 import BeautifulSoup
from building import NEEDS_RUNNER
from playwright.sync_api import expect
from released_work import DUMPS, FOLDER

from ..storage import RESTORE, rewrite_pages
from ..studying import PREFIX, Student

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

HAS_TEXT = """(text) => document.body.textContent.includes(text) ||
  [...document.querySelectorAll("input, textarea")].some((e) => e.value.includes(text))
"""
# Their files have other fields, and tests of their own beside this one.
EARLY = {"2766407", "f022be3", "b8f4801", "86741edd", "fa9621c1", "348d8314"}
RECENT = sorted(DUMPS.keys() - EARLY)
WITH_EDITS = [release for release in RECENT if DUMPS[release].get("links")]
needs_edits = pytest.mark.parametrize("dump", WITH_EDITS, indirect=True)


@pytest.fixture(params=RECENT)
def dump(request):
    return DUMPS[request.param]


def records_in(dump):
    return {
        key: json.loads(text)
        for key, text in dump["localStorage"].items()
        if key.startswith(PREFIX) and not key.endswith("visit:last")
    }


def edits_in(dump):
    return {
        key.removeprefix(f"{PREFIX}code:"): record
        for key, record in records_in(dump).items()
        if key.startswith(f"{PREFIX}code:")
    }


@pytest.fixture(params=["storage", "progress"])
def student(request, open_context, server, dump):
    """The reader on the progress page, in their own browser or after an import."""
    student = Student(open_context(timezone_id="UTC"), server)
    page = student.page
    page.clock.set_fixed_time(datetime.fromisoformat(dump["recorded"]))
    if request.param == "storage":
        page.goto(f"{server}/search.html")
        page.evaluate(RESTORE, dump["localStorage"])
    student.open("progress")
    if request.param == "progress":
        file = FOLDER / f"progress-{dump['commit']}.json"
        page.locator("[type=file]").set_input_files(file)
    return student


def test_everything_is_shown_and_nothing_changes(student, dump):
    page, records, edits = student.page, records_in(dump), edits_in(dump)
    listed = page.locator("[data-saved-code] pre")
    # Code that passed is listed beside a later edit of the same exercise.
    passed = {each["solution"] for each in records.values() if each.get("solution")}
    expected = passed | {each["mine"] for each in edits.values()}
    expect(listed).to_have_count(len(expected))
    assert set(listed.all_text_contents()) == expected

    for address, texts in dump["visible"].items():
        page.goto(f"{student.server}/{address}")
        for text in texts:
            page.wait_for_function(HAS_TEXT, arg=text)
        for value in dump.get("checked", {}).get(address, []):
            expect(page.locator(f"[type=checkbox][value='{value}']")).to_be_checked()
        for text in dump.get("absent", {}).get(address, []):
            assert not page.evaluate(HAS_TEXT, text)

    kept = student.storage()
    assert {key: json.loads(kept[key]) for key in records} == records
    assert not [key for key in kept if "damaged" in key]


@needs_edits
@pytest.mark.parametrize("has_changed", [False, True])
def test_an_edit_says_so_if_and_only_if_its_model_has_changed(
    page, server, dump, has_changed
):
    """Each edited cell is given its released code, so only the others can differ."""
    saved = edits_in(dump)
    chapter = dump["links"][-1]["link"].partition(".html")[0]
    # An edit from 81100831 has no version.
    version = saved[f"{chapter}#run-it-model"].get("model", "81100831")

    def as_released(html):
        soup = BeautifulSoup(html, "html.parser")
        for cell in soup.select("[data-model]"):
            cell["data-model"] = "changed" if has_changed else version
            if edit := saved.get(cell["data-cell"]):
                cell.select_one(".cell_input pre").string = edit["book"]
        return str(soup)

    page.goto(f"{server}/search.html")
    page.evaluate(RESTORE, dump["localStorage"])
    rewrite_pages(page, as_released)
    page.goto(f"{server}/{chapter}.html")

    edits = {
        cell: each["mine"] for cell, each in saved.items() if each["page"] == chapter
    }
    expect(page.locator(".run-own pre")).to_have_count(len(edits))
    for cell, code in edits.items():
        shown = page.locator(f"[data-cell='{cell}'] .run-own pre")
        assert shown.text_content() == code
    in_model = [cell for cell in saved if cell.startswith(f"{chapter}#")]
    expect(page.locator(".run-outdated")).to_have_count(len(in_model) * has_changed)

    page.goto(f"{server}/{dump['links'][0]['link']}")
    page.evaluate("localStorage.clear()")
    page.reload()
    notice = page.locator(".run-notice").inner_text()
    assert ("model has changed" in notice) == has_changed


@needs_edits
def test_a_shared_edit_shows_its_code(page, server, dump):
    for link in dump["links"]:
        page.goto(f"{server}/{link['link']}")
        offered = page.locator(".run-notice pre, .sw-notice pre")
        expected = [link["code"], *link.get("others", {}).values()]
        if "also_shows" in link:  # this record has the other cells only in the link
            carried = urlsafe_b64decode(link["link"].partition("#edit=")[2] + "==")
            expected[1:] = json.loads(carried)["others"].values()
            assert all(text in "".join(expected) for text in link["also_shows"])
        assert sorted(offered.all_text_contents()) == sorted(expected)
