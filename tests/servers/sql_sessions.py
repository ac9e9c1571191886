"""Fixtures and helpers for running SQL in two sessions that race."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, asynccontextmanager

import asyncpg
import pytest
from pasting import paste

from locks_and_quorums.servers.waiting import wait_until

BLOCKED = "SELECT cardinality(pg_blocking_pids(%s)) > 0"
WAITING = "SELECT pid, backend_xid FROM pg_stat_activity WHERE wait_event = 'SyncRep'"


@pytest.fixture
def db(server):
    with server.connect(autocommit=True) as connection:
        connection.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
        yield connection


@pytest.fixture
def race(server, db):
    """Run Bob's SQL while Ann's is uncommitted; return both of their last cursors.

    Bob has to block on one of Ann's locks, and she commits once he does.
    """
    with (
        server.connect(autocommit=True) as bob,
        ThreadPoolExecutor(1) as thread,
        server.connect() as ann,
    ):

        def run(anns, bobs, **variables):
            first = paste(ann, anns, **variables)
            pid = bob.info.backend_pid
            second = thread.submit(paste, bob, bobs, **variables)
            wait_until(lambda: server.ask(BLOCKED, pid), "Bob to wait for Ann")
            ann.commit()
            return first, second.result()

        yield run


def waits(server, request):
    """Return whether the request blocks on the standby, rather than finishing."""
    with server.connect(autocommit=True) as monitor:
        wait_until(
            lambda: request.done() or monitor.execute(WAITING).fetchone(),
            "the request to finish or wait for the standby",
        )
    return not request.done()


def create(db, table, columns, *values):
    db.execute(f"CREATE TABLE {table} ({columns})")
    for row in values:
        db.execute(f"INSERT INTO {table} VALUES ({', '.join(['%s'] * len(row))})", row)


def rows(db, table):
    return sorted(db.execute(f"SELECT * FROM {table}"))


def counts(cursors):
    return [cursor.rowcount for cursor in cursors]


def as_in_javascript(time):
    """Return a time as node-postgres reads it, in a Date that has milliseconds."""
    return time.replace(microsecond=time.microsecond // 1000 * 1000)


def address_of(db):
    """Return asyncpg's arguments for the database of a psycopg connection."""
    info = db.info
    address = {"host": info.host, "port": info.port, "user": info.user}
    return address | {"password": info.password, "database": info.dbname}


@asynccontextmanager
async def workers(db, count):
    address = address_of(db)
    async with AsyncExitStack() as stack:
        connections = []
        for _ in range(count):
            connections.append(await asyncpg.connect(**address, command_timeout=20))
            stack.push_async_callback(connections[-1].close)
        yield connections
