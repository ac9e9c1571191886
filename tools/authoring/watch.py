"""Build the book, serve it, and build and show again what is saved.

    make watch
    python tools/authoring/watch.py --port 8000

A saved page is redrawn alone, and the rest of the site follows once the writer pauses.
When the code of an extension or of a room changes, which Python has loaded already, the
process starts itself anew.
"""

import gc
import logging
import os
import sys
import time
from argparse import ArgumentParser
from collections.abc import Sequence
from pathlib import Path
from threading import Condition
from unittest.mock import patch

from jupyter_book.sphinx import build_sphinx
from sphinx.application import Sphinx
from watchfiles import DefaultFilter, watch

from locks_and_quorums.website.serving import Pages, port_in, serve_near

logging.getLogger("watchfiles").setLevel(logging.WARNING)

ROOT = Path(__file__).resolve().parents[2]
SOURCES = ("book", "locks_and_quorums", "tools", "_config.yml", "_toc.yml")
QUIET_MS = 50  # that nothing more is saved before a build begins
PAUSE_MS = 30_000  # without a save, before the other pages catch up
# A page carries its own version, because a build can finish before the page connects.
RELOAD = b"""<script>
new EventSource("/reload").onmessage = ({ data }) => {
  if (data !== "%d") location.reload();
};
</script>
"""


class OnePage(Sphinx):
    """Redraws one page. It saves no environment, so the next build reads it again."""

    def build(self, force_all: bool = False, filenames: Sequence[str] = ()) -> None:
        """Read and write the page, and skip all that concerns the whole site."""
        name, builder = self.env.path2doc(filenames[0]), self.builder
        self.emit("env-purge-doc", self.env, name)
        self.env.clear_doc(name)
        builder.read_doc(name)
        builder.prepare_writing({name})
        doctree = self.env.get_and_resolve_doctree(name, builder)
        builder.write_doc_serialized(name, doctree)
        builder.write_doc(name, doctree)


def redraw(root: Path, changed: Sequence[str]) -> bool:
    """Build the one page that was saved, if that is all; return whether it was."""
    page = Path(changed[0])
    built = root / "_build" / "html" / page.with_suffix(".html")
    if len(changed) > 1 or page.suffix not in (".ipynb", ".md") or not built.exists():
        return False
    with patch("jupyter_book.sphinx.Sphinx", OnePage):
        return (root / page).exists() and build(root, [str(root / page)])


def build(root, filenames=None):
    """Build what changed, as `jupyter-book build` does; return whether it went well."""
    outcome = build_sphinx(
        root,
        root / "_build" / "html",
        path_config=root / "_config.yml",
        noconfig=True,
        # The command line gives the same two, and another setting builds all anew.
        confoverrides={
            "external_toc_path": (root / "_toc.yml").as_posix(),
            "latex_individualpages": False,
        },
        quiet=True,
        filenames=filenames,
    )
    return outcome == 0


class Version:
    """Which build the pages are of; pages that are open wait for the next."""

    def __init__(self):
        # The time tells a process from the one before it.
        self.number = time.time_ns()
        self.changed = Condition()

    def advance(self):
        """Let all pages load again."""
        with self.changed:
            self.number += 1
            self.changed.notify_all()

    def after(self, seen):
        """Wait until there is another version than the one seen; return it."""
        with self.changed:
            self.changed.wait_for(lambda: self.number != seen)
            return self.number


def pages_of(version):
    """Return the class that answers requests, and tells pages of a new version."""

    class WatchedPages(Pages):
        def answer(self, with_body):
            if self.path == "/reload":
                self.tell_of_versions()
            else:
                super().answer(with_body)

        def tell_of_versions(self):
            """Send the number of each version as an event, until the page is left."""
            self.send_response(200)
            self.send_header("Content-Type", "text/event-stream")
            self.send_header("Cache-Control", "no-store")
            self.end_headers()
            seen = None
            while True:
                seen = version.after(seen)
                self.wfile.write(f"data: {seen}\n\n".encode())

        def send_file(self, path, with_body):
            """Send a file, a page with the script that loads it again."""
            number = version.number
            body = path.read_bytes()
            if path.suffix == ".html":
                body += RELOAD % number
            self.send_response(200)
            self.send_header("Content-Type", self.guess_type(str(path)))
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Cache-Control", "no-store")
            self.end_headers()
            if with_body:
                self.wfile.write(body)

    return WatchedPages


def is_source(change, path):
    """Say whether a changed file is one that a writer saves."""
    return DefaultFilter()(change, path) and ".ipynb_checkpoints" not in path


def start_anew(address):
    """Replace this process by a fresh one at the same address."""
    port = address.rpartition(":")[2]
    command = [sys.executable, __file__, "--port", port]
    os.execv(sys.executable, command)


def rebuild_on_save(root, version, address):
    """Build at every save, until Ctrl+C."""
    paths = [root / name for name in SOURCES]
    is_behind = False
    for changes in watch(
        *paths,
        watch_filter=is_source,
        step=QUIET_MS,
        rust_timeout=PAUSE_MS,
        yield_on_timeout=True,
        raise_interrupt=False,
    ):
        if not changes and not is_behind:
            continue
        changed = sorted(
            {Path(path).relative_to(root).as_posix() for _, path in changes}
        )
        begun = time.perf_counter()
        if any(path.endswith(".py") for path in changed):
            print(f"{', '.join(changed)}: starting anew", flush=True)
            start_anew(address)
        is_behind = bool(changed) and redraw(root, changed)
        what = ", ".join(changed) or "The other pages"
        if is_behind or build(root):
            version.advance()
            print(f"{what}: built in {time.perf_counter() - begun:.1f} s", flush=True)
        else:
            print(f"{what}: not built; fix it and save again", flush=True)


def main(arguments=None):
    """Build, serve, watch."""
    parser = ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--port", default="8000")
    port = port_in(parser.parse_args(arguments).port)
    version = Version()
    os.environ["COURSE_WITHOUT_ARCHIVE"] = "1"  # of the whole site, at every save
    build(ROOT)
    # What is loaded now stays: no later build has to look through it for garbage.
    gc.freeze()
    with serve_near(ROOT / "_build" / "html", port, pages_of(version)) as address:
        print(f"The book: {address}/book/index.html (Ctrl+C stops)", flush=True)
        rebuild_on_save(ROOT, version, address)


if __name__ == "__main__":
    main()
