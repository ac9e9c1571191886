"""Edits of cells that are kept, linked to and reset; and runs where something lacks."""

import json
import re
import subprocess
import sys
from zipfile import ZipFile

import pytest
from building import NEEDS_RUNNER
from playwright.sync_api import expect

from locks_and_quorums.website.serving import serve

from ..accessibility import violations_in_both_modes
from ..cells import ASKED, COUNT, DRAWN, PAGE, TASK, Cells, offering
from ..conftest import pasted
from ..offline import CONTROLLED, KEPT, wait_for_promised
from ..reader import reading
from ..sample_site import NAME

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

CODES = "[...document.querySelectorAll('[data-run] .cell_input pre')]"
SOURCES = f"return {CODES}.map((code) => code.textContent)"
PYTHON = "return performance.getEntriesByType('resource').map((each) => each.name)"
# A snapshot of the right build that holds nonsense.
SPOIL = """async () => {
  const script = document.querySelector("script[src*='run.js']").src;
  const text = await (await fetch(script)).text();
  const folder = text.match(/run\\/\\w+\\//)[0];
  const kept = await caches.open("locks-and-quorums-python:/");
  await kept.put(new URL(`${folder}snapshot`, script).href, new Response("nonsense"));
}"""
# Tells how large the snapshots were that workers were started with.
HEAR = """window.started = [];
const post = Worker.prototype.postMessage;
Worker.prototype.postMessage = function (data, ...rest) {
  if (data.start) started.push(data.start.snapshot?.byteLength ?? 0);
  return post.call(this, data, ...rest);
};"""
# What the browser has kept, read from its caches to the last byte.
BYTES = """async () => {
  let bytes = 0;
  for (const name of await caches.keys())
    for (const kept of await (await caches.open(name)).matchAll())
      bytes += (await kept.blob()).size;
  return bytes;
}"""
EMPTY = "async () => (await caches.keys()).length === 0"
UNREGISTERED = "async () => !(await navigator.serviceWorker.getRegistrations()).length"
RECORD = """(number) => {
  window.told = [];
  const cell = document.querySelectorAll("[data-run]")[number];
  const status = cell.querySelector(".run-status");
  const note = () => told.push(status.textContent);
  new MutationObserver(note).observe(status, { childList: true });
}"""
LONG_LINE = "print('x' * 200)"
WRONG = "%%task find-the-rule\ndef broken(shop):\n    return False"
ENDLESS = WRONG.replace("False", "sum(range(10**12))")
COVERED = """[...document.querySelectorAll("[data-run]")]
  .findIndex((cell) => cell.querySelector("[class*=sc-waits-]"))"""
KEY = "locks-and-quorums:edits:book/when-is-it-a-race.html"  # as in release f022be3


@pytest.fixture
def reader(engine, sample_site):
    with reading(engine, sample_site) as reader:
        yield reader


@pytest.fixture
def cells(reader):
    """Open the sample chapter; give its cells."""
    reader.has_size(1280, 800)
    reader.open(PAGE)
    return Cells(reader)


@pytest.mark.elsewhere
def test_the_page_shows_the_stored_code_and_loads_nothing_of_python(cells, sample_site):
    sources = [text.removesuffix("\n") for text in cells.reader.run(SOURCES)]
    notebook = sample_site / "_sources" / PAGE.replace(".html", ".ipynb")
    stored = json.loads(notebook.read_text("utf-8"))["cells"]

    assert len(sources) > TASK
    assert set(sources) <= {"".join(cell["source"]) for cell in stored}
    assert [name for name in cells.reader.run(PYTHON) if "/run/" in name] == []


@pytest.mark.elsewhere
def test_a_link_shows_its_code_and_runs_nothing(reader):
    reader.open(PAGE)
    link = offering(Cells(reader).identity(COUNT), "print('<script>alert(1)</script>')")
    reader.open(PAGE.replace("sample", "index"))
    reader.open(PAGE + link)
    cells = Cells(reader)
    reader.wait("the offer", lambda: reader.count(".run-notice button"))

    assert reader.text(".run-notice pre") == "print('<script>alert(1)</script>')"
    assert cells.yours(COUNT) == ""
    assert [name for name in reader.run(PYTHON) if "pyodide" in name] == []
    reader.click(".run-notice button", "Dismiss")
    assert reader.count(".run-notice") == 0


