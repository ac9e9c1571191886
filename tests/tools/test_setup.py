"""The set-up makes an environment whose every Python finds the course's code."""

import os
import shutil
import subprocess
import sys

import pytest
from building import ROOT

pytestmark = pytest.mark.weekly

FOUND = "from importlib.util import find_spec; print(find_spec({!r}).origin)"


@pytest.fixture(scope="module")
def checkout(tmp_path_factory):
    """Make a checkout with an environment of its own, set up with no package."""
    folder = tmp_path_factory.mktemp("checkout") / "course"
    for name in ("tools", "book", "locks_and_quorums"):
        ignored = shutil.ignore_patterns("__pycache__", "node_modules")
        shutil.copytree(ROOT / name, folder / name, ignore=ignored)
    subprocess.run([sys.executable, "-m", "venv", folder / ".venv"], check=True)
    shutil.copy(ROOT / "constraints.txt", folder)
    (folder / "none.txt").write_text("# no package\n")
    command = ["sh", "tools/setup.sh", "packages", "none.txt"]
    subprocess.run(command, cwd=folder, check=True)
    return folder


def where(checkout, module):
    """Return the file of a module as the environment's Python finds it."""
    done = subprocess.run(
        [checkout / ".venv" / "bin" / "python", "-c", FOUND.format(module)],
        cwd="/",
        env={},
        capture_output=True,
        text=True,
        check=True,
    )
    return done.stdout.strip()


def test_the_package_and_the_tools_are_found_from_anywhere(checkout):
    place = checkout.resolve()

    assert (
        where(checkout, "locks_and_quorums") == f"{place}/locks_and_quorums/__init__.py"
    )
    assert where(checkout, "benchmark") == f"{place}/tools/benchmark.py"


def test_a_checkout_that_moves_takes_its_code_along(checkout):
    moved = checkout.rename(checkout.with_name("moved"))
    try:
        assert where(moved, "benchmark") == f"{moved.resolve()}/tools/benchmark.py"
    finally:
        moved.rename(checkout)


@pytest.fixture
def bare(tmp_path):
    """Make a folder of programs as on a bare machine, where the user is not root."""
    folder = tmp_path / "bin"
    folder.mkdir()
    (folder / "id").write_text("#!/bin/sh\necho 1000\n")
    (folder / "id").chmod(0o755)
    return folder


def see_to_browsers(path):
    """Run the set-up of browsers with a PATH; return what it said."""
    done = subprocess.run(
        ["/bin/sh", "tools/setup.sh", "browser"],
        cwd=ROOT,
        env={"PATH": str(path)},
        capture_output=True,
        text=True,
        check=True,
    )
    assert done.stdout == ""
    return done.stderr


def test_browsers_that_may_not_be_installed_are_named_in_one_line(bare):
    said = see_to_browsers(bare)

    assert said.startswith("skipped: the browser tests that need what is not here.")
    assert said.count("\n") == 1
    for name in (
        "chromium chromium-driver",
        "firefox-esr",
        "webkit2gtk-driver",
        "xvfb",
    ):
        assert name in said


def test_a_stub_that_does_not_start_is_no_browser(bare):
    for name in ("chromium", "firefox"):
        (bare / name).write_text("#!/bin/sh\nexit 1\n")
        (bare / name).chmod(0o755)

    assert "chromium chromium-driver firefox-esr" in see_to_browsers(bare)
    (bare / "firefox").write_text("#!/bin/sh\necho Mozilla Firefox\n")
    assert "firefox-esr" not in see_to_browsers(bare)


# Stands in for the environment's Python: notes what it is asked, has npm when the file
# `npm` is there, and gets it by pip where the file `wheel` is there.
PYTHON = """#!/bin/sh
case "$*" in
*"npm --version") test -f npm ;;
*sys.prefix*) echo "$PWD/.venv" ;;
*pip*install*)
    echo pip >>asked
    if test -f wheel; then touch npm; else echo "ERROR: not found" >&2; exit 1; fi ;;
*"npm ci --prefix tools/runpage "*)
    echo ci >>asked
    mkdir tools/runpage/node_modules ;;
*) exit 9 ;;
esac
"""


