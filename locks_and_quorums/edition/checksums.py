"""The hashes that reveal a reader's edit of a notebook, and an owner's correction."""

import json
import re
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path

from .cells import Cell, Notebook

# What Jupyter, its timing extensions, Colab and papermill note about a run of a cell.
RUN_METADATA = {"execution", "ExecuteTime", "executionInfo", "outputId", "papermill"}
RUN_METADATA |= {"scrolled", "collapsed", "trusted"}
# An object's address, and the lines of %time and %timeit, in an output as JSON.
RUN_TEXT = re.compile(
    r" at 0x[0-9a-fA-F]+>|(?:CPU times|Wall time): [^\\\"]*"
    r"|[\d.]+ .?s ± [\d.]+ .?s per loop [^\\\"]*"
)


def sources_of(notebook: Notebook) -> str:
    """Identify what a reader can type. Jupyter rewrites all else by itself."""
    cells = [(cell["cell_type"], "".join(cell["source"])) for cell in notebook["cells"]]
    return _hash(cells)


def content_of(notebook: Notebook) -> str:
    """Identify all that is handed out, including outputs, pictures and tags."""
    return _hash(list(map(_without_run, notebook["cells"])))


def versions_of(notebook: Notebook) -> set[str]:
    """Return its content's hash, and that of 0.24.0, which included the run."""
    return {content_of(notebook), _hash(notebook["cells"])}


def is_unedited(path: Path) -> bool:
    """Whether a notebook is ours, and its cells' sources are as we wrote them."""
    try:
        notebook = json.loads(path.read_bytes())
        originals = (sources_of({"cells": each}) for each in _originals(notebook))
        return notebook["metadata"]["edition"]["checksum"] in originals
    except OSError, ValueError, KeyError, TypeError:
        return False


def _originals(notebook: Notebook) -> Iterator[list[Cell]]:
    """Yield what the cells may have been, before a key press added empty ones."""
    cells = list(notebook["cells"])
    yield [cell for cell in cells if not _is_empty(cell)]
    yield cells  # an owner's notebook may have empty cells of its own
    while cells and _is_empty(cells.pop()):
        yield cells


def _is_empty(cell: Cell) -> bool:
    return not "".join(cell["source"]).strip()


def _without_run(cell: Cell) -> Cell:
    """Leave out what changes whenever the owner runs a cell and saves it."""
    metadata = {k: v for k, v in cell["metadata"].items() if k not in RUN_METADATA}
    cell = cell | {"metadata": metadata}
    if "outputs" in cell:
        count = {"execution_count": None}
        outputs = [o | count if "execution_count" in o else o for o in cell["outputs"]]
        text = RUN_TEXT.sub("", json.dumps(outputs, ensure_ascii=False))
        cell |= count | {"outputs": json.loads(text)}
    return cell


def _hash(value: object) -> str:
    return sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()