@pytest.mark.elsewhere
@pytest.mark.parametrize("hash", ["", "x", "e30", "A" * 40_000])
def test_a_damaged_link_changes_nothing_and_is_told(reader, hash):
    reader.open(f"{PAGE}#edit={hash}")

    reader.wait("the notice", lambda: reader.count("[data-notice=link]"))
    assert "damaged" in reader.text("[data-notice=link]")
    assert reader.run("""
      const notice = document.querySelector("[data-notice=link]");
      const { top, bottom } = notice.getBoundingClientRect();
      return top >= 0 && bottom <= innerHeight""")


@pytest.mark.parametrize("number", [COUNT, TASK])
def test_a_link_keeps_the_draft_that_it_replaces(cells, number):
    cells.take(number, "# mine")
    cells.take(number, "# a stranger's")
    cells.take(number, "# a friend's")
    cells.reader.reload()
    cells.edit(number)

    assert cells.holds(number) == "# a friend's"
    assert cells.reader.text(".run-notice pre") == "# mine"


def test_an_edit_is_kept_over_a_visit_and_reset(cells):
    cells.take(COUNT, "print('mine')")
    cells.reader.open(PAGE.replace("sample", "index"))
    cells.reader.open(PAGE)
    cells.wait(COUNT, "Your edits are restored")
    cells.edit(COUNT)
    assert cells.holds(COUNT) == "print('mine')"
    cells.reset()
    assert "BUYERS" in cells.holds(COUNT)
    cells.reader.reload()

    assert cells.said(COUNT) == ""


def test_the_code_that_runs_is_shown_and_the_books_is_one_press_away(cells):
    cells.take(COUNT, "print('mine')")
    cells.take(DRAWN, "print('in a fold')")
    cells.reader.open(PAGE.replace("sample", "index"))
    cells.reader.open(PAGE)
    code = "[data-run] pre"
    assert cells.reader.text(".run-own span") == "Your code:"
    assert cells.reader.text(".run-own pre") == "print('mine')"
    assert cells.reader.run("return !!document.querySelector('.run-own .copybtn')")
    cells.reader.wait("the fold", lambda: cells.reader.count(code, "in a fold"))
    assert cells.reader.count(code, "BUYERS = (") == 0
    assert [name for name in cells.reader.run(PYTHON) if "/run/" in name] == []
    cells.reader.click(".run-own button", "Show original code")
    assert cells.reader.count(code, "BUYERS = (") == 1
    assert cells.reader.count(code, "print('mine')") == 0
    cells.reader.click(".run-own button", "Show my code")
    assert cells.reader.count(code, "print('mine')") == 1

    assert cells.run(COUNT).startswith("Done")
    assert cells.yours(COUNT).startswith("mine")
    cells.discard(COUNT, "Discard my code in this cell")
    kept, said = answer(cells, COUNT)  # no editor is open that could undo it
    assert len(kept) == 2
    assert "This discards your code in this cell." in said
    assert cells.reader.count(code, "BUYERS = (") == 1
    assert cells.reader.count(code, "print('mine')") == 0


ELSEWHERE = "locks-and-quorums:v1:code:book/distributed-locks#cell"
KEPT_KEYS = "return Object.keys(localStorage).filter((key) => key.includes(':code:'))"


@pytest.fixture
def edited(cells):
    """The page with two cells edited, and one in another chapter."""
    elsewhere = json.dumps(
        {"page": "book/distributed-locks", "book": "0", "mine": "1", "older": []}
    )
    cells.reader.run("localStorage.setItem(...arguments)", ELSEWHERE, elsewhere)
    for number in (COUNT, DRAWN):
        cells.take(number, "print('mine')")
    return cells


def answer(cells, number):
    """Say yes to the question that stands under More: too early, and then in time."""
    cells.discard(number, "Yes, discard it")
    kept = cells.reader.run(KEPT_KEYS)
    said = cells.reader.run(ASKED, number)
    elapsed = "return performance.now()"
    began = cells.reader.run(elapsed)
    cells.reader.wait("a pause", lambda: cells.reader.run(elapsed) - began > 1000)
    cells.discard(number, "Yes, discard it")
    return kept, said


