"""Stock workers get a verdict, and a message that Race can't order prevents one."""

import gc
import signal
import threading

import psycopg
import pytest
import redis
import rq
from racing import (
    assert_fails,
    assert_inconclusive,
    assert_passes,
    both,
    buy,
    buy_with_a_lock,
    every_sale_counts,
)

from locks_and_quorums.servers.waiting import wait_until

pytestmark = pytest.mark.slow

PROTOCOLS = pytest.mark.parametrize("protocol", [2, 3])


def count(client, atomic):
    if atomic:
        client.incr("n")
    else:
        client.set("n", int(client.get("n") or 0) + 1)


def job(atomic):
    count(rq.get_current_job().connection, atomic)


@pytest.mark.parametrize("atomic", [False, True])
def test_an_rq_worker_in_burst_mode(race, cache, atomic):
    handler = signal.getsignal(signal.SIGINT)
    with redis.from_url(race.redis_url) as client:
        queue = rq.Queue(connection=client)
        queue.enqueue(job, atomic, job_id="count")

        def work():
            worker = rq.SimpleWorker([queue], connection=client)
            return worker.work(burst=True, logging_level="ERROR")

        callers = {"Worker": work, "Web": lambda: count(client, atomic=True)}
        result = race.check(callers, lambda _: client.get("n") == b"2", preemptions=1)

    (assert_passes if atomic else assert_fails)(result)
    assert "ignored the signal handlers" in result.summary
    assert signal.getsignal(signal.SIGINT) is handler
    if not atomic:
        assert "`status` went from 'queued' to 'finished'" in result.summary
        sent = [step for step in result.steps if ", Redis: " in step]
        assert any("test_race_workers.py line" in s and " via rq/" in s for s in sent)
        assert " via " not in next(step for step in sent if "GET n " in step)


def test_a_failure_names_the_members_that_changed(race, cache):
    cache.zadd("due", {"a": 1, "b": 2, "same": 3})
    cache.sadd("seen", "old")

    def change():
        cache.zadd("due", {"a": 5})
        cache.zrem("due", "b")
        cache.sadd("seen", "new")
        cache.rpush("log", "x", "y")
        cache.xadd("events", {"n": 1}, id="1-1")

    summary = race.check({"Ann": change}, lambda _: False).summary

    assert "zset in which `a` went from 1.0 to 5.0 and `b` is gone," in summary
    assert "set in which `new` was added," in summary
    assert "`log` holds ['x', 'y']" in summary
    assert "stream in which `1-1` was added," in summary


@pytest.mark.parametrize("handler", [buy, buy_with_a_lock])
def test_an_idle_listen(race, db, each, handler):
    def listen_and_buy(connection):
        connection.execute("LISTEN jobs")
        connection.execute("NOTIFY other")
        return handler(connection)

    result = race.check(each(listen_and_buy, handler), every_sale_counts(db))
    (assert_fails if handler is buy else assert_passes)(result)


def test_a_notification_for_a_caller_that_has_stopped_waiting(race, db, each):
    def wait(_):
        with psycopg.connect(race.postgres_url, autocommit=True) as connection:
            connection.execute("SELECT FROM items")
            connection.execute('LISTEN "Done"')
            return bool(list(connection.notifies(timeout=0.01)))

    callers = each(wait, lambda c: c.execute("SELECT pg_notify('Done', '')"))
    result = race.check(callers, lambda replies: replies["Ann"])
    assert_inconclusive(result, "published a message to `Done`")


def test_a_listener_from_before_the_check(race, db, each):
    with psycopg.connect(race.postgres_url, autocommit=True) as listener:
        listener.execute("LISTEN jobs")
        db.execute("NOTIFY jobs, 'hello'")
        assert next(listener.notifies(timeout=5, stop_after=1)).payload == "hello"
        callers = each(*[lambda c: c.execute("NOTIFY jobs")] * 2)
        assert_inconclusive(race.check(callers, lambda _: True), "`jobs`")


@PROTOCOLS
def test_a_message_for_a_caller_that_has_stopped_waiting(race, cache, protocol):
    with redis.from_url(race.redis_url, protocol=protocol) as client:

        def wait():
            client.rpush("jobs", 1)
            with client.pubsub() as replies:
                replies.psubscribe("done:*")
                assert replies.get_message(timeout=5)["type"] == "psubscribe"
                return replies.get_message(timeout=0.01)

        script = "return redis.call('PUBLISH', 'done:1', 'ok')"
        callers = {"Ann": wait, "Bob": lambda: client.eval(script, 0)}
        result = race.check(callers, lambda replies: bool(replies["Ann"]))
    assert_inconclusive(result, "published a message to `done:1`")


@PROTOCOLS
def test_a_subscriber_from_before_the_check(race, cache, protocol):
    callers = both(lambda: cache.publish("news", "hello"))
    with redis.from_url(race.redis_url, protocol=protocol).pubsub() as listener:
        listener.subscribe("news")
        assert listener.get_message(timeout=5)["type"] == "subscribe"
        cache.publish("news", "first")
        assert listener.get_message(timeout=5)["data"] == b"first"
        assert_inconclusive(race.check(callers, lambda _: True), "`news`")
        counting = both(lambda: cache.pubsub_numsub("news"))
        assert_inconclusive(race.check(counting, lambda _: True), "PUBSUB")

        listener.unsubscribe()
        while listener.get_message(timeout=5)["type"] != "unsubscribe":
            pass
        assert_passes(race.check(callers, lambda replies: replies["Ann"] == 0))


def test_a_blocking_pop_works_only_outside_a_check(race, cache):
    popped = []
    thread = threading.Thread(target=lambda: popped.append(cache.blpop("jobs", 20)))
    thread.start()
    wait_until(lambda: cache.info()["blocked_clients"], "the pop to block")

    result = race.check(both(lambda: cache.rpush("jobs", 1)), lambda _: True)
    cache.rpush("jobs", "mine")
    thread.join()

    assert_inconclusive(result, "waiting in `BLPOP`")
    assert popped == [("jobs", "mine")]


def test_garbage_is_collected_but_not_in_the_proxys_thread(race, cache):
    """A finalizer there, such as a leaked session's, would wait for its own thread."""
    proxy = race._servers().loop._thread_id
    collectors, thresholds = set(), gc.get_threshold()

    def note(phase, info):
        collectors.add(threading.get_ident())

    gc.set_threshold(1)
    gc.callbacks.append(note)
    try:
        assert_passes(race.check(both(lambda: cache.incr("n")), lambda _: True))
        wait_until(lambda: collectors, "a collection")
    finally:
        gc.callbacks.remove(note)
        gc.set_threshold(*thresholds)
    assert proxy not in collectors
