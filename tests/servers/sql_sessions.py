"""Helpers for running SQL in two sessions that race."""

from contextlib import AsyncExitStack, asynccontextmanager

import asyncpg

from locks_and_quorums.servers.waiting import wait_until

BLOCKED = "SELECT cardinality(pg_blocking_pids(%s)) > 0"
WAITING = "SELECT pid, backend_xid FROM pg_stat_activity WHERE wait_event = 'SyncRep'"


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
