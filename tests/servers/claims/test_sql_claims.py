"""Check the chapters' claims about SQL on PostgreSQL."""

import psycopg
import pytest
from listings import listing
from pasting import paste

from locks_and_quorums.servers.waiting import wait_until

pytestmark = pytest.mark.slow

WAITING = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"


@pytest.fixture
def session(server):
    with server.connect(autocommit=True) as connection:
        connection.execute("""
            DROP SCHEMA public CASCADE;
            CREATE SCHEMA public;
            CREATE TABLE stock (id int PRIMARY KEY, qty int, version int DEFAULT 12);
            INSERT INTO stock VALUES (1, 1), (2, 1);
        """)
        yield connection


@pytest.mark.parametrize("level", ["REPEATABLE READ", "SERIALIZABLE"])
def test_a_stale_version_gives_an_error_or_zero_rows(server, session, level):
    update = "UPDATE stock SET version = 13 WHERE id = 1 AND version = 12"
    session.execute(f"BEGIN ISOLATION LEVEL {level}; SELECT * FROM stock")
    server.ask(update)
    with pytest.raises(psycopg.errors.SerializationFailure):
        session.execute(update)
    session.rollback()

    session.execute(f"BEGIN ISOLATION LEVEL {level}")
    assert session.execute(update).rowcount == 0


@pytest.mark.parametrize(
    ("level", "second"), [("READ COMMITTED", 2), ("REPEATABLE READ", 1)]
)
def test_only_a_snapshot_prevents_read_skew(server, session, level, second):
    read = "SELECT qty FROM stock WHERE id = %s"
    session.execute(f"BEGIN ISOLATION LEVEL {level}")
    assert session.execute(read, [1]).fetchone() == (1,)
    server.ask("UPDATE stock SET qty = 2")
    assert session.execute(read, [2]).fetchone() == (second,)


def test_for_update_locks_no_missing_row_and_nothing_in_autocommit(server, session):
    server.ask("CREATE TABLE users (name text)")
    check = "SELECT name FROM users WHERE name = 'sam' FOR UPDATE NOWAIT"
    with server.connect() as ann, server.connect() as bob:
        assert [each.execute(check).rowcount for each in (ann, bob)] == [0, 0]
        for each in (ann, bob):
            each.execute("INSERT INTO users VALUES ('sam')")

    assert session.execute(check).rowcount == 2
    assert server.ask(check) == "sam"


def test_a_constraint_prevents_booking_two_rooms_for_one_night(session):
    session.execute(
        "CREATE TABLE b (flat int, room int, night int, UNIQUE (flat, night))"
    )
    session.execute("INSERT INTO b VALUES (1, 1, 24)")
    with pytest.raises(psycopg.errors.UniqueViolation):
        session.execute("INSERT INTO b VALUES (1, 2, 24)")


@pytest.mark.parametrize(("key", "scanned"), [("customer", 1), ("number", 8)])
def test_a_query_without_the_key_scans_every_partition(session, key, scanned):
    session.execute(
        f"CREATE TABLE o (customer int, number int) PARTITION BY HASH ({key})"
    )
    for n in range(8):
        bounds = f"FOR VALUES WITH (MODULUS 8, REMAINDER {n})"
        session.execute(f"CREATE TABLE shard{n} PARTITION OF o {bounds}")

    plan = session.execute(
        "EXPLAIN SELECT * FROM o WHERE customer = 7 ORDER BY number DESC LIMIT 5"
    )

    assert sum("Scan on shard" in line for (line,) in plan) == scanned


def test_for_update_also_locks_the_rows_that_offset_skips(server, session):
    with server.connect() as ann:
        returned = ann.execute("SELECT id FROM stock ORDER BY id OFFSET 1 FOR UPDATE")

        assert returned.fetchall() == [(2,)]
        with pytest.raises(psycopg.errors.LockNotAvailable):
            session.execute("SELECT id FROM stock WHERE id = 1 FOR UPDATE NOWAIT")


def test_two_overlapping_bookings_can_deadlock(server, session):
    """Both wait for a third booking, so that they check for overlaps together."""
    session.execute("CREATE TABLE bookings (room int, during tstzrange)")
    paste(session, listing("exclusion-constraint"))
    book = "INSERT INTO bookings VALUES (1, '[2030-01-01, 2030-01-03)')"
    with server.connect() as third:
        third.execute(book)
        inserts = [server.send(book), server.send(book)]
        wait_until(lambda: server.ask(WAITING) == 2, "both inserts to wait")
        third.rollback()

    assert sorted(each.answer().split()[0] for each in inserts) == ["40P01", "INSERT"]
