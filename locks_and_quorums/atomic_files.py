"""Replace a file in one step, so that a failed write leaves the old one whole."""

import errno
import glob
import os
import shutil
import stat
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

from .busy_files import when_free


@contextmanager
def replacing(path: Path) -> Iterator[BinaryIO]:
    """Yield a draft that takes a file's place and permissions if the block succeeds."""
    _remove_abandoned_drafts(path)
    draft = path.with_name(f".{path.name}.{os.getpid()}.partial")
    exists = path.exists()
    try:
        draft.unlink(missing_ok=True)  # from a killed process with the same id
        draft.touch(0o600 if exists else 0o666, exist_ok=False)
        with draft.open("wb") as file:
            if exists:
                _copy_permissions(path, draft)
            yield file
            file.flush()
            os.fsync(file.fileno())
        when_free(draft.replace, path)
    finally:
        with suppress(OSError):  # which would hide the first error
            draft.unlink()


def write_text(path: Path, text: str) -> None:
    """Replace a file with this text, in UTF-8."""
    with replacing(path) as file:
        file.write(text.encode())


def require_writable(path: Path) -> None:
    """Raise for a file that its owner has protected, which a rename would replace."""
    if path.exists() and not (
        path.stat().st_mode & stat.S_IWUSR and os.access(path, os.W_OK)
    ):
        raise PermissionError(errno.EACCES, "It is read-only. Make it writable first")


def _copy_permissions(path: Path, draft: Path) -> None:
    old, new = path.stat(), draft.stat()
    if sys.platform != "win32" and (old.st_uid, old.st_gid) != (new.st_uid, new.st_gid):
        try:
            os.chown(draft, old.st_uid if os.geteuid() == 0 else -1, old.st_gid)
        except OSError:  # so the group's rights would go to another group
            draft.chmod(stat.S_IMODE(old.st_mode) & ~stat.S_IRWXG)
            return
    shutil.copystat(path, draft)  # with any access control list


def _remove_abandoned_drafts(path: Path) -> None:
    """Remove what a killed process left, which may hold a disk's last free space."""
    for draft in path.parent.glob(f".{glob.escape(path.name)}.*.partial"):
        from psutil import pid_exists  # slow to import, and rarely needed

        pid = draft.suffixes[-2][1:]
        if pid.isdecimal() and not pid_exists(int(pid)):
            draft.unlink(missing_ok=True)
