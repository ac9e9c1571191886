"""What a reader's notebook shows before it is run."""

import re
from base64 import b64decode
from xml.etree import ElementTree

import pytest
from bs4 import BeautifulSoup
from building import ROOT

from locks_and_quorums.edition import write_edition
from locks_and_quorums.edition.code_cells import spoilers
from locks_and_quorums.edition.course import Course
from locks_and_quorums.edition.notebooks import build_notebook
from locks_and_quorums.edition.static_outputs import static_copy, static_outputs
from locks_and_quorums.edition.writing import serialize
from locks_and_quorums.figures.knobs import Slider, knobs
from locks_and_quorums.quiz.course import open_course
from locks_and_quorums.quiz.render import render

pytestmark = pytest.mark.slow


def html_of(outputs):
    return "".join(
        "".join(each.get("data", {}).get("text/html", "")) for each in outputs
    )


def static(html, is_lab=False, is_covered=False):
    data = {"text/html": html, "text/plain": ""}
    output = {"output_type": "display_data", "data": data, "metadata": {}}
    cell = {"metadata": {}, "outputs": [output]}
    return html_of(static_outputs(cell, is_lab, is_covered))


@pytest.fixture(scope="module")
def cells():
    """List each code cell's source form, its outputs here, and if it is covered."""
    course, found = Course(ROOT), []
    for page in (each for each in course.included if not each.is_ordinary):
        written = {each["id"]: each for each in build_notebook(course, page)["cells"]}
        covered = spoilers(page.cells)
        found += [
            (cell, written[cell["id"]]["outputs"], cell["id"] in covered)
            for cell in page.cells
            if cell.get("outputs") and cell["id"] in written
        ]
    return found


def test_every_diagram_is_an_image_with_its_words_and_styles(cells):
    count = 0
    for cell, outputs, is_covered in cells:
        stored = html_of(cell["outputs"])
        is_diagram = re.match(
            r'<figure class="sim-diagram"|<div class="sim-panels"', stored
        )
        if is_covered or not is_diagram:
            continue
        drawings = BeautifulSoup(stored, "html.parser").select("svg[data-scene]")
        images = BeautifulSoup(html_of(outputs), "html.parser").select("[src*=base64]")
        for drawing, image in zip(drawings, images, strict=True):
            svg = ElementTree.fromstring(b64decode(image["src"].partition(",")[2]))
            style, body = svg
            assert "".join(body.itertext()).split() == drawing.get_text().split()
            assert image["alt"] == drawing["aria-label"]
            for name in re.findall(r"var\((--sim-[\w-]+)\)", style.text):
                assert f"{name}:" in style.text or name == "--sim-tone"
            count += 1
    assert count > 100


def test_nothing_depends_on_what_an_untrusted_notebook_loses(cells):
    for cell, outputs, _ in cells:
        html = BeautifulSoup(html_of(outputs), "html.parser")
        assert not html.select("svg, style, script, form, input, button"), cell["id"]
        hooks = [n for tag in html.find_all() for n in tag.attrs if "data-" in n]
        assert hooks == [], cell["id"]


def test_no_result_answer_or_solution_is_given_away(cells):
    covered = set()
    for _, outputs, is_covered in cells:
        if is_covered:
            page = BeautifulSoup(html_of(outputs), "html.parser")
            for fold in page.select("details:not([open])"):
                fold.replace_with(fold.summary)
            covered.add((words(page), len(page.select("img"))))
    assert len(covered) == 2, "the same note, or the same closed fold"
    for cell, outputs, _ in cells:
        if cell["source"].startswith("%%task"):
            assert outputs == []


def words(element):
    return " ".join(element.get_text().split())


