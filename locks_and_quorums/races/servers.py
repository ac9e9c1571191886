"""The throwaway servers behind their proxies, each started when it's first needed."""

import asyncio
import os
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from psycopg.sql import SQL, Identifier

from locks_and_quorums.servers.clock import RealTimeLoop
from locks_and_quorums.servers.password import PASSWORD
from locks_and_quorums.servers.postgres import PostgresCluster
from locks_and_quorums.servers.redis_nodes import RedisNodes

from .garbage import COLLECTOR
from .guard import Guard
from .lock_waits import LockWaits
from .ports import HOST, OWN_PORTS, OWN_SOCKETS, starting_a_server
from .postgres_link import PostgresLink
from .proxy import Proxy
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

    def __init__(self, cleanup: ExitStack, guard: Guard) -> None:
        self._cleanup, self.guard = cleanup, guard
        cleanup.enter_context(COLLECTOR.running())
        self.loop = cleanup.enter_context(background_loop())
        self.proxies: dict[str, Proxy] = {}
        self.notes: set[str] = set()  # that every verdict has to include
        self.keys: dict[str, RedisSnapshot] = {}  # during a check
        self.has_row_security = False
        self.hides_redis_settings = True  # such as REDIS_URL, while the servers run
        self._saved, self._refusal = False, ""

    @property
    def in_a_check(self) -> bool:
        """Return whether a check is running."""
        return self._saved

    def postgres_url(self) -> str:
        """Start PostgreSQL if it isn't running, and return its proxy's address."""
        if POSTGRES not in self.proxies:
            self._refuse_if_late("`race.postgres_url`")
            cluster = PostgresCluster()
            cluster.sockets = "."  # the data directory, which no other user can enter
            options = os.environ.get("PGOPTIONS")
            with starting_a_server():
                self.postgres = self._cleanup.enter_context(cluster).leader
                self.postgres.address += f" {NO_DEFAULTS}"
                self.postgres.set(**SETTINGS)
                self.lock_waits = LockWaits(self.postgres)
            if options:  # unlike the other variables, it says how the app's SQL runs
                os.environ["PGOPTIONS"] = options
            self._cleanup.callback(self.lock_waits.close)
            port, folder = self.postgres.port, self.postgres.process.directory
            socket = f"{folder}/data/.s.PGSQL.{port}"
            self._open(Proxy(POSTGRES, port, PostgresLink, socket))
        port = self.proxies[POSTGRES].port
        return f"postgresql://postgres:{PASSWORD}@{HOST}:{port}/postgres"

    def redis_url(self, name: str = REDIS) -> str:
        """Start a Redis server if it isn't running, and return its proxy's address."""
        if name not in self.proxies:
            if name == REDIS:
                self._refuse_if_late("`race.redis_url`")
            nodes = RedisNodes()
            if not self.hides_redis_settings:
                nodes.foreign_settings = ()
            with starting_a_server():
                port = self._cleanup.enter_context(nodes)[0].port
            self._open(proxy := Proxy(name, port, RedisLink))
            if self._saved:  # the app's second server joins the check, still empty
                first = self.proxies[REDIS]
                proxy.run, proxy.overheard = first.run, first.overheard
                proxy.subscriptions = first.subscriptions
                self._check_cleanup.callback(setattr, proxy, "subscriptions", None)
                self._save_keys(proxy)
        return f"redis://:{PASSWORD}@{HOST}:{self.proxies[name].port}"

    @property
    def redis_proxies(self) -> list[Proxy]:
        """Return the proxy of each Redis server that is running."""
        return [proxy for name, proxy in self.proxies.items() if name != POSTGRES]

    def create_database(self, name: str) -> None:
        """Create a database, unless it exists."""
        self.postgres_url()
        if not self.postgres.ask("SELECT 1 FROM pg_database WHERE datname = %s", name):
            self._refuse_if_late(f"The database `{name}`")
            self.postgres.ask(SQL("CREATE DATABASE {}").format(Identifier(name)))

    def save(
        self, timeout: float, cleanup: ExitStack
    ) -> list[PostgresSnapshot | RedisSnapshot]:
        """Take a snapshot of each running server. A later one joins the list."""
        self._saved, self._refusal = True, ""
        cleanup.callback(setattr, self, "_saved", False)
        for proxy in self.proxies.values():
            proxy.failure = ""
        self._check_cleanup = cleanup
        self._snapshots: list[PostgresSnapshot | RedisSnapshot] = []
        if POSTGRES in self.proxies:
            self._snapshots.append(PostgresSnapshot(self.postgres, timeout, cleanup))
        for proxy in self.redis_proxies:
            self._save_keys(proxy)
        return self._snapshots

    def _save_keys(self, proxy: Proxy) -> None:
        self.keys[proxy.name] = RedisSnapshot(proxy.target, self._check_cleanup)
        self._snapshots.append(self.keys[proxy.name])

    def sessions(self, timeout: float) -> Sessions | None:
        """Start to follow PostgreSQL's connections, if it's running."""
        proxy = self.proxies.get(POSTGRES)
        return Sessions(proxy, self.lock_waits, timeout) if proxy else None

    def subscriptions(self, cleanup: ExitStack) -> Subscriptions:
        """Start to follow the subscriptions that clients have, and those they add."""
        subscriptions = Subscriptions(lambda name: self.proxies[name].target, cleanup)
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
        before = {name: proxy.overheard for name, proxy in self.proxies.items()}
        for proxy in self.proxies.values():
            proxy.overheard = requests
        try:
            yield requests
        finally:
            for name, proxy in self.proxies.items():
                proxy.overheard = before.get(name)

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

    def _refuse_if_late(self, name: str) -> None:
        if self._saved:
            self._refusal = LATE.format(name)
            raise RuntimeError(self._refusal)

    def _open(self, proxy: Proxy) -> None:
        loop = self.loop
        asyncio.run_coroutine_threadsafe(proxy.open(), loop).result()
        ports = {str(proxy.target), str(proxy.port)}
        sockets = {proxy.socket, f"./{os.path.basename(proxy.socket)}"}  # its own name
        for own, added in (OWN_PORTS, ports), (OWN_SOCKETS, sockets):
            own.update(added)
            self._cleanup.callback(own.difference_update, added)
        self._cleanup.callback(
            lambda: asyncio.run_coroutine_threadsafe(proxy.close(), loop).result()
        )
        # A new dict, because the scheduler's thread may be going through the old one.
        self.proxies = self.proxies | {proxy.name: proxy}
