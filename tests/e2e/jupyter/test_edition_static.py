"""A chapter in JupyterLab before it is run, while Jupyter doesn't trust it yet."""

import os
import sys
from io import BytesIO
from pathlib import Path

import pytest
from building import ROOT
from PIL import Image

from locks_and_quorums.edition import write_edition
from locks_and_quorums.edition.code_cells import spoilers
from locks_and_quorums.edition.course import Course

from ..binder import running_jupyterlab
from ..jupyterlab import PANEL, Reader, expect

pytestmark = pytest.mark.weekly

CHAPTER = "race-conditions"
CELLS = Course(ROOT).pages[CHAPTER].cells
COVERED = spoilers(CELLS)
RESULT = next(cell for cell in CELLS if cell["id"] in COVERED)
DIAGRAM = next(
    cell
    for cell in CELLS
    if 'class="sim-diagram"' in str(cell.get("outputs")) and cell["id"] not in COVERED
)


@pytest.fixture(scope="module")
def reader(browser, tmp_path_factory):
    home = tmp_path_factory.mktemp("home")
    write_edition(ROOT, home / "book", only=[CHAPTER])
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.defpath}"
    env = {"HOME": home, "PATH": path, "LANG": "C.UTF-8"}
    with (
        running_jupyterlab({"cwd": home, "env": env}) as server,
        browser.new_context(viewport={"width": 1280, "height": 1000}) as context,
    ):
        context.set_default_timeout(90_000)
        reader = Reader(context.new_page(), server.url, home)
        reader.page.on("dialog", lambda dialog: dialog.accept())
        reader.open(CHAPTER)
        yield reader


def brightness(image):
    picture = Image.open(BytesIO(image.screenshot())).convert("L")
    return picture.resize((1, 1), Image.Resampling.BOX).getpixel((0, 0))


@pytest.mark.parametrize("theme", ["Light", "Dark"])
def test_a_diagram_is_there_in_the_theme_before_anything_has_run(reader, theme):
    reader.command("apputils:change-theme", theme=f"JupyterLab {theme}")
    themed = reader.page.locator(f"body[data-jp-theme-name='JupyterLab {theme}']")
    themed.wait_for(state="attached")
    reader.wait_for(CHAPTER)
    reader.screenshot(f"top-{theme}")
    image = reader.cell(DIAGRAM["source"]).locator(".jp-OutputArea img").first

    assert not reader.page.evaluate(f"{PANEL}.content.activeCell.model.trusted")
    expect(image).to_be_visible()
    assert image.evaluate("image => image.decode().then(() => image.alt)")
    assert (brightness(image) > 128) == (theme == "Light")
    reader.screenshot(f"diagram-{theme}")


def test_the_interview_box_keeps_its_follow_ups_folded(reader):
    answer = reader.cell("interview(").locator(".jp-OutputArea details p").first
    expect(answer).to_be_attached()
    expect(answer).to_be_hidden()
    reader.screenshot("interview")


def test_a_partly_run_notebook_reopens_with_its_result_covered(reader):
    reader.cell(RESULT["source"])
    reader.screenshot("prediction")
    reader.command("notebook:run-all-above")
    reader.run(RESULT["source"])
    reader.wait_until_trusted()
    reader.command("docmanager:save")
    reader.command("notebook:shutdown-kernel")
    reader.open(CHAPTER)

    cell = reader.cell(RESULT["source"])
    result = cell.locator(".jp-OutputArea-child").last
    expect(cell.locator("[data-covers]")).to_be_visible()
    expect(result).to_be_hidden()
    reader.screenshot("reopened")
    cell.get_by_text("Skip and show").click()
    expect(result).to_be_visible()


def test_run_all_replaces_every_static_output(reader):
    reader.run_all()

    outputs = reader.cell(DIAGRAM["source"]).locator(".jp-OutputArea")
    expect(outputs.locator("svg[data-scene]").first).to_be_visible()
    expect(outputs.locator("img[src*=base64]:visible")).to_have_count(0)
    cells = reader.page.evaluate(f"{PANEL}.model.toJSON().cells")
    saved = [each for cell in cells for each in cell.get("outputs", [])]
    assert [each for each in saved if "edition" in each.get("metadata", {})] == []
    reader.screenshot("after-run")
