"""Put the servers' data back after a test, even if it dropped or created tables.

A check's snapshot can't do that, because it holds connections and table OIDs.
"""

from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import psycopg
from psycopg.sql import SQL

from ..servers import Servers
from ..snapshots import DATABASES, RedisSnapshot, tables_of
from ..steps import POSTGRES

# As a replica, so that restoring fires no trigger and checks no foreign key.
OPTIONS = "-c session_replication_role=replica -c lock_timeout=10s"
END_WRITERS = """
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE backend_xid IS NOT NULL AND xact_start >= %s"""
SEQUENCES = """
    SELECT format('%I.%I', schemaname, sequencename), last_value, start_value
    FROM pg_sequences WHERE schemaname !~ '^pg_'"""
Connection = psycopg.Connection[Any]


class SavedData:
    """The rows, sequences and keys of every database. A new table counts as empty."""

    def __init__(self, servers: Servers) -> None:
        self._servers, self._cleanup = servers, ExitStack()
        self._rows: dict[tuple[str, str], tuple[bytes, bytes]] = {}
        self._sequences: dict[tuple[str, str], int | None] = {}
        self._keys = {
            proxy.name: RedisSnapshot(proxy.target, self._cleanup)
            for proxy in servers.redis_proxies
        }
        if POSTGRES in servers.proxies:
            self._began = servers.postgres.ask("SELECT now()")
            for name, connection in self._databases():
                self._save(name, connection)

    def restore(self) -> None:
        """End the transactions that the test left open, and undo what it stored."""
        for proxy in self._servers.redis_proxies:
            if proxy.name in self._keys:
                self._keys[proxy.name].restore()
            else:  # it started during the test
                RedisSnapshot(proxy.target, self._cleanup).empty()
        if POSTGRES in self._servers.proxies:
            self._servers.postgres.ask(END_WRITERS, self._began)
            for name, connection in self._databases():
                self._restore_rows(name, connection)
                self._restore_sequences(name, connection)

    def close(self) -> None:
        """Close the connections to Redis."""
        self._cleanup.close()

    def _databases(self) -> Iterator[tuple[str, Connection]]:
        server = self._servers.postgres
        for name in server.ask(
            f"SELECT array(SELECT datname::text FROM ({DATABASES}) d)"
        ):
            with server.connect(dbname=name, options=OPTIONS) as connection:
                yield name, connection

    def _save(self, database: str, connection: Connection) -> None:
        for table in tables_of(connection):
            if rows := _read(connection, table):
                load = table.sql("COPY {table} ({columns}) FROM STDIN").as_bytes(
                    connection
                )
                self._rows[database, table.name] = load, rows
        for name, last, _ in connection.execute(SEQUENCES):
            self._sequences[database, name] = last

    def _restore_rows(self, database: str, connection: Connection) -> None:
        for table in tables_of(connection):
            load, rows = self._rows.get((database, table.name), (b"", b""))
            if _read(connection, table) == rows:
                continue
            delete = table.sql("DELETE FROM ONLY {table}")
            connection.execute(SQL("; ").join([*table.disable, delete]))
            if rows:
                with connection.cursor().copy(load) as copy:
                    copy.write(rows)
            connection.execute(SQL("; ").join(table.enable))

    def _restore_sequences(self, database: str, connection: Connection) -> None:
        for name, last, start in connection.execute(SEQUENCES).fetchall():
            if (saved := self._sequences.get((database, name))) != last:
                state = [start, False] if saved is None else [saved, True]
                connection.execute("SELECT setval(%s, %s, %s)", [name, *state])


def _read(connection: Connection, table: Any) -> bytes:
    with connection.cursor().copy(
        table.sql("COPY {table} ({columns}) TO STDOUT")
    ) as copy:
        return b"".join(copy)
