"""Read and replace a notebook folder's progress file. The browser does the merging."""

import errno
import json
import os
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path

from filelock import FileLock, Timeout

from locks_and_quorums.atomic_files import require_writable, write_text
from locks_and_quorums.busy_files import when_free

NAME = "progress.json"
MAX_BYTES = 20_000_000  # as for an import
LOCK_SECONDS = 5


@dataclass(frozen=True)
class Snapshot:
    """A file's text and its hash, or None and "" if there is no file."""

    text: str | None
    version: str


def read(path: Path) -> Snapshot:
    """Raise ValueError if the file can't be a progress file's text."""
    try:
        with when_free(lambda: path.open("rb")) as file:
            data = file.read(MAX_BYTES + 1)
    except FileNotFoundError:
        return Snapshot(None, "")
    if len(data) > MAX_BYTES:
        raise ValueError(f"is over {MAX_BYTES // 1_000_000} MB")
    try:
        text = data.decode(json.detect_encoding(data))
    except UnicodeDecodeError:
        raise ValueError("is damaged, or isn't in UTF-8") from None
    return Snapshot(text, sha256(data).hexdigest())


def replace(path: Path, version: str, text: str) -> Snapshot:
    """Write `text` if the file is still at `version`, and return what it now holds."""
    data = text.encode()
    if len(data) > MAX_BYTES:
        raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
    path = path.resolve()  # a link stays a link
    if not path.parent.is_dir():  # taking the lock would create it
        raise OSError(errno.ENOENT, "The folder has been moved or deleted")
    try:
        with FileLock(path.with_name(f".{path.name}.lock"), timeout=LOCK_SECONDS):
            current = read(path)
            if current.version != version:
                return current
            require_writable(path)
            write_text(path, text)
    except Timeout:
        raise OSError(errno.EBUSY, "Another notebook has locked it") from None
    return Snapshot(text, sha256(data).hexdigest())
