"""Keep the browser's saved work in step with the notebook folder's progress file."""

from typing import Any

import traitlets

from locks_and_quorums.browser.folder import Folder
from locks_and_quorums.browser.modules import join
from locks_and_quorums.browser.widget import StoreWidget
from locks_and_quorums.layout import PACKAGE

from . import progress_file

QUIZ = PACKAGE / "quiz"
Message = dict[str, Any]


class FolderSync(StoreWidget):
    """Reads and replaces the file for ``quiz/scripts/folder-kernel.js``.

    `first` is the file as it was at setup. During Run All, the answer to a request
    would only come after the last cell.
    """

    _esm = join(QUIZ / "scripts" / "folder-kernel.js")
    _esm += "export default { initialize: syncWithFolder };"
    _css = (QUIZ / "static" / "folder-note.css").read_text("utf-8")
    marker = traitlets.Unicode().tag(sync=True)
    is_on_hub = traitlets.Bool().tag(sync=True)
    first = traitlets.Dict().tag(sync=True)

    def __init__(self, folder: Folder, marker: str) -> None:
        self._folder = folder
        self._parts: dict[float, bytes] = {}
        first = self._answer(None, b"")
        super().__init__(marker=marker, is_on_hub=bool(folder.hub_user), first=first)
        self.on_msg(self._receive)
        StoreWidget.is_synced = True

    def _receive(self, _widget: object, request: Message, parts: list[bytes]) -> None:
        """A file comes in parts, and then a request that gives their total size."""
        id = request["id"]
        data = self._parts.pop(id, b"") + b"".join(parts)
        if parts:
            self._parts[id] = data
        elif len(data) != request["size"]:
            self.send({"id": id, "failure": "The connection was interrupted"})
        else:
            self.send({"id": id, **self._answer(request.get("version"), data)})

    def _answer(self, version: str | None, data: bytes) -> Message:
        """Return the file's version, and its text unless the browser has that."""
        path, text = self._folder.locate() / progress_file.NAME, data.decode()
        try:
            if text:
                found = progress_file.replace(path, version or "", text)
            else:
                found = progress_file.read(path)
        except ValueError as error:
            return {"unusable": str(error)}
        except OSError as error:
            return {"failure": error.strerror or str(error)}
        if found.version == version:
            return {"version": version}
        if text and found.text == text:
            return {"version": found.version, "isSaved": True}
        return {"version": found.version, "text": found.text}
