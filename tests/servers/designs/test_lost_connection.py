"""The `disconnect` fault, against asyncpg on a connection that breaks in a COMMIT."""

import asyncio

import asyncpg
import pytest

from locks_and_quorums.designs import Design, Postgres, request
from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.servers.links import LinkProxy

pytestmark = pytest.mark.slow

SCHEMA = "CREATE TABLE orders (number int PRIMARY KEY);"
# A deferred trigger runs in the COMMIT, so whoever has this lock can hold that up.
SLOW_COMMIT = """
CREATE OR REPLACE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
CREATE CONSTRAINT TRIGGER wait AFTER INSERT ON orders INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION wait();
SELECT pg_advisory_lock(1);
"""
IS_WAITING = "SELECT pg_blocking_pids($1) <> '{}'"
IS_CONNECTED = "SELECT count(*) FROM pg_stat_activity WHERE pid = $1"


def placing(before_commit=lambda: None):
    async def place(db):
        transaction = db.transaction()
        await transaction.start()
        await db.execute("INSERT INTO orders VALUES (7)")
        before_commit()
        try:
            await transaction.commit()
        except ConnectionError, asyncpg.PostgresConnectionError:
            try:
                await transaction.rollback()
            except asyncpg.InterfaceError:
                return "unknown"
            return "rolled back"
        return "placed"

    return place


def modeled_outcomes():
    seen = set()
    record = {"seen": lambda w: not seen.add((*w.replies["Ann"], len(w.db["orders"])))}
    stores, clients = {"db": Postgres(SCHEMA)}, {"Ann": request(placing())}
    assert Design(stores, clients, faults=["disconnect"], eventually=record).check()
    return seen


def connect(port):
    return asyncpg.connect(
        f"postgres://postgres:{PASSWORD}@127.0.0.1:{port}", ssl=False
    )


async def break_in_the_commit(port, link, arrives):
    admin, db = await connect(port), await connect(link.port)
    await admin.execute(f"DROP TABLE IF EXISTS orders; {SCHEMA} {SLOW_COMMIT}")
    pid, is_committing = db.get_server_pid(), asyncio.Event()

    def before_commit():
        if not arrives:
            link.cut()
        is_committing.set()

    placed = asyncio.create_task(placing(before_commit)(db))
    await is_committing.wait()
    while arrives and not await admin.fetchval(IS_WAITING, pid):
        pass
    link.reset()
    reply = await placed
    await admin.execute("SELECT pg_advisory_unlock(1)")
    while await admin.fetchval(IS_CONNECTED, pid):
        pass
    rows = await admin.fetchval("SELECT count(*) FROM orders")
    await admin.close()
    # The model's next call would reconnect, as the reference says.
    with pytest.raises(asyncpg.InterfaceError, match="closed"):
        await db.execute("SELECT 1")
    return reply, rows


def test_a_commit_that_loses_its_connection_may_or_may_not_land(server):
    real = set()
    for arrives in (True, False):
        with LinkProxy(server.port) as link:
            run = break_in_the_commit(server.port, link, arrives)
            real.add(asyncio.run(asyncio.wait_for(run, 60)))

    assert real == {("unknown", 1), ("unknown", 0)}
    assert modeled_outcomes() == {*real, ("placed", 1)}
