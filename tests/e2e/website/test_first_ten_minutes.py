"""A reader's first ten minutes with the installed package, on any system.

LOCKS_TEST_COMMAND names an installed `locks-and-quorums`, which is how the weekly
workflow runs this on macOS and Windows. Otherwise a release wheel is installed.
"""

import json
import os
import subprocess
from contextlib import contextmanager, suppress
from threading import Thread
from urllib.request import urlopen

import psutil
import pytest
from cli.installing import Installation, build_wheel, read_until

from locks_and_quorums.grading import open_task
from locks_and_quorums.servers import wait_until

from ..jupyterlab import QUORUMS, Reader, answer, expect

pytestmark = pytest.mark.weekly

ADDRESS = r"http://127\.0\.0\.1:\d+"
TASK = open_task("finish-the-read")
QUESTION = "B2"
SETTINGS = {
    "LabApp": {
        "expose_app_in_browser": True,
        "news_url": None,
        "check_for_updates_class": "jupyterlab.NeverCheckForUpdate",
        "extension_manager": "readonly",
    }
}


@pytest.fixture
def home(tmp_path):
    (tmp_path / "Ann Lee").mkdir()
    return tmp_path / "Ann Lee"


@pytest.fixture
def start(request, home):
    """Give a context manager that runs the command until it prints a pattern."""
    command = os.environ.get("LOCKS_TEST_COMMAND")
    environment = {k: v for k, v in os.environ.items() if k != "PYTHONPATH"}
    if not command:
        built = build_wheel(request.getfixturevalue("site"), home)
        assert built.returncode == 0, built.stderr
        installed = Installation(home, next(home.glob("*.whl")), extra="lab")
        command, environment = "locks-and-quorums", installed.environment
    (home / "jupyter").mkdir()
    (home / "jupyter/jupyter_lab_config.json").write_text(json.dumps(SETTINGS))
    for name in "JUPYTER_CONFIG_DIR", "JUPYTER_DATA_DIR":
        environment[name] = str(home / "jupyter")

    @contextmanager
    def running(*arguments, until):
        process = psutil.Popen(
            [command, *arguments],
            cwd=home,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            errors="replace",
        )
        try:
            printed = read_until(process, until)
            Thread(target=process.stdout.read, daemon=True).start()  # drain the pipe
            yield printed
        finally:
            with suppress(psutil.NoSuchProcess):
                for each in (*process.children(recursive=True), process):
                    with suppress(psutil.NoSuchProcess):
                        each.kill()
            process.wait()

    return running


def get(url):
    with suppress(OSError), urlopen(url) as response:
        return response.read()


def test_a_reader_gets_from_the_site_to_saved_work(start, home, browser):
    def is_saved():
        with suppress(OSError):
            records = json.loads((home / "my notes/progress.json").read_bytes())
            saved = {each["id"]: each["record"] for each in records["records"]}
            return QUESTION in saved and "# Ann’s own" in str(saved.get(TASK.name))

    with start("serve", "--port=0", until=ADDRESS) as site:
        assert b" data-run>" in get(f"{site[0]}/book/{QUORUMS}.html")

    options = ["my notes", "--port=0", "--no-browser"]
    with (
        start("lab", *options, until=rf"({ADDRESS})/lab\S*token=\w+\n") as lab,
        browser.new_context(reduced_motion="reduce") as context,
    ):
        wait_until(lambda: get(f"{lab[1]}/api"), "JupyterLab to listen", 90)
        context.set_default_timeout(90_000)
        reader = Reader(context.new_page(), lab[1], home, folder="")
        reader.page.goto(lab[0].strip())
        reader.wait_for("00-start-here")
        reader.switch_to(QUORUMS)
        reader.run_all()
        answer(reader, QUESTION)
        cell = reader.cell("%%task")
        reader.submit(cell, f"%%task {TASK.name}\nwhile True:\n    pass")
        expect(cell).to_contain_text("infinite loop")
        reader.submit(cell, f"%%task {TASK.name}\n{TASK.solution}\n# Ann’s own")
        expect(cell.locator("[data-task]")).to_have_attribute("data-passed", "true")

        wait_until(is_saved, "the answer and the solution to be saved", 90)
