"""The rate limiter's and the news feed's answers, on real servers."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import asyncpg
import pytest
from listings import listing
from pasting import paste
from psycopg.errors import CheckViolation
from redis import Redis, RedisCluster, RedisError
from redis.asyncio import Redis as AsyncRedis
from redis.exceptions import ReadOnlyError, RedisClusterException
from sql_sessions import rows

from locks_and_quorums.designs import Postgres
from locks_and_quorums.grading import open_task
from locks_and_quorums.servers import PASSWORD, RedisNodes, wait_until
from locks_and_quorums.servers.links import LinkProxy
from locks_and_quorums.topics.design_news_feed import design as feed
from locks_and_quorums.topics.design_news_feed import exercise as fan_out
from locks_and_quorums.topics.design_rate_limiter import exercise_guesses

pytestmark = pytest.mark.slow

KEY = "bucket:acme"


@pytest.fixture
def redis(real):
    with Redis(
        "127.0.0.1", real.ports[1], password=PASSWORD, decode_responses=True
    ) as client:
        client.flushall()
        yield client


def take(redis, limit, key=KEY):
    return redis.eval(listing("limiter-token-bucket"), 1, key, limit)


def burst(redis, limit, size):
    """Send requests in one MULTI, so that next to no time passes between them."""
    pipe = redis.pipeline()
    for _ in range(size):
        take(pipe, limit)
    return pipe.execute()


def wait(redis, seconds):
    redis.hincrbyfloat(KEY, "at", -seconds)


def test_parallel_requests_get_one_bucket_of_tokens(redis):
    with ThreadPoolExecutor(8) as gateways:
        waits = list(gateways.map(lambda _: take(redis, 2), range(40)))

    assert waits.count(0) == 2
    assert take(redis, 2, "bucket:other") == 0
    assert 0 < redis.ttl(KEY) <= 60


def test_a_rejection_says_when_to_retry_and_spends_nothing(redis):
    assert burst(redis, 3, 6) == [0, 0, 0, 20, 20, 20]

    wait(redis, 20)

    assert [each == 0 for each in burst(redis, 3, 2)] == [True, False]


def test_fractions_of_a_token_add_up(redis):
    burst(redis, 1, 1)
    admitted = []
    for _ in range(3):
        wait(redis, 20)
        admitted.append(take(redis, 1) == 0)

    assert admitted == [False, False, True]


@pytest.mark.parametrize("limit", [100, 10])
def test_an_idle_bucket_holds_no_more_than_the_current_limit(redis, limit):
    take(redis, 100)
    wait(redis, 3600)

    assert burst(redis, limit, 150).count(0) == limit


def test_a_clock_that_steps_back_takes_no_tokens_away(redis):
    take(redis, 3)
    wait(redis, -3600)

    assert burst(redis, 3, 3).count(0) == 2


def test_the_usage_page_has_to_add_the_refill(redis):
    burst(redis, 3, 3)
    wait(redis, 40)
    stored, at = map(float, redis.hmget(KEY, "tokens", "at"))
    seconds, microseconds = redis.time()

    shown = min(3, stored + (seconds + microseconds / 1e6 - at) * 3 / 60)

    assert int(stored) == 0
    assert int(shown) == burst(redis, 3, 3).count(0) == 2


def demote(primary):
    wait_until(
        lambda: primary.info("replication").get("slave0", {}).get("state") == "online",
        "the replica",
    )
    primary.execute_command("FAILOVER")
    wait_until(lambda: primary.role()[0] in ("slave", b"slave"), "the failover")


def fill(primary):
    primary.config_set("maxmemory", 1)


@pytest.mark.parametrize("fault", [demote, fill])
def test_the_limiter_fails_open_when_redis_refuses_writes(redis_program, fault):
    exec(open_task("limit-the-api").solution, code := {})

    async def replies(node):
        async with AsyncRedis(
            host="127.0.0.1", port=node.port, password=PASSWORD
        ) as gateway:
            before = [await code["allow"](gateway, "acme", 1, 1) for _ in range(2)]
            with node.client(timeout=10) as primary:
                fault(primary)
            return [*before, await code["allow"](gateway, "acme", 1, 1)]

    with RedisNodes(replica=fault is demote) as nodes:
        assert asyncio.run(replies(nodes[0])) == [True, False, True]


def test_after_a_failover_the_limiter_counts_again_once_it_reconnects(redis_program):
    exec(open_task("limit-the-api").solution, code := {})

    async def admitted(gateway, window):
        return sum([await code["allow"](gateway, "acme", window, 2) for _ in range(5)])

    async def scenario(old, address):
        async with AsyncRedis(
            host="127.0.0.1", port=address.port, password=PASSWORD
        ) as gateway:
            before = await admitted(gateway, 1)
            demote(old)
            wait_until(
                lambda: old.info()["master_failover_state"] == "no-failover",
                "the new primary",
            )
            address.target = old.info()["master_port"]
            stuck = [await admitted(gateway, window) for window in (2, 3)]
            with pytest.raises(ReadOnlyError):
                await gateway.incr("probe")
            await gateway.connection_pool.disconnect()
            return [before, *stuck, await admitted(gateway, 4)]

    with (
        RedisNodes(replica=True) as nodes,
        nodes[0].client(timeout=10) as old,
        LinkProxy(nodes[0].port) as address,
    ):
        assert asyncio.run(scenario(old, address)) == [2, 5, 5, 2]


def test_a_cluster_that_is_down_raises_no_redis_error(redis_program):
    with RedisNodes() as nodes:
        nodes[0].process.kill()
        with pytest.raises(RedisClusterException) as raised:
            RedisCluster("127.0.0.1", nodes[0].port, password=PASSWORD)

    assert not isinstance(raised.value, RedisError)


def test_a_limit_is_positive_because_the_script_divides_by_it(db):
    paste(db, listing("limiter-limits"))
    db.execute("INSERT INTO limits VALUES ('acme', 500)")

    with pytest.raises(CheckViolation):
        db.execute("UPDATE limits SET per_minute = 0")


def test_guesses_fail_closed_on_the_errors_that_asyncpg_raises(server, db):
    exec(exercise_guesses.SOLUTION, code := {})
    paste(db, listing("limiter-logins"))
    db.execute("INSERT INTO logins VALUES ('ann', 3)")
    info = db.info
    address = {"host": info.host, "port": info.port, "user": info.user}
    address |= {"password": info.password, "database": info.dbname}

    async def scenario():
        connection = await asyncpg.connect(**address)
        replies = [await code["may_guess"](connection, "ann")]
        pid = connection.get_server_pid()
        db.execute("SELECT pg_terminate_backend(%s, 10000)", [pid])
        # The first call finds the connection dead, and the second finds it closed.
        for _ in range(2):
            replies.append(await code["may_guess"](connection, "ann"))
        connection.terminate()
        return replies

    assert asyncio.run(scenario()) == [True, False, False]
    assert rows(db, "logins") == [("ann", 2)]


def test_the_feeds_solution_works_on_the_answers_schema(real):
    exec(fan_out.SOLUTION, code := {})
    handlers = (code[name] for name in ("publish", "delete", "fan_out", "feed"))
    schema = listing("feed-answer-schema")
    stores = {
        "db": Postgres(schema),
        "graph": Postgres(schema + feed.FOLLOWERS, round_trip_ms=feed.GRAPH_MS),
    }
    _, deleting, *_ = feed.feeds(*handlers)
    deleting = replace(deleting, stores=deleting.stores | stores)

    assert deleting.check()
    real.sample(deleting, runs=3)


def test_a_restart_loses_a_tombstone_until_all_are_reloaded(db, redis_program):
    paste(db, listing("feed-answer-schema"))
    db.execute("INSERT INTO posts VALUES (57, 'Ann', 'Hi', true, now())")
    with RedisNodes() as nodes:
        nodes.reset(save="3600 1")  # as Redis is installed
        with nodes[0].client(timeout=10) as redis:
            redis.zadd("timeline:bob", {57: 57, 61: 61})
            redis.save()
            redis.set("deleted:57", 1)
        nodes.restart(0)

        with nodes[0].client(timeout=10) as redis:

            def shown():
                posts = redis.zrange("timeline:bob", 0, -1)
                return [post for post in posts if not redis.exists(f"deleted:{post}")]

            assert shown() == ["57", "61"]
            for (post,) in paste(db, listing("feed-recent-deletions"), since="epoch"):
                redis.set(f"deleted:{post}", 1)
            assert shown() == ["61"]


def test_the_feeds_schema_finds_the_recent_deletions(db):
    paste(db, listing("feed-answer-schema"))
    db.execute("""INSERT INTO posts (id, author, deleted, deleted_at) VALUES
        (1, 'Ann', true, '2030-01-01'), (2, 'Ann', true, '2030-01-03'),
        (3, 'Ann', false, NULL)""")

    recent = paste(db, listing("feed-recent-deletions"), since="2030-01-02")

    assert recent.fetchall() == [(2,)]
