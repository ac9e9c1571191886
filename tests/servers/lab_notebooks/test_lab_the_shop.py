"""The shop lab's grader, and its relay and retries on a synchronous follower."""

import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from listings import listing
from psycopg.errors import ReadOnlySqlTransaction
from task_of_a_lab import definitions_of, source_of

from locks_and_quorums.recordings.transcripts import output_of
from locks_and_quorums.servers import wait_until

pytestmark = pytest.mark.slow

SOLUTION = listing("cancel-solution")
CHECK_THEN_ACT = """
def cancel(db, id):
    with db.transaction():
        row = db.execute("SELECT status FROM orders WHERE id = %s", [id]).fetchone()
        if row == ("pending",):
            db.execute("UPDATE orders SET status = 'canceled' WHERE id = %s", [id])
            db.execute("UPDATE stock SET qty = qty + 1")
"""
READ_THEN_WRITE = SOLUTION.replace(
    '"UPDATE stock SET qty = qty + 1"',
    '"UPDATE stock SET qty = %s + 1", db.execute("SELECT qty FROM stock").fetchone()',
)
POLLING = """
from psycopg.errors import LockNotAvailable, SerializationFailure
def cancel(db, id):
    for _ in range({attempts}):
        with suppress(LockNotAvailable, SerializationFailure), db.transaction():
            if db.execute({first!r}).rowcount == 0:
                continue
            update = "UPDATE orders SET status = 'canceled' WHERE status = 'pending'"
            if db.execute(update + " AND id = %s", [id]).rowcount:
                db.execute("UPDATE stock SET qty = qty + 1")
            return
"""
LOCK_THEN_BEGIN = """
def cancel(db, id):
    with {first}:
        row = db.execute("SELECT status FROM orders WHERE id = %s FOR UPDATE", [id])
    with db.transaction():
        if row.fetchone() == ("pending",):
            db.execute("UPDATE orders SET status = 'canceled' WHERE id = %s", [id])
            db.execute("UPDATE stock SET qty = qty + 1")
"""
EARLY_LOCK = SOLUTION.replace(
    "    with",
    '    row = db.execute("SELECT qty FROM stock FOR UPDATE").fetchone()\n    with',
)
CASES = {
    "row lock before the transaction": (
        LOCK_THEN_BEGIN.format(first="suppress()"),
        "Canceled between two statements: 2",
    ),
    "row lock in an earlier transaction": (
        LOCK_THEN_BEGIN.format(first="db.transaction()"),
        "Canceled between two statements: 2",
    ),
    "stock locked before the transaction": (
        EARLY_LOCK.replace('qty + 1"', '%s + 1", row'),
        "Another order canceled between two statements: 1",
    ),
    "an early lock that nothing relies on": (EARLY_LOCK, "Correct."),
    "displayed solution": (SOLUTION, "Correct."),
    "row lock": (CHECK_THEN_ACT.replace("%s", "%s FOR UPDATE", 1), "Correct."),
    "check then act": (CHECK_THEN_ACT, "Concurrent cancellation: 2"),
    "stock read with a lock": (
        READ_THEN_WRITE.replace("FROM stock", "FROM stock FOR UPDATE"),
        "Correct.",
    ),
    "stock read without a lock": (READ_THEN_WRITE, "Two orders at once: 1"),
    "no transaction": (SOLUTION.replace("with db.transaction()", "if db"), "write: 0"),
    "any status": (SOLUTION.replace("= 'pending'", "<> 'canceled'"), "order: 2"),
    "another spelling": (SOLUTION.replace("'canceled'", "'cancelled'"), "'cancelled'"),
    "other orders": (SOLUTION.replace("id = %s", "id >= %s"), "no others"),
    "invalid SQL": (SOLUTION.replace("stock", "shelf"), "PostgreSQL error"),
}


@pytest.fixture(scope="module")
def lab(postgres_program, redis_program):
    with definitions_of("lab-the-shop") as names:
        yield names


@pytest.mark.parametrize("case", CASES)
def test_a_solution_gets_its_verdict(lab, capsys, case):
    code, expected = CASES[case]
    exec(code, lab)
    lab["check"](lab["cancel"])
    output = capsys.readouterr().out
    assert expected in output
    assert ("Correct." in output) == (expected == "Correct.")


