"""Point redis-py's pools at the throwaway server.

Django's Redis cache, django-redis and rq all take their connections from one.
"""

import asyncio
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import Any
from weakref import WeakSet

import pytest
import redis
import redis.asyncio

from locks_and_quorums.servers.password import PASSWORD

from ..live_objects import is_running
from ..ports import HOST, is_throwaway
from .redis_fakes import is_fake, try_out, try_out_async
from .stand_ins import ABOUT_THE_SERVER, StandIns

CLIENTS: list[Any] = [redis, redis.asyncio]


class RedisPools:
    """Changes a pool's address when it's next asked for a connection, unless fake."""

    def __init__(
        self,
        stand_ins: StandIns,
        loop: asyncio.AbstractEventLoop,
        patch: pytest.MonkeyPatch,
        check_fake: Callable[[], None],
    ) -> None:
        self._check_fake = check_fake
        self._stand_ins, self._loop = stand_ins, loop
        self._lock = threading.RLock()
        self._used: WeakSet[Any] = WeakSet()
        self._redirected: WeakSet[Any] = WeakSet()
        for client in CLIENTS:
            send = self._watching(client.Connection.send_packed_command)
            patch.setattr(client.Connection, "send_packed_command", send)
            for pool in client.ConnectionPool, client.BlockingConnectionPool:
                patch.setattr(
                    pool, "get_connection", self._wrap(pool.get_connection, client)
                )

    def close_idle(self) -> None:
        """Disconnect, which also frees an async pool for another event loop."""
        for pool in list(self._used):
            blocking = isinstance(pool, redis.BlockingConnectionPool)
            closing = pool.disconnect(*[] if blocking else [False])
            if asyncio.iscoroutine(closing):
                # It may also hold a connection of a loop that has ended.
                with suppress(RuntimeError):
                    asyncio.run_coroutine_threadsafe(closing, self._loop).result()
        self._used.clear()

    def _wrap(self, original: Callable[..., Any], client: Any) -> Callable[..., Any]:
        def get_connection(pool: Any, *arguments: Any, **options: Any) -> Any:
            if _is_unknown(pool, client):
                try_out(pool.connection_class, self._trial_options(pool))
            self._prepare(pool, client)
            return original(pool, *arguments, **options)

        async def get_async(pool: Any, *arguments: Any, **options: Any) -> Any:
            if _is_unknown(pool, client):
                kind = pool.connection_class
                await try_out_async(kind, self._trial_options(pool))
            self._prepare(pool, client)
            return await original(pool, *arguments, **options)

        return get_connection if client is redis else get_async

    def _prepare(self, pool: Any, client: Any) -> None:
        if is_fake(pool.connection_class):
            self._check_fake()
            return
        with self._lock:
            self._redirect(pool, client)
            if client is redis or is_running(self._loop):
                self._used.add(pool)

    def _redirect(self, pool: Any, client: Any) -> None:
        old = pool.connection_kwargs
        host, port = old.get("path") or old.get("host"), old.get("port")
        if not is_throwaway(host, port):
            port = self._stand_ins.redis_port(
                "redis-py", old.get("db") or 0, host, port
            )
        elif pool in self._redirected:
            return
        # Even one that is made from a redirected URL has options for its own server.
        pool.connection_kwargs = _options_for(pool, port)
        if (user := old.get("username")) and self._stand_ins.admit(user, port):
            pool.connection_kwargs["username"] = user
        self._redirected.add(pool)
        if _needs_tls_or_a_path(pool, client):
            pool.connection_class = client.Connection
        pool.reset()  # forgets the connections that it already has

    def _trial_options(self, pool: Any) -> dict[str, Any]:
        return _options_for(pool, self._stand_ins.first_redis_port())

    def _watching(self, send: Callable[..., Any]) -> Callable[..., Any]:
        """A client may have taken a fake connection from its pool before the check."""

        def checked(connection: Any, *arguments: Any, **options: Any) -> Any:
            if is_fake(type(connection)):
                self._check_fake()
            return send(connection, *arguments, **options)

        return checked


def _options_for(pool: Any, port: object) -> dict[str, Any]:
    old = pool.connection_kwargs
    kept = {k: v for k, v in old.items() if not ABOUT_THE_SERVER.fullmatch(k)}
    return kept | {"host": HOST, "port": port, "password": PASSWORD}


def _is_unknown(pool: Any, client: Any) -> bool:
    untried = is_fake(pool.connection_class) is None
    return untried and not _needs_tls_or_a_path(pool, client)


def _needs_tls_or_a_path(pool: Any, client: Any) -> bool:
    kind = pool.connection_class  # which may be a function
    others = client.SSLConnection, client.UnixDomainSocketConnection
    return isinstance(kind, type) and issubclass(kind, others)
