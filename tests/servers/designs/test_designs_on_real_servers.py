"""The simulated stores answer as Redis and PostgreSQL do."""

import sys
from contextlib import suppress
from pathlib import Path

import pytest
from real_clients import NotReplayable
from redis import Redis as Client
from redis import WatchError

from locks_and_quorums.designs import Design, Postgres, Redis, redis_commands, request
from locks_and_quorums.designs.errors import StoreError
from locks_and_quorums.designs.store import WAITING
from locks_and_quorums.servers import PASSWORD

sys.path.append(str(Path(__file__).parents[2] / "designs"))
from sample_designs import NAMES, PAIRS, get_then_delete, lock

pytestmark = pytest.mark.slow

ANYTHING = {"anything goes": lambda w: True}
SCHEMA = """
CREATE TABLE t (
    id serial PRIMARY KEY, name text UNIQUE, n int NOT NULL DEFAULT 1, ok boolean,
    CHECK (n >= 0)
);
INSERT INTO t (name, n) VALUES ('a', 1), ('b', 2), (NULL, 3);
"""


@pytest.mark.parametrize(("design", "broken", "repaired", "kind"), PAIRS, ids=NAMES)
def test_counterexamples_and_their_repairs(real, design, broken, repaired, kind):
    failure = design(broken).check()
    real.replay(failure)
    world = real.replay(failure, on=design(repaired))
    assert world.done == set(design(repaired).clients)
    assert all(holds(world) for holds in design(repaired).eventually.values())
    real.sample(design(repaired), runs=2)


UPSERT = (
    "INSERT INTO t (name, n) VALUES ('a', 4) "
    "ON CONFLICT (name) DO UPDATE SET n = t.n + excluded.n"
)
TAKE = "UPDATE t SET n = n - 1 WHERE name = 'a' AND n > 0"
INSERT = "INSERT INTO t (name) VALUES ('c')"
FIRST = "SELECT * FROM t WHERE n < 3 ORDER BY id LIMIT 1 FOR UPDATE"
CLAIM = """UPDATE t SET ok = true WHERE id = (
    SELECT id FROM t WHERE ok IS NULL ORDER BY id LIMIT 1 FOR UPDATE {}) RETURNING id"""
BY_KEY = """UPDATE t SET ok = true WHERE id = (
    SELECT id FROM t WHERE id = 1 AND ok IS NULL FOR UPDATE {}) RETURNING id"""
ADVISE = "SELECT pg_advisory_xact_lock(hashtext('a'))"
CONTENDERS = [
    (TAKE, TAKE, True),
    (TAKE, "UPDATE t SET n = n - 1 WHERE name = 'a'", True),
    (TAKE, "UPDATE t SET n = n - 2 WHERE name = 'a'", False),
    (TAKE, "UPDATE t SET n = 7 WHERE n = 0", False),
    (TAKE, "UPDATE t SET n = n + 1", True),
    (TAKE, "INSERT INTO t (name) VALUES ('a') ON CONFLICT DO NOTHING", True),
    (TAKE, FIRST + " SKIP LOCKED", False),
    (TAKE, FIRST + " NOWAIT", False),
    (FIRST.replace("UPDATE", "NO KEY UPDATE"), TAKE, True),
    (INSERT, INSERT, True),
    (INSERT, INSERT + " ON CONFLICT (name) DO UPDATE SET n = t.n + 1", True),
    (FIRST, "INSERT INTO t (name) VALUES ('a')", False),
    (FIRST, UPSERT, True),
    ("UPDATE t SET n = 5 WHERE id = 1", FIRST, True),
    ("DELETE FROM t WHERE id = 1", UPSERT, True),
    ("DELETE FROM t WHERE id = 1", TAKE, True),
    (CLAIM.format("SKIP LOCKED"), CLAIM.format("SKIP LOCKED"), False),
    (CLAIM.format(""), CLAIM.format(""), True),
    (BY_KEY.format("SKIP LOCKED"), BY_KEY.format("SKIP LOCKED"), False),
    (BY_KEY.format(""), BY_KEY.format(""), True),
    (ADVISE, ADVISE, True),
    (ADVISE, ADVISE.replace("pg_", "pg_try_"), False),
    (ADVISE, ADVISE.replace("'a'", "'b'"), False),
]


async def hold(db, redis, sql, end):
    await db.execute("BEGIN")
    await db.execute(sql)
    await redis.set("held", 1)
    await db.execute(end)


async def contend(db, redis, sql):
    if await redis.get("held"):
        send = db.fetch if "SELECT" in sql or "RETURNING" in sql else db.execute
        with suppress(StoreError):
            await send(sql)
        return "tried"


@pytest.mark.parametrize("end", ["COMMIT", "ROLLBACK"])
@pytest.mark.parametrize(("first", "second", "waits"), CONTENDERS)
def test_a_statement_meets_an_open_transaction(real, first, second, waits, end):
    def design(**conditions):
        stores = {"db": Postgres(SCHEMA), "redis": Redis()}
        clients = {"Ann": request(hold, first, end), "Bob": request(contend, second)}
        return Design(stores, clients, faults=[], progress=ANYTHING, **conditions)

    def apart(w):
        return not w.waiting and (w.replies["Bob"] != ["tried"] or "Ann" in w.done)

    overlap = design(always={"they don't overlap": apart}).check()
    assert any(event.value == WAITING for event in overlap.events) == waits
    assert real.replay(overlap, on=design()).done == {"Ann", "Bob"}
    calls = [e for e in real.events if e.kind == "call" and e.store == "db"]
    sent = [event.point.op.args.items[0] for event in calls]
    assert sent[:3] == ["BEGIN", first, second]
    assert (calls[2].value == WAITING) == waits
    assert end in sent[3:]


def test_a_lost_connection_under_watch_is_a_watch_error(real):
    with (
        Client("127.0.0.1", real.ports[1], password=PASSWORD) as client,
        client.pipeline() as pipe,
    ):
        pipe.watch("k")
        client.client_kill_filter(_id=pipe.client_id())
        pipe.multi()
        with pytest.raises(WatchError, match="ConnectionError"):
            pipe.set("k", 1).execute()


def test_a_wrong_model_is_noticed(real, monkeypatch):
    delete = redis_commands.Commands.delete
    monkeypatch.setattr(redis_commands.Commands, "delete", lambda *a: delete(*a) + 1)
    with pytest.raises(AssertionError, match="gave 1, and the model 2"):
        real.replay(lock(get_then_delete).check())


async def read_replica(redis_replica):
    return await redis_replica.get("k")


def test_a_replica_is_refused(real):
    stores, clients = {"redis": Redis(replica=True)}, {"Ann": request(read_replica)}
    failure = Design(stores, clients, progress={"never": lambda w: False}).check()
    with pytest.raises(NotReplayable):
        real.replay(failure)
