"""The workbench and the checklist in JupyterLab, on Binder's versions."""

import pytest

from locks_and_quorums.workbench import BRIEFS, PRESETS, latency

from .. import interviewing as mock
from ..accessibility import violations
from ..binder import running_binder
from ..designing import link, records
from ..jupyterlab import PANEL, Reader, expect

pytestmark = pytest.mark.weekly

WORKBENCH, CHECKLIST = "design-workbench", "design-checklist"
CELLS = f"{PANEL}.model.toJSON().cells.map((cell) => [cell.cell_type, cell.source])"


@pytest.fixture(scope="module")
def session(browser, tmp_path_factory):
    options = {"viewport": {"width": 1280, "height": 1000}, "reduced_motion": "reduce"}
    with running_binder() as binder, browser.new_context(**options) as context:
        context.set_default_timeout(90_000)
        reader = Reader(context.new_page(), binder.url, tmp_path_factory.mktemp("lab"))
        reader.open(CHECKLIST)
        reader.run_all()
        reader.switch_to(WORKBENCH)
        reader.run_all()
        yield reader


@pytest.fixture
def reader(session):
    session.page.evaluate("""() => {
      for (const key of Object.keys(localStorage))
        if (key.startsWith("locks-and-quorums:")) localStorage.removeItem(key);
      dispatchEvent(new Event("course:stored"));
    }""")
    return session


def show(reader, name):
    reader.switch_to(name)
    source = "Workbench()" if name == WORKBENCH else "Checklist()"
    return reader.cell(source).locator(".wb")


def press(root, name):
    root.get_by_role("button", name=name, exact=True).first.click()


def downloaded(root):
    with root.page.expect_download() as download:
        press(root, "Download Markdown")
    return download.value.path().read_text("utf-8")


def listeners(page):
    """Count the window's listeners of the kinds that the workbench adds."""
    devtools = page.context.new_cdp_session(page)
    window = devtools.send("Runtime.evaluate", {"expression": "window"})["result"]
    target = {"objectId": window["objectId"]}
    found = devtools.send("DOMDebugger.getEventListeners", target)["listeners"]
    devtools.detach()
    kinds = ("click", "mousedown", "storage", "course:stored", "course:design-linked")
    return sorted(each["type"] for each in found if each["type"] in kinds)


def test_the_tour_works_by_keyboard_without_triggering_shortcuts(reader):
    page, bench = reader.page, show(reader, WORKBENCH)
    cells = page.evaluate(CELLS)
    reader.screenshot("tour")
    watch = bench.locator("[data-invariant] button")
    watch.press("Enter")
    dialog = page.locator(".wb-dialog")
    expect(dialog.get_by_role("button", name="Next")).to_be_focused()
    for key in ("Enter", "d", "d", "Space"):
        page.keyboard.press(key)
    expect(dialog.locator("[data-node=Ann]")).to_contain_text("old address")
    reader.screenshot("watch")
    page.keyboard.press("Escape")
    expect(watch).to_be_focused()

    menu = bench.locator("select[name=read]")
    menu.press("ArrowDown")
    expect(menu).not_to_have_value("eventual")
    expect(menu).to_be_focused()
    menu.select_option("session")
    onward = bench.get_by_role("button", name="Next problem")
    onward.press("Enter")
    expect(bench).to_contain_text("Problem 2 of")
    for key in "ddam":
        page.keyboard.press(key)
    assert page.evaluate(CELLS) == cells
    assert list(records(page, "design")) == ["locks-and-quorums:v1:design:tour"]


def test_a_design_is_exported_and_becomes_a_checklist(reader):
    page, bench = reader.page, show(reader, WORKBENCH)
    press(bench, "Free play")
    press(bench, "Textbook design")
    (record,) = records(page, "design").values()
    assert f"#design={record['setup']}" == link(PRESETS["textbook"])
    expect(bench.get_by_role("button", name="Copy link")).to_have_count(0)
    press(bench, "Export as checklist")
    dialog = page.locator(".wb-dialog")
    exported = downloaded(dialog)
    reader.screenshot("export")
    dialog.get_by_role("link").click()
    reader.wait_for(CHECKLIST)
    expect(dialog).to_have_count(0)

    form = show(reader, CHECKLIST)
    form.locator("select").select_option("My workbench design")
    press(form, "Add")
    expect(form.locator(".wb-row")).to_have_count(7)
    expect(form.locator(":focus")).to_be_in_viewport()  # far below the form's old end
    assert downloaded(form) == exported


