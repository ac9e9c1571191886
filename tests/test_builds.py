"""Further builds of the whole book: in another folder, and without some chapters."""

import json
import random
import re
import shutil

import pytest
import yaml
from building import ROOT, build
from manual import suppress_warnings_as_in_the_manual

from locks_and_quorums.quiz.render import READ_AGAIN

pytestmark = pytest.mark.weekly

PARTS = ("book", "locks_and_quorums", "_config.yml", "_toc.yml")
PARTS += ("LICENSE", "LICENSE-text")


def copy_of_the_book(folder):
    """Copy what a build reads into a new folder; return it."""
    folder.mkdir(parents=True)
    for name in PARTS:
        if (ROOT / name).is_dir():
            ignored = shutil.ignore_patterns("__pycache__")
            shutil.copytree(ROOT / name, folder / name, ignore=ignored)
        else:
            shutil.copy(ROOT / name, folder)
    (folder / "tools").mkdir()
    (folder / "tools" / "runpage").symlink_to(ROOT / "tools" / "runpage")
    return folder


def files_of(pages):
    """Return the bytes of each file of a built book, by its path."""
    return {
        path.relative_to(pages).as_posix(): path.read_bytes()
        for path in sorted(pages.rglob("*"))
        if path.is_file()
    }


def test_two_builds_in_two_folders_are_equal(site, tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONHASHSEED", "2")  # the other build was left to chance
    elsewhere = copy_of_the_book(tmp_path / "somewhere" / "else")
    one, two = files_of(site), files_of(build(elsewhere, elsewhere))

    assert ".buildinfo" in one
    assert set(one) == set(two)
    assert [name for name in one if one[name] != two[name]] == []


def links_from(page):
    """Return the pages that a page builds on, or that its questions lead to."""
    if not (path := ROOT / f"{page}.ipynb").exists():
        return set()
    notebook = json.loads(path.read_bytes())
    outputs = (each for cell in notebook["cells"] for each in cell.get("outputs", ()))
    html = "".join("".join(o.get("data", {}).get("text/html", "")) for o in outputs)
    names = [link["page"] for link in READ_AGAIN.finditer(html)]
    names += notebook["metadata"].get("course", {}).get("requires", [])
    return {f"book/{name}" for name in names} - {page}


def halves(chapters):
    """Split the chapters so that each one with a referrer has one in the other half."""
    links = {chapter: links_from(chapter) for chapter in chapters}
    referrers = {each: {r for r in chapters if each in links[r]} for each in chapters}
    assert sum(map(bool, referrers.values())) > 20
    choices = random.Random(0)
    for _ in range(1_000_000):
        first = {each for each in chapters if choices.random() < 0.5}
        if all(
            found - first if each in first else found & first
            for each, found in referrers.items()
            if found
        ):
            return first, set(chapters) - first
    pytest.fail("two builds no longer cover every removal")


@pytest.mark.parametrize("half", [0, 1])
def test_the_manuals_steps_remove_any_chapter(half, tmp_path):
    book = copy_of_the_book(tmp_path / "course")
    toc = yaml.safe_load((book / "_toc.yml").read_bytes())
    entries = [each["file"] for part in toc["parts"] for each in part["chapters"]]
    chapters = [each for each in entries if (book / f"{each}.ipynb").exists()]
    removed = halves(chapters)[half]
    for part in toc["parts"]:
        part["chapters"] = [c for c in part["chapters"] if c["file"] not in removed]
    toc["parts"] = [part for part in toc["parts"] if part["chapters"]]
    (book / "_toc.yml").write_text(yaml.safe_dump(toc))
    suppress_warnings_as_in_the_manual(book)

    site = build(book, book)

    for page in set(chapters) - removed:
        html = (site / f"{page}.html").read_text("utf-8")
        links = [link["page"] for link in READ_AGAIN.finditer(html)]
        builds_on = "".join(re.findall("Builds on .*?</p>", html))
        links += re.findall(r'href="(.*?)\.html', builds_on)
        assert not {f"book/{name}" for name in links} & removed, page
    assert not any((site / f"{page}.html").exists() for page in removed)
