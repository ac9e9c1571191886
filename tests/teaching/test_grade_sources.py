"""`grade` finds an answer wherever it is, and believes only what it reruns."""

import csv
import os
import re
import shlex
import subprocess
import sys
import tempfile

import pytest
import yaml
from building import ROOT
from handing_in import (
    CHAPTER,
    RIGHT,
    STARTER,
    TASK,
    WRONG,
    grade,
    notebook,
    progress,
    write,
    zipped,
)
from releases.records import read_code

pytestmark = pytest.mark.slow

PASS = {"attempts": [{"passed": True}]}
SAVED = ROOT / "tests/compat/saved_work"


def solved(code):
    return ("exercise", TASK.name, PASS | {"solution": code})


def edited(code, *older):
    versions = [{"book": STARTER, "mine": each} for each in older]
    record = {"book": STARTER, "mine": code, "older": versions}
    return ("code", f"exercise:{TASK.name}", record)


def test_code_is_regraded_wherever_it_was_saved(tmp_path, monkeypatch):
    displaced = dict(zip(("kind", "id", "record"), solved(RIGHT), strict=True))
    odd = [("exercise", TASK.name, None), ("conflict", "c", []), ("code", 1, PASS)]
    files = {
        "both/a.ipynb": notebook(RIGHT),
        "both/progress.json": progress(solved(RIGHT.strip())),
        "claims/progress.json": progress(("exercise", TASK.name, PASS)),
        "conflict/progress.json": progress(("conflict", "c", displaced), *odd),
        "cut/progress.json": progress(solved(RIGHT))[:-9],
        "draft/export (1).json.txt": progress(edited(STARTER, RIGHT)),
        "forged/progress.json": progress(solved(WRONG)),
        "markdown/a.ipynb": notebook(RIGHT, kind="markdown"),
        "prose/a.ipynb": notebook(f"The answer is:\n\n{RIGHT}", kind="markdown"),
        f"unsaved/{CHAPTER}": notebook(STARTER),
        "unsaved/progress.json": progress(solved(RIGHT)),
        "zipped.zip": zipped({f"course/{CHAPTER}": notebook(RIGHT)}),
        "zipped-badly.zip": b"PK",
    }
    write(tmp_path, {"all.zip": zipped(files), "tmp/.keep": b""})
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "tmp"))

    rows = {row["student"]: row for row in grade(tmp_path / "all.zip")}

    assert {name: (row["status"], row["notebook"]) for name, row in rows.items()} == {
        "both": ("passed", "a.ipynb"),
        "claims": ("missing", ""),
        "conflict": ("passed", "progress.json"),
        "cut": ("damaged", "progress.json"),
        "draft": ("passed", "export (1).json.txt"),
        "forged": ("failed", "progress.json"),
        "markdown": ("passed", "a.ipynb"),
        "prose": ("missing", ""),
        "unsaved": ("passed", "progress.json"),
        "zipped": ("passed", f"zipped.zip/course/{CHAPTER}"),
        "zipped-badly": ("damaged", "zipped-badly.zip"),
    }
    assert rows["both"]["notes"] == ""
    assert "Markdown" in rows["markdown"]["notes"]
    assert all("records a pass" in rows[each]["notes"] for each in ("claims", "forged"))
    assert os.listdir(tmp_path / "tmp") == [".keep"]


def test_drafts_do_not_crowd_out_the_code_that_passed(tmp_path):
    # These are too long to be run, which keeps the test quick.
    drafts = [f"{WRONG} # {n} {'x' * 100_000}" for n in range(12)]
    saved = progress(edited(*drafts[6:]), solved(RIGHT))
    write(tmp_path, {"ann/a.ipynb": notebook(*drafts[:6]), "ann/progress.json": saved})

    assert [row["status"] for row in grade(tmp_path)] == ["passed"]


def test_an_earlier_starter_is_no_attempt_and_hides_no_work(tmp_path):
    name = "buy-with-credit"
    released = read_code("exercises")[name]
    starter = f"%%task {name}\n{released['starters'][0]}"
    draft = starter.replace("DEDUCT, product", "DEDUCT, item")
    solution = f"%%task {name}\n{released['solutions'][-1]}"
    files = {f"{who}/a.ipynb": notebook(starter) for who in ("ann", "bob", "cal")}
    for who, code in {"bob": draft, "cal": solution}.items():
        saved = {"book": starter, "mine": code, "older": []}
        files[f"{who}/progress.json"] = progress(("code", f"exercise:{name}", saved))
    write(tmp_path, files)

    ann, bob, cal = grade(tmp_path)

    assert ann["status"] == "not attempted"
    assert (bob["status"], bob["notebook"]) == ("failed", "progress.json")
    assert "NameError" in bob["message"]
    assert (cal["status"], "versions" in cal["notes"]) == ("passed", False)


