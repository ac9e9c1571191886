"""What pages cost, and how long a writer waits: the figures of the site.

`make benchmark` prints them. The book is built in a copy, so that an edit is safe.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

from harness.browsing import QUIET, find_browser
from playwright.sync_api import sync_playwright

ROOT = Path(__file__).resolve().parent.parent
sys.path[:0] = [str(ROOT / "tests"), str(ROOT / "tests/support")]

from e2e.website import test_weight  # noqa: E402

from locks_and_quorums.website.serving import serve  # noqa: E402

CHAPTER = "book/race-conditions"
CHAPTERS = [name for name in test_weight.NOTEBOOKS if not test_weight.is_lab(name)]
EDITS = 5
PATIENCE = 180_000  # ms; a slow rebuild is a figure to report, not an error


def weights(site, chapters):
    """Return the bytes that a cold visit to each chapter transfers, by its name."""
    found = {}
    with serve(site) as address, chromium() as browser:
        for name in chapters:
            with browser.new_context() as context:
                found |= test_weight.weigh_all([(name, context.new_page())], address)
    return found


@contextmanager
def chromium():
    """Start the system's Chromium."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_browser(), args=QUIET)
        yield browser
        browser.close()


@contextmanager
def watched_copy():
    """Serve a copy of the book as `make watch` does; give its folder and address."""
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(folder) / "course"
        left_out = shutil.ignore_patterns("_build", ".*", "node_modules")
        shutil.copytree(ROOT, copy, ignore=left_out)
        packages = "tools/runpage/node_modules"
        (copy / packages).symlink_to(ROOT / packages)
        server = subprocess.Popen(
            [sys.executable, copy / "tools/authoring/watch.py", "--port", "0"],
            cwd=copy,
            # With the original's package, no question would find its page in the copy.
            env=os.environ | {"PYTHONPATH": f"{copy}{os.pathsep}{copy}/tools"},
            stdout=subprocess.PIPE,
            text=True,
        )
        try:
            told = next(line for line in server.stdout if "http://" in line)
            address = told[told.index("http://") :].split()[0]
            yield copy, address.removesuffix("/book/index.html")
        finally:
            server.terminate()
            server.wait()


def seconds_to_screen():
    """Return the seconds from each save of a one-line edit until a browser shows it."""
    taken = []
    with watched_copy() as (copy, address), chromium() as browser:
        page = browser.new_page()
        page.set_default_timeout(PATIENCE)
        # The page hears of the next build once it has asked for news.
        with page.expect_request("**/reload"):
            page.goto(f"{address}/{CHAPTER}.html")
        notebook = copy / f"{CHAPTER}.ipynb"
        for number in range(EDITS):
            word = f"Edit {number}"
            edited = json.loads(notebook.read_text("utf-8-sig"))
            edited["cells"][1]["source"].append(f"\n\n{word}.")
            with page.expect_request("**/reload"):
                start = time.perf_counter()
                notebook.write_text(json.dumps(edited))
                page.get_by_text(f"{word}.").first.wait_for()
                taken.append(time.perf_counter() - start)
    return taken