@pytest.mark.elsewhere
def test_code_is_discarded_by_a_button_that_says_whose_and_how_much(edited):
    assert edited.more(COUNT) == [
        "Discard my code in this cell",
        "Discard my code on this page (2 cells)",
        "Discard my code in the whole course (3 cells)",
    ]
    edited.press(0, ".run-edit")  # nothing of it is the reader's
    edited.reader.wait("the editor", lambda: edited.reader.count(".cm-content") == 3)
    assert len(edited.more(0)) == 2
    edited.discard(COUNT, "Discard my code in this cell")

    told = "Your code in this cell was discarded, and the original is restored."
    assert edited.said(COUNT) == told
    assert edited.more(COUNT) == [
        "Discard my code on this page (1 cell)",
        "Discard my code in the whole course (2 cells)",
    ]
    assert edited.more(DRAWN)[0] == "Discard my code in this cell"


@pytest.mark.elsewhere
def test_code_of_a_page_is_discarded_after_a_question(edited):
    edited.discard(COUNT, "Discard my code on this page (2 cells)")
    kept, said = answer(edited, COUNT)

    assert len(kept) == 3, "a second press at once is no answer"
    told = "This discards your code on this page (2 cells). Press again to confirm."
    assert told in said
    assert edited.reader.run(KEPT_KEYS) == [ELSEWHERE]
    assert edited.said(COUNT) == (
        "Your code on this page (2 cells) was discarded, and the original is restored."
    )
    assert edited.said(DRAWN) == "This is the original code."
    assert edited.more(DRAWN) == ["Discard my code in the whole course (1 cell)"]


@pytest.mark.elsewhere
def test_code_of_the_course_is_discarded_after_a_question(edited):
    edited.discard(COUNT, "Discard my code in the whole course (3 cells)")
    kept, _ = answer(edited, COUNT)

    assert len(kept) == 3, "a second press at once is no answer"
    assert edited.reader.run(KEPT_KEYS) == []
    assert edited.more(COUNT) == []


@pytest.mark.elsewhere
def test_a_question_that_is_left_is_called_off(edited):
    edited.discard(COUNT, "Discard my code on this page (2 cells)")
    edited.reader.run("document.activeElement.blur()")

    assert edited.more(COUNT)[1] == "Discard my code on this page (2 cells)"
    assert "Press again" not in edited.reader.run(ASKED, COUNT)
    assert len(edited.reader.run(KEPT_KEYS)) == 3


SECOND_CLICK = """const button = document.querySelectorAll(".run-more button")[0];
button.dispatchEvent(new MouseEvent("click", { detail: 2, bubbles: true }));"""


@pytest.mark.elsewhere
def test_the_second_press_of_a_double_click_presses_nothing_else(edited):
    offered = edited.more(COUNT)
    edited.reader.run(SECOND_CLICK)

    assert edited.more(COUNT) == offered


@pytest.mark.elsewhere
def test_an_edit_of_an_older_page_is_shown_beside_the_new_text(cells):
    old = {"page": NAME, "book": "print('older')", "mine": "print('mine')", "older": []}
    key = f"locks-and-quorums:v1:code:{cells.identity(COUNT)}"
    keep = "localStorage.setItem(arguments[0], arguments[1])"
    cells.reader.run(keep, key, json.dumps(old))
    cells.reader.reload()
    cells.wait(COUNT, "You have another saved version")
    for _ in range(2):  # nothing is lost before the reader has decided
        cells.edit(COUNT)
        assert cells.reader.text(".run-notice pre") == "print('mine')"
        assert "BUYERS" in cells.holds(COUNT)
        cells.reader.reload()
    cells.edit(COUNT)
    cells.reader.click(".run-notice button", "Use this version")

    assert cells.holds(COUNT) == "print('mine')"


@pytest.mark.elsewhere
@pytest.mark.parametrize("kept", ["{", "[]", '{"1": 5}', '{"x": {}}', "null"])
def test_damaged_edits_are_harmless(cells, kept):
    cells.reader.run("localStorage.setItem(arguments[0], arguments[1])", KEY, kept)
    cells.reader.reload()
    cells.edit(COUNT)

    assert "BUYERS" in cells.holds(COUNT)


