"""Report each connection, process and database file before code gets to use it.

Python's audit events cover what the standard library opens. The patches cover sockets
that are open already, and the libraries that go around it.
"""

import os
import socket
import ssl
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import cache
from multiprocessing.process import BaseProcess
from typing import Any
from unittest.mock import patch
from weakref import WeakSet

import psycopg

from . import access
from .access import Access
from .already_open import is_inbound, libpq_access
from .live_objects import optional
from .ports import LOOPBACK, OWN_PORTS, OWN_SOCKETS, is_throwaway

Report = Callable[[Access], None]
Check = Callable[..., None]
DEFAULT_PORTS = {"mysql": 3306, "mariadb": 3306, "mssql": 1433, "oracle": 1521}
_reports: list[Report] = []
_looked_up: defaultdict[str, set[str]] = defaultdict(set)  # an address's host names
_inbound: WeakSet[socket.socket] = WeakSet()


@contextmanager
def intercepting(report: Report, in_memory: Callable[[], None]) -> Iterator[None]:
    """Call `report`, which raises to refuse, and `in_memory` for SQLite in memory."""
    _add_audit_hook()
    with ExitStack() as patches:
        _watch_sockets(patches)
        _watch_libpq(patches)
        _watch_orms(patches, in_memory)
        # Except when it forks, it starts a process without an audit event.
        _before(patches, BaseProcess, "start", lambda *_: _audit("os.fork", ()))
        _reports.append(report)
        patches.callback(_reports.remove, report)
        yield


def _report(tried: Access | None) -> None:
    if tried and _reports:
        _reports[-1](tried)


def _access_to(address: Any) -> Access | None:
    if not address:  # one of a pair of sockets
        return None
    if not isinstance(address, tuple):
        is_own = os.fsdecode(address) in OWN_SOCKETS
        return None if is_own else access.unix_socket(address)
    host, port = str(address[0]), address[1]
    if is_throwaway(host, port):
        return None
    return access.connection([*sorted(_looked_up.get(host, ())), host], port)


def _access_through(open_socket: socket.socket) -> Access | None:
    if open_socket in _inbound:
        return None
    try:
        here, there = open_socket.getsockname(), open_socket.getpeername()
    except OSError:  # sending will fail too
        return None
    tried = _access_to(there)
    is_tcp = isinstance(here, tuple) and open_socket.type == socket.SOCK_STREAM
    if tried and is_tcp and (str(here[1]) in OWN_PORTS or is_inbound(here[1])):
        _inbound.add(open_socket)
        return None
    return tried


EVENTS: dict[str, Callable[..., Access | None]] = {
    "socket.connect": lambda _, address: _access_to(address),
    "socket.sendto": lambda _, address: _access_to(address),
    "socket.sendmsg": lambda own, to: _access_to(to) if to else _access_through(own),
    "sqlite3.connect": access.database_file,
    "subprocess.Popen": lambda _, command, *rest: access.process(command),
    "os.system": lambda command: access.process(["/bin/sh", "-c", command]),
    "os.exec": lambda _, command, *rest: access.process(command),
    "os.posix_spawn": lambda _, command, *rest: access.process(command),
    "os.fork": lambda: access.process("fork"),
    "os.forkpty": lambda: access.process("fork"),
}


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if _reports and event in EVENTS:
        _report(EVENTS[event](*arguments))


@cache  # a hook can't be removed
def _add_audit_hook() -> None:
    sys.addaudithook(_audit)


def _before(patches: ExitStack, owner: Any, name: str, check: Check) -> None:
    original = getattr(owner, name)

    def checked(*arguments: Any, **options: Any) -> Any:
        check(*arguments, **options)
        return original(*arguments, **options)

    patches.enter_context(patch.object(owner, name, checked))


def _after(patches: ExitStack, owner: Any, name: str, check: Check) -> None:
    original = getattr(owner, name)

    def checked(*arguments: Any, **options: Any) -> Any:
        result = original(*arguments, **options)
        check(result, *arguments, **options)
        return result

    patches.enter_context(patch.object(owner, name, checked))


def _watch_sockets(patches: ExitStack) -> None:
    for name in "send", "sendall":
        _before(patches, socket.socket, name, _on_send)
    for name in "send", "write":
        _before(patches, ssl.SSLSocket, name, _on_send)
    _after(patches, socket, "getaddrinfo", _on_lookup)
    if uvloop := optional("uvloop"):
        for name in "create_connection", "create_unix_connection":
            _before(patches, uvloop.Loop, name, _on_uvloop)


def _on_send(own: socket.socket, *_: Any, **__: Any) -> None:
    _report(_access_through(own))


def _on_lookup(found: list[Any], host: Any = None, *_: Any, **__: Any) -> None:
    for entry in found:
        address = entry[-1][0]
        if isinstance(host, str) and host != address and address not in LOOPBACK:
            _looked_up[address].add(host)


def _on_uvloop(
    loop: Any, protocol_factory: Any, host: Any = None, port: Any = None, **named: Any
) -> None:
    _report(_access_to(named.get("path", host) if port is None else (host, port)))


def _watch_libpq(patches: ExitStack) -> None:
    """It has logged in by now, but has sent no statement."""

    def check(connection: Any, close: Callable[[], None]) -> None:
        try:
            _report(libpq_access(connection))
        except BaseException:
            close()
            raise

    def on_psycopg(_: None, connection: Any, *rest: Any, **options: Any) -> None:
        check(connection, connection.pgconn.finish)

    _after(patches, psycopg.BaseConnection, "__init__", on_psycopg)
    if psycopg2 := optional("psycopg2"):
        _after(
            patches, psycopg2, "_connect", lambda new, *_, **__: check(new, new.close)
        )


def _watch_orms(patches: ExitStack, in_memory: Callable[[], None]) -> None:
    """Their drivers for other databases may be written in C too."""

    def check(vendor: str, host: Any, port: Any, name: Any) -> None:
        if vendor == "sqlite" and not access.database_file(name or ""):
            in_memory()
        elif vendor not in ("sqlite", "postgresql"):
            port = port or DEFAULT_PORTS.get(vendor, vendor)
            _report(access.connection([host or "localhost"], port))

    def on_sqlalchemy(connection: Any, *_: Any) -> None:
        url = connection.engine.url
        check(connection.dialect.name, url.host, url.port, url.database)

    def on_django(connection: Any, *_: Any, **__: Any) -> None:
        place = (connection.settings_dict[key] for key in ("HOST", "PORT", "NAME"))
        check(connection.vendor, *place)

    if sqlalchemy := optional("sqlalchemy"):
        listener = sqlalchemy.engine.Engine, "before_cursor_execute", on_sqlalchemy
        sqlalchemy.event.listen(*listener)
        patches.callback(sqlalchemy.event.remove, *listener)
    if django := optional("django.db.backends.base.base"):
        _before(patches, django.BaseDatabaseWrapper, "_cursor", on_django)
