"""What code can reach outside its process, and the names that permit each thing."""

import _socket
import os
import re
import shlex
from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import unquote, urlsplit

from .ports import LOOPBACK, OWN_SOCKETS, is_throwaway

PYTHON = re.compile(r"python[\d.]*")
POSTGRES_SOCKET = re.compile(r"(.*)/\.s\.PGSQL\.(\d+)")
# Permitting one of these by itself would permit every script.
INTERPRETERS = ("python", "sh", "bash", "node")
TO_A_SERVER = (
    "If that is PostgreSQL or Redis, give its client `postgres_url` or `redis_url`. "
    "If your tests started it, permit its URL, such as `live_server.url`. Otherwise, "
    "replace the client with a mock."
)
TO_A_FILE = (
    "Race can order only PostgreSQL's and Redis's requests, so give your app a "
    "PostgreSQL URL for these tests."
)
TO_A_PROCESS = (
    "Do its work in Python, where it's guarded. A permitted child isn't: one that "
    "reads a `.env` or settings file would change the servers named there."
)
LOOKED_UP: defaultdict[str, set[str]] = defaultdict(set)  # an address's host names


class Access(NamedTuple):
    """Something that code tried to do. Any of `names` permits it."""

    action: str
    advice: str
    name: str  # the one to suggest
    names: frozenset[str]


def access_to(address: Any) -> Access | None:
    """Describe a connection to a socket's address, unless that is a Race's."""
    if not address:  # one of a pair of sockets
        return None
    if not isinstance(address, tuple):
        return None if os.fsdecode(address) in OWN_SOCKETS else unix_socket(address)
    host, port = str(address[0]).removeprefix("::ffff:"), address[1]  # IPv4 in IPv6
    if is_throwaway(host, port):
        return None
    return connection([*sorted(LOOKED_UP.get(host, ())), host], port)


def connection(hosts: Sequence[str], port: object) -> Access:
    """Describe a connection. `hosts` are the names of one machine, the best first."""
    name = f"{hosts[0]}:{port}"
    hosts = [*hosts, *LOOPBACK] if set(hosts) & set(LOOPBACK) else hosts
    names = {*hosts, *(f"{host}:{port}" for host in hosts)}
    return Access(f"connect to {name}", TO_A_SERVER, name, frozenset(names))


def unix_socket(path: Any) -> Access:
    """Describe a connection to a socket in the file system."""
    name = os.fsdecode(path).replace("\0", "@")
    names = frozenset([name, os.path.realpath(name)])
    if found := POSTGRES_SOCKET.fullmatch(name):  # where libpq goes without a host
        names |= connection([found[1], "localhost"], found[2]).names
    return Access(f"connect to {name}", TO_A_SERVER, name, names)


def database_file(database: Any) -> Access | None:
    """Describe the use of a SQLite database, unless it's in memory."""
    name = os.fsdecode(database)
    if name.startswith("file:"):
        url = urlsplit(name)
        name = (
            "" if re.search("mode=memory|vfs=memdb", url.query) else unquote(url.path)
        )
    if name in ("", ":memory:"):
        return None
    names = frozenset([os.path.realpath(name)])
    return Access(f"use the SQLite database {name}", TO_A_FILE, name, names)


def process(command: Any) -> Access:
    """Describe a command, which its first word or words permit.

    >>> process(["/usr/bin/python3.12", "-m", "alembic", "upgrade"]).name
    'python -m alembic'
    >>> process(["/bin/sh", "-c", "psql postgresql://ann:secret@db -f seed.sql"]).name
    'psql'
    """
    is_one_word = isinstance(command, str | bytes | os.PathLike)
    words = list(map(os.fsdecode, [command] if is_one_word else command)) or [""]
    if words[:2] == ["/bin/sh", "-c"] and words[2:]:
        with suppress(ValueError):
            words = shlex.split(words[2]) or words
    program = Path(words[0]).name
    short = ["python" if PYTHON.fullmatch(program) else program, *words[1:]]
    length = 1
    if short[0] in INTERPRETERS:
        length = 3 if words[1:2] == ["-m"] else 2
    name = " ".join(short[:length])
    names = frozenset([*_beginnings(short), *_beginnings(words)])
    return Access(f"start the process `{name}`", TO_A_PROCESS, name, names)


def spellings(permit: object) -> set[str]:
    """Return the names that a permit stands for.

    >>> spellings("http://127.0.0.1:8000/orders")
    {'127.0.0.1:8000'}
    """
    if not isinstance(permit, str | os.PathLike) or not os.fspath(permit).strip():
        raise TypeError(
            f'permit an address such as "127.0.0.1:8000", a file or a command, not '
            f"{permit!r}"
        )
    name = os.fsdecode(permit).strip()
    if re.match(r"\w+://", name) and (url := urlsplit(name)).hostname:
        port = url.port or {"http": 80, "https": 443}.get(url.scheme)
        return {f"{url.hostname}:{port}" if port else url.hostname}
    return {name, os.path.realpath(name)}


@cache
def by_address(permit: str) -> set[str]:
    """Spell a permitted host by its addresses, which is all that a socket shows."""
    with suppress(OSError, ValueError):
        if found := re.fullmatch(r"([\w.-]+)(:\d+)?", permit):
            entries = _socket.getaddrinfo(found[1], None)
            return {f"{entry[-1][0]}{found[2] or ''}" for entry in entries}
    return set()


def _beginnings(words: list[str]) -> Iterable[str]:
    return (" ".join(words[:count]) for count in range(1, len(words) + 1))
