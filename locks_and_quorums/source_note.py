"""The cell that begins each notebook in `book/`, and that no edition shows."""

from collections.abc import Iterable, Mapping
from typing import Any

ID = "source-note"


def is_source_note(cell: Mapping[str, Any]) -> bool:
    """Return whether a cell is the note that says that its notebook is a source."""
    return cell.get("id") == ID


def without_source_note[Cell: Mapping[str, Any]](cells: Iterable[Cell]) -> list[Cell]:
    """Return the cells of the page itself, which begin with its title."""
    return [cell for cell in cells if not is_source_note(cell)]
