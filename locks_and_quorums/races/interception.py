"""Report each connection, process and database file before code gets to use it.

Python's audit events cover what the standard library opens. The patches cover sockets
that are open already, and the libraries that go around it.
"""

import socket
import ssl
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import cache
from multiprocessing.process import BaseProcess
from typing import Any
from unittest.mock import patch
from weakref import WeakSet

import psycopg

from . import access
from .access import LOOKED_UP, Access, access_to
from .libpq import destinations
from .live_objects import optional
from .native_sockets import is_inbound, note_connect
from .ports import LOOPBACK

Report = Callable[[Access], None]
Check = Callable[..., None]
DEFAULT_PORTS = {"mysql": 3306, "mariadb": 3306, "mssql": 1433, "oracle": 1521}
_reports: list[Report] = []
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


def _access_through(open_socket: socket.socket) -> Access | None:
    if open_socket in _inbound:
        return None
    try:
        here, there = open_socket.getsockname(), open_socket.getpeername()
    except OSError:  # sending will fail too
        return None
    tried = access_to(there)
    is_tcp = isinstance(here, tuple) and open_socket.type == socket.SOCK_STREAM
    if tried and is_tcp and is_inbound(here[1]):
        _inbound.add(open_socket)
        return None
    return tried


def _on_connect(own: socket.socket, address: Any) -> Access | None:
    note_connect(own, address)
    return access_to(address)


EVENTS: dict[str, Callable[..., Access | None]] = {
    "socket.connect": _on_connect,
    "socket.sendto": lambda _, address: access_to(address),
    "socket.sendmsg": lambda own, to: access_to(to) if to else _access_through(own),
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


def _if_unknown(patches: ExitStack, owner: Any, name: str, check: Check) -> None:
    """Report a host that can't be found, since no audit event follows then."""
    original = getattr(owner, name)

    def checked(*arguments: Any, **options: Any) -> Any:
        try:
            return original(*arguments, **options)
        except socket.gaierror:
            check(*arguments, **options)
            raise

    patches.enter_context(patch.object(owner, name, checked))


def _watch_sockets(patches: ExitStack) -> None:
    for name in "send", "sendall":
        _before(patches, socket.socket, name, _on_send)
    for name in "send", "write":
        _before(patches, ssl.SSLSocket, name, _on_send)
    _after(patches, socket, "getaddrinfo", _on_lookup)
    _if_unknown(patches, socket, "getaddrinfo", _on_unknown_host)
    for name in "connect", "connect_ex":
        _if_unknown(patches, socket.socket, name, lambda _, to: _report(access_to(to)))
    if uvloop := optional("uvloop"):
        for name in "create_connection", "create_unix_connection":
            _before(patches, uvloop.Loop, name, _on_uvloop)


def _on_send(own: socket.socket, *_: Any, **__: Any) -> None:
    _report(_access_through(own))


def _on_lookup(found: list[Any], host: Any = None, *_: Any, **__: Any) -> None:
    for entry in found:
        address = entry[-1][0]
        if isinstance(host, str) and host != address and address not in LOOPBACK:
            LOOKED_UP[address].add(host)


def _on_unknown_host(host: Any, port: Any, *_: Any, **__: Any) -> None:
    if host and port:  # without a port, code only asks about a name
        _report(access_to((host, port)))


def _on_uvloop(
    loop: Any, protocol_factory: Any, host: Any = None, port: Any = None, **named: Any
) -> None:
    _report(access_to(named.get("path", host) if port is None else (host, port)))


def _watch_libpq(patches: ExitStack) -> None:
    def check(conninfo: str = "", **options: Any) -> None:
        for tried in destinations(conninfo, **options):
            _report(tried)

    # `psycopg.connect` is bound on import, but every way to connect starts with this.
    for kind in psycopg.Connection, psycopg.AsyncConnection:
        _before(patches, kind, "_get_connection_params", check)
    if psycopg2 := optional("psycopg2"):
        _before(patches, psycopg2, "_connect", lambda dsn, **_: check(dsn))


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
