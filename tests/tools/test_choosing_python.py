"""`make` chooses a tested Python, and rebuilds `.venv` only when it has to."""

import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
from building import ROOT, TESTED_PYTHONS

pytestmark = pytest.mark.slow

REAL = os.path.realpath(sys._base_executable)
OLDEST, *_, NEWEST = TESTED_PYTHONS
NEXT = f"3.{int(NEWEST.removeprefix('3.')) + 1}"
PROGRAMS = "cut grep head id make rm sed sh sort tail touch tr"
# This Python, posing as another installation. It can run only `-c` and `-m venv`.
POSING = """#!/bin/sh
case "$1 $2" in
-c*) exec "{real}" -c "import sys; sys.version_info = {info}; sys.version = '{info}'
$2" ;;
"-m venv") {can_make_venv} && exec "{real}" "$@" ;;
*) exit 1 ;;
esac
"""


class Laptop:
    """An offline machine without Python or apt, and a checkout that needs only pip."""

    def __init__(self, home):
        self.bin, self.checkout = home / "my bin", home / "my course"
        self.venv = self.checkout / ".venv"
        self.bin.mkdir()
        (self.checkout / "tools").mkdir(parents=True)
        for name in PROGRAMS.split():
            (self.bin / name).symlink_to(shutil.which(name))
        for name in "Makefile", "tools/setup.sh", "tools/tested-pythons.txt":
            shutil.copy(ROOT / name, self.checkout / name)
        for name in "requirements.txt", "constraints.txt":
            (self.checkout / name).write_text("pip\n")

    def add(self, name, script):
        (self.bin / name).write_text(script)
        (self.bin / name).chmod(0o755)

    def add_python(self, name, version, can_make_venv="true"):
        info = version.replace(".", ",")
        self.add(name, POSING.format(real=REAL, info=info, can_make_venv=can_make_venv))

    def run(self, *command, **variables):
        offline = {"PIP_CONFIG_FILE": os.devnull, "PIP_NO_INDEX": "1"}
        environment = {"PATH": str(self.bin)} | offline | variables
        return subprocess.run(
            command, cwd=self.checkout, env=environment, capture_output=True, text=True
        )

    def make(self, *arguments, **variables):
        return self.run("make", ".venv/book.stamp", *arguments, **variables)

    def was_rebuilt(self):
        return not (self.venv / "original").exists()

    def has_packages(self):
        return any(self.venv.glob("lib/*/site-packages/course.pth"))


@pytest.fixture
def laptop(tmp_path):
    return Laptop(tmp_path)


@pytest.fixture
def set_up(laptop):
    """A laptop whose `.venv` works, although it has no pip, as when uv made it."""
    (laptop.bin / "python3").symlink_to(REAL)
    subprocess.run([REAL, "-m", "venv", "--without-pip", laptop.venv], check=True)
    for name in "original", "book.stamp":
        (laptop.venv / name).touch()
    return laptop


@pytest.mark.portable
@pytest.mark.parametrize(
    ("python3", "others", "uv", "chosen"),
    [
        (OLDEST, [NEWEST], "echo uvs", "python3"),
        ("3.10", [OLDEST, NEWEST, NEXT], "echo uvs", f"python{NEWEST}"),
        (NEXT, [OLDEST], "echo uvs", f"python{OLDEST}"),
        (NEXT, [], "echo uvs", "uvs"),
        (None, [], "echo uvs", "uvs"),
        (NEXT, [], "exit 2", "python3"),
        ("3.9", [NEXT], None, f"python{NEXT}"),
    ],
)
def test_the_order_of_preference(laptop, python3, others, uv, chosen):
    if python3:
        laptop.add_python("python3", python3)
    for version in others:
        laptop.add_python(f"python{version}", version)
    if uv:
        laptop.add("uv", f"#!/bin/sh\ntouch asked\n{uv}")

    assert laptop.run("sh", "tools/setup.sh", "choose_python").stdout == f"{chosen}\n"
    assert (laptop.checkout / "asked").exists() == (not others)


@pytest.mark.portable
def test_an_environment_on_an_older_python_is_outdated(set_up):
    set_up.add_python("old", "3.11")
    (set_up.venv / "bin/python").unlink()
    (set_up.venv / "bin/python").symlink_to(set_up.bin / "old")
    (set_up.venv / "pyvenv.cfg").write_text("version = 3.11.7\n")

    told = set_up.run("sh", "tools/setup.sh", "why_outdated").stdout
    assert "a newer Python than .venv's 3.11" in told


