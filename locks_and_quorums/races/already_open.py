"""Find what was opened before the guard went up, and whose use it can't intercept."""

import gc
import os
import stat
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

from . import access
from .access import Access
from .live_objects import descriptors, instances_of
from .native_sockets import is_inbound, open_connections
from .ports import is_throwaway

SQLITE = b"SQLite format 3\0"
SUFFIXES = (".db", ".sqlite", ".sqlite3")
TOOLS_FILES = ("history.sqlite", ".coverage")  # IPython's and coverage.py's


def open_elsewhere() -> list[Access]:
    """Return compiled code's connections, and SQLite's files.

    uvloop also sends from C through the sockets that Python has opened for it.
    """
    return still_in_use(
        lambda: [*open_connections(), *_uvloop_connections(), *_database_files()]
    )


def still_in_use(find: Callable[[], list[Access]]) -> list[Access]:
    """Return what is found, apart from garbage."""
    if find():
        gc.collect()  # nothing may refer to them any more
        return find()
    return []


def _uvloop_connections() -> Iterator[Access]:
    if not (uvloop := sys.modules.get("uvloop.loop")):
        return
    for each in instances_of(uvloop.TCPTransport, uvloop.UnixTransport):
        if each.is_closing() or not (there := each.get_extra_info("peername")):
            continue
        if not isinstance(there, tuple):
            yield access.unix_socket(there)
        elif not (
            is_throwaway(*there[:2]) or is_inbound(each.get_extra_info("sockname")[1])
        ):
            yield access.connection([there[0]], there[1])


def _database_files() -> Iterator[Access]:
    for number, _ in descriptors(stat.S_IFREG):
        # Through its own descriptor, because closing another would drop its locks.
        with suppress(OSError):
            start, path = os.pread(number, len(SQLITE), 0), Path(_path_of(number))
            # A new database has no header until its first write.
            if start == SQLITE or (not start and path.suffix in SUFFIXES):
                found = access.database_file(path)
                if found and not path.name.startswith(TOOLS_FILES):
                    yield found


def _path_of(number: int) -> str:
    if sys.platform == "darwin":
        import fcntl

        return os.fsdecode(
            fcntl.fcntl(number, fcntl.F_GETPATH, bytes(1024)).rstrip(b"\0")
        )
    return os.readlink(f"/dev/fd/{number}")