def test_two_tabs_lose_nothing(open_context, samples):
    context = open_context()
    one, two = context.new_page(), context.new_page()
    for page in (one, two):
        page.goto(f"{samples}/{PAGE}")
    for page, number in ((one, 0), (two, 1)):
        cell = cell_of(page, number)
        cell.locator(".run-edit").click()
        cell.locator(".cm-content").press_sequentially("#")

    for page, number in ((one, 1), (two, 0)):
        cell_of(page, number).locator(".run-own pre", has_text="#").wait_for()
    assert one.evaluate("savedWork.allCode().length") == 2


def cell_of(page, number):
    """Return a cell with its code unfolded, so that its buttons are visible."""
    cell = page.locator("[data-run]").nth(number)
    cell.locator("details.hide").evaluate_all("all => all.forEach(e => e.open = true)")
    return cell


def says(cell, text):
    """Wait until a cell says something; Python may have to start first."""
    cell.locator(".run-status").filter(has_text=text).wait_for(timeout=60_000)


def test_a_promise_of_something_false_is_waited_for_in_vain(page):
    with pytest.raises(TimeoutError):
        wait_for_promised(page, "async () => false", deadline=0.01)


def first_run(page, address):
    """Open the page, run its count of schedules to the end; give the cell."""
    page.goto(f"{address}/{PAGE}")
    cell = cell_of(page, COUNT)
    cell.locator(".run-go").click()
    says(cell, "Done. The output matches the original")
    return cell


@pytest.mark.weekly
def test_a_slow_network_is_told_of(page, samples):
    held = []
    page.route("**/python_stdlib.zip.bin", lambda route: held.append(route))
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, COUNT)
    cell.locator(".run-go").click()
    says(cell, re.compile(r"Starting Python \(8 MB, .*\): [1-9]\d?%"))
    page.evaluate(RECORD, COUNT)
    for route in held:
        route.continue_()
    says(cell, "Done. The output matches the original")
    started = [words for words in page.evaluate("told") if "Starting" in words]

    assert started[-1] == "Starting Python…"
    assert all(words.endswith("%") for words in started[:-1])


@pytest.mark.weekly
def test_a_later_visit_starts_from_what_the_browser_has_kept(open_context, samples):
    context = open_context()
    context.add_init_script(HEAR)
    for is_later in (False, True):
        page = context.new_page()
        first_run(page, samples)
        (snapshot,) = page.evaluate("started")
        assert (snapshot > 0) == is_later
        wait_for_promised(page, KEPT)


@pytest.mark.weekly
def test_a_damaged_snapshot_costs_no_second_press(open_context, samples):
    context = open_context()
    context.add_init_script(HEAR)
    page = context.new_page()
    page.goto(f"{samples}/{PAGE}")
    page.evaluate(SPOIL)
    cell = cell_of(page, COUNT)
    cell.locator(".run-go").click()
    says(cell, "Done. The output matches the original")

    assert page.evaluate("started") == [len("nonsense"), 0]


@pytest.mark.weekly
def test_once_started_it_starts_again_without_a_network(open_context, sample_site):
    context = open_context()
    page = context.new_page()
    with serve(sample_site) as address:
        cell = first_run(page, address)
        page.wait_for_function(CONTROLLED)
        cell.locator(".run-edit").click()
        cell.locator(".cm-content").fill("while True: pass")
        cell.locator(".run-go").click()
        says(cell, "Running")
    cell.locator(".run-go").click()
    says(cell, "Stopped")
    cell.locator(".cm-content").fill("print(6 * 7)")
    cell.locator(".run-go").click()

    says(cell, "Done.")
    assert cell.locator(".run-text").inner_text().startswith("42")


def test_what_is_kept_can_be_removed(open_context, samples):
    page = open_context().new_page()
    cell = first_run(page, samples)
    page.wait_for_function(CONTROLLED)
    wait_for_promised(page, KEPT)
    kept = page.evaluate(BYTES) / 1e6
    size = f"({kept:.0f}|{kept - 0.1:.0f})"  # the runner leaves itself out
    cell.locator(".run-more summary").click()
    told = re.compile(rf"^Remove the offline copy .*\({size} MB\)")
    cell.get_by_role("button", name=told).click()

    wait_for_promised(page, EMPTY)
    wait_for_promised(page, UNREGISTERED)


@pytest.mark.usefixtures("context")
def test_what_is_kept_and_cannot_be_counted_has_no_number(page, samples):
    page.goto(f"{samples}/{PAGE}")
    page.evaluate(SPOIL)
    cell = cell_of(page, COUNT)
    cell.locator(".run-edit").click()
    cell.locator(".run-more summary").click()
    forget = cell.get_by_role("button", name="Remove the offline copy")

    assert "MB" not in forget.inner_text()


