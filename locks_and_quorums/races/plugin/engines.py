"""Point SQLAlchemy's PostgreSQL engines at the throwaway server."""

import asyncio
from contextlib import ExitStack
from typing import Any
from weakref import WeakSet

from sqlalchemy import event
from sqlalchemy.engine import Engine

from locks_and_quorums.servers.password import PASSWORD

from ..live_objects import is_running
from ..ports import HOST, is_throwaway
from .stand_ins import ABOUT_THE_SERVER, StandIns


class Engines:
    """Changes where an engine connects, and leaves its other options alone."""

    def __init__(
        self, stand_ins: StandIns, loop: asyncio.AbstractEventLoop, cleanup: ExitStack
    ) -> None:
        self._stand_ins, self._loop = stand_ins, loop
        self._used: WeakSet[Engine] = WeakSet()
        listeners: dict[str, Any] = {
            "do_connect": self._redirect,
            "engine_connect": self._note,
        }
        for name, listener in listeners.items():
            event.listen(Engine, name, listener)
            cleanup.callback(event.remove, Engine, name, listener)

    def close_idle(self) -> None:
        """Empty the pools, which also frees an async one for another event loop."""
        for engine in list(self._used):
            if engine.dialect.is_async:
                from sqlalchemy.ext.asyncio import AsyncEngine  # needs greenlet

                closing = AsyncEngine(engine).dispose()
                asyncio.run_coroutine_threadsafe(closing, self._loop).result()
            else:
                engine.dispose()
        self._used.clear()

    def _redirect(
        self, dialect: Any, record: Any, arguments: list[Any], options: dict[str, Any]
    ) -> None:
        if dialect.name != "postgresql":
            return
        if not is_throwaway(options.get("host"), options.get("port")):
            self._change_address(dialect, options)
        # An engine that was made from a redirected URL still has its `connect_args`.
        for name in options.keys() - {"host", "port", "user"}:
            if ABOUT_THE_SERVER.fullmatch(name):
                options.pop(name, None)
        options["password"] = PASSWORD

    def _change_address(self, dialect: Any, options: dict[str, Any]) -> None:
        host, port = options.get("host"), options.get("port")
        database = options.get("dbname") or options.get("database") or "postgres"
        stand_in = self._stand_ins.replace("SQLAlchemy", database, host, port)
        if stand_in != database:
            # psycopg 3 knows only the first, and asyncpg and pg8000 only the second.
            is_libpq = dialect.driver.startswith("psycopg")
            options.pop("database", None)
            options["dbname" if is_libpq else "database"] = stand_in
        port = self._stand_ins.postgres_port(stand_in)
        options.update(host=HOST, port=port, user=options.get("user") or "postgres")

    def _note(self, connection: Any, *_: object) -> None:
        dialect = connection.dialect
        # A connection on the test's own event loop can't be closed from here.
        closable = not dialect.is_async or is_running(self._loop)
        if dialect.name == "postgresql" and closable:
            # `execution_options` makes a short-lived engine that shares the pool.
            engine = connection.engine
            while hasattr(engine, "_proxied"):
                engine = engine._proxied
            self._used.add(engine)
