"""Replay three design problems on real Redis and PostgreSQL.

The queue and the payment provider stay simulated. These designs use no replica and no
failover, but schedules with a network error inside a transaction can't be replayed.
"""

import asyncio
import re
from contextlib import asynccontextmanager
from types import SimpleNamespace
from unittest.mock import patch

import asyncpg
import pytest
from listings import listing
from redis.asyncio import Redis

from locks_and_quorums.grading.designs import GIVES
from locks_and_quorums.grading.task import open_task
from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.topics.design_chat import design as chat
from locks_and_quorums.topics.design_chat import sending
from locks_and_quorums.topics.design_news_feed import design as feed
from locks_and_quorums.topics.design_wallet import design as wallet
from locks_and_quorums.topics.design_wallet import transfers

pytestmark = pytest.mark.slow

PROBLEMS = {
    "move-money-once": (transfers.scenarios, "transfer credit"),
    "top-up-by-webhook": (wallet.top_ups, "top_up on_result"),
    "send-once-in-order": (sending.scenarios, "send"),
    "merge-read-markers": (chat.read_markers, "mark_read last_read"),
    "fan-out-and-delete": (feed.feeds, "publish delete fan_out feed"),
    "merge-celebrity-posts": (feed.celebrity_feeds, "publish feed"),
}


def scenarios(name, source):
    build, handlers = PROBLEMS[name]
    names = dict(GIVES)
    exec(source, names)
    return build(*(names[each] for each in handlers.split()))


@pytest.mark.parametrize("name", PROBLEMS)
def test_the_solution_survives_what_breaks_the_starter(name, real):
    task = open_task(name)
    failure = scenarios(name, task.starter)[0].check()
    repaired = scenarios(name, task.solution)[0]

    broken_world = real.replay(failure)
    repaired_world = real.replay(failure, on=repaired)

    assert not getattr(failure.design, failure.kind)[failure.requirement](broken_world)
    for text, holds in {**repaired.always, **repaired.eventually}.items():
        assert holds(repaired_world), text


@pytest.mark.weekly
@pytest.mark.parametrize("name", PROBLEMS)
def test_the_solution_behaves_as_modeled_in_every_scenario(name, real):
    for design in scenarios(name, open_task(name).solution):
        assert len(real.sample(design, runs=2)) == 2


def published(name):
    exec(open_task(name).solution, names := {})
    return SimpleNamespace(**names)


@asynccontextmanager
async def database(server, tables):
    """Connect with plain asyncpg. Temporary tables keep each connection separate."""
    address = f"postgres://postgres:{PASSWORD}@127.0.0.1:{server.port}/postgres"
    db = await asyncpg.connect(address, ssl=False)
    try:
        await db.execute(tables.replace("CREATE TABLE", "CREATE TEMP TABLE"))
        yield db
    finally:
        await db.close()


async def transfer_in_turn(server, name, tables, calls):
    """Return the replies, and the balances of four accounts that start with 100."""
    code, messages = published(name), asyncio.Queue()
    credits = SimpleNamespace(send=messages.put)
    tables = wallet.ACCOUNTS + tables
    async with database(server, tables) as even, database(server, tables) as odd:
        shards = [even, odd]
        for n in range(4):
            await shards[n % 2].execute("INSERT INTO accounts VALUES ($1, 100)", n)
        replies = []
        for each in calls:
            replies.append(await code.transfer(shards, credits, "k", *each))
            while not messages.empty():
                message = messages.get_nowait()
                await code.credit(shards, message)
                await code.credit(shards, message)  # delivered twice
        balance = "SELECT balance FROM accounts WHERE id = $1"
        return replies, [await shards[n % 2].fetchval(balance, n) for n in range(4)]


@pytest.mark.parametrize(
    ("calls", "second_reply", "balances"),
    [
        ([(0, 1, 10), (0, 1, 10)], "accepted", [90, 110, 100, 100]),
        ([(0, 1, 1), (0, 3, 1000)], "mismatch", [99, 101, 100, 100]),
        ([(0, 1, 1), (1, 3, 500)], "declined", [99, 101, 100, 100]),
        ([(0, 1, 10), (2, 1, 20)], "accepted", [90, 130, 80, 100]),
    ],
)
def test_a_reused_key_neither_creates_nor_destroys_money(
    server, calls, second_reply, balances
):
    new = transfer_in_turn(server, "move-money-once", transfers.TABLES, calls)
    assert asyncio.run(new) == (["accepted", second_reply], balances)


@pytest.mark.parametrize(
    ("second", "seq", "is_stored"),
    [
        ((7, "Ann", "k", "Hi"), 1, False),
        ((7, "Ann", "k", "Bye"), None, False),
        ((12, "Ann", "k", "Hi"), 42, True),
        ((7, "Bob", "k", "Hi"), 2, True),
    ],
)
def test_a_reused_key_never_drops_an_acknowledged_message(
    server, second, seq, is_stored
):
    send, first = published("send-once-in-order").send, (7, "Ann", "k", "Hi")

    async def send_both():
        async with database(server, sending.TABLES + sending.ROWS) as db:
            replies = [await send(db, *each) for each in (first, second)]
            rows = await db.fetch(
                "SELECT room, sender, key, body FROM messages WHERE key = 'k' "
                "ORDER BY seq"
            )
            return replies, [tuple(row) for row in rows]

    assert asyncio.run(send_both()) == ([1, seq], [first] + [second] * is_stored)


def test_the_feed_checks_tombstones_for_one_page(real):
    code = published("fan-out-and-delete")

    async def load():
        address = {"host": "127.0.0.1", "port": real.ports[1], "password": PASSWORD}
        async with Redis(**address, decode_responses=True) as redis:
            await redis.flushall()
            await redis.zadd("feed:Ann", {post: post for post in range(1, 301)})
            await redis.set("deleted:299", 1)
            with patch.object(redis, "mget", wraps=redis.mget) as mget:
                return await code.feed(redis, "Ann"), mget.call_args.args[0]

    posts, looked_up = asyncio.run(load())

    assert posts == [300, *range(298, 280, -1)]
    assert len(looked_up) == 20


def test_the_rate_limiter_fails_open_on_the_real_drivers_error(tmp_path):
    async def ask():
        missing = str(tmp_path / "s")
        async with Redis(unix_socket_path=missing, retry=None) as redis:
            return await published("limit-the-api").allow(redis, "key", 1, 0)

    assert asyncio.run(ask()) is True


def test_the_pages_print_the_sql_that_is_replayed():
    def tokens(sql):
        return re.findall(r"\w+|\S", re.sub(r"--.*", "", sql))

    assert tokens(listing("wallet-schema")) == tokens(
        wallet.ACCOUNTS + transfers.TABLES
    )
    assert tokens(listing("top-up-schema")) == tokens(wallet.TOP_UPS)
    assert tokens(listing("chat-schema")) == tokens(sending.TABLES)
    sync = listing("chat-sync").replace(":room", "$1").replace(":cursor", "$2")
    # The checker's phones don't look at who sent a message.
    assert tokens(sync.replace("sender, key, ", "")) == tokens(chat.SYNC)
    assert tokens(listing("feed-schema")) == tokens(feed.POSTS + feed.FOLLOWS)
