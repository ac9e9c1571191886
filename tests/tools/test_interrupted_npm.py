"""An npm installation that was stopped is done again."""

import os
import shutil
import signal
import subprocess
import sys

import pytest
from building import ROOT

pytestmark = pytest.mark.weekly

FOLDERS = sorted(path.parent.name for path in ROOT.glob("tools/*/package-lock.json"))
# Like npm, it makes the folders before it has anything to put in them.
NPM = """#!/bin/sh
test "$1" = ci || exit 0
mkdir -p "$3/node_modules/tiny"
if test -n "$STALL"; then echo downloading >&2; exec sleep 60; fi
touch "$3/node_modules/tiny/package.json"
"""


@pytest.mark.parametrize(
    "stop", [signal.SIGINT, signal.SIGKILL], ids=["Ctrl+C", "crash"]
)
@pytest.mark.parametrize("name", FOLDERS)
def test_the_next_make_finishes_the_job(tmp_path, name, stop):
    folder, programs = tmp_path / "tools" / name, tmp_path / ".venv/bin"
    for each in folder, programs, tmp_path / "locks_and_quorums/website":
        each.mkdir(parents=True)
    (folder / "package-lock.json").touch()
    for file in "Makefile", "tools/setup.sh", "locks_and_quorums/website/node.py":
        shutil.copy(ROOT / file, tmp_path / file)
    (programs / "python").symlink_to(sys.executable)
    for program, text in {"npm": NPM, "node": "#!/bin/sh\necho v26.0.0"}.items():
        (programs / program).write_text(text)
        (programs / program).chmod(0o755)
    make = ["make", "-o", ".venv/book.stamp", "-o", ".venv/tests.stamp"]
    make.append(f"tools/{name}/node_modules")
    env = {"PATH": f"{programs}:{os.environ['PATH']}"}

    with subprocess.Popen(
        make,
        cwd=tmp_path,
        env=env | {"STALL": "yes"},
        stderr=subprocess.PIPE,
        start_new_session=True,
        # A job in the background inherits a SIGINT that is ignored.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as first:
        assert first.stderr.readline() == b"downloading\n"
        os.killpg(first.pid, stop)
        assert b"Traceback" not in first.stderr.read()

    said = [subprocess.check_output(make, cwd=tmp_path, env=env) for _ in range(2)]
    assert (folder / "node_modules/tiny/package.json").exists()
    assert [b"Installing" in each for each in said] == [True, False]
