"""Give each database that a project names a place on the throwaway servers."""

import re
import threading
from collections.abc import Iterator, Mapping
from itertools import count
from typing import Any

from redis import Redis

from locks_and_quorums.servers.password import PASSWORD

from ..ports import HOST, LOOPBACK
from ..servers import Servers
from ..steps import POSTGRES, REDIS
from .redirections import SEPARATE, Redirections

MERGED = "One {} stood in for {}, so a write to either was seen in both at once."
LOCAL = ("", "[::1]", *LOOPBACK)
# The options of libpq, asyncpg, pg8000 and redis-py that find a server or log in to it.
ABOUT_THE_SERVER = re.compile(
    r"host(addr)?|port|path|unix_sock|dsn|service|target_session_attrs"
    r"|user(name)?|pass(word|file)|credential_provider|assume_role|require_?\w+"
    r"|(ssl|gss|krb)\w*|channel_binding|direct_tls"
)


class StandIns:
    """Each Redis server gets its own, and so does each PostgreSQL database.

    A database has its own locks and channels too, and keeps its name if that is free.
    """

    def __init__(
        self, servers: Servers, log: Redirections, environment: Mapping[str, str]
    ) -> None:
        self._servers, self._log, self._lock = servers, log, threading.RLock()
        self._defaults = {
            POSTGRES: (environment.get("PGHOST"), environment.get("PGPORT") or 5432),
            REDIS: (None, 6379),
        }
        self._created: set[str] = set()
        self._databases: dict[str, str] = {}  # each address's stand-in
        self._redis_servers: dict[str, str] = {}

    @property
    def has_postgres(self) -> bool:
        """Return whether this machine could start PostgreSQL."""
        return POSTGRES in self._servers.proxies

    def postgres_port(self, database: str = "postgres") -> int:
        """Return the port of PostgreSQL's proxy, and create a database once."""
        with self._lock:
            if database not in self._created:
                self._servers.create_database(database)
                self._created.add(database)
        return self._servers.proxies[POSTGRES].port

    def redis_port(
        self, client: str, number: object, host: object, port: object
    ) -> int:
        """Return the port of the proxy that stands in for a client's Redis server."""
        address = self.address(REDIS, host, port)
        with self._lock:
            names = (f"{REDIS} {n}" for n in count(2))
            name = self._assign(self._redis_servers, address, REDIS, names, "server")
            self._servers.redis_url(name)
        self._log.redirected(
            client, f"{REDIS} {address}/{number}", f"{number} on {name}"
        )
        return self._servers.proxies[name].port

    def first_redis_port(self) -> int:
        """Return the port of the Redis that `race` names."""
        self._servers.redis_url()
        return self._servers.proxies[REDIS].port

    def admit(self, user: str, port: object) -> bool:
        """Give Race's password to a Redis user, if a test has created that user."""
        for proxy in self._servers.redis_proxies:
            if str(proxy.port) == str(port):
                with Redis(HOST, proxy.target, password=PASSWORD) as server:
                    admin: Any = server.execute_command
                    if admin("ACL GETUSER", user):
                        return bool(admin("ACL SETUSER", user, f">{PASSWORD}"))
        return False

    def address(self, kind: str, host: object, port: object) -> str:
        """Spell a server's address in one way, and without any password."""
        default_host, default_port = self._defaults[kind]
        host = host or default_host or ""
        host = "localhost" if host in LOCAL else host
        return f"{host}:{port or default_port}"

    def replace(self, client: str, database: str, host: object, port: object) -> str:
        """Return the name of the PostgreSQL database that stands in for a client's."""
        address = f"{self.address(POSTGRES, host, port)}/{database}"
        # PostgreSQL cuts a name off at 63 bytes.
        names = (f"{database[:50]}_{n}" for n in count(2))
        with self._lock:
            name = self._assign(self._databases, address, database, names, "database")
        self._log.redirected(client, f"{POSTGRES} {address}", f"{name} on {POSTGRES}")
        return name

    def _assign(
        self,
        assigned: dict[str, str],
        address: str,
        wanted: str,
        others: Iterator[str],
        kind: str,
    ) -> str:
        if address in assigned:
            return assigned[address]
        rivals = [f"`{each}`" for each, name in assigned.items() if name == wanted]
        if rivals and self._log.merges_servers:
            both = " and ".join([*rivals, f"`{address}`"])
            self._servers.notes.add(MERGED.format(kind, both))
        elif rivals:
            wanted = next(each for each in others if each not in assigned.values())
            self._log.add(SEPARATE)
        assigned[address] = wanted
        return wanted