def test_released_progress_files_are_graded(tmp_path):
    names = ["notebook-progress-fa9621c1", "progress-86741edd"]
    write(tmp_path, {f"{n}/a.json": (SAVED / f"{n}.json").read_bytes() for n in names})

    rows = [row for row in grade(tmp_path) if row["status"] != "missing"]

    assert {(row["student"], row["exercise"]): row["status"] for row in rows} == {
        (names[0], "find-the-rule"): "passed",
        (names[1], "limit-the-api"): "failed",
        (names[1], "limit-the-guesses"): "passed",
    }


def test_the_container_recipe_writes_a_clean_file(tmp_path):
    """repo2docker's entry point merges standard error into standard output."""
    guide = (ROOT / "docs/teaching.md").read_text("utf-8").replace("\\\n", "")
    docker, command = re.search(r"docker run(.*)locks-and-quorums(.*)", guide).groups()
    for host, mount in re.findall(r'-v "\$PWD/(\w+):(/\w+)', docker):
        (tmp_path / host).mkdir()
        command = command.replace(f" {mount}", f" {host}")
    assert " /" not in command  # it uses only what is mounted
    write(tmp_path, {f"class/{name}/a.ipynb": notebook(STARTER) for name in "ab"})

    python = shlex.join([sys.executable, "-m", "locks_and_quorums"])
    env = os.environ | {"PYTHONPATH": str(ROOT)}
    subprocess.run(
        f"{python}{command} 2>&1", shell=True, cwd=tmp_path, env=env, check=True
    )

    lines = (tmp_path / "results/grades.csv").read_text("utf-8-sig").splitlines()
    assert [row[0] for row in csv.reader(lines)] == ["student", "a", "b"]


def test_the_helm_values_start_students_on_their_volume():
    values = yaml.safe_load((ROOT / "hub/values.yaml").read_text("utf-8"))
    guide = (ROOT / "docs/teaching.md").read_text("utf-8")
    home = f"/home/{re.search(r'--user-name ([a-z]+)', guide)[1]}"

    spawner = values["hub"]["config"]["KubeSpawner"]
    assert spawner["working_dir"] == spawner["notebook_dir"] == home


def graded_with_tied_times(folder, answers):
    files = {f"ann/{name}.ipynb": notebook(code) for name, code in answers.items()}
    write(folder, files)
    for name in files:
        os.utime(folder / name, (1e9, 1e9))
    (row,) = grade(folder)
    return row


@pytest.mark.parametrize(
    ("drafts", "last"),
    [
        ("2026-11-0{}-work", "2026-11-09-work"),
        ("work_v{}", "work_v10"),
        ("work-Copy{}", "work"),
        ("work ({})", "work"),
        ("work ({})", "work (9)"),
    ],
)
def test_the_last_attempt_counts_when_the_times_tie(tmp_path, drafts, last):
    answers = {drafts.format(n): f"{WRONG}\ndraft = {n}" for n in range(2, 7)}

    row = graded_with_tied_times(tmp_path, answers | {last: RIGHT})

    assert (row["status"], row["notebook"]) == ("passed", f"{last}.ipynb")
    assert f"wasn't graded is in {drafts.format(2)}.ipynb" in row["notes"]


def test_merged_downloads_say_which_file_was_late(tmp_path):
    late = "ann_LATE_1041_88299_a.ipynb"
    others = ["ann_1041_88213_a", "bob_LATE_1042_88300_a", "cal_1043_88214_a"]
    write(tmp_path, {f"{name}.ipynb": notebook(WRONG) for name in others})
    write(tmp_path, {late: notebook(RIGHT)})

    ann, bob, cal = grade(tmp_path)

    assert (ann["status"], ann["notebook"]) == ("passed", late)
    assert f"marked {late} late" in ann["notes"]
    assert "marked it late" in bob["notes"]
    assert "late" not in cal["notes"]


@pytest.mark.parametrize("name", ["homework-1.json", "homework-1.txt"])
def test_a_damaged_progress_file_is_known_by_its_content(tmp_path, name):
    cut = progress(("interview", "A1", {"draft": "é"}))[:-9]
    write(tmp_path, {f"ann/{name}": cut, "bob/settings.json": b"{"})

    ann, bob = grade(tmp_path, "--only", "find-the-rule")

    assert (ann["status"], bob["status"]) == ("damaged", "missing")
    assert "progress file" in ann["message"]


@pytest.mark.parametrize("others", [[], ["leeann_77_88299_a.ipynb"]])
def test_canvas_groups_may_be_named_like_assignments(tmp_path, others):
    names = [f"project{n}_104{n}_8821{n}_a.ipynb" for n in (1, 2)] + others
    write(tmp_path, dict.fromkeys(names, notebook(STARTER)))

    students = {row["student"] for row in grade(tmp_path)}

    assert students == {name.partition("_")[0] for name in names}
