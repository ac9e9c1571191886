"""GitHub's workflows run the right tests, and publish only what has passed."""

import re

import pytest
import yaml
from building import ROOT


def workflow(name):
    path = ROOT / ".github" / "workflows" / f"{name}.yml"
    return yaml.safe_load(path.read_text("utf-8"))


@pytest.mark.parametrize(
    "path", sorted(ROOT.glob(".github/workflows/*.yml")), ids=lambda path: path.name
)
def test_a_workflow_is_valid_and_pins_its_actions_by_major_version(path):
    workflow = yaml.safe_load(path.read_text("utf-8"))
    steps = [step for job in workflow["jobs"].values() for step in job["steps"]]

    assert {"name", True, "jobs"} <= set(workflow)  # YAML reads the key `on` as True
    assert all("uses" in step or "run" in step for step in steps)
    assert all(re.search(r"@v\d+$", step["uses"]) for step in steps if "uses" in step)


@pytest.mark.parametrize(
    ("name", "job", "command"),
    [
        ("test", "quick", "make test"),
        ("test", "slow", "make test-ci HALVES=${{ matrix.half }}"),
        ("weekly", "pinned", "make test-all HALVES=${{ matrix.half }}"),
        ("weekly", "unpinned", "make test-all HALVES=${{ matrix.half }}"),
        ("weekly", "books", "make ebook"),
    ],
)
def test_workflows_run_their_tier_in_a_browser_that_ubuntu_allows(name, job, command):
    assert command in [step.get("run") for step in workflow(name)["jobs"][job]["steps"]]
    assert workflow(name)["env"]["CHROMIUM"].endswith("/google-chrome")


@pytest.mark.parametrize("job", ["test/slow", "weekly/pinned", "weekly/unpinned"])
def test_a_job_installs_the_programs_that_have_no_wheel(job):
    name, job = job.split("/")
    commands = (step.get("run", "") for step in workflow(name)["jobs"][job]["steps"])
    (install,) = (each for each in commands if "apt-get install" in each)

    assert {"pgbouncer", "redis-tools"} <= set(install.split())


def test_a_site_is_published_after_its_test_and_never_cut_short():
    publish = workflow("publish")
    condition = publish["jobs"]["build"]["if"]

    assert publish[True]["workflow_run"]["workflows"] == [workflow("test")["name"]]
    assert "push" not in publish[True]
    assert publish["concurrency"]["cancel-in-progress"] is False
    assert "workflow_run.conclusion == 'success'" in condition
    assert "workflow_run.event == 'push'" in condition


def test_a_book_that_fails_gives_a_warning_and_the_site_is_published():
    steps = workflow("publish")["jobs"]["build"]["steps"]
    (books,) = (step for step in steps if "-m ebook" in step.get("run", ""))
    warning = steps[steps.index(books) + 1]

    assert books["continue-on-error"] is True
    assert warning["if"] == f"steps.{books['id']}.outcome == 'failure'"
    assert "::warning::" in warning["run"]


def test_an_older_push_is_never_published_over_a_newer_one():
    assert workflow("test")["concurrency"]["cancel-in-progress"] is True
    assert "head_sha == github.sha" in workflow("publish")["jobs"]["build"]["if"]


def test_only_the_job_that_deploys_may_deploy():
    publish = workflow("publish")
    may_write = [
        name
        for name, job in publish["jobs"].items()
        if "write" in job.get("permissions", publish["permissions"]).values()
    ]

    assert may_write == ["deploy"]


def test_the_weekly_books_have_the_published_fonts():
    def fonts(name, job):
        return re.findall(r"fonts-[\w-]+", str(workflow(name)["jobs"][job]))

    assert fonts("weekly", "books") == fonts("publish", "build") != []


def test_a_push_runs_every_half_of_the_slow_tests():
    halves = workflow("test")["jobs"]["slow"]["strategy"]["matrix"]["half"]

    assert f"\nHALVES = {' '.join(halves)}\n" in (ROOT / "Makefile").read_text("utf-8")


@pytest.mark.parametrize("job", ["test/quick", "weekly/prerelease", "weekly/macos"])
def test_other_pythons_and_macos_run_the_portable_tests_too(job):
    name, job = job.split("/")
    commands = [step.get("run") for step in workflow(name)["jobs"][job]["steps"]]

    assert "make style portable" in commands
