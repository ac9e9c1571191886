"""Keep an excluded file in `book/static/`, or another folder of assets, off the site.

Sphinx matches `exclude_patterns` from inside such a folder, so by itself it publishes
`book/static/key.pdf` even when that very path is excluded.
"""

import glob
from collections.abc import Iterator
from pathlib import Path

from sphinx.application import Sphinx
from sphinx.config import Config

from locks_and_quorums.layout import files_under
from locks_and_quorums.publishing.listing import exclusions


def exclude_assets(app: Sphinx, config: Config) -> None:
    """Exclude each such file by its path in the folder, and remove an earlier copy."""
    site = Path(app.outdir)
    for folders, target in (
        (config.html_static_path, site / "_static"),
        (config.html_extra_path, site),
    ):
        for name in _excluded_in(Path(app.confdir), folders):
            config.exclude_patterns = [*config.exclude_patterns, glob.escape(name)]
            (target / name).unlink(missing_ok=True)


def _excluded_in(root: Path, folders: list[str]) -> Iterator[str]:
    is_excluded = exclusions(root)
    for folder in (root / name for name in folders):
        if not folder.is_relative_to(root):
            continue
        start = folder.relative_to(root).as_posix()
        if is_excluded(start):  # like the package's: no pages, but still assets
            continue
        for file in files_under(folder):
            name = file.relative_to(folder).as_posix()
            if is_excluded(f"{start}/{name}"):
                yield name
