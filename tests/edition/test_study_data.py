"""The study tools get the same data in a notebook as on the site."""

import json

import pytest
from bs4 import BeautifulSoup
from building import ROOT

from locks_and_quorums.edition.course import Course
from locks_and_quorums.edition.study import cheat_sheet, study_data

pytestmark = pytest.mark.slow


def test_chapters_titles_and_times_match_the_site(site):
    page = BeautifulSoup((site / "book/progress.html").read_bytes(), "html.parser")
    theirs, ours = json.loads(page.select_one("[data-study] script").text), study_data()
    assert ours["chapters"] == theirs["chapters"]
    assert ours["links"].keys() == theirs["links"].keys()
    taught = {each["page"] for each in ours["topics"]}
    assert [*filter(taught.__contains__, ours["pages"])] == [
        *filter(taught.__contains__, theirs["pages"])
    ]
    for name in taught:
        expected = theirs["pages"][name] | {"href": f"{name}.ipynb"}
        assert ours["pages"][name] == expected


def test_every_link_of_the_plan_and_the_cheat_sheet_has_a_target():
    data, pages = study_data(), Course(ROOT).pages
    assert set(data["links"].values()) <= {page.filename for page in pages.values()}
    links = [(each["page"], each["anchor"]) for each in data["topics"]]
    links += [(each["page"], each["anchor"]) for each in data["questions"]]
    sheet = BeautifulSoup(cheat_sheet()._html, "html.parser")
    assert len(sheet.select(".sc-usual")) == len(data["interviews"])
    links += [a["href"].split(".ipynb#") for a in sheet.select("[href*='#interview-']")]
    for page, anchor in links:
        if page != "index":  # its questions are only asked on the site
            cell = data["cells"][page][anchor]
            assert cell in {each["id"] for each in pages[page].cells}


def test_a_route_can_name_the_section_of_each_question_in_a_chapter():
    data = study_data()

    def heading(page, anchor):
        return data["headings"][page][data["cells"][page][anchor]]

    chapters = {each["page"] for each in data["chapters"]}
    questions = [each for each in data["questions"] if each["page"] in chapters]
    assert all(heading(each["page"], each["anchor"]) for each in questions)
    assert heading("quorums", "run-it-yourself") == "Run it yourself"
