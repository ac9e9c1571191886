"""Run the advice of Caches and of the news feed, as printed, on Redis."""

import random
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from threading import Barrier, Event
from types import SimpleNamespace

import pytest
from listings import listing
from redis import Redis

from locks_and_quorums.servers import PASSWORD, RedisNodes, wait_until

pytestmark = pytest.mark.slow

CROWD = 20


@pytest.fixture(scope="module")
def nodes(redis_program):
    with RedisNodes() as nodes:
        yield nodes


@pytest.fixture
def redis(nodes):
    nodes.reset()
    with Redis(
        "127.0.0.1", nodes[0].port, password=PASSWORD
    ) as client:  # with its defaults
        yield client


def reader(redis, query, **replaced):
    """Return the printed `get_page`, for the lamp."""
    exec(listing("redis-cache-lease"), names := {"r": redis})
    names |= {"query_page": lambda item: query(), **replaced}
    return lambda: names["get_page"]("lamp")


def test_a_crowd_queries_once_and_nobody_gets_the_lease(redis):
    waiting, queries = Barrier(CROWD, timeout=30), []
    is_filled = Event()

    def query():
        queries.append(redis.ttl("lamp"))
        waiting.wait()  # until each of the others has found the lease
        return b"$20"

    def sleep(_):
        waiting.wait()
        assert is_filled.wait(30)

    get_page = reader(redis, query, time=SimpleNamespace(monotonic=int, sleep=sleep))
    with ThreadPoolExecutor(CROWD) as crowd:
        pages = [crowd.submit(get_page) for _ in range(CROWD)]
        wait_until(lambda: redis.get("lamp") == b"$20", "the fill")
        is_filled.set()

    assert [page.result() for page in pages] == [b"$20"] * CROWD
    assert [0 < ttl <= 10 for ttl in queries] == [True]
    assert 10 < redis.ttl("lamp") <= 60


def test_readers_beside_a_writer_get_only_prices_and_leave_the_last(redis):
    database = SimpleNamespace(price=0)
    get_page = reader(redis, lambda: b"$%d" % database.price)

    def write():
        for database.price in range(1, 201):
            redis.delete("lamp")
            get_page()

    with ThreadPoolExecutor(CROWD) as crowd:
        writer = crowd.submit(write)
        pages = set()
        while not writer.done():
            pages.update(crowd.map(lambda _: get_page(), range(CROWD)))
    writer.result()

    assert len(pages) > 1
    assert pages <= {b"$%d" % price for price in range(201)}
    assert get_page() == b"$200"


def test_a_slow_reader_cannot_fill_under_the_next_readers_lease(redis):
    def cal_crashes():
        raise ConnectionError

    def anns_query():
        redis.delete("lamp")  # Bob has committed $25
        with pytest.raises(ConnectionError):
            reader(redis, cal_crashes)()
        return b"$20"

    assert reader(redis, anns_query)() == b"$20"
    assert redis.get("lamp").startswith(b"lease:")

    redis.pexpire("lamp", 20)  # Cal's ten seconds are nearly up
    assert reader(redis, lambda: b"$25")() == b"$25"


def test_a_reader_gives_up_only_after_a_lease_would_have_expired(redis):
    redis.set("lamp", "lease:another")
    seconds = count()
    clock = SimpleNamespace(monotonic=lambda: next(seconds), sleep=lambda _: None)

    with pytest.raises(TimeoutError):
        reader(redis, pytest.fail, time=clock)()

    assert next(seconds) > 11


def overfill(redis, policy, **expiry):
    """Return how many of 1,000 idle keys without a TTL survive a full server."""
    idle = [f"tombstone:{number}" for number in range(1000)]
    redis.mset(dict.fromkeys(idle, 1))
    redis.config_set("maxmemory", redis.info("memory")["used_memory"] + 1_000_000)
    redis.config_set(*policy.split())
    for number in range(2000):
        assert redis.set(f"post:{number}", random.randbytes(2000), **expiry)
    assert redis.info("stats")["evicted_keys"] > 0
    return redis.exists(*idle)


def test_a_full_cache_makes_room_even_among_keys_without_a_ttl(redis):
    assert overfill(redis, listing("redis-cache-eviction")) < 1000


def test_the_feed_evicts_only_cached_posts(redis):
    assert overfill(redis, listing("feed-eviction"), ex=3600) == 1000
