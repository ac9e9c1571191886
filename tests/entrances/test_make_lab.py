"""`make lab` installs all that its notebooks need, and nothing else has to."""

import pytest

from .newcomer import Jupyter, newcomer

pytestmark = pytest.mark.slow

CHAPTER, LAB = "distributed-locks.ipynb", "lab-selling-the-last-item.ipynb"
RUNNING = r"http://(127\.0\.0\.1:\d+)/lab\S*\?token=(\w+)\s"


@pytest.fixture(scope="module")
def jupyter():
    with newcomer() as ann, ann.start("make", "lab", until=RUNNING) as running:
        yield Jupyter(*running.groups())


@pytest.mark.parametrize("name", [CHAPTER, LAB])
def test_a_notebook_runs_to_its_last_cell(jupyter, name):
    assert jupyter.run_all(name) > 5


@pytest.mark.weekly
@pytest.mark.parametrize("part", range(4))  # all at once would look like a hung test
def test_every_other_notebook_without_servers_runs(jupyter, part):
    files = sorted(each["name"] for each in jupyter.call("GET", "contents")["content"])
    names = [each for each in files if each.endswith(".ipynb") and each != CHAPTER]
    names = [each for each in names if not each.startswith("lab-")][part::4]

    assert sum(map(jupyter.run_all, names)) > len(names) > 10
