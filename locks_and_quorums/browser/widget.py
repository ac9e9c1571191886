"""The model behind an output that is alive: what the page says reaches Python."""

import json
from pathlib import Path
from typing import Any, ClassVar

import anywidget
import traitlets

from .folder import notebook_folder
from .migration import migration_script
from .modules import join


def _scoped(file: str, name: str, alias: str) -> str:
    """Define a module's function in a scope of its own, as it may be imported too."""
    module = join(Path(__file__).with_name("scripts") / file)
    return f"const {alias} = (() => {{\n{module}return {name};\n}})();\n"


OUTPUT_HELPERS = _scoped("notebook-keys.js", "shareKeys", "shareOutputKeys")
OUTPUT_HELPERS += _scoped("own-folder.js", "isInOwnFolder", "isOwnOutput")
GLUE = OUTPUT_HELPERS + Path(__file__).with_name("glue.js").read_text(encoding="utf-8")
BUTTONS = (Path(__file__).with_name("static") / "buttons.css").read_text("utf-8")


class StoreWidget(anywidget.AnyWidget):
    """A model whose script uses the saved work of this kernel's notebook folder."""

    is_synced: ClassVar[bool] = False  # whether the folder's progress is on its way
    _esm: Any
    _css: Any
    # The script is large, so it is sent only if the browser has old work to convert.
    needs_migration = traitlets.Bool().tag(sync=True)
    migration = traitlets.Unicode().tag(sync=True)

    def __init__(self, *args: object, **traits: object) -> None:
        # In the script itself, because it reads the store as soon as it is loaded.
        if hasattr(self, "_esm"):
            self._esm = f"{self._prelude()}{self._esm}"
        if hasattr(self, "_css"):
            self._css = f"{BUTTONS}{self._css}"
        super().__init__(*args, **traits)

    def _prelude(self) -> str:
        folder = notebook_folder()
        if not folder:
            return ""
        return (
            f"const COURSE_FOLDER = {json.dumps(folder.cache)};\n"
            f"const COURSE_IS_SYNCED = {json.dumps(self.is_synced)};\n"
        )

    @traitlets.observe("needs_migration")
    def _send_migration(self, change: object) -> None:
        self.migration = f"{{\n{self._prelude()}{migration_script()}}}"


class LiveOutput(StoreWidget):
    """A model without a view: its script brings the rest form to life in place.

    A subclass sets ``_esm`` to ``script_of(...)``, ``_css``, and traits of its own.
    """

    rest = traitlets.Unicode().tag(sync=True)  # HTML, as the output holds it
    html = traitlets.Unicode().tag(sync=True)  # HTML to put there; "" for the same


def script_of(entry):
    """Return the module of a live output.

    ``entry`` is the file of a module with ``awaken(place, model)``: it gives the HTML
    inside ``place`` its controls and ties them to the model.
    """
    return join(entry) + GLUE
