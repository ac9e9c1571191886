"""The throwaway servers behind their proxies, each started when it's first needed."""

import asyncio
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import TypeVar

from psycopg.sql import SQL, Identifier

from locks_and_quorums.servers.clock import RealTimeLoop
from locks_and_quorums.servers.environment import settings_aside
from locks_and_quorums.servers.postgres import PostgresCluster
from locks_and_quorums.servers.redis_nodes import RedisNodes
from locks_and_quorums.servers.sandbox import Sandbox

from .garbage import COLLECTOR
from .lock_waits import LockWaits
from .ports import OPEN_PORTS, starting_a_server
from .postgres_link import PostgresLink
from .proxy import HOST, Link, Proxy
from .redis_link import RedisLink
from .sessions import Sessions
from .snapshots import PostgresSnapshot, RedisSnapshot
from .steps import POSTGRES, REDIS, Inconclusive, Step
from .subscriptions import NO_DEFAULTS, Subscriptions

# Autovacuum would take locks and change plans at unpredictable times.
SETTINGS = {"autovacuum": "off", "max_wal_size": "32MB", "min_wal_size": "8MB"}
LATE = (
    "{} was first used during the check, when it's too late to save that "
    "server's data. Use it once before you call `check`."
)
AnySandbox = TypeVar("AnySandbox", bound=Sandbox)


@contextmanager
def background_loop() -> Iterator[asyncio.AbstractEventLoop]:
    """Run an event loop in a thread of its own."""
    loop = RealTimeLoop()

    def run() -> None:
        loop.run_forever()
        loop.close()

    threading.Thread(target=run, daemon=True).start()
    try:
        yield loop
    finally:
        loop.call_soon_threadsafe(loop.stop)


class Servers:
    """Everything that `cleanup` ends. The proxies and the scheduler share `loop`."""

    lock_waits: LockWaits
    keys: RedisSnapshot

    def __init__(self, cleanup: ExitStack) -> None:
        self._cleanup = cleanup
        cleanup.enter_context(COLLECTOR.running())
        self.loop = cleanup.enter_context(background_loop())
        self.proxies: dict[str, Proxy] = {}
        self.notes: set[str] = set()  # that every verdict has to include
        self.hides_settings = True  # such as PGOPTIONS, while the servers run
        self._saved, self._refusal = False, ""

    @property
    def in_a_check(self) -> bool:
        """Return whether a check is running."""
        return self._saved

    def postgres_url(self) -> str:
        """Start PostgreSQL if it isn't running, and return its proxy's address."""
        if POSTGRES not in self.proxies:
            self._refuse_if_late("`race.postgres_url`")
            with starting_a_server(), settings_aside("PG"):
                self.postgres = self._start(PostgresCluster()).leader
                self.postgres.address += f" {NO_DEFAULTS}"
                self.postgres.set(**SETTINGS)
                self.lock_waits = LockWaits(self.postgres)
            self._cleanup.callback(self.lock_waits.close)
            self._open(POSTGRES, self.postgres.port, PostgresLink)
        return f"postgresql://postgres@{HOST}:{self.proxies[POSTGRES].port}/postgres"

    def redis_url(self) -> str:
        """Start Redis if it isn't running, and return its proxy's address."""
        if REDIS not in self.proxies:
            self._refuse_if_late("`race.redis_url`")
            with starting_a_server():
                server = self._start(RedisNodes())[0]
            self._open(REDIS, server.port, RedisLink)
        return f"redis://{HOST}:{self.proxies[REDIS].port}"

    def create_database(self, name: str) -> None:
        """Create a database, unless it exists."""
        self.postgres_url()
        if not self.postgres.ask("SELECT 1 FROM pg_database WHERE datname = %s", name):
            self._refuse_if_late(f"The database `{name}`")
            self.postgres.ask(SQL("CREATE DATABASE {}").format(Identifier(name)))

    def save(
        self, timeout: float, cleanup: ExitStack
    ) -> list[PostgresSnapshot | RedisSnapshot]:
        """Take a snapshot of each server that is running, and start no other."""
        self._saved, self._refusal = True, ""
        cleanup.callback(setattr, self, "_saved", False)
        for proxy in self.proxies.values():
            proxy.failure = ""
        snapshots: list[PostgresSnapshot | RedisSnapshot] = []
        if POSTGRES in self.proxies:
            snapshots.append(PostgresSnapshot(self.postgres, timeout, cleanup))
        if REDIS in self.proxies:
            self.keys = RedisSnapshot(self.proxies[REDIS].target, cleanup)
            snapshots.append(self.keys)
        return snapshots

    def sessions(self, timeout: float) -> Sessions | None:
        """Start to follow PostgreSQL's connections, if it's running."""
        proxy = self.proxies.get(POSTGRES)
        return Sessions(proxy, self.lock_waits, timeout) if proxy else None

    def subscriptions(self, cleanup: ExitStack) -> Subscriptions:
        """Start to follow the subscriptions that clients have, and those they add."""
        ports = {name: proxy.target for name, proxy in self.proxies.items()}
        subscriptions = Subscriptions(ports, cleanup)
        for proxy in self.proxies.values():
            proxy.subscriptions = subscriptions
            cleanup.callback(setattr, proxy, "subscriptions", None)
            for link in proxy.links:
                for subscription in link.subscriptions:
                    subscriptions.add(subscription)
        return subscriptions

    @contextmanager
    def overhearing(self) -> Iterator[list[Step]]:
        """Collect the requests that are sent in a block, between two runs."""
        requests: list[Step] = []
        for proxy in self.proxies.values():
            proxy.overheard = requests
        try:
            yield requests
        finally:
            for proxy in self.proxies.values():
                proxy.overheard = None

    def require_no_late_start(self) -> None:
        """Raise Inconclusive if a server was refused, even if the app hid the error."""
        if self._refusal:
            raise Inconclusive(self._refusal)

    @contextmanager
    def reporting_failures(self) -> Iterator[None]:
        """Raise Inconclusive if Race's own work has failed, whatever that led to."""
        try:
            yield
        finally:
            for proxy in self.proxies.values():
                if proxy.failure:
                    raise Inconclusive(proxy.failure)

    def _start(self, sandbox: AnySandbox) -> AnySandbox:
        if not self.hides_settings:
            sandbox.foreign_settings = ()
        self._cleanup.enter_context(sandbox)
        return sandbox

    def _refuse_if_late(self, name: str) -> None:
        if self._saved:
            self._refusal = LATE.format(name)
            raise RuntimeError(self._refusal)

    def _open(self, name: str, target: int, link: type[Link]) -> None:
        proxy, loop = Proxy(target, link), self.loop
        asyncio.run_coroutine_threadsafe(proxy.open(), loop).result()
        self._cleanup.callback(
            lambda: asyncio.run_coroutine_threadsafe(proxy.close(), loop).result()
        )
        self.proxies[name] = proxy
        ports = {str(target), str(proxy.port)}
        OPEN_PORTS.update(ports)
        self._cleanup.callback(OPEN_PORTS.difference_update, ports)
