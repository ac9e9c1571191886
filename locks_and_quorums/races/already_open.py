"""Find what was opened before the guard went up, and whose use it can't intercept."""

import gc
import os
import socket
import stat
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import psycopg

from . import access
from .access import Access
from .live_objects import instances_of, optional
from .ports import is_throwaway

SQLITE = b"SQLite format 3\0"
SUFFIXES = (".db", ".sqlite", ".sqlite3")
TOOLS_FILES = ("history.sqlite", ".coverage")  # IPython's and coverage.py's


def open_elsewhere() -> list[Access]:
    """Return the connections to other PostgreSQL servers, and to SQLite's files.

    With uvloop, any other server counts too, because it sends from C.
    """

    def find() -> list[Access]:
        return [*_libpq_connections(), *_uvloop_connections(), *_database_files()]

    if find():
        gc.collect()  # nothing may refer to them any more
        return find()
    return []


def libpq_access(connection: Any) -> Access | None:
    """Describe a connection of psycopg 3 or 2, unless it's closed or one of Race's."""
    if getattr(connection, "closed", True):  # or its `__init__` failed
        return None
    host, port = connection.info.host, connection.info.port
    address = getattr(connection.info, "hostaddr", "") or host
    if is_throwaway(address, port):
        return None
    return access.connection([host, address], port)


def is_inbound(port: int) -> bool:
    """Return whether this process listens on a port, so that a socket there replies."""
    # With a default timeout, a new object would otherwise change its socket's mode.
    kind = socket.SOCK_STREAM | getattr(socket, "SOCK_NONBLOCK", 0)
    for number in _descriptors(stat.S_IFSOCK):
        with (
            suppress(OSError),
            socket.socket(socket.AF_INET6, kind, 0, os.dup(number)) as found,
        ):
            if found.getsockname()[1:2] == (port,) and not _has_peer(found):
                return True
    return False


def _has_peer(found: socket.socket) -> bool:
    with suppress(OSError):
        return bool(found.getpeername())
    return False


def _libpq_connections() -> Iterator[Access]:
    kinds: list[type] = [psycopg.BaseConnection]
    if psycopg2 := optional("psycopg2"):
        kinds.append(psycopg2.extensions.connection)
    return filter(None, map(libpq_access, instances_of(*kinds)))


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
    for number in _descriptors(stat.S_IFREG):
        # Through its own descriptor, because closing another would drop its locks.
        with suppress(OSError):
            start, path = os.pread(number, len(SQLITE), 0), Path(_path_of(number))
            # A new database has no header until its first write.
            if start == SQLITE or (not start and path.suffix in SUFFIXES):
                found = access.database_file(path)
                if found and not path.name.startswith(TOOLS_FILES):
                    yield found


def _descriptors(kind: int) -> Iterator[int]:
    for number in map(int, os.listdir("/dev/fd")):
        with suppress(OSError):  # it has been closed since
            if stat.S_IFMT(os.fstat(number).st_mode) == kind:
                yield number


def _path_of(number: int) -> str:
    if sys.platform == "darwin":
        import fcntl

        return os.fsdecode(
            fcntl.fcntl(number, fcntl.F_GETPATH, bytes(1024)).rstrip(b"\0")
        )
    return os.readlink(f"/dev/fd/{number}")
