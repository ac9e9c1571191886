"""Print the package versions of Binder's base image as a pip constraints file.

Usage: python tools/freeze_binder.py jupyter_repo2docker-VERSION-py3-none-any.whl
"""

import re
import sys
from pathlib import Path
from zipfile import ZipFile

RUNTIME = Path(__file__).parents[1] / "binder" / "runtime.txt"
LOCK = "repo2docker/buildpacks/conda/environment.py-{}-linux-64.lock"
# A Python package's build string starts with "py", unlike a C library's.
PACKAGE = re.compile(r"/([\w.-]+)-([^-/]+)-py[^-/]+$", re.M)
PYPI_NAMES = {
    "brotli-python": "brotli",
    "jupyterhub-base": "jupyterhub",
    "nbconvert-core": "nbconvert",
    "python-fastjsonschema": "fastjsonschema",
    "python-tzdata": "tzdata",
}
# Two aren't Python packages, and no test depends on certifi's version.
UNPINNED = {"cpython", "icu", "certifi"}


def constraints(wheel: Path) -> str:
    """Convert the conda lock file for the Python version that Binder is asked for."""
    python = RUNTIME.read_text("utf-8").strip().removeprefix("python-")
    with ZipFile(wheel) as archive:
        lock = archive.read(LOCK.format(python)).decode()
    pins = sorted(
        f"{PYPI_NAMES.get(name, name)}=={version}"
        for name, version in PACKAGE.findall(lock)
        if name not in UNPINNED
    )
    release = wheel.name.split("-")[1]
    guide = "docs/maintaining/compatibility.md"
    header = f"# repo2docker {release}, Python {python}. See {guide}."
    return "\n".join([header, *pins])


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(constraints(Path(sys.argv[1])))