def test_every_question_keeps_its_options_and_a_closed_answer():
    course = open_course()
    for question in course.questions.values():
        html = render(question, course, live=True)
        form = BeautifulSoup(html, "html.parser")
        for picture in form.select("svg, select"):
            picture.clear()
        copy = BeautifulSoup(static_copy(html), "html.parser")
        assert not copy.select("svg, form, input, select, template, [open]")
        folds = [words(each.extract()) for each in copy.select("details")]

        assert folds == [words(each) for each in form.select("details")]
        assert bool(form.select(".sc-answer")) != question.is_bet
        for asked in form.select(".sc-name, .sc-code, legend, label > span"):
            assert words(asked) in words(copy), question.id
        options = form.select("label:not(.sc-number, .sc-range)")
        assert [*map(words, copy.select("ul > li"))] == [*map(words, options)]
        assert len(copy.select("img")) == len(form.select("fieldset svg"))
        for image in copy.select("img"):
            svg = ElementTree.fromstring(b64decode(image["src"].partition(",")[2]))
            assert image["alt"] == svg.get("aria-label")


def test_every_question_and_answer_is_there_before_a_run_even_in_a_lab(cells):
    found = set()
    for cell, outputs, _ in cells:
        if kind := re.search(r"data-(question|reveal)=", html_of(cell["outputs"])):
            found.add(kind[1])
            stored = BeautifulSoup(html_of(cell["outputs"]), "html.parser")
            copy = BeautifulSoup(html_of(outputs), "html.parser")
            assert words(stored.select_one("legend, summary")) in words(copy)
            for link in copy.select("a:not([href^=http])"):
                assert ".ipynb#cell-id=" in link["href"]
    assert found == {"question", "reveal"}


def test_every_simulation_keeps_its_account_of_what_happens(cells):
    count = 0
    for cell, outputs, is_covered in cells:
        stored = BeautifulSoup(html_of(cell["outputs"]), "html.parser")
        steps = stored.select(":is([data-play], [data-live]) details li")
        if steps and outputs and not is_covered:
            copy = BeautifulSoup(html_of(outputs), "html.parser")
            kept = copy.select("details:not([open]) li")
            assert [*map(words, kept)] == [*map(words, steps)]
            count += 1
    assert count > 30


def test_a_verdicts_replay_shows_its_last_scene():
    svg = '<svg data-scene viewBox="0 0 9 9"><text>{}</text></svg>'
    scenes = svg.format("A") + svg.format("Z")
    replay = f'<figure data-play="x" aria-label="Goal">{scenes}</figure>'

    def scene(html):
        image = BeautifulSoup(static_copy(html), "html.parser").img
        return b64decode(image["src"].partition(",")[2]).decode()

    assert ">A<" in scene(replay)
    assert ">Z<" in scene(f'<section class="ex-task" data-task="x">{replay}</section>')


def test_a_preview_shows_its_initial_result():
    preview = knobs(lambda n: f"got {n}", n=Slider([1, 2, 3], initial=2))

    assert re.findall(r"got \d", static(preview._repr_html_())) == ["got 2"]


def test_a_table_is_kept_except_in_a_lab():
    table = "<table><tr><td>3</td></tr></table>"

    assert table in static(table)
    assert static(table, is_lab=True) == ""


def test_an_unedited_notebook_without_outputs_is_still_replaced(tmp_path):
    course = Course(ROOT)
    earlier = build_notebook(course, course.pages["quorums"])
    for cell in earlier["cells"]:
        cell.get("outputs", []).clear()
    earlier["cells"][0]["source"] += "\n\nAn earlier release's text."
    path = tmp_path / "quorums.ipynb"
    path.write_text(serialize(earlier), "utf-8")

    assert write_edition(ROOT, tmp_path, only=["quorums"]).kept == []
    assert "image/svg+xml;base64" in path.read_text("utf-8")


def test_a_copy_sees_past_the_price_wrapper_of_any_release():
    html = '<section data-question="a"><p>$1</p></section>'

    for classes in "mathjax_ignore", "mathjax_ignore tex2jax_ignore":
        assert static_copy(f'<div class="{classes}">{html}</div>') == static_copy(html)
