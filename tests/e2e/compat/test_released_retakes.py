"""The retake, paused timer and plan that release 348d8314 saved open whole."""

import json
from datetime import datetime

import pytest
from building import NEEDS_RUNNER, ROOT
from playwright.sync_api import expect

from ..interviewing import control, notes_field, unfold
from ..studying import PREFIX, Student

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

FOLDER = ROOT / "tests/compat/saved_work"
DUMP = json.loads((FOLDER / "storage-348d8314.json").read_bytes())
RECORDS = {
    key: json.loads(text)
    for key, text in DUMP["localStorage"].items()
    if key.startswith(PREFIX) and not key.endswith("visit:last")
}


def done(field):
    return [each for each in DUMP["done"] if field in each]


def typed_in(attempt):
    sheet = [text for row in attempt["operations"] for text in row.values()]
    return [attempt["notes"], *attempt["follow_ups"], *sheet]


def expect_the_progress_page(page):
    (settings,), (first, _) = done("setting"), done("mock")
    expect(page.locator(".st-settings summary")).to_have_text(settings["told"])
    for each in done("plan"):
        expect(page.get_by_label(each["plan"])).to_be_checked()
        expect(page.get_by_label(each["plan"])).to_be_enabled()
    score = f"{len(first['points_checked'])} of {first['points_offered']}"
    expect(page.locator(".st-mock-scores")).to_contain_text(score)
    code = page.locator("[data-saved-code] pre").all_text_contents()
    assert sorted(code) == sorted(each["code"] for each in done("code"))


def expect_both_attempts(page):
    first, retake = done("mock")
    expect(page.get_by_role("timer")).to_have_text(retake["timer_shows"])
    expect(notes_field(page)).to_have_value(retake["notes"])
    answer = page.locator("[data-follow-up] textarea").first
    expect(answer).to_have_value(retake["follow_ups"][0])
    (operation,) = retake["operations"]
    for text in operation.values():
        expect(page.locator(".mock .wb-row")).to_contain_text(text, ignore_case=True)
    expect(page.locator(".mock-point input:checked")).to_have_count(0)

    unfold(page, ".mock-earlier details")
    earlier = page.locator(".mock-earlier details")
    score = f"{len(first['points_checked'])} of {first['points_offered']}"
    for text in [score, *typed_in(first)]:
        expect(earlier).to_contain_text(text, ignore_case=True)


@pytest.fixture(params=["storage", "progress"])
def student(request, open_context, server):
    """The reader on the progress page, in their own browser or after an import."""
    student = Student(open_context(timezone_id="UTC"), server)
    page = student.page
    page.clock.set_fixed_time(datetime.fromisoformat(DUMP["recorded"]))
    if request.param == "storage":
        page.goto(f"{server}/search.html")
        restore = "(entries) => { Object.assign(localStorage, entries); }"
        page.evaluate(restore, DUMP["localStorage"])
    student.open("progress")
    if request.param == "progress":
        page.locator("[type=file]").set_input_files(FOLDER / "progress-348d8314.json")
    return student


def test_everything_is_shown_and_nothing_changes(student):
    page = student.page
    expect_the_progress_page(page)
    for each in done("question"):
        page.goto(f"{student.server}/{each['page']}")
        form = page.locator(f'form[data-question="{each["question"]}"]').first
        expect(form.locator(":checked")).to_have_value(each["answer"][0])
    expect_both_attempts(student.open("design-auction").page)
    kept = student.storage()
    assert {key: json.loads(kept[key]) for key in RECORDS} == RECORDS
    assert not [key for key in kept if "damaged" in key]

    control(page, "timer").click()
    left = done("mock")[1]["timer_shows"].removesuffix(", paused")
    expect(page.get_by_role("timer")).to_have_text(left)


def test_a_shared_edit_shows_its_code(page, server):
    for link in DUMP["links"]:
        page.goto(f"{server}/{link['link']}")
        offered = page.locator(".run-notice pre, .sw-notice pre")
        assert offered.text_content() == link["code"]


@pytest.mark.parametrize("source", ["storage", "link"])
def test_an_edit_of_a_model_in_one_cell_opens_whole(page, server, source):
    """These models have since been split into cells, and their simulator is gone."""
    if source == "storage":
        page.goto(f"{server}/search.html")
        restore = "(entries) => { Object.assign(localStorage, entries); }"
        page.evaluate(restore, DUMP["localStorage"])
    for edit, link in zip(done("code"), DUMP["links"], strict=True):
        page.goto(f"{server}/{edit['page'] if source == 'storage' else link['link']}")
        cell = page.locator(f'[data-cell="{edit["cell"]}"]')
        if source == "storage":
            expect(cell.locator(".run-status")).to_contain_text("another saved version")
            cell.locator(".run-edit").click()
        cell.get_by_role("button", name="Use this").click()
        expect(cell.locator(".run-notice")).to_have_count(0)  # the code is in the cell
        cell.locator(".run-go").click()

        status = cell.locator(".run-status")
        expect(status).to_contain_text("the model has changed", timeout=60_000)
        assert link["code"] in page.evaluate("savedWork.allCode().map((c) => c.mine)")
