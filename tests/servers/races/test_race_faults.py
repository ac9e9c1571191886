"""Crashes, lost replies, expiry and polling, and replaying what they broke."""

from contextlib import contextmanager
from urllib.parse import urlsplit

import psycopg
import pytest
import redis
from racing import (
    assert_fails,
    assert_passes,
    both,
    buy,
    buy_with_a_lock,
    every_sale_counts,
    one,
    stock,
)

from locks_and_quorums.servers import PASSWORD

pytestmark = pytest.mark.slow

SELL = "UPDATE items SET qty = qty - 1 WHERE id = 1"


def sell_once(c):
    with c.transaction():
        if c.execute("INSERT INTO items VALUES (9, 0) ON CONFLICT DO NOTHING").rowcount:
            c.execute(SELL)


def sell_once_without_a_transaction(c):
    if c.execute("INSERT INTO items VALUES (9, 0) ON CONFLICT DO NOTHING").rowcount:
        c.execute(SELL)


@pytest.mark.parametrize(
    ("handler", "left"),
    [
        (lambda c: c.execute(SELL).rowcount, 3),
        (sell_once_without_a_transaction, 5),
        (sell_once, None),
    ],
)
@pytest.mark.parametrize("fault", ["crash", "lost_reply"])
def test_a_retry_repeats_or_skips_work(race, db, handler, left, fault):
    def request():
        with psycopg.connect(race.postgres_url, autocommit=True) as connection:
            return handler(connection)

    def check(**options):
        return race.check({"Ann": request}, lambda _: stock(db) == 4, **options)

    assert check()
    result = check(faults=[fault])
    if left is None:
        assert_passes(result)
        return
    assert_fails(result)
    assert fault in result.schedule
    assert (f"became (id=1, qty={left})" in result.message) == (left != 5)
    assert check(schedule=result.schedule).steps == result.steps


def test_a_crashed_caller_does_not_clean_up(race, cache):
    def handler():
        cache.incr("busy")
        try:
            cache.get("anything")
        finally:
            cache.pipeline().decr("busy").execute()

    result = race.check(
        {"Ann": handler}, lambda _: cache.get("busy") == "0", faults=["crash"]
    )

    assert_fails(result)
    assert result.schedule.startswith("Ann, Ann, Ann:crash")
    at_the_get = "Ann, Ann:crash"
    assert_fails(
        race.check(
            {"Ann": handler}, lambda _: cache.get("busy") == "0", schedule=at_the_get
        )
    )


def test_a_crash_releases_session_locks(race, db, each):
    def handler(c):
        c.execute("SELECT pg_advisory_lock(1)")
        c.execute("UPDATE items SET qty = 0")
        c.execute("SELECT pg_advisory_unlock(1)")

    held = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"
    callers = each(handler, handler)
    assert_passes(
        race.check(
            callers, lambda _: not one(db, held), faults=["crash"], preemptions=0
        )
    )


@pytest.mark.weekly
def test_a_crash_spares_a_connection_that_has_gone_to_another_caller(race, db, cache):
    pool = [psycopg.connect(race.postgres_url, autocommit=True) for _ in range(2)]

    @contextmanager
    def borrowed():
        try:
            yield (connection := pool.pop())
        finally:
            pool.append(connection)

    def ann():
        with borrowed() as c:
            stock(c)
        cache.get("crash here")

    def bob():
        cache.get("wait for Ann's connection")
        with borrowed() as c, c.transaction(force_rollback=True):
            cache.get("wait for Ann's crash")
            c.execute(SELL)

    schedule = "Ann, Bob, Ann:crash, Bob"
    result = race.check(
        {"Ann": ann, "Bob": bob}, lambda _: stock(db) == 5, schedule=schedule
    )
    for connection in pool:
        connection.close()

    assert result, result


