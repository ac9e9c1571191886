"""Run the cases on locks and sagas on PostgreSQL and Redis, and look up their keys."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from itertools import combinations

import psycopg
import pytest
from questions import right_text
from redis import RedisError
from sql_sessions import BLOCKED, create, rows

from locks_and_quorums.servers.redis_nodes import RedisNodes
from locks_and_quorums.servers.waiting import wait_until

pytestmark = pytest.mark.weekly


def test_two_saves_after_a_script_that_skips_the_version(db, race):
    create(db, "products", "price int, version int", (40, 7))
    db.execute("UPDATE products SET price = 45")
    save = "UPDATE products SET price = {}, version = version + 1 WHERE version = 7"
    race(save.format(32), save.format(38))

    assert right_text("A6f") == str(rows(db, "products")[0][0])


def test_a_job_that_resends_its_transaction(db):
    create(db, "accounts", "balance int, version int", (80, 13))
    create(db, "audit", "note text")
    pay = "UPDATE accounts SET balance = 88, version = 13 WHERE version = 12"
    for _ in range(5):
        with db.transaction():
            db.execute("INSERT INTO audit VALUES ('bonus')")
            if db.execute(pay).rowcount:
                break

    assert right_text("A6") == str(len(rows(db, "audit")))


def test_the_seats_that_unfinished_sagas_leave(server, db):
    create(db, "tours", "free int", (30,))
    for seats in (3, 4, 6):
        with server.connect() as step:  # commits, whatever the payment does later
            step.execute("UPDATE tours SET free = free - %s", [seats])

    assert right_text("B10c") == str(rows(db, "tours")[0][0])


def deadlocks(server, first, second, head_start):
    """Run some of the first transaction, then the second until it waits or ends."""

    def finish(session, statements):
        try:
            with session:
                for statement in statements:
                    session.execute(statement)
        except psycopg.errors.DeadlockDetected:
            return True
        return False

    with ThreadPoolExecutor(1) as thread, server.connect() as one:
        for statement in first[:head_start]:
            one.execute(statement)
        other = server.connect()
        pid = other.info.backend_pid
        rival = thread.submit(finish, other, second)
        wait_until(lambda: rival.done() or server.ask(BLOCKED, pid), "the second")
        return finish(one, first[head_start:]) or rival.result()


def test_the_pair_that_can_deadlock(server, db):
    create(db, "bins", "id int, qty int", (2, 1), (5, 1), (8, 1))
    lock = "SELECT * FROM bins WHERE id = {} FOR UPDATE".format
    update = "UPDATE bins SET qty = 0 WHERE id = {}".format
    work = {
        "Ann": [lock(2), lock(5), lock(8)],
        "Bob": [lock(2), lock(5)],
        "Cal": [update(8), update(5)],
    }
    pairs = [
        f"{a} and {b}"
        for a, b in combinations(work, 2)
        if any(deadlocks(server, work[a], work[b], n) for n in range(1, len(work[a])))
    ]

    assert pairs == [right_text("A8h")]


def grants(nodes, value):
    """Ask every server for the lock, and count those that grant it."""
    granted = 0
    for node in nodes:
        with suppress(RedisError), node.client(timeout=10) as client:
            granted += bool(client.set("lock", value, nx=True))
    return granted


def test_the_empty_restarts_that_let_a_second_client_in(redis_program):
    with RedisNodes(7) as nodes:
        assert grants(list(nodes)[:6], "Ann") == 6
        nodes.kill(4)
        nodes.kill(5)
        restarts, bobs = 0, grants(nodes, "Bob")
        while bobs <= len(nodes) // 2:
            nodes.restart(restarts, empty=True)
            restarts += 1
            bobs += grants(nodes, "Bob")

    assert right_text("A7") == str(restarts)
