"""Every outcome that the real servers produce is one that the model allows.

This is a quick sample. LOCKS_PAIRS=500 tries that many generated pairs, and every
scenario of the exercises.
"""

import os
import random

import pytest
from graded_designs import scenarios_of
from outcomes import all_at_once, in_the_model, obstacle, on_real_servers, shared_faults
from unfinished_writes import HALF_WRITTEN, crossing, numbering

from locks_and_quorums.designs import (
    Design,
    Postgres,
    PostgresError,
    Redis,
    ResponseError,
    request,
)
from locks_and_quorums.grading import open_task
from locks_and_quorums.grading.task import task_names
from locks_and_quorums.races import Race

pytestmark = pytest.mark.weekly

PAIRS = int(os.environ.get("LOCKS_PAIRS", "0"))
SCHEMA = """
    CREATE TABLE items (id int PRIMARY KEY, qty int CHECK (qty >= 0), tag text UNIQUE);
    CREATE TABLE events (id serial PRIMARY KEY, qty int);
    INSERT INTO items VALUES (9, 1, 'a'), (10, 2, NULL);"""
# $1 is one more than the number that the handler has most recently read.
SQL = [
    "SELECT qty FROM items WHERE id = {id}",
    "SELECT qty FROM items WHERE id = {id} FOR UPDATE",
    "SELECT qty FROM items WHERE id = {id} FOR UPDATE NOWAIT",
    "SELECT qty FROM items WHERE qty > 0 ORDER BY id FOR UPDATE",
    "SELECT id FROM items ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED",
    "SELECT id FROM items WHERE qty >= 1",
    "SELECT count(*) FROM items WHERE qty > 1",
    "SELECT max(id) FROM events",
    "SELECT pg_advisory_xact_lock({id})",
    "SELECT pg_try_advisory_xact_lock({id})",
    "UPDATE items SET qty = $1 WHERE id = {id}",
    "UPDATE items SET qty = qty - 1 WHERE id = {id} RETURNING qty",
    "UPDATE items SET qty = qty + 1",
    "UPDATE items SET qty = 0 WHERE qty = 1 RETURNING id",
    "UPDATE items SET tag = '{tag}' WHERE id = {id}",
    "UPDATE items SET qty = 0 WHERE id = (SELECT id FROM items WHERE qty > 0 "
    "ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id",
    "DELETE FROM items WHERE id = {id} RETURNING qty",
    "DELETE FROM items WHERE qty = 2",
    "INSERT INTO items VALUES ({new}, $1, '{tag}')",
    "INSERT INTO items VALUES ({new}, 1, '{tag}') ON CONFLICT DO NOTHING RETURNING id",
    "INSERT INTO items VALUES ({new}, 1, '{tag}') ON CONFLICT (id) DO NOTHING",
    "INSERT INTO items VALUES ({new}, 1, NULL) ON CONFLICT (id) "
    "DO UPDATE SET qty = items.qty + 1 RETURNING qty",
    "INSERT INTO events (qty) VALUES ($1) RETURNING id",
]
COMMANDS = [
    ("get", "n"),
    ("set", "n", "$1"),
    ("setnx", "n", "$1"),
    ("setex", "n", 600, "$1"),
    ("incr", "n"),
    ("getdel", "n"),
    ("expire", "n", 600),
    ("rpush", "jobs", "$1"),
    ("lpop", "jobs"),
    ("rpoplpush", "jobs", "taken"),
    ("lrem", "taken", 1, "1"),
    ("hsetnx", "cart", "a", "$1"),
    ("hincrby", "cart", "a", 1),
    ("sadd", "seen", "$1"),
]


@pytest.fixture(scope="module")
def race(postgres_program, redis_program):
    with Race(progress=False) as race:
        yield race


async def perform(db, redis, calls):
    replies, last = [], 0
    for name, *args in calls:
        args = [last + 1 if each == "$1" else each for each in args]
        reply = await getattr(db if name in ("fetchval", "execute") else redis, name)(
            *args
        )
        last = int(reply) if str(reply).isdigit() else last
        replies.append(reply)
    return replies


async def generated(db, redis, calls, in_a_transaction):
    try:
        if not in_a_transaction:
            return await perform(db, redis, calls)
        async with db.transaction():
            return await perform(db, redis, calls)
    except (PostgresError, ResponseError) as error:
        return type(error).__name__


def pair(seed):
    dice = random.Random(seed)
    share_of_sql = dice.choice([1, 1, 1, 0.5, 0])

    def call():
        if dice.random() >= share_of_sql:
            return dice.choice(COMMANDS)
        id, new, tag = map(dice.choice, ([9, 10], [10, 11, 11], "ab"))
        sql = dice.choice(SQL).format(id=id, new=new, tag=tag)
        returns = sql.startswith("SELECT") or "RETURNING" in sql
        return "fetchval" if returns else "execute", sql, *["$1"] * ("$1" in sql)

    def handler():
        calls = [call() for _ in range(dice.randint(2, 3))]
        return request(generated, calls, dice.random() < 0.6 * share_of_sql)

    return Design(
        {"db": Postgres(SCHEMA), "redis": Redis({"n": 1, "jobs": ["1"]}, ["n"])},
        {"Ann": handler(), "Bob": handler()},
        faults=dice.choice([[], [], ["expiry"], ["crash"]]),
        eventually={"anything": lambda world: True},
    )


