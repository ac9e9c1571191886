"""Where the course's files are, in an installation or in a checkout.

A wheel keeps everything but the package in source/, laid out as in the repository.
"""

import os
from collections.abc import Iterator
from pathlib import Path

PACKAGE = Path(__file__).resolve().parent
SOURCE = PACKAGE / "source" if (PACKAGE / "source").is_dir() else PACKAGE.parent
BOOK = SOURCE / "book"
BUNDLED_SITE = PACKAGE / "site"  # only in a release wheel

# What it takes, besides the package, to build and serve the site.
SOURCE_FOLDERS = ("book", "tools/runpage")
SOURCE_FILES = ("_config.yml", "_toc.yml", "LICENSE", "LICENSE-text")
GENERATED = {"__pycache__", "_build", "node_modules"}


def source_files(root: Path) -> Iterator[Path]:
    """Yield the files under `root` that an installation needs, in a fixed order."""
    yield from (root / name for name in SOURCE_FILES)
    for name in SOURCE_FOLDERS:
        yield from (
            path
            for path in files_under(root / name)
            if path != root / "book" / "locks_and_quorums.py"  # finds a checkout's
        )


def package_files() -> Iterator[Path]:
    """Yield the package's own files, without the sources and site that a wheel adds."""
    for path in sorted(PACKAGE.iterdir()):
        if _is_source(path.name) and path.name not in ("source", "site"):
            yield from files_under(path) if path.is_dir() else [path]


def files_under(root: Path) -> Iterator[Path]:
    """Yield a folder's files, except hidden and generated ones, in a fixed order."""
    for folder, subfolders, files in os.walk(root):
        subfolders[:] = sorted(filter(_is_source, subfolders))
        yield from (Path(folder, name) for name in sorted(filter(_is_source, files)))


def _is_source(name: str) -> bool:
    return not name.startswith(".") and name not in GENERATED


def is_complete_site(folder: Path) -> bool:
    """Return whether a folder holds a built site with working Run buttons."""
    has_runner = any(folder.glob("_static/run/*/worker.js"))
    return has_runner and (folder / "book" / "index.html").is_file()