def test_typing_in_the_checklist_reaches_the_form(reader):
    page, form = reader.page, show(reader, CHECKLIST)
    cells = page.evaluate(CELLS)
    press(form, "Add an operation")
    page.keyboard.type("add <b>a</b> box")
    page.keyboard.press("Tab")
    page.keyboard.type("max 1")
    (row,) = records(page, "checklist").values()
    assert (row["operation"], row["invariant"]) == ("add <b>a</b> box", "max 1")
    assert page.evaluate(CELLS) == cells
    reader.screenshot("checklist")


def test_a_linked_design_leaves_the_address_and_the_saved_design_alone(reader):
    page = reader.page
    reader.switch_to(CHECKLIST)
    reader.cell("wb-design-strong").get_by_role("link", name="strong consist").click()
    reader.wait_for(WORKBENCH)
    bench = reader.notebook.locator(".wb")
    score = bench.locator("[data-score=latency]")
    expect(score).to_have_text(f"{latency(PRESETS['strong']):,} ms")
    expect(bench.get_by_role("button", name="Save as my design")).to_be_in_viewport()
    press(bench, "Textbook design")
    assert "design=" not in page.url
    assert records(page, "design") == {}
    press(bench, "Save as my design")
    assert len(records(page, "design")) == 1
    assert "ownDesign" not in (page.evaluate("history.state") or {})


def test_running_the_cell_again_resumes_and_leaves_nothing_behind(reader):
    page, bench = reader.page, show(reader, WORKBENCH)
    press(bench, "Briefs")
    bench.get_by_text("Show a solution").click()
    press(bench, "Use this design")
    before = listeners(page)
    for _ in range(2):
        bench.evaluate("(root) => { root.dataset.old = ''; }")
        reader.run("Workbench()")
        expect(page.locator("[data-workbench].wb:not([data-old])")).to_have_count(1)
    expect(page.locator("[data-workbench]")).to_have_count(1)
    expect(bench.locator(".wb-outcome")).to_contain_text(
        BRIEFS["open-cart"].explanation
    )
    assert listeners(page) == before


def test_a_narrow_dark_panel_fits_and_is_readable(reader):
    page = reader.page
    reader.command("apputils:change-theme", theme="JupyterLab Dark")
    expect(page.locator("body")).to_have_attribute("data-jp-theme-light", "false")
    expect(page.locator("#jupyterlab-splash")).to_have_count(0)
    page.set_viewport_size({"width": 800, "height": 1400})
    for name, button in [
        (CHECKLIST, "Add an operation"),
        (WORKBENCH, "Briefs"),
        (WORKBENCH, "Free play"),
    ]:
        root = show(reader, name)
        press(root, button)
        reader.screenshot(f"dark {button}")
        assert root.bounding_box()["width"] < 440
        assert root.evaluate("(root) => root.scrollWidth <= root.clientWidth")
        assert violations(page, f"#{reader.notebook.get_attribute('id')} .wb") == []


def test_a_mock_interview_is_answered_and_scored_with_its_answer_covered(reader):
    page = reader.page
    reader.switch_to(mock.NAME)
    reader.run_all()
    cell = reader.cell("mock_interview(")
    mock.control(cell, "timer").click()
    mock.fill_in(cell, "placing a bid")
    mock.unfold(cell, ".mock-scoring")
    cell.locator(".mock-meaning").scroll_into_view_if_needed()
    expect(cell.locator(".mock-prompt")).not_to_be_in_viewport()
    expect(cell.get_by_role("timer")).to_be_in_viewport()
    mock.save_score(cell)
    expect(cell.locator(".mock-own")).to_contain_text("placing a bid")
    assert [each["scored"] for each in records(page, "mock").values()] == [True]
    reader.screenshot("mock-interview")
    cell.locator(".mock-next a").first.click()
    expect(reader.cell("## Repair the usual answer")).to_be_in_viewport()
    answer = reader.cell("## Whiteboard answer")
    diagram = reader.notebook.locator("figure.sim-diagram:has(figcaption)").first
    expect(answer.locator(".jp-showHiddenCellsButton")).to_be_visible()
    expect(diagram).to_be_hidden()
    answer.locator(".jp-showHiddenCellsButton").click()
    expect(diagram).to_be_visible()

    points = reader.cell("mock_interview(").locator(".mock-point")
    points.filter(has_text="would survive a failover").locator("a").click()
    reader.wait_for("single-leader")
