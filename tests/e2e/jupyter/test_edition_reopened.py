"""A chapter on Binder that was run and saved, and a reader who comes back to it."""

import json
import os
import re
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest
from building import ROOT
from nbconvert import HTMLExporter

from locks_and_quorums.edition import write_edition
from locks_and_quorums.edition.code_cells import spoilers
from locks_and_quorums.grading import open_task
from locks_and_quorums.quiz.course import open_course

from ..binder import running_jupyterlab
from ..jupyterlab import PANEL, Reader, expect
from ..lessons import course

pytestmark = pytest.mark.weekly

CHAPTER = "distributed-locks"
TASK = open_task("build-a-redis-lock")
MARK = "<b>my own answer</b>"
COVERED, *_ = spoilers(course().pages[CHAPTER].cells)
# The kinds of output that a reader may add to a covered cell.
SECRETS = """
print("secret text")
display({"text/html": "<p>secret markup</p>"}, raw=True)
"secret value"
"""
SECRET = ".jp-OutputArea :text('secret'):visible"
NEEDS_A_KERNEL = ".jp-OutputArea :is(svg[data-scene], input, button):visible"


@pytest.fixture(scope="module")
def reader(browser, tmp_path_factory):
    """Solve the exercise, run the chapter, and save it under its name and another."""
    home = tmp_path_factory.mktemp("home")
    write_edition(ROOT, home / "book", binder=True, only=[CHAPTER])
    path = home / f"book/{CHAPTER}.ipynb"
    notebook = json.loads(path.read_bytes())
    path.with_stem("fresh").write_bytes(path.read_bytes())
    for cell in notebook["cells"]:
        if cell["id"] == COVERED:
            cell["source"] += SECRETS
        elif cell["source"].startswith("%%task"):
            cell["source"] = f"%%task {TASK.name}\n# {MARK}\n{TASK.solution}"
    path.write_text(json.dumps(notebook), "utf-8")
    env = {"HOME": home, "LANG": "C.UTF-8", "BINDER_REPO_URL": "ann/course"}
    env["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{os.defpath}"
    with (
        ExitStack() as running,
        browser.new_context(viewport={"width": 1280, "height": 1000}) as context,
    ):
        server = running.enter_context(running_jupyterlab({"cwd": home, "env": env}))
        context.set_default_timeout(90_000)
        reader = Reader(context.new_page(), server.url, home)
        reader.stop_server = running.close
        reader.page.on("dialog", lambda dialog: dialog.accept())
        reader.open(CHAPTER)
        reader.run_all()
        sweep = reader.cell("Explorer(")
        expect(sweep.get_by_role("slider").first).to_be_visible()
        expect(sweep.locator("img:visible")).to_have_count(1)
        reader.command("docmanager:save")
        # Any change voids Jupyter's signature, as uploading it to a new session does.
        notebook = json.loads(path.read_bytes())
        notebook["metadata"]["title"] = "Uploaded"
        path.with_stem("uploaded").write_text(json.dumps(notebook), "utf-8")
        reader.command("notebook:shutdown-kernel")
        reader.command("application:close")
        yield reader


# In the same window, which still has the styles of the first visit.
@pytest.mark.parametrize("name", [CHAPTER, "uploaded"])
def test_a_reopened_chapter_is_complete_and_gives_nothing_away(reader, name):
    reader.switch_to(name)
    is_trusted = name == CHAPTER
    shown = {
        ".opener()": "img",
        "Explorer(": "img",
        'show("': ":text('have your answer checked')",
        "%%task": ":text-is('Correct.')",
        COVERED: ":text('Skip and show')" if is_trusted else ":text('to make your')",
    }
    for source, selector in shown.items():
        cell = reader.cell(source)
        expect(cell.locator(f".jp-OutputArea {selector}:visible")).to_have_count(1)
        assert "widget" not in cell.locator(".jp-OutputArea").inner_text()
        reader.screenshot(f"{name}-{list(shown).index(source)}")
    assert (
        reader.page.evaluate(f"{PANEL}.content.activeCell.model.trusted") == is_trusted
    )
    expect(reader.notebook.locator(NEEDS_A_KERNEL)).to_have_count(0)
    assert "secret" in cell.locator(".jp-OutputArea").text_content()
    assert len(cell.locator(".jp-OutputArea").inner_text().strip().splitlines()) == 1
    expect(
        reader.notebook.locator("[class^=edition-explains] p:visible")
    ).to_have_count(0)
    expect(cell.locator(".jp-OutputArea img:visible")).to_have_count(0)

    if not is_trusted:  # it has no covers, so a prediction's answer is a closed fold
        fold = reader.cell('reveal("').locator(".jp-OutputArea details:visible")
        expect(fold).to_have_count(1)
        assert fold.inner_text().strip() == "Answer and explanation"
        fold.locator("summary").click()
        expect(fold.get_by_text("Answer:").first).to_be_visible()
    else:
        cell.get_by_text("Skip and show").click()
        expect(cell.locator(SECRET)).to_have_text(
            ["secret text", "secret markup", "'secret value'"]
        )


@pytest.fixture
def exported(reader, context):
    """Open the saved chapter as HTML, without the scripts that it loads from CDNs."""
    notebook = reader.screenshots / f"book/{CHAPTER}.ipynb"
    html, _ = HTMLExporter().from_filename(str(notebook))
    page = context.new_page()
    page.set_content(re.sub(r"<script\b.*?</script>", "", html, flags=re.S))
    return page


def test_an_exported_chapter_can_be_answered_and_has_one_chart(reader, exported):
    def outputs(source):
        cells = exported.locator(".jp-CodeCell", has_text=source)
        return cells.first.locator(".jp-OutputArea")

    question = next(each for each in shown_questions() if not each.is_bet)
    card = outputs(f'show("{question.id}")')
    expect(card.locator("li:visible")).to_have_count(len(question.options))
    card.screenshot(path=reader.screenshots / "exported-question.png")
    card.locator("summary:visible", has_text="Answer").click()
    expect(card.locator("li:visible", has_text=re.compile("^Correct"))).to_have_count(1)
    card.screenshot(path=reader.screenshots / "exported-answer.png")

    answer = outputs('reveal("').locator("summary:visible")
    expect(answer).to_have_count(0)
    exported.locator(":text('Skip and show'):visible").first.click()
    expect(answer).to_have_count(1)

    for cover in exported.locator(".edition-cover").all():
        cover.evaluate("(cover) => { cover.open = true }")
    expect(outputs("Explorer(").locator("img:visible")).to_have_count(1)
    outputs("Explorer(").screenshot(path=reader.screenshots / "exported-sweep.png")


def shown_questions():
    sources = "\n".join(cell["source"] for cell in course().pages[CHAPTER].cells)
    questions = map(open_course().find, re.findall(r'^show\("(\w+)"', sources, re.M))
    return [each for each in questions if each.type == "single"]


def test_a_viewer_without_jupyterlabs_markup_shows_one_chart(reader, page):
    notebook = json.loads((reader.screenshots / f"book/{CHAPTER}.ipynb").read_bytes())
    cell = next(c for c in notebook["cells"] if "Explorer(" in "".join(c["source"]))
    outputs = [each["data"].get("text/html", "") for each in cell["outputs"]]
    page.set_content("".join(map("".join, outputs)))

    expect(page.locator("img:visible")).to_have_count(1)


def test_a_new_session_offers_the_solution_and_exports_it_without_a_server(reader):
    reader.switch_to("fresh")
    reader.run_all()
    offer = reader.cell("%%task").locator("[data-passed-code]")
    offer.locator("summary").click()
    expect(offer.locator("pre")).to_contain_text(MARK)
    reader.screenshot("offer")

    button = reader.cell("edition-binder").get_by_role("button", name="Export")
    expect(button).to_be_visible()
    reader.screenshot("warning")
    reader.command("docmanager:save")  # or an autosave could fail, and say so
    reader.stop_server()
    # JupyterLab reports the lost connection when it next polls the server.
    reader.page.evaluate(
        "() => { jupyterapp.serviceManager.sessions.refreshRunning() }"
    )
    close = reader.page.get_by_role("dialog").get_by_role("button", name="Close")
    expect(close).to_be_visible()
    # Each later poll reports it again.
    reader.page.add_locator_handler(close, lambda: close.click(), no_wait_after=True)
    with reader.page.expect_download() as download:
        button.click()
    reader.screenshot("exported")

    records = json.loads(download.value.path().read_bytes())["records"]
    (exercise,) = (each["record"] for each in records if each["id"] == TASK.name)
    assert MARK in exercise["solution"]
