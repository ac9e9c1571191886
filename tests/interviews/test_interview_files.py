"""A mock interview's file is checked, and its page gives nothing away."""

import json

import pytest
import yaml
from bs4 import BeautifulSoup
from building import ROOT

from locks_and_quorums.edition.course import Course
from locks_and_quorums.edition.notebooks import build_notebook
from locks_and_quorums.interviews import mock_interview
from locks_and_quorums.interviews.render import render
from locks_and_quorums.interviews.source import read_interview
from locks_and_quorums.layout import BOOK, PACKAGE
from locks_and_quorums.quiz.source.links import Book
from locks_and_quorums.website.lightpage.sections import sections_of
from locks_and_quorums.website.previews import real_output

pytestmark = pytest.mark.slow

FILES = sorted(PACKAGE.glob("topics/*/interview.yml"))
PAGES = [path.parent.name.replace("_", "-") for path in FILES]


def changed(folder, change):
    data = yaml.safe_load(FILES[0].read_text("utf-8"))
    change(data)
    (folder / "mine").mkdir()
    (folder / "mine" / "interview.yml").write_text(yaml.safe_dump(data), "utf-8")
    return read_interview("mine", folder)


@pytest.mark.parametrize("page", PAGES)
def test_the_page_stores_todays_interview(page):
    cells = json.loads((ROOT / "book" / f"{page}.ipynb").read_bytes())["cells"]
    stored = "".join(cells[2]["outputs"][0]["data"]["text/html"])
    assert real_output(stored) == mock_interview(page)._repr_html_()


@pytest.mark.parametrize("page", PAGES)
def test_only_the_prompt_is_in_view(page):
    interview = read_interview(page)
    html = BeautifulSoup(render(interview), "html.parser")
    assert len(html.select("[data-follow-up]")) == 3
    for level in ("mid", "senior"):
        assert html.select(f".mock-scoring [data-level={level}] a")
    ((*_, searched, _),) = sections_of(f"<section><h1>Title</h1>{html}</section>")
    assert searched == f"The interviewer says {interview.prompt}"
    for covered in html.select("details:not([open]) > :not(summary)"):
        covered.extract()
    assert not html.select("input, a, details details, [data-follow-up] p")


@pytest.mark.parametrize(
    ("change", "error"),
    [
        (lambda data: data.pop("prompt"), "needs a `prompt`"),
        (lambda data: data.update(repair=["a"]), "the name of an exercise"),
        (lambda data: data.update(clarifying="none"), "needs a list `clarifying`"),
        (lambda data: data["follow_ups"][1].pop("id"), "entry 2 of `follow_ups`"),
        (lambda data: data["clarifying"][0].update(answer=5), "needs text"),
        (lambda data: data["clarifying"][1].pop("id"), "needs an id for `matters`"),
        (lambda data: data["nudges"][0].pop("say"), "entry 1 of `nudges`"),
        (lambda data: data["key_points"].append(data["key_points"][0]), "unique"),
        (lambda data: data["key_points"][0].update(id='"><b'), "look like"),
        (lambda data: data["key_points"][0].update(level="staff"), "`mid` or"),
        (lambda data: data["key_points"][0].update(teaches="raft#x"), "no section"),
    ],
)
def test_a_mistake_is_reported_with_its_file(tmp_path, change, error):
    with pytest.raises(ValueError, match=rf"mine.interview\.yml: .*{error}"):
        changed(tmp_path, change)


def test_a_file_in_the_released_format_still_renders(tmp_path):
    def as_released(data):
        del data["nudges"], data["repair"]
        for entry in data["clarifying"]:
            del entry["id"]
            entry.pop("matters", None)
        for entry in data["follow_ups"]:
            del entry["nudge"]

    html = BeautifulSoup(render(changed(tmp_path, as_released)), "html.parser")
    assert html.select(".mock-clarifying > details")
    assert not html.select(".mock-nudges, .mock-matters, [data-asks]")


@pytest.mark.parametrize("page", PAGES)
def test_scoring_leads_to_the_repair_the_exercise_and_then_the_answer(page):
    html = BeautifulSoup(render(read_interview(page)), "html.parser")
    targets = [link["href"].split("#")[1] for link in html.select(".mock-next a")]
    assert len(targets) == 3
    assert [each for each in Book(BOOK).anchors(page) if each in targets] == targets


@pytest.mark.parametrize(
    ("page", "in_the_first_release"),
    [("design-auction", 9), ("design-job-scheduler", 10), ("design-ride-matching", 9)],
)
def test_a_new_key_point_has_a_since(page, in_the_first_release):
    """Without one, it would count as missed in every score that lacks `outOf`."""
    points = read_interview(page).key_points

    assert sum("since" not in point for point in points) == in_the_first_release


@pytest.mark.parametrize("page", PAGES)
def test_the_plan_is_sent_to_the_pages_own_repair_and_answer(page):
    interview = read_interview(page)
    cells = json.loads((BOOK / f"{page}.ipynb").read_bytes())["cells"]
    starts = ["".join(cell["source"]).partition("\n")[0] for cell in cells]
    assert f"%%task {interview.repair}" in starts
    taught = {
        each["id"]: each["teaches"].split("#")[0] for each in interview.key_points
    }
    estimate = "estimate" if "estimate" in taught else "size-for-peak"
    for id in ("drawn-request", "drawn-recovery", "api", "schema", estimate):
        assert taught[id] == page


def test_an_unknown_page_names_the_missing_file():
    with pytest.raises(ValueError, match=r"topics/design_nothing/interview\.yml"):
        mock_interview("design-nothing")


def test_an_authors_markup_stays_text(tmp_path):
    interview = changed(tmp_path, lambda data: data.update(prompt="<img src=x> {page}"))
    html = BeautifulSoup(render(interview), "html.parser")
    assert html.select_one(".mock-prompt .wb-title").text == "<img src=x> {page}"


@pytest.mark.parametrize("page", PAGES)
def test_the_site_covers_the_whiteboard_answer(site, page):
    text = (site / "book" / f"{page}.html").read_text("utf-8")
    html = BeautifulSoup(text, "html.parser")
    answer = html.select_one("#whiteboard-answer > details[data-answer]:not([open])")
    assert answer.select("figure.sim-diagram")
    assert not answer.select(".sc-model:not([open])")
    parts = {section["id"] for section in answer.select("section[id]")}
    contents = {link["href"][1:] for link in html.select(".toc-entry > a")}
    searched = {section[0] for section in sections_of(str(html.article))}
    assert "whiteboard-answer" in contents
    assert len(parts) >= 6
    assert parts & (contents | searched) == set()


def test_jupyter_collapses_each_answer_under_a_bare_heading():
    course = Course(ROOT)
    for page in PAGES:
        cells = build_notebook(course, course.pages[page])["cells"]
        collapsed = [
            cell["source"]
            for cell in cells
            if cell["metadata"].get("jp-MarkdownHeadingCollapsed")
        ]
        assert collapsed == [
            "## Repair the usual answer",
            "## Write the hard operation",
            "## Whiteboard answer",
        ]