def produced_by(race, design, preemptions):
    """Trade a preemption for the crash, which multiplies the orders."""
    preemptions -= "crash" in shared_faults(design)
    return on_real_servers(race, design, preemptions=preemptions)


@pytest.mark.parametrize("seed", range(PAIRS or 12))
def test_a_generated_pair(race, seed):
    design = pair(seed)
    allowed = in_the_model(design)
    produced = produced_by(race, design, 2)

    assert produced - allowed == set(), [*map(str, design.clients.values())]


@pytest.mark.parametrize(("waits", "meets", "deadlocks"), HALF_WRITTEN)
def test_a_write_that_waits(race, waits, meets, deadlocks):
    design = crossing(waits, meets)
    produced = on_real_servers(race, design, preemptions=3)

    assert produced <= in_the_model(design)
    assert any("Deadlock" in each for each in produced) == deadlocks


def test_a_crash_during_an_insert(race):
    design = numbering(["crash"])

    assert on_real_servers(race, design) == in_the_model(design)


def test_a_model_that_allows_too_little_is_noticed(race):
    insert = "execute", "INSERT INTO events (qty) VALUES (1)"
    read = "fetchval", "SELECT max(id) FROM events"
    clients = dict.fromkeys(["Ann", "Bob"], request(generated, [insert, read], False))
    stores, anything = pair(0).stores, pair(0).eventually
    design = Design(stores, clients, faults=[], eventually=anything)
    in_turn = clients | {"Bob": clients["Bob"].after("Ann")}
    serial = Design(stores, in_turn, faults=[], eventually=anything)
    produced = on_real_servers(race, design)

    assert in_the_model(serial) < produced == in_the_model(design)


ON_STORES = [name for name in task_names() if "asyncpg" in open_task(name).gives]
SIMULATED, CLOCK, STANDBY = "a queue or payments", "a clock", "log positions"
COMPARED = None
# The numbers of each exercise's scenarios, by what keeps them out of the comparison.
SCENARIOS = {
    "accept-one-ride": {COMPARED: range(17)},
    "bid-and-close": {COMPARED: range(21)},
    "build-a-redis-lock": {COMPARED: range(6)},
    "buy-with-credit": {COMPARED: range(6)},
    "claim-a-run": {
        COMPARED: [4, 5, 6, 10, 12, 13, 14, 15, 16, 17, 19],
        CLOCK: [0, 1, 2, 3, 7, 8, 9, 11, 18],
    },
    "fan-out-and-delete": {SIMULATED: range(12)},
    "limit-the-api": {COMPARED: range(9), CLOCK: [9]},
    "limit-the-guesses": {COMPARED: range(7)},
    "merge-celebrity-posts": {COMPARED: range(7)},
    "merge-read-markers": {COMPARED: range(7)},
    "move-money-once": {SIMULATED: range(20)},
    "pay-several-accounts": {COMPARED: range(9)},
    "read-on-any-device": {STANDBY: range(4)},
    "repair-a-bid": {COMPARED: range(8)},
    "repair-a-claim": {COMPARED: [2, 3], CLOCK: [0, 1, 4, 5]},
    "repair-a-ride": {COMPARED: range(6)},
    "save-with-a-merge": {COMPARED: range(10)},
    "sell-a-gift-card-once": {SIMULATED: range(15)},
    "sell-a-seat": {SIMULATED: range(20)},
    "sell-by-bank-transfer": {SIMULATED: range(14)},
    "send-once-in-order": {COMPARED: range(13)},
    "top-up-by-webhook": {SIMULATED: range(4)},
}
# These send nothing to put in order.
EMPTY_STARTERS = ["accept-one-ride", "bid-and-close", "claim-a-run"]
# The scenarios in which the checker stops a starter at a mistake, before any outcome.
STOPPED_STARTERS = {
    "pay-several-accounts": [0, 1, 4, 6, 7, 8],
    "save-with-a-merge": [2, 6, 8],
    "send-once-in-order": [5, 6, 7, 8, 10, 11, 12],
}


def test_the_list_of_scenarios_is_exact():
    found = {name: {} for name in ON_STORES}
    for name in ON_STORES:
        needs_a_standby = "pg_last_wal_replay_lsn" in open_task(name).solution
        for number, design in enumerate(scenarios_of(name)):
            reason = STANDBY if needs_a_standby else obstacle(design)
            found[name].setdefault(reason, []).append(number)

    assert found == {
        name: {reason: list(numbers) for reason, numbers in groups.items()}
        for name, groups in SCENARIOS.items()
    }
    assert [
        n for n in ON_STORES if "await " not in open_task(n).starter
    ] == EMPTY_STARTERS


@pytest.mark.parametrize(
    ("name", "version", "number"),
    [
        (name, version, number)
        for name, groups in SCENARIOS.items()
        for version in ["solution", *["starter"] * (name not in EMPTY_STARTERS)]
        for number in groups.get(COMPARED, [])[: None if PAIRS else 1]
    ],
)
def test_a_shipped_handler(race, name, version, number):
    design = all_at_once(scenarios_of(name, getattr(open_task(name), version))[number])
    allowed = in_the_model(design)

    if version == "starter" and number in STOPPED_STARTERS.get(name, ()):
        assert allowed is None
    else:
        assert allowed
        assert produced_by(race, design, 1) - allowed == set()
