"""A stall is blamed on the caller that was stuck, and on no other."""

import asyncio
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import asyncpg
import pytest
import redis
from racing import assert_inconclusive, both, stock

from locks_and_quorums.races.run import STALL_SECONDS

pytestmark = pytest.mark.weekly
SLOW = STALL_SECONDS + 0.3
DRIVER_TIMEOUT = 3 * SLOW


def assert_blames(result, name):
    assert_inconclusive(result, "in-process lock", "test_race_stalls.py line")
    assert result.summary.startswith(f"{name} made no progress"), result
    assert "Ann's driver" in result.summary


@pytest.mark.parametrize("slow", ["Ann", "Bob"], ids=["alone", "while Ann is held"])
def test_a_slow_caller_is_not_blamed_for_a_request_out_of_turn(race, db, each, slow):
    queries = each(*[lambda c: c.execute("SELECT pg_sleep(0.5)")] * 2)

    def two_at_once():
        with ThreadPoolExecutor() as threads:
            list(threads.map(lambda query: query(), queries.values()))

    callers = each(stock, stock) | {"Cal": two_at_once}
    read = callers[slow]
    callers[slow] = lambda: time.sleep(SLOW) or read()
    result = race.check(callers, lambda _: True)

    assert_inconclusive(result, "out of turn")
    assert "no progress" not in result.summary


def test_neither_a_slow_caller_nor_one_that_retries_is_blamed(race, cache):
    mutex = threading.Lock()
    client = redis.from_url(race.redis_url, socket_timeout=DRIVER_TIMEOUT)

    def count():
        with mutex:
            try:
                return client.incr("n")
            except redis.TimeoutError:
                return client.incr("n")

    def slow():
        time.sleep(SLOW)
        return cache.get("n")

    with client:
        callers = {"Ann": count, "Bob": slow, "Cal": count}
        result = race.check(callers, lambda _: True)

    assert_blames(result, "Cal")


def test_a_driver_that_cancels_its_statement_is_not_blamed(race, db):
    mutex, connections = asyncio.Lock(), []

    async def read():
        async with mutex:
            try:
                for _ in range(2):
                    connections.append(own := await asyncpg.connect(race.postgres_url))
                    with suppress(TimeoutError):
                        return await own.execute("TABLE items", timeout=DRIVER_TIMEOUT)
            finally:
                while connections:
                    connections.pop().terminate()

    assert_blames(race.check(both(read), lambda _: True), "Bob")


def test_a_slow_coroutine_that_blocks_its_loop_gets_a_verdict(race, db):
    delays = iter([SLOW])

    async def read():
        time.sleep(next(delays, 0))  # as a first import would
        return stock(db)

    assert race.check({"Ann": read}, lambda _: True)


def test_a_second_request_is_out_of_turn_even_while_another_caller_runs(race, db, each):
    has_reply, has_sent = threading.Event(), threading.Event()

    def ann(connection):
        stock(connection)
        has_reply.set()
        has_sent.wait(5)
        time.sleep(0.3)  # so that the request arrives before she returns

    def late(connection):
        has_reply.wait(5)
        has_sent.set()
        connection.execute("SELECT pg_sleep(2)")

    anns, first, second = each(ann, stock, late).values()

    def cal():
        with ThreadPoolExecutor() as threads:
            threads.submit(first)
            threads.submit(second)

    result = race.check({"Ann": anns, "Cal": cal}, lambda _: True)

    assert_inconclusive(result, "`SELECT pg_sleep(2)` arrived out of turn")