def test_redis_py_resends_after_a_lost_reply(race, cache):
    with redis.Redis(
        "127.0.0.1", urlsplit(race.redis_url).port, password=PASSWORD
    ) as client:
        result = race.check(
            {"Ann": lambda: client.incr("n")},
            lambda _: cache.get("n") == "1",
            faults=["lost_reply"],
        )

    assert result.replies == {"Ann": 2}
    assert result.steps[0].endswith("but the reply is lost")
    assert not any("retried" in step for step in result.steps)


def increment_under_a_lock(cache):
    def handler():
        with cache.lock("lock", timeout=60, sleep=0.001):
            cache.set("n", int(cache.get("n") or 0) + 1)

    return both(handler)


def test_a_caller_that_polls_for_a_lock_waits_for_its_holder(race, cache):
    result = race.check(increment_under_a_lock(cache), lambda _: cache.get("n") == "2")

    assert_passes(result)
    assert "until it gave up" in result.message


@pytest.mark.weekly
def test_two_callers_that_poll_do_not_starve_the_holder(race, cache):
    callers = increment_under_a_lock(cache)
    callers["Cal"] = callers["Ann"]

    assert_passes(race.check(callers, lambda _: cache.get("n") == "3", preemptions=1))


def test_a_lease_expires_under_its_holder(race, cache):
    result = race.check(
        increment_under_a_lock(cache),
        lambda _: cache.get("n") == "2",
        faults=["expiry"],
        allow=redis.exceptions.LockError,
    )

    assert_fails(result)
    assert "Redis: the key lock expires" in result.steps
    assert "The key `n` holds '1'" in result.message


@pytest.mark.parametrize(
    ("before", "after", "words"),
    [(60, None, "lost its expiry"), (None, 60, "gained an expiry")],
)
def test_a_failure_names_a_key_whose_expiry_changed(race, cache, before, after, words):
    cache.set("session", 1, ex=before)
    cache.set("untouched", 1, ex=60)

    result = race.check(
        {"Ann": lambda: cache.set("session", 1, ex=after)}, lambda _: False
    )

    assert f"The key `session` kept its value, but {words}." in result.summary
    assert "untouched" not in result.summary


def test_a_retry_waits_until_the_lock_of_its_crashed_attempt_expires(race, cache):
    callers = {"Ann": increment_under_a_lock(cache)["Ann"]}
    result = race.check(callers, lambda _: not cache.exists("lock"), faults=["crash"])

    assert_passes(result)


def test_a_key_without_a_time_to_live_never_expires(race, cache):
    cache.set("kept", 1)
    cache.set("first", 1, ex=60)
    cache.set("second", 1, ex=60)
    seen = set()

    def invariant(replies):
        seen.add(tuple(replies["Ann"]))
        return True

    callers = {"Ann": lambda: cache.mget("kept", "first", "second")}
    assert_passes(race.check(callers, invariant, faults=["expiry"]))
    assert seen == {("1", "1", "1"), ("1", None, "1"), ("1", "1", None)}


def test_a_saved_schedule_fails_the_bug_and_passes_its_fix(race, db, each):
    invariant = every_sale_counts(db)
    found = race.check(each(buy, buy), invariant)
    again = race.check(each(buy, buy), invariant, schedule=found.schedule)
    fixed = race.check(
        each(buy_with_a_lock, buy_with_a_lock), invariant, schedule=found.schedule
    )

    assert (again.ok, again.orders, again.steps) == (False, 1, found.steps)
    assert_passes(fixed)  # the lock rules that order out, so all are tried
    assert "until it gave up" in fixed.message


def test_a_saved_schedule_still_finds_a_bug_that_has_moved(race, db, each):
    def reads_first(c):
        return [stock(c, 2), one(c, "SELECT count(*) FROM items"), stock(c), buy(c)]

    saved = race.check(each(buy, buy), every_sale_counts(db)).schedule
    moved = race.check(
        each(reads_first, reads_first), every_sale_counts(db), schedule=saved
    )
    exact = race.check(each(buy, buy), lambda _: True, schedule=saved)

    assert_fails(moved)
    assert (exact.ok, exact.orders) == (True, 1)
    assert "No other was tried" in exact.message