def test_a_file_opened_as_such_says_what_to_do(page, sample_site):
    page.goto(f"{sample_site.as_uri()}/{PAGE}")
    cell = cell_of(page, COUNT)
    cell.locator(".run-go").click()

    says(cell, "python -m http.server")


def test_missing_files_are_told_in_one_line(page, samples):
    page.route("**/_static/run/**/runner.js", lambda route: route.abort())
    page.goto(f"{samples}/{PAGE}")
    cell = page.locator("[data-run]").nth(COUNT)
    cell.locator(".run-go").click()
    told = cell.locator(".run-status").filter(has_text="could not be loaded")
    told.wait_for(timeout=5000)
    page.context.complaints.clear()  # the browser's own word on the file


@pytest.mark.weekly
def test_a_covered_cell_shows_its_result_once_the_reader_runs_it(page, samples):
    page.goto(f"{samples}/{PAGE}")
    page.locator(".ch-further").evaluate_all("all => all.forEach(e => e.open = true)")
    cell = page.locator("[data-run]").nth(page.evaluate(COVERED))

    page.goto(page.url + offering(cell.get_attribute("data-cell"), "print(1)"))
    cell.get_by_role("button", name="Use this code").click()
    says(cell, "Edited")
    result = cell.locator("[class*=sc-waits-]")
    assert not result.is_visible()

    cell.locator(".run-go").click()
    cell.locator(".run-yours").wait_for(timeout=120_000)
    assert cell.locator(".sc-cover").count() == 0


FOCUS_IS = """(editor) => editor === document.activeElement ? "in"
  : editor.compareDocumentPosition(document.activeElement)
    & Node.DOCUMENT_POSITION_PRECEDING ? "before" : "after"
"""
KEYS = "Tab indents. Escape, then Tab, leaves the editor. Ctrl+Enter runs the cell."


@pytest.mark.weekly
def test_an_editor_with_the_focus_says_how_to_leave_it(page, samples):
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, COUNT)
    cell.locator(".run-edit").click()
    line = cell.locator(".run-keys")
    line.wait_for()
    described = cell.locator(".cm-content").get_attribute("aria-describedby")

    assert line.inner_text() == KEYS
    assert line.get_attribute("id") == described
    page.keyboard.press("Control+Home")
    page.keyboard.press("Tab")
    assert cell.locator(".cm-line").first.inner_text().startswith("    from types")
    page.keyboard.press("Escape")
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.textContent") == "Run"
    assert not line.is_visible()
    cell.locator(".cm-content").focus()
    page.keyboard.press("Control+Enter")
    says(cell, "Failed with an error")


def test_escape_and_then_tab_leaves_an_editor_after_any_pause(context, samples):
    page = context.new_page()
    page.clock.install()
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, COUNT)
    cell.locator(".run-edit").click()
    editor = cell.locator(".cm-content")
    editor.press("ArrowDown")
    code = editor.inner_text()

    page.keyboard.press("Escape")
    page.clock.fast_forward("10:00")
    page.keyboard.press("Tab")

    assert (editor.evaluate(FOCUS_IS), editor.inner_text()) == ("after", code)


@pytest.mark.parametrize("selects", ["End", "Shift+End"])
def test_the_keyboard_passes_an_editor_in_both_directions(page, samples, selects):
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, 0)
    cell.locator(".run-edit").click()
    editor = cell.locator(".cm-content")
    editor.wait_for()
    for key in ("ArrowDown", selects, "Escape", "Shift+Tab"):
        page.keyboard.press(key)
    assert editor.evaluate(FOCUS_IS) == "before"

    for key, places in (("Tab", ["in", "after"]), ("Shift+Tab", ["in", "before"])):
        for place in places:
            page.keyboard.press(key)
            assert editor.evaluate(FOCUS_IS) == place
    assert page.evaluate("savedWork.allCode()") == []

    editor.click()
    page.keyboard.press("Tab")
    says(cell, "Edited.")


def test_edit_shows_the_cursor_of_a_long_cell(page, samples):
    page.set_viewport_size({"width": 1280, "height": 300})
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, COUNT)
    cell.locator(".run-edit").evaluate("e => e.scrollIntoView({ block: 'center' })")
    cell.locator(".run-edit").click()

    expect(cell.locator(".cm-line").first).to_be_in_viewport(ratio=0.9)


