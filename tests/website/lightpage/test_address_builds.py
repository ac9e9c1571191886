"""A small book with the course's settings, built with and without an address."""

import re
import subprocess
import sys
from urllib.parse import unquote, urlsplit

import building
import nbformat
import pytest
from bs4 import BeautifulSoup
from building import ROOT
from small_book import write_book

from locks_and_quorums.edition import write_edition

pytestmark = pytest.mark.weekly

ORIGIN = "https://bob:SECRET@github.com/bob/fork.git"


def build(tmp_path_factory, origin):
    folder = tmp_path_factory.mktemp("book")
    write_book(folder)
    for step in (["init", "-q"], ["remote", "add", "origin", origin]):
        subprocess.run(["git", *step], cwd=folder, check=True)
    return building.build(ROOT, folder, source=folder, repository="")


@pytest.fixture(scope="module")
def local(tmp_path_factory):
    return build(tmp_path_factory, "/srv/git/course")


@pytest.fixture(scope="module")
def forked(tmp_path_factory):
    return build(tmp_path_factory, ORIGIN)


def page(site, name):
    return BeautifulSoup((site / f"book/{name}.html").read_bytes(), "html.parser")


def download(site, name):
    return nbformat.read(site / f"_sources/book/{name}.ipynb", as_version=4).cells


def install_commands(cells, folder):
    """Return the command in the instructions, and the one in the setup's error."""
    command = [sys.executable, "-I", "-S", "-c", cells[2].source]
    error = subprocess.run(command, cwd=folder, capture_output=True, text=True).stderr
    texts = cells[1].source, error.splitlines()[-1]
    return [re.search(r'%pip install "(.*)"', text)[1] for text in texts]


@pytest.mark.parametrize("name", ["index", "a", "lab-b"])
def test_without_an_address_a_page_offers_make_lab(local, name):
    soup = page(local, name)

    assert [a for a in soup.select("a[href]") if ":" in a["href"]] == []
    assert "binder" not in str(soup).lower()
    assert not soup.select(".menu-launch-buttons, .menu-source-buttons")
    assert soup.select(".menu-download-buttons")
    assert "make lab" in soup.text
    assert "locks-and-quorums lab" in soup.text


def test_without_an_address_a_download_links_to_its_neighbors(local, tmp_path):
    cells = download(local, "a")
    text = "\n".join(cell.source for cell in cells)
    write_edition(local.parents[1], tmp_path)  # as `lab --write-only .` does

    targets = set(re.findall(r"\]\((.*?)\)", text))
    assert targets == {"lab-b.ipynb", "00-start-here.ipynb"}
    assert all((tmp_path / target).is_file() for target in targets)
    assert "lab --write-only ." in cells[1].source
    assert "://" not in text


def test_the_instructions_and_the_error_install_the_same(local, forked, tmp_path):
    from_clone = "/path/to/clone[lab]"
    from_fork = "locks-and-quorums[lab] @ git+https://github.com/bob/fork@main"

    assert install_commands(download(local, "a"), tmp_path) == [from_clone] * 2
    assert install_commands(download(forked, "a"), tmp_path) == [from_fork] * 2


@pytest.mark.parametrize("name", ["index", "a", "lab-b"])
def test_a_github_origin_gives_binder_and_repository_links(forked, name):
    soup = page(forked, name)

    assert soup.select("article a[href^='https://mybinder.org/v2/gh/bob/fork/main?']")
    assert soup.select(".menu-source-buttons a[href='https://github.com/bob/fork']")


def test_a_token_in_origin_is_in_no_file(forked):
    files = [path for path in forked.parent.rglob("*") if path.is_file()]

    assert files
    assert [path for path in files if b"SECRET" in path.read_bytes()] == []


@pytest.mark.parametrize(
    ("repository", "branch", "has_menu"),
    [
        ("https://gitlab.example.edu/you/course", "main", True),
        ("https://gitlab.com/uni/dept/course", "fall/2027", True),
        ("https://bitbucket.org/you/course", "main", True),
        ("https://codeberg.org/you/github-course", "v1.0+uni", False),
        ("https://git.example.edu:8443/course.git", "term#2", False),
    ],
)
def test_any_host_launches_and_installs_its_branch(
    tmp_path, repository, branch, has_menu
):
    write_book(tmp_path)
    site = building.build(ROOT, tmp_path, tmp_path, repository, branch)
    soup = page(site, "a")

    for place in (".menu-launch-buttons", "article"):
        url = urlsplit(soup.select_one(f"{place} a[href*=mybinder]")["href"])
        # BinderHub takes everything before the first slash as the repository.
        spec = url.path.removeprefix("/v2/git/").split("/", 1)
        assert list(map(unquote, spec)) == [repository, branch]
        assert re.fullmatch(r"urlpath=lab/tree/book/[\w-]+\.ipynb", url.query)
    assert bool(soup.select(".menu-source-buttons")) == has_menu
    for command in install_commands(download(site, "a"), tmp_path):
        source = command.partition("git+")[2].partition("#")[0]
        assert unquote(source) == f"{repository}@{branch}"
        assert source.endswith(branch.replace("#", "%23"))  # for older pips
