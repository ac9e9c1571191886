"""The site and its zip carry the licenses of everything they redistribute."""

import json
from zipfile import ZipFile

import pytest
from bs4 import BeautifulSoup
from building import NEEDS_RUNNER, ROOT
from fontTools.ttLib import TTFont

from locks_and_quorums.website.notices import NOTICES
from locks_and_quorums.website.notices.components import npm_components


@pytest.mark.slow
@NEEDS_RUNNER
def test_every_shipped_package_in_the_lock_file_has_its_notice(site):
    project = ROOT / "tools" / "runpage"
    packages = json.loads((project / "package-lock.json").read_text())["packages"]
    notices = (site / NOTICES).read_text("utf-8")
    for path, package in packages.items():
        name = path.removeprefix("node_modules/")
        if name.partition("/")[0] not in ("", "esbuild", "@esbuild", "@types", "ws"):
            assert f"\n{name} {package['version']}\n" in notices
            for file in (project / path).glob("LICENSE*"):
                assert file.read_text("utf-8").strip() in notices
    for title in ("PYTHON SOFTWARE FOUNDATION LICENSE", "SIL OPEN FONT LICENSE"):
        assert title in notices


def test_a_package_without_a_license_is_an_error(tmp_path):
    (tmp_path / "node_modules" / "mystery").mkdir(parents=True)
    lock = {"packages": {"node_modules/mystery": {"version": "1.0.0"}}}
    (tmp_path / "package-lock.json").write_text(json.dumps(lock))

    with pytest.raises(FileNotFoundError, match="mystery"):
        list(npm_components(tmp_path))


@pytest.mark.slow
def test_the_footer_leads_to_license_files_that_are_in_the_zip(site):
    chapter = (site / "book" / "race-conditions.html").read_text("utf-8")
    page = (site / "book" / "licenses.html").read_text("utf-8")

    assert BeautifulSoup(chapter, "html.parser").select("footer [href='licenses.html']")
    with ZipFile(site / "locks-and-quorums.zip") as archive:
        for name in (NOTICES, "LICENSE.txt", "LICENSE-text.txt"):
            assert f"../{name}" in page
            assert archive.read(f"locks-and-quorums/{name}")


@pytest.mark.slow
@pytest.mark.parametrize("font", ["fa-solid-900", "fa-brands-400"])
def test_a_subset_font_keeps_its_copyright_and_drops_the_reserved_name(site, font):
    names = TTFont(site / "_static" / f"{font}.woff2")["name"].names

    assert {name.nameID for name in names if "Awesome" in name.toUnicode()} == {0}
    assert "Awesome" not in (site / "_static" / "book.css").read_text("utf-8")
