"""The cells of Your own experiments, as a reader's browser runs them."""

from typing import Any

import nbformat
from building import ROOT
from chapter_models import run

from locks_and_quorums.website.runpage.runnable import runnable

NOTEBOOK = nbformat.read(ROOT / "book/own-experiments.ipynb", 4)
CODE = {each.id: each.source for each in NOTEBOOK.cells if each.cell_type == "code"}
IN_PAGE = [id for id, can in zip(CODE, runnable(CODE.values()), strict=True) if can]


def run_cells(last: str, *edits: tuple[str, str]) -> tuple[Any, dict[str, Any]]:
    """Run a cell after those above it. Return its result, and their names."""
    source = "\n".join(CODE[id] for id in IN_PAGE[: IN_PAGE.index(last) + 1])
    for old, new in edits:
        assert old in source
        source = source.replace(old, new)
    names = {"__name__": "__main__"}
    return run(source, names), names
