"""What a press on Run loads, and what a page loads before it."""

import gzip
import hashlib
import io
import json
import math
import re
import zipfile

import pytest
from building import NEEDS_RUNNER, ROOT

from locks_and_quorums.website.runpage import bundle

pytestmark = [pytest.mark.slow, NEEDS_RUNNER]

RUN = ROOT / "locks_and_quorums" / "website" / "runpage"


@pytest.fixture(scope="module")
def loaded(site):
    """The files of the runner in the built site: name -> bytes."""
    (folder,) = (site / "_static" / "run").iterdir()
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def test_the_pages_tell_the_same_size(loaded):
    (told,) = re.findall(rb"Starting Python \((\d+) MB", loaded["runner.js"])
    sent = sum(map(bundle.size_as_sent, loaded.values()))
    without_editor = sent - bundle.size_as_sent(loaded["editor.js"])
    texts = [path.read_text("utf-8") for path in (ROOT / "book").glob("*.md")]
    on_pages = re.findall(r"(\d+) MB, loaded once", "".join(texts))

    assert int(told) == math.ceil(without_editor / 1e6)
    assert on_pages == [told.decode()]


def test_the_core_is_packed_already_since_a_server_may_not(loaded):
    wasm = (bundle.PACKAGES / "pyodide" / "pyodide.asm.wasm").read_bytes()

    assert gzip.decompress(loaded["pyodide.asm.wasm.bin"]) == wasm


def test_the_library_is_whole_and_what_a_start_imports_is_compiled(loaded):
    packed = gzip.decompress(loaded["python_stdlib.zip.bin"])
    names = zipfile.ZipFile(io.BytesIO(packed)).namelist()
    source = zipfile.ZipFile(bundle.PACKAGES / "pyodide" / "python_stdlib.zip")
    compiled = {name for name in names if name.endswith(".pyc")}

    assert [name.replace(".pyc", ".py") for name in names] == source.namelist()
    assert {"typing.pyc", "asyncio/tasks.pyc", "statistics.pyc"} < compiled


def test_only_pages_with_cells_to_run_load_it(site):
    for page in ("index", "lab-a-lock-in-redis", "glossary"):
        assert "run.js" not in (site / "book" / f"{page}.html").read_text("utf-8")
    assert "run.js" in (site / "book" / "race-conditions.html").read_text("utf-8")


def test_a_page_asks_for_its_script_by_content(site):
    # The script names the folder of its build: an old one would lead to files that are
    # no longer there.
    page = (site / "book" / "race-conditions.html").read_text("utf-8")
    script = (site / "_static" / "run.js").read_bytes()

    assert f'run.js?v={hashlib.sha256(script).hexdigest()[:8]}"' in page


def test_the_files_are_named_by_what_they_are_made_of(site, monkeypatch, tmp_path):
    (folder,) = (site / "_static" / "run").iterdir()
    assert folder.name == bundle.name_of_build()
    monkeypatch.setattr(bundle, "course", lambda: {"locks_and_quorums/__init__.py": ""})

    assert folder.name != bundle.name_of_build()


@pytest.mark.portable
def test_the_name_covers_the_scripts_that_are_imported_from_elsewhere():
    imported = {
        (bundle.SCRIPTS / path).resolve()
        for script in bundle.SCRIPTS.glob("*.js")
        for path in re.findall(r'from "(\.\./.*?)"', script.read_text("utf-8"))
    }

    assert imported == {path.resolve() for path in bundle.SHARED_SCRIPTS}


def test_nothing_of_this_machine_is_in_the_files(loaded):
    for name, content in loaded.items():
        assert str(ROOT).encode() not in content, name


@pytest.mark.portable
def test_every_package_is_pinned_with_its_integrity():
    folder = ROOT / "tools" / "runpage"
    wanted = json.loads((folder / "package.json").read_text())["dependencies"]
    packages = json.loads((folder / "package-lock.json").read_text())["packages"]

    assert packages[""]["dependencies"] == wanted
    assert all(version[0].isdigit() for version in wanted.values())
    assert all("integrity" in each for path, each in packages.items() if path)


@pytest.mark.portable
def test_a_script_with_a_fault_is_named(monkeypatch, tmp_path):
    (tmp_path / "runner.js").write_text("const = 1")
    monkeypatch.setattr(bundle, "SCRIPTS", tmp_path)

    with pytest.raises(RuntimeError, match=r"runner\.js: .*ERROR"):
        bundle.bundled("runner.js")