def test_a_working_environment_stays(set_up):
    set_up.add_python("other", NEWEST)
    runs = [
        set_up.make("-j4"),
        set_up.make(f"PYTHON={set_up.bin}/python3"),
        set_up.make("PYTHON=.venv/bin/python"),
        set_up.make(PYTHON="other"),
        set_up.make(PYTHONHOME="/nowhere"),
        set_up.make("PYTHON=other", MAKELEVEL="1"),
        set_up.make("PYTHON=other", "--dry-run"),
        set_up.run("make", "clean", "PYTHON=other"),
        set_up.run("make", "--always-make", ".venv/bin/python"),
    ]

    assert [(run.returncode, run.stderr) for run in runs] == [(0, "")] * len(runs)
    assert not set_up.was_rebuilt()


@pytest.mark.parametrize("name", ["typo", "too-old", "without-venv"])
def test_a_python_that_cannot_make_an_environment_destroys_none(set_up, name):
    set_up.add_python("too-old", "3.10")
    set_up.add_python("without-venv", NEWEST, can_make_venv="false")
    done = set_up.make(f"PYTHON={name}")

    assert done.returncode != 0
    assert name in done.stderr
    assert not set_up.was_rebuilt()
    assert set_up.make().returncode == 0


@pytest.mark.weekly
def test_a_newer_python_on_the_command_line_is_used_with_a_warning(set_up):
    set_up.add_python("newer", NEXT)
    done = set_up.make("PYTHON=newer")

    assert done.returncode == 0, done.stderr
    assert f"your {NEXT}" in done.stderr
    assert set_up.was_rebuilt()
    assert set_up.has_packages()


@pytest.mark.weekly
def test_an_upgrade_is_noticed_in_an_activated_environment(set_up):
    settings = set_up.venv / "pyvenv.cfg"
    now = f"version = 3.{sys.version_info.minor}"
    settings.write_text(settings.read_text().replace(now, "version = 3.10"))
    done = set_up.make(PATH=f"{set_up.venv}/bin:{set_up.bin}")

    assert "from 3.10" in done.stderr
    assert set_up.was_rebuilt()
    assert set_up.has_packages()
    assert set_up.make().stderr == ""


@pytest.mark.weekly
def test_two_makes_rebuild_once_after_python_was_removed(set_up):
    (set_up.venv / "bin/python").unlink()
    (set_up.venv / "bin/python").symlink_to(set_up.bin / "removed")
    with ThreadPoolExecutor() as pool:
        runs = list(pool.map(set_up.make, ["-j4", "-j1"]))

    assert [run.returncode for run in runs] == [0, 0]
    assert sum(run.stderr.count("rebuilding") for run in runs) == 1
    assert set_up.has_packages()
    assert list(set_up.checkout.glob(".venv*")) == [set_up.venv]


@pytest.mark.weekly
def test_make_repairs_what_uv_leaves_out_or_removes(set_up):
    """The fixture's `.venv` has no pip, which is also the one package that it needs."""
    (set_up.venv / "book.stamp").unlink()
    assert set_up.make().returncode == 0
    (packages,) = set_up.venv.glob("lib/*/site-packages")
    (pip,) = packages.glob("pip-*.dist-info")

    upgraded = pip.rename(packages / "pip-999.dist-info")
    assert set_up.make("--question").returncode == 0
    for folder in upgraded, packages / "pip":
        shutil.rmtree(folder)
    assert set_up.make().returncode == 0

    assert set_up.run(".venv/bin/python", "-c", "import pip").returncode == 0
    assert set_up.make("--question").returncode == 0
    assert not set_up.was_rebuilt()


@pytest.mark.portable
def test_make_lab_looks_for_its_servers_every_time(set_up):
    (set_up.checkout / "requirements").mkdir()
    for name in "requirements-labs.txt", "requirements/dev.txt", ".venv/lab.stamp":
        (set_up.checkout / name).touch()
    plan = set_up.run("make", "--dry-run", "lab").stdout

    assert "setup.sh servers" in plan
    assert "setup.sh into" not in plan
