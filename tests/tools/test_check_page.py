"""`make check` finds a page, its parts and its tests."""

import nbformat
import pytest
from authoring.check_page import find_page

pytestmark = [pytest.mark.slow, pytest.mark.portable]


@pytest.fixture
def book(tmp_path):
    sources = [
        "%load_ext locks_and_quorums.grading\n"
        "from locks_and_quorums.catalog import draw\n"
        "from locks_and_quorums.topics.race_conditions import simulation as race",
        "%%task find-the-rule\npass",
    ]
    cells = [nbformat.v4.new_code_cell(source) for source in sources]
    chapter = nbformat.v4.new_notebook(cells=cells, metadata={"course": {}})
    nbformat.write(chapter, tmp_path / "a-race.ipynb")
    return tmp_path


@pytest.mark.parametrize("name", ["a-race", "book/a-race", "book/a-race.ipynb"])
def test_a_page_is_found_with_its_parts(book, name):
    page = find_page(name, book)

    assert (page.simulations, page.exercises) == (["race-condition"], ["find-the-rule"])


def test_a_typo_gets_a_suggestion(book):
    with pytest.raises(ValueError, match="PAGE=a-race"):
        find_page("a-rice", book)


def test_an_ordinary_notebook_is_not_rewritten_as_a_chapter(book):
    nbformat.write(nbformat.v4.new_notebook(), book / "mine.ipynb")
    with pytest.raises(ValueError, match="pytest"):
        find_page("mine", book)


def test_a_broken_notebook_is_named(book):
    (book / "a-race.ipynb").write_text("{")
    with pytest.raises(ValueError, match=r"a-race\.ipynb"):
        find_page("a-race", book)


@pytest.mark.parametrize(
    ("test", "selected"),
    [
        ("book/a-race.ipynb::Cell 1", True),
        ("tests/topics/a/test_race_condition.py::test_goal", True),
        ("test_tasks.py::test_solution[find-the-rule-2]", True),
        ("test_pages.py::test_weight[Chromium-book/a-race]", True),
        ("test_pages.py::test_weight[a-racer]", False),
        ("test_search.py::test_finds_a_race", False),
    ],
)
def test_tests_are_selected_by_their_ids(book, test, selected):
    assert find_page("a-race", book).is_named_in(test) is selected
