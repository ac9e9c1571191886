"""Retry storms, their remedies, bulkheads and circuit breakers."""

import json
import zlib
from base64 import b64decode
from itertools import product
from random import Random

import pytest
import simpy
from bs4 import BeautifulSoup
from site_in_simpy import SimpySite

from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.topics.cascading_failures.protocol import (
    Deadline,
    RetryBudget,
    Site,
    backoff,
    stall,
)
from locks_and_quorums.topics.cascading_failures.protocol_bulkhead import Pool
from locks_and_quorums.topics.circuit_breakers.protocol import (
    CircuitBreaker,
    protected_call,
)

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("load", [7, 33, 80, 100])
def test_the_site_agrees_with_an_independent_simulation(load):
    for attempts, limit in product([1, 2, 4], [3, 101, 1_000]):
        site = Site(attempts, limit)
        for second in range(8):
            site.run(load, 1, stalled=second in (1, 2, 3))

        expected = SimpySite(attempts, limit).run(load, 8, (1, 2, 3))
        assert [second[:2] for second in site.history] == expected


@pytest.mark.parametrize(
    ("settings", "load", "goodput"),
    [
        ({}, 20, 20),
        ({}, 25, 0),
        ({"backoff": backoff}, 80, 0),
        ({"queue_limit": 200}, 80, 0),
        ({"queue_limit": 50}, 80, 80),
        ({"policy": RetryBudget()}, 80, 80),
        ({"policy": Deadline()}, 80, 80),
        ({"policy": Deadline(), "query_ticks": 5}, 80, 80),
    ],
)
def test_goodput_a_minute_after_a_stall(settings, load, goodput):
    assert stall(Site(**settings), load).history[-1].goodput == goodput


@pytest.mark.parametrize(
    ("code", "last"), [("starter", "late"), ("solution", "on time")]
)
def test_the_replay_shows_what_the_readers_code_did(code, last):
    task = open_task("survive-the-stall")
    html = judge(task.name, getattr(task, code)).figure._repr_html_()
    packed = BeautifulSoup(html, "html.parser").figure["data-log"]
    log = json.loads(zlib.decompress(b64decode(packed)))
    kinds = [log["shapes"][shape][0] for row in log["rows"] for shape in row]

    assert kinds.count("stalled") >= 100
    assert {"late", "on time"} & set(kinds[-200:]) == {last}


def goodput_under_overload(margin):
    """Five workers, 50 ms queries on average, random arrivals at 320 per second."""
    env, random, on_time = simpy.Environment(), Random(1), []
    workers = simpy.Resource(env, 5)

    def query():
        deadline = env.now + 1
        with workers.request() as turn:
            yield turn
            if env.now + margin < deadline:
                yield env.timeout(random.uniform(0.02, 0.08))
                if env.now <= deadline:
                    on_time.append(env.now)

    def clients():
        while True:
            yield env.timeout(random.expovariate(320))
            env.process(query())

    env.process(clients())
    env.run(15)
    return sum(when > 5 for when in on_time) / 10


def test_dropping_only_expired_requests_fails_in_an_independent_simulation():
    assert goodput_under_overload(margin=0) < 5
    assert goodput_under_overload(margin=0.1) > 95


@pytest.mark.parametrize(("limit", "is_slow"), [("0.9", False), ("100", True)])
def test_a_slow_recovery_is_explained(limit, is_slow):
    source = open_task("survive-the-stall").solution.replace("0.9", limit)

    judged = judge("survive-the-stall", source)

    assert judged.ok
    assert ("backlog" in judged.text) == is_slow


@pytest.mark.parametrize(("limit", "available"), [(2, True), (3, False)])
def test_only_a_bulkhead_keeps_a_thread_available(limit, available):
    pool = Pool(limit)
    for _ in range(10):
        pool = pool.request("Ann", "Orders")

    assert pool.admits("Catalog") == available
    assert pool.respond().admits("Orders")


def test_an_open_breaker_uses_the_fallback_and_then_allows_one_trial():
    breaker, calls = CircuitBreaker(3), []

    def fetch():
        calls.append("call")
        raise TimeoutError

    for _ in range(5):
        assert protected_call(breaker, fetch, lambda: "cached", lambda: 0) == "cached"
    assert len(calls) == 3
    assert sum(breaker.allows(10) for _ in range(500)) == 1
    breaker.ended(True, 11)
    assert all(breaker.allows(11) for _ in range(5))