def edited_cell(page, samples):
    """Edit a cell, and open its More."""
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, COUNT)
    cell.locator(".run-edit").click()
    cell.locator(".cm-content").fill("print('mine')")
    cell.locator(".run-more summary").click()
    return cell


def test_a_line_can_be_added_to_pasted_code_with_tabs(open_context, samples):
    page = open_context(permissions=["clipboard-write"]).new_page()
    editor = edited_cell(page, samples).locator(".cm-content")
    editor.focus()
    page.evaluate("navigator.clipboard.writeText('if True:\\n\\tx = \"a\\tb\"')")

    for key in "Control+a", "Control+v", "Enter", "x":
        editor.press(key)

    lines = editor.locator(".cm-line").all_text_contents()
    assert lines == ["if True:", '    x = "a\tb"', "    x"]


def test_a_link_to_an_edit_is_copied_and_the_page_stays_as_it_is(open_context, samples):
    context = open_context(permissions=["clipboard-write"])
    page = context.new_page()
    cell = edited_cell(page, samples)
    cell.get_by_role("button", name="Copy a link").click()
    says(cell, "Link copied.")
    link = pasted(context)
    assert page.url == f"{samples}/{PAGE}"
    assert page.locator(".run-notice").count() == 0

    reader = open_context().new_page()
    reader.goto(link)
    assert reader.locator(".run-notice pre").inner_text() == "print('mine')"
    reader.get_by_role("button", name="Use this code").click()
    says(cell_of(reader, COUNT), "Edited.")
    reader.wait_for_url(f"{samples}/{PAGE}")
    page.goto(link)
    says(cell_of(page, COUNT), "This cell already has the code from the link.")
    assert page.locator(".run-notice").count() == 0


@pytest.mark.usefixtures("context")
def test_where_nothing_may_be_copied_the_link_can_be_selected(page, samples):
    page.add_init_script("delete Navigator.prototype.clipboard")
    cell = edited_cell(page, samples)
    cell.get_by_role("button", name="Copy a link").click()
    field = cell.get_by_label("Copy this link:")

    assert field.input_value().startswith(f"{samples}/{PAGE}#edit=")
    selected = "e => e === document.activeElement && e.selectionEnd === e.value.length"
    assert field.evaluate(selected)
    assert page.url == f"{samples}/{PAGE}"


def test_code_that_is_too_long_for_a_link_is_told(page, samples):
    cell = edited_cell(page, samples)
    cell.locator(".cm-content").fill(f"'{'x' * 30_000}'")
    cell.get_by_role("button", name="Copy a link").click()

    says(cell, "This code is too long for a link.")


@pytest.mark.weekly
def test_what_the_book_has_is_as_large_as_the_output(worked_on):
    size = "e => [e, e.parentElement].map((each) => getComputedStyle(each).fontSize)"
    one, other = cell_of(worked_on, COUNT).locator(".run-text small").evaluate(size)

    assert one == other


ON_A_PHONE = {
    "viewport": {"width": 360, "height": 740},
    "has_touch": True,
    "is_mobile": True,
}
INDENTED = """def tell(name):
    if name:
        print(f"{name} has bought the last one, and nobody else can", 1 / 0)
tell("Ann")"""


def assert_large(cell, *targets):
    """Check that a finger finds them."""
    for target in targets:
        assert cell.locator(target).bounding_box()["height"] >= 44, target


