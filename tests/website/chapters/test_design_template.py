"""The test file on "Check your own design" works as it is printed."""

import subprocess
import sys

import pytest
from building import ROOT
from listings import listing


def run_pytest(folder, code):
    (folder / "test_links.py").write_text(code, "utf-8")
    return subprocess.run(
        [sys.executable, "-m", "pytest", "-q"],
        cwd=folder,
        env={"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        check=False,
    )


def test_the_listing_passes(tmp_path):
    done = run_pytest(tmp_path, listing("design-pytest"))

    assert done.returncode == 0, done.stdout
    assert "1 passed" in done.stdout


@pytest.mark.slow
def test_a_handler_that_forgets_retries_fails_with_its_counterexample(tmp_path):
    code = listing("design-pytest").replace(
        "await db.execute", "tag = await db.execute"
    )
    done = run_pytest(tmp_path, code.replace("stored == url", 'tag == "INSERT 0 1"'))

    assert done.returncode == 1
    assert "someone gets the link" in done.stdout
    assert "sends the request again" in done.stdout
