"""Run the questions about PostgreSQL, and pick the option that the server gives."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from questions import QUESTIONS, right_option, right_text

from locks_and_quorums.servers.postgres import PostgresCluster
from locks_and_quorums.servers.waiting import wait_until

pytestmark = pytest.mark.slow

WAITING = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
POSITION = "SELECT pg_current_wal_insert_lsn()::text"


@pytest.fixture
def pair(postgres_program, initdb_once):
    with PostgresCluster(replicas=1) as cluster:
        yield cluster


def replicate_so_far(cluster, session):
    """Replay what an open transaction has written. A later commit flushes it."""
    (position,) = session.execute(POSITION).fetchone()
    cluster.replicas[0].wait_until_heard()
    cluster.replicas[0].wait_for_replay(position)


def test_statements_run_after_their_clients_have_given_up(server):
    (update,) = re.findall("`(UPDATE.*?)`", QUESTIONS["A2s"].stem)
    running = "SELECT count(*) FROM pg_stat_activity WHERE query = %s"
    server.ask("CREATE TABLE items AS SELECT 7 AS id, 5 AS qty")
    with server.connect() as stall:
        stall.execute("LOCK items")
        for attempt in range(1, 5):
            client = server.connect(autocommit=True)
            client.pgconn.send_query(update.encode())
            wait_until(lambda n=attempt: server.ask(WAITING) == n, "the UPDATE to wait")
            client.close()
    wait_until(lambda: not server.ask(running, update), "the four sessions to end")

    options = {0: "zero", 1: "one", 4: "four", 5: "five"}
    assert options[server.ask("SELECT qty FROM items")] == right_option("A2s")


def test_a_locking_read_waits_and_returns_the_new_value(server):
    select = "SELECT qty FROM stock FOR UPDATE"
    server.ask("CREATE TABLE stock AS SELECT 5 AS qty")
    with ThreadPoolExecutor(1) as thread, server.connect() as ann:
        ann.execute(select)
        bob = thread.submit(server.ask, select)
        wait_until(lambda: bob.done() or server.ask(WAITING), "Bob's SELECT")
        when = "now" if bob.done() else "later"
        ann.execute("UPDATE stock SET qty = 4")

    value = {4: "four", 5: "five"}[bob.result()]
    assert f"{value}-{when}" == right_option("A8f")


def test_a_promoted_standby_has_no_part_of_a_transfer_without_its_commit(pair):
    leader, (standby,) = pair.leader, pair.replicas
    balances = "SELECT array_agg(balance ORDER BY name) FROM accounts"
    leader.ask("CREATE TABLE accounts (name text, balance int)")
    leader.ask("INSERT INTO accounts VALUES ('Ann', 100), ('Bob', 0)")
    with leader.connect() as ann:
        ann.execute("UPDATE accounts SET balance = 0 WHERE name = 'Ann'")
        replicate_so_far(pair, ann)  # the worst case: only the debit has arrived
        standby.cut()
        ann.execute("UPDATE accounts SET balance = 100 WHERE name = 'Bob'")
    assert leader.ask(balances) == [0, 100]
    leader.kill()
    standby.promote()

    options = {"both": [0, 100], "gone": [0, 0], "neither": [100, 0]}
    assert standby.ask(balances) == options[right_option("B1g")]


def test_a_position_taken_before_the_commit_is_too_early(pair):
    leader, (standby,) = pair.leader, pair.replicas
    leader.ask("CREATE TABLE profile AS SELECT 'Oslo' AS city")
    with leader.connect() as ann:
        ann.execute("UPDATE profile SET city = 'Rome'")
        replicate_so_far(pair, ann)
        standby.pause_replay()
    assert leader.ask("SELECT city FROM profile") == "Rome"

    options = {"Rome": "new", "Oslo": "old"}
    assert options[standby.ask("SELECT city FROM profile")] == right_option("D6b")


def test_a_synchronous_commit_is_no_substitute_for_waiting_for_the_position(pair):
    leader, (standby,) = pair.leader, pair.replicas
    orders = "SELECT count(*) FROM orders"
    leader.ask("CREATE TABLE orders (id int)")
    pair.synchronous = "on"
    standby.wait_for_replay()
    standby.pause_replay()

    leader.ask("INSERT INTO orders VALUES (1)")
    position = leader.ask("SELECT pg_current_wal_lsn()::text")
    # Replay is paused, so it makes no difference how long the second worker sleeps.
    found = [standby.ask(orders), standby.ask(orders)]
    standby.resume_replay()
    standby.wait_for_replay(position)
    found.append(standby.ask(orders))

    assert right_text("D6") == str(sum(found))