@pytest.fixture
def from_npm(tmp_path):
    """Set up a folder from npm on a machine that has some files; give what was said."""
    (tmp_path / "tools" / "runpage").mkdir(parents=True)
    (tmp_path / ".venv" / "bin").mkdir(parents=True)
    python = tmp_path / ".venv" / "bin" / "python"
    python.write_text(PYTHON)
    python.chmod(0o755)
    (tmp_path / "asked").touch()

    def run(*has, no_skip=""):
        for name in has:
            (tmp_path / name).touch()
        words = [ROOT / "tools" / "setup.sh", "from_npm", "runpage", "Running"]
        done = subprocess.run(
            ["/bin/sh", *words],
            cwd=tmp_path,
            env=os.environ | {"LOCKS_NO_SKIP": no_skip},
            capture_output=True,
            text=True,
            check=True,
        )
        made = (tmp_path / "tools" / "runpage" / "node_modules").exists()
        asked = (tmp_path / "asked").read_text().split()
        assert done.stdout.startswith("Installing the npm packages for Running\n")
        assert ("Installing Node.js" in done.stdout) == ("pip" in asked)
        assert done.stdout.count("\n") == 1 + ("pip" in asked)
        return asked, made, done.stderr

    return run


def test_a_system_with_npm_is_given_no_other(from_npm):
    assert from_npm("npm", "wheel") == (["ci"], True, "")


def test_where_the_system_has_no_npm_pip_gets_it(from_npm):
    assert from_npm("wheel") == (["pip", "ci"], True, "")


def test_where_npm_is_not_to_be_had_that_is_one_line_and_no_fault(from_npm):
    assert from_npm() == (
        ["pip"],
        False,
        "skipped: Running. Install nodejs 26 or later, and npm; run make again.\n",
    )


def test_missing_npm_fails_when_nothing_may_be_skipped(from_npm):
    with pytest.raises(subprocess.CalledProcessError) as failure:
        from_npm(no_skip="1")

    assert "npm" in failure.value.stderr


@pytest.mark.parametrize(("ci", "no_skip"), [("true", "1"), ("", "")])
def test_make_forbids_skipping_in_ci(ci, no_skip):
    printed = subprocess.check_output(
        ["make", "-f", "Makefile", "-f", "-", "show"],
        input="show:\n\t@echo $$LOCKS_NO_SKIP\n",
        cwd=ROOT,
        env={"PATH": os.environ["PATH"], "CI": ci},
        text=True,
    )

    assert printed.strip() == no_skip


def test_the_weekly_job_unpins_copies_and_keeps_platform_markers(tmp_path):
    pinned = 'jupyter-book~=1.0\na~=4.2,<4.5 # why\nb~=2.0; sys_platform == "linux"\n'
    pinned += 'c[x]>=1.4,<3; python_version >= "3.12"\n'
    (tmp_path / "requirements.txt").write_text(pinned)
    (tmp_path / "requirements").mkdir()
    (tmp_path / "requirements/dev.txt").write_text("d~=1.0\n")
    command = ["sh", ROOT / "tools" / "setup.sh", "unpinned_copies", "copies"]
    subprocess.run(command, cwd=tmp_path, check=True)

    assert (tmp_path / "requirements.txt").read_text() == pinned
    assert (tmp_path / "copies/requirements/dev.txt").read_text() == "d\n"
    assert (tmp_path / "copies" / "requirements.txt").read_text() == (
        'jupyter-book~=1.0\na # why\nb; sys_platform == "linux"\n'
        'c[x]; python_version >= "3.12"\n'
    )


def test_the_weekly_job_pins_each_wide_range_to_its_lowest_version(tmp_path):
    ranges = "# a>=1\na~=4.2\nb[x]>=1.4.33,<3 # why\n"
    (tmp_path / "requirements-labs.txt").write_text(ranges)
    (tmp_path / "requirements").mkdir()
    (tmp_path / "requirements/dev.txt").write_text("c>=2,<3\n")
    command = ["sh", ROOT / "tools" / "setup.sh", "lowest_versions"]

    assert subprocess.check_output(command, cwd=tmp_path) == b"b[x]==1.4.33\nc==2\n"
