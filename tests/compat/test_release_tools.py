"""The release recorder works, and the checks notice each kind of break."""

import json
import subprocess
import sys

import pytest
from building import ROOT
from releases import links
from releases.records import published, read_code

pytestmark = pytest.mark.slow


def test_a_broken_link_says_what_to_add(tmp_path):
    (tmp_path / "a.html").write_text('<a id="x" href="b.html#old" data-moved></a>')
    (tmp_path / "b.html").write_text('<article><section id="renamed">')

    advice = links.advice(tmp_path, ["a.html#x", "c.html"])

    assert "book/redirects/b.yml:\nold: " in advice
    assert "renamed" in advice
    assert "book/redirects/c.yml:\n_page: " in advice
    assert links.advice(tmp_path, ["b.html#renamed"]) == ""


def test_a_redirect_loop_is_a_broken_link(tmp_path):
    (tmp_path / "a.html").write_text('<a id="x" href="a.html#x" data-moved></a>')

    assert links.dead_end(tmp_path, "a.html#x") == "a.html#x"


def test_a_release_is_recorded_once(tmp_path):
    (tmp_path / "book").mkdir()
    (tmp_path / "book/index.html").write_text('<article><section id="start">')
    (tmp_path / "published.txt").write_text("question gone-since\n")
    (tmp_path / "models.json").write_text("{}")
    earlier = {"find-the-rule": {"starters": ["earlier"], "solutions": []}}
    (tmp_path / "exercises.json").write_text(json.dumps(earlier))
    command = [sys.executable, ROOT / "tools/record_release.py", "v9"]
    command += ["--site", tmp_path, "--output", tmp_path]

    subprocess.run(command, check=True)
    again = subprocess.run(command, capture_output=True, text=True)

    assert published("url", tmp_path) == ["book/index.html", "book/index.html#start"]
    questions = published("question", tmp_path)
    assert {"A1", "gone-since"} <= set(questions)
    assert "Z1" not in questions  # the template is a draft
    assert "lease-expiry" in published("simulation", tmp_path)
    starters = read_code("exercises", tmp_path)["find-the-rule"]["starters"]
    assert (starters[0], len(starters)) == ("earlier", 2)
    assert "class Replica" in read_code("models", tmp_path)["quorums"]["v9"][0]
    assert again.returncode == 2
    assert "already recorded" in again.stderr
