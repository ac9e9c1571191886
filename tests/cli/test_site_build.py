"""A build shows its progress and problems, and doesn't outlive an interruption."""

import os
import re
import signal
import subprocess
import sys

import pytest

from locks_and_quorums.cli import site_build


def test_a_step_that_is_interrupted_as_it_starts_is_stopped(tmp_path, monkeypatch):
    started = []

    class Interrupted(subprocess.Popen):
        def __init__(self, *args, **options):
            super().__init__(*args, **options)
            started.append(self)
            signal.raise_signal(signal.SIGINT)

    monkeypatch.setattr(subprocess, "Popen", Interrupted)
    command = [sys.executable, "-c", "import time; time.sleep(30)"]
    usual = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt):
            site_build._run(command, tmp_path, dict(os.environ), tmp_path / "log")
    finally:
        signal.signal(signal.SIGINT, usual)

    (process,) = started
    assert process.wait(timeout=5) == -signal.SIGKILL


@pytest.mark.weekly
@pytest.mark.parametrize("root", ["index", "missing"])
def test_a_checkout_shows_progress_warnings_and_why_it_failed(tmp_path, root):
    (tmp_path / "_toc.yml").write_text(f"root: {root}")
    (tmp_path / "index.md").write_text("# Tea\n\n{ref}`nowhere`")

    command = [sys.executable, "-m", site_build.__name__]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True)

    log = (tmp_path / "_build/build.log").read_bytes()
    assert not re.search(rb"[\x00-\x08\x0b-\x1f]", done.stdout + done.stderr + log)
    assert done.returncode == (root == "missing")
    if done.returncode:
        assert b"missing" in done.stderr
    else:
        assert re.search(rb"WARNING.*nowhere", done.stderr)
        assert b"writing output: 100%" in done.stdout
        assert b"file://" not in done.stdout
        assert b"Building" in subprocess.check_output(
            [*command, "--if-changed"], cwd=tmp_path
        )


@pytest.mark.slow
def test_a_bad_citation_is_named_before_the_build(tmp_path):
    (tmp_path / "_toc.yml").write_text("root: book/index")
    (tmp_path / "book").mkdir()
    (tmp_path / "book/references.bib").write_text("@misc{a, month = June}")

    command = [sys.executable, "-m", site_build.__name__]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)

    (said,) = done.stderr.splitlines()
    assert re.search("references.bib.*line 1.*June", said)
    assert (done.returncode, done.stdout) == (1, "")
