"""A failed write leaves the old file and no draft, and a new one keeps its mode."""

import os
import subprocess
import sys

import pytest

from locks_and_quorums.atomic_files import replacing, write_text
from locks_and_quorums.cli import main

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="has no file modes")
HISTORY = "ann: write(1) [0, 1]"


def test_a_failed_write_leaves_only_the_old_file(tmp_path):
    (file := tmp_path / "grades.csv").write_text("old")

    def fail():
        with replacing(file) as draft:
            draft.write(b"new")
            raise OSError(28, "No space left on device")

    with pytest.raises(OSError, match="No space"):
        fail()

    assert [each.read_text() for each in tmp_path.iterdir()] == ["old"]


def test_the_next_write_removes_only_a_killed_writers_draft(tmp_path):
    file = tmp_path / "a[1].ipynb"
    script = f"""
import os, pathlib
from locks_and_quorums.atomic_files import replacing
with replacing(pathlib.Path({str(file)!r})): os._exit(1)"""
    subprocess.run([sys.executable, "-c", script])
    assert len(os.listdir(tmp_path)) == 1
    others = {f".{file.name}.{os.getppid()}.partial", f".{file.name}.99999999"}
    for name in others:
        (tmp_path / name).touch()

    write_text(file, "new")

    assert set(os.listdir(tmp_path)) == others | {file.name}


@pytest.mark.parametrize("mode", [0o600, 0o640, 0o664])
def test_a_commands_output_keeps_its_permissions(tmp_path, mode):
    (history := tmp_path / "history").write_text(HISTORY)
    (page := tmp_path / "page.html").write_text("old")
    page.chmod(mode)
    if os.geteuid() == 0:
        os.chown(page, 1234, 5678)
    before = page.stat()

    assert main(["check", str(history), "--html", str(page)]) == 0

    after = page.stat()
    assert "Linearizable" in page.read_text()
    assert (after.st_mode, after.st_uid, after.st_gid) == (
        before.st_mode,
        before.st_uid,
        before.st_gid,
    )


def test_a_read_only_output_is_not_replaced(tmp_path, capsys):
    (history := tmp_path / "history").write_text(HISTORY)
    (page := tmp_path / "page.html").write_text("old")
    page.chmod(0o444)

    assert main(["check", str(history), "--html", str(page)]) == 2
    assert "read-only" in capsys.readouterr().err
    assert page.read_text() == "old"
