"""One list names the tested Pythons, and everything else agrees with it."""

import re
import tomllib
from types import SimpleNamespace

import pytest
import yaml
from building import ROOT, TESTED_PYTHONS

from locks_and_quorums.cli import main, python_version

MINORS = [int(each.removeprefix("3.")) for each in TESTED_PYTHONS]
NEXT = f"3.{MINORS[-1] + 1}"
JOBS = {
    f"{path.stem}/{name}": job
    for path in ROOT.glob(".github/workflows/*.yml")
    for name, job in yaml.safe_load(path.read_text("utf-8"))["jobs"].items()
}


def setting(job, name):
    steps = (step.get("with", {}) for step in JOBS[job]["steps"])
    return next((step[name] for step in steps if name in step), None)


def test_the_list_has_no_gap_and_the_package_no_upper_bound():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]

    assert list(range(MINORS[0], MINORS[-1] + 1)) == MINORS
    assert project["requires-python"] == f">={TESTED_PYTHONS[0]}"
    assert (ROOT / ".python-version").read_text("utf-8").strip() in TESTED_PYTHONS
    assert (3, MINORS[-1]) == python_version.NEWEST_TESTED


@pytest.mark.parametrize("job", ["test/quick", "weekly/pinned"])
def test_every_listed_python_is_tested(job):
    assert JOBS[job]["strategy"]["matrix"]["python"] == TESTED_PYTHONS


@pytest.mark.parametrize("job", ["weekly/laptop", "weekly/macos"])
def test_a_laptop_has_the_newest_python(job):
    assert setting(job, "python-version") == TESTED_PYTHONS[-1]


def test_one_job_tries_the_next_python():
    versions = {job: setting(job, "python-version") for job in JOBS}
    steps = JOBS["weekly/prerelease"]["steps"]

    assert versions.pop("weekly/prerelease") == NEXT
    assert set(versions.values()) <= {*TESTED_PYTHONS, "${{ matrix.python }}", None}
    assert setting("weekly/prerelease", "allow-prereleases")
    makes = [step["run"] for step in steps if step.get("run", "").startswith("make")]
    assert makes[0].startswith("make test PYTHON=")
    for path in re.findall(r"tests/[\w/]+\.py", str(steps)):
        assert (ROOT / path).exists()


def test_the_readme_and_the_docs_name_the_listed_versions():
    pages = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]
    text = "".join(page.read_text("utf-8") for page in pages)
    span = f"Python {' or '.join(TESTED_PYTHONS)}"

    assert span in (ROOT / "README.md").read_text("utf-8")
    assert set(re.findall(r"Python 3\.\d+ (?:to|or) 3\.\d+", text)) == {span}
    assert set(re.findall(r"(?:python@|--python |=python)(3\.\d+)", text)) <= {
        *TESTED_PYTHONS
    }


@pytest.mark.weekly
@pytest.mark.parametrize("minor", [MINORS[-1], MINORS[-1] + 1])
@pytest.mark.parametrize("command", [["lab", "--write-only"], ["grade"]], ids=str)
def test_a_command_names_an_untested_python_and_goes_on(
    command, minor, tmp_path, monkeypatch, capsys
):
    system = SimpleNamespace(version_info=(3, minor), stderr=python_version.sys.stderr)
    monkeypatch.setattr(python_version, "sys", system)
    monkeypatch.chdir(tmp_path)
    (tmp_path / "class/ann").mkdir(parents=True)

    assert main([*command, "--only=quorums", "class"]) == 0
    assert (f"your 3.{minor}" in capsys.readouterr().err) == (minor not in MINORS)
