"""The advice for a read that a replica cancels, in the entry on serialization."""

import re

import pytest
from on_call import result_of
from runbook import messages, symptom

from locks_and_quorums.servers import wait_until

pytestmark = pytest.mark.weekly

NAME = "serialization-failure"
# The advisory lock keeps the read running for as long as the test needs.
LONG_READ = "SELECT count(*), pg_advisory_xact_lock(1) FROM users"
CLEANUP = ("UPDATE users SET name = name", "VACUUM users")
MIGRATION = ("ALTER TABLE users ADD note text",)


@pytest.fixture
def shop(fresh):
    """A shop whose replica cancels a read at once, instead of after 30 seconds."""
    fresh.db2.set(max_standby_streaming_delay="0")
    return fresh


def read_during(shop, server, statements):
    """Return the result of a read that is running while the primary does this."""
    with (
        server.connect(autocommit=True, user=shop.application) as reader,
        server.connect(autocommit=True) as gate,
    ):
        gate.execute("SELECT pg_advisory_lock(1)")
        shop.send(reader, LONG_READ)
        waiting = "SELECT count(*) FROM pg_locks WHERE NOT granted"
        wait_until(lambda: server.ask(waiting), "the read to start")
        for statement in statements:
            shop.db1.ask(statement)
        shop.db2.wait_until_heard()  # which also flushes VACUUM's WAL
        gate.execute("SELECT pg_advisory_unlock(1)")
        return result_of(reader)


def quoted():
    """Return the page's error, and what its detail must say for the setting to help."""
    (conflict,) = (each for each in messages(NAME) if "recovery" in each)
    (detail,) = re.findall(r'detail mentions "([^"]+)"', symptom(NAME))
    return conflict, detail


def turn_on_the_setting(shop):
    (setting,) = re.findall(r"turn on `(\w+)`", symptom(NAME))
    shop.db2.set(**{setting: "on"})
    feedback = "SELECT backend_xmin::text FROM pg_stat_replication"
    wait_until(lambda: shop.db1.ask(feedback), "the primary to hear of it", deadline=30)


def test_a_read_of_vacuumed_rows_works_on_the_primary_or_with_the_setting(shop):
    conflict, detail = quoted()
    error = read_during(shop, shop.db2, CLEANUP).error_message.decode()
    assert conflict in error
    assert detail in error.partition("DETAIL:")[2]

    assert read_during(shop, shop.db1, CLEANUP).get_value(0, 0) == b"2"
    turn_on_the_setting(shop)
    assert read_during(shop, shop.db2, CLEANUP).get_value(0, 0) == b"2"
    dead = "SELECT n_dead_tup FROM pg_stat_user_tables WHERE relname = 'users'"
    assert shop.db1.ask(dead) >= 2


def test_the_setting_is_not_offered_for_a_lock_conflict_which_it_cannot_cure(shop):
    conflict, detail = quoted()
    turn_on_the_setting(shop)
    error = read_during(shop, shop.db2, MIGRATION).error_message.decode()

    assert conflict in error
    assert "relation lock" in error
    assert detail not in error