@pytest.mark.weekly
def test_on_a_phone_the_editor_wraps_and_numbers_its_lines(open_page, samples):
    page = open_page(**ON_A_PHONE)
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, COUNT)
    assert_large(cell, ".run-go", ".run-edit")
    cell.locator(".run-edit").tap()
    cell.locator(".cm-content").fill(INDENTED)
    assert_large(cell, ".run-more summary")
    assert not cell.locator(".run-keys").is_visible(), "a phone has no such keys"
    cell.locator(".run-go").tap()
    says(cell, "Failed with an error")
    heights = cell.locator(".cm-line").evaluate_all(
        "all => all.map(e => e.offsetHeight)"
    )
    size = "e => parseFloat(getComputedStyle(e).fontSize)"

    assert cell.locator(".cm-content").evaluate(size) >= 16, "or an iPhone zooms in"
    assert heights[2] > heights[0], "the long line wraps"
    assert cell.locator(".cm-scroller").evaluate("e => e.scrollWidth <= e.clientWidth")
    assert page.evaluate("document.scrollingElement.scrollWidth") == 360
    numbers = cell.locator(
        ".cm-lineNumbers .cm-gutterElement:visible"
    ).all_inner_texts()
    assert numbers == ["1", "2", "3", "4"]
    told = cell.locator(".run-error").text_content().split("\n")
    assert told[1] == f"line 3:  {INDENTED.splitlines()[2]}"
    one, two = cell.locator(".run-line").evaluate_all(
        "all => all.map(e => e.offsetHeight)"
    )
    assert one == two, "a line of code is not wrapped in a traceback"


@pytest.mark.weekly
def test_hints_stay_when_a_later_attempt_is_stopped(page, samples):
    page.goto(f"{samples}/{PAGE}")
    cell = cell_of(page, TASK)
    cell.locator(".run-edit").click()
    hint = cell.get_by_text("Hint 1 of 2")
    for code, said in ((WRONG, "Attempt 1."), (ENDLESS, "Stopped")):
        cell.locator(".cm-content").fill(code)
        cell.locator(".run-go").click()
        if code == ENDLESS:
            says(cell, "Running")
            cell.locator(".run-go").click()
        says(cell, said)

        assert hint.is_visible()
        if code == WRONG:
            parts = cell.locator(".ex-task:visible > *")
            names = parts.evaluate_all("all => all.map((e) => e.localName)")
            assert names[:3] == ["p", "details", "details"], "hints come first"
            assert names[3:5] == ["figure", "details"], "the solution comes last"


@pytest.fixture(scope="module")
def worked_on(tabs, samples):
    """The page after three cells were edited and run: with output, error, verdict."""
    with tabs.opened(f"{samples}/{PAGE}") as page:
        work_on(page)
        yield page


def work_on(page):
    """Edit and run three cells, and open what is under their More."""
    for number, code in ((COUNT, LONG_LINE), (DRAWN, "1 / 0"), (TASK, WRONG)):
        cell = cell_of(page, number)
        cell.locator(".run-edit").click()
        cell.locator(".cm-content").fill(code)
        cell.locator(".run-go").click()
        says(cell, re.compile("^(Done|Failed|Attempt)"))
        cell.locator(".run-more summary").click()


def test_axe_finds_nothing_where_cells_were_run_and_edited(worked_on):
    worked_on.set_viewport_size({"width": 1280, "height": 800})

    assert violations_in_both_modes(worked_on, "[data-run]") == []


def test_on_a_phone_all_of_it_fits(worked_on):
    worked_on.set_viewport_size({"width": 320, "height": 640})

    assert worked_on.evaluate("document.scrollingElement.scrollWidth") <= 320
    sizes = worked_on.evaluate(
        "[...document.querySelectorAll('.run-bar button')].filter(b => b.offsetWidth)"
        ".map(b => b.getBoundingClientRect().height)"
    )
    assert min(sizes) >= 24


@pytest.mark.weekly
@pytest.mark.usefixtures("context")
def test_below_a_path_it_runs(page, sample_site, tmp_path):
    (tmp_path / "mybook").symlink_to(sample_site)
    with serve(tmp_path) as address:
        first_run(page, f"{address}/mybook")


@pytest.mark.weekly
@pytest.mark.usefixtures("context")
def test_the_archive_runs_with_pythons_own_server(page, site, tmp_path):
    with ZipFile(site / "locks-and-quorums.zip") as archive:
        archive.extractall(tmp_path)
    server = subprocess.Popen(
        [sys.executable, "-u", "-m", "http.server", "0", "--bind", "127.0.0.1"],
        cwd=tmp_path / "locks-and-quorums",
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
    )
    try:
        port = re.search(r"port (\d+)", server.stdout.readline())[1]
        page.goto(f"http://127.0.0.1:{port}/")
        page.wait_for_url("**/book/index.html")
        page.locator("[data-start]").click()
        cell = page.locator("[data-run]:has(.run-go:visible)").first
        cell.locator(".run-go").click()
        says(cell, "Done. The output matches the original")
    finally:
        server.terminate()
        server.communicate()