@pytest.mark.parametrize(
    "first",
    [
        "SELECT FROM orders FOR UPDATE NOWAIT",
        "SELECT FROM stock FOR UPDATE SKIP LOCKED",
        "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE",
    ],
)
def test_a_cancellation_that_meets_a_conflict_has_to_try_again(lab, capsys, first):
    def verdict(attempts):
        exec(POLLING.format(first=first, attempts=attempts), lab)
        lab["check"](lab["cancel"])
        return capsys.readouterr().out.splitlines()[-1]

    assert verdict(attempts=2).startswith("Correct.")
    assert re.match("Not yet.*still pending", verdict(attempts=1))


def test_sql_commits_only_what_it_prints(lab, capsys):
    sql, leader = lab["sql"], lab["leader"]
    lab["pg"].reset(lab["SHOP"])

    with pytest.raises(RuntimeError, match="inside a transaction"):
        sql(leader, "BEGIN; UPDATE stock SET qty = %s", 0)
    with pytest.raises(RuntimeError, match="SET"):
        sql(leader, "SET synchronous_commit = local")
    with pytest.raises(ReadOnlySqlTransaction):
        sql(lab["standby"], "UPDATE stock SET qty = 0")

    assert sql(leader, "ROLLBACK; SELECT qty FROM stock") == 1
    assert "WARNING: there is no transaction" in capsys.readouterr().out


@pytest.mark.weekly
def test_nothing_is_sold_on_a_dead_leader(lab, capsys):
    experiment = source_of("lab-the-shop", "oversold")

    with pytest.raises(RuntimeError, match="leader") as stopped:
        exec(experiment.replace("if qty > 0:", "if not leader.kill():"), lab)

    assert capsys.readouterr().out.endswith("qty = 0;\nconnection refused\n")
    assert len(stopped.value._render_traceback_()) == 1


def test_an_order_that_fails_is_not_reported_as_acknowledged(lab, capsys):
    lab["pg"].reset(lab["SHOP"], "ALTER TABLE orders ADD CHECK (id < 2)")

    lab["fail_over"]()

    printed = capsys.readouterr().out
    assert "ERROR 23514" in printed
    assert "acknowledged" not in printed


@contextmanager
def waiting_for_the_follower(lab, unreplicated, action, *setup):
    """Leave a commit on the leader alone, and yield while `action` waits for it."""
    leader, standby = lab["leader"], lab["standby"]
    waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
    lab["pg"].reset(lab["SHOP"], *setup)
    leader.set(synchronous_standby_names="*")
    standby.cut()
    commit = leader.send(unreplicated)
    assert commit.waits()
    commit.cancel()
    with ThreadPoolExecutor() as pool:
        attempt = pool.submit(action)
        try:
            wait_until(lambda: attempt.done() or leader.ask(waiting), "its commit")
            assert not attempt.done()
            yield
        finally:
            standby.heal()
    attempt.result()


def test_the_relay_publishes_only_what_the_follower_has(lab):
    event = "INSERT INTO outbox (order_id) VALUES (8)"
    lab["redis"].reset()
    with lab["redis"][0].client(timeout=10) as queue:
        with waiting_for_the_follower(lab, event, lambda: lab["relay"](crash=False)):
            assert queue.lrange("ship", 0, -1) == []
        lab["relay"](crash=False)

        assert queue.lrange("ship", 0, -1) == ["8"]


@pytest.mark.parametrize("cell", ["charge", "kept-order", "relay"])
def test_a_printed_retry_waits_for_the_follower(lab, cell):
    printed = output_of("lab-the-shop", cell)
    retry, table = re.findall(r"(INSERT INTO (\w+)[^;]+);", printed)[-1]
    count = f"SELECT count(*) FROM {table}"

    with waiting_for_the_follower(lab, retry, lambda: lab["leader"].ask(retry)):
        assert lab["standby"].ask(count) == 0

    assert lab["leader"].ask(count) == 1


def test_a_retry_of_the_solution_waits_for_the_follower(lab):
    exec(SOLUTION, lab)
    order = "INSERT INTO orders (id, status) VALUES (1, 'pending')"
    first = "UPDATE orders SET status = 'canceled'"

    with waiting_for_the_follower(
        lab, first, lambda: lab["call"](lab["cancel"]), order
    ):
        assert lab["standby"].ask("SELECT status FROM orders") == "pending"
