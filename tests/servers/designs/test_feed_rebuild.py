"""Lose and rebuild a timeline as the news feed says, while Ann publishes a post.

The tables, the marker's commands and the final read are the published ones. The page
gives the other steps in words, which `Feed` follows.
"""

import asyncio
from contextlib import suppress
from itertools import combinations

import pytest
from listings import listing
from pasting import paste
from redis import Redis, RedisError
from redis.asyncio import Redis as AsyncRedis

from locks_and_quorums.grading import open_task
from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.servers.redis_nodes import RedisNodes

pytestmark = pytest.mark.weekly

NEW_POST, TIMELINE = 31, "feed:Bob"
COMPLETE = tuple(range(NEW_POST, NEW_POST - 20, -1))
RECENT = """SELECT id FROM posts JOIN follows USING (author)
    WHERE follower = 'Bob' ORDER BY id DESC LIMIT %s"""
CELEBRITIES = "SELECT author FROM follows WHERE follower = 'Bob' AND author <> 'Ann'"
RESET = f"""DELETE FROM posts; DELETE FROM follows;
    INSERT INTO posts SELECT generate_series(1, {NEW_POST - 1}), 'Ann';
    INSERT INTO follows VALUES ('Ann', 'Bob')"""


def command(text):
    return text.format(user="Bob").split()


class Feed:
    """Bob follows Ann, and Redis has lost everything. Each `yield` ends a step."""

    asks_for = 300  # "a few hundred posts"

    def __init__(self, db, redis):
        self.db, self.redis, self.inactive = db, redis, set()
        db.execute(RESET)
        redis.flushall()

    def publish(self):
        self.db.execute("INSERT INTO posts VALUES (%s, 'Ann')", [NEW_POST])
        yield
        rows = self.db.execute("SELECT follower FROM follows WHERE author = 'Ann'")
        followers = {follower for (follower,) in rows} - self.inactive
        yield
        for follower in followers:
            self.redis.zadd(f"feed:{follower}", {NEW_POST: NEW_POST})

    def is_built(self):
        return self.redis.execute_command(*command(listing("feed-is-built")))

    def load(self):
        is_built = self.is_built()
        yield
        if not is_built:
            yield from self.rebuild()

    def rebuild(self):
        posts = {post: post for (post,) in self.db.execute(RECENT, [self.asks_for])}
        celebrities = self.db.execute(CELEBRITIES).fetchall()
        yield
        block = self.redis.pipeline()
        for (celebrity,) in celebrities:
            block.sadd("celebrities:Bob", celebrity)
        self.write(block, posts)
        block.execute_command(*command(listing("feed-mark-built")))
        block.execute()

    def write(self, block, posts):
        block.zadd(TIMELINE, posts)

    def come_back(self):
        self.inactive.clear()
        yield
        yield from self.rebuild()

    def follow(self):
        self.db.execute("INSERT INTO follows VALUES ('Ann', 'Bob')")
        yield
        posts = {post: post for (post,) in self.db.execute(RECENT, [self.asks_for])}
        yield
        self.write(self.redis, posts)

    def follow_celebrity(self, name):
        self.db.execute("INSERT INTO follows VALUES (%s, 'Bob')", [name])
        yield
        self.redis.sadd("celebrities:Bob", name)


class LooksForTheKey(Feed):
    def is_built(self):
        return self.redis.exists(TIMELINE)


class Replaces(Feed):
    def write(self, block, posts):
        block.delete(TIMELINE)
        block.zadd(TIMELINE, posts)


class AsksForOnePage(Feed):
    asks_for = 20


class RebuildsFirst(Feed):
    def come_back(self):
        yield from self.rebuild()
        yield
        self.inactive.clear()


def lost(feed):
    return feed.load()


def inactive(feed):
    feed.inactive.add("Bob")
    return feed.come_back()


def not_following(feed):
    list(feed.load())
    feed.redis.delete(TIMELINE)
    feed.db.execute("DELETE FROM follows")
    return feed.follow()


@pytest.fixture
def pages(db, real):
    """Return a function that finds Bob's next page, for each order of the steps."""
    paste(db, listing("feed-answer-schema"))
    exec(open_task("fan-out-and-delete").solution, names := {})
    address = {
        "host": "127.0.0.1",
        "port": real.ports[1],
        "password": PASSWORD,
        "decode_responses": True,
    }

    async def read():
        async with AsyncRedis(**address) as client:
            return tuple(await names["feed"](client, "Bob"))

    def find(kind, situation, bobs_steps=3):
        found, turns = set(), range(3 + bobs_steps)
        for anns_turns in combinations(turns, 3):
            feed = kind(db, redis)
            anns, bobs = feed.publish(), situation(feed)
            for turn in turns:
                next(anns if turn in anns_turns else bobs, None)
            list(feed.load())
            found.add(asyncio.run(read()))
        return found

    with Redis(**address) as redis:
        yield find


@pytest.mark.parametrize("situation", [lost, inactive, not_following])
def test_bob_gets_a_full_page_with_the_new_post(pages, situation):
    assert pages(Feed, situation) == {COMPLETE}


@pytest.mark.parametrize("situation", [lost, inactive])
@pytest.mark.parametrize("steps", [1, 2])
def test_the_next_load_repeats_a_rebuild_that_crashed(pages, situation, steps):
    assert pages(Feed, situation, bobs_steps=steps) == {COMPLETE}


def test_a_missing_key_doesnt_show_that_a_timeline_was_lost(pages):
    assert pages(LooksForTheKey, lost) == {COMPLETE, (NEW_POST,)}


@pytest.mark.parametrize(
    ("kind", "situation"), [(Replaces, lost), (RebuildsFirst, inactive)]
)
def test_a_rebuild_that_departs_from_the_page_drops_the_post(pages, kind, situation):
    without_it = tuple(post - 1 for post in COMPLETE)

    assert pages(kind, situation) == {COMPLETE, without_it}


@pytest.mark.parametrize(("kind", "older_posts"), [(Feed, 10), (AsksForOnePage, 0)])
def test_a_rebuild_has_to_ask_for_the_second_page_too(db, real, kind, older_posts):
    paste(db, listing("feed-answer-schema"))
    with Redis(
        "127.0.0.1", real.ports[1], password=PASSWORD, decode_responses=True
    ) as redis:
        feed = kind(db, redis)
        list(feed.load())
        *_, last = redis.zrevrange(TIMELINE, 0, 19)
        list(feed.load())  # the marker is set, so scrolling rebuilds nothing

        assert len(redis.zrevrangebyscore(TIMELINE, f"({last}", 0)) == older_posts


@pytest.mark.parametrize("follows_turns", list(combinations(range(5), 2)), ids=str)
def test_a_rebuild_restores_a_celebrity_and_keeps_a_new_one(db, real, follows_turns):
    paste(db, listing("feed-answer-schema"))
    with Redis(
        "127.0.0.1", real.ports[1], password=PASSWORD, decode_responses=True
    ) as redis:
        feed = Feed(db, redis)
        list(feed.follow_celebrity("Cal"))
        redis.flushall()
        follow, load = feed.follow_celebrity("Dee"), feed.load()
        for turn in range(5):
            next(follow if turn in follows_turns else load, None)

        assert feed.is_built()
        assert redis.smembers("celebrities:Bob") == {"Cal", "Dee"}


@pytest.mark.parametrize(
    ("since", "is_back"), [("1 minute", True), ("99 years", False)]
)
def test_a_lost_shard_needs_its_old_tombstones_too(db, real, since, is_back):
    paste(db, listing("feed-answer-schema"))
    exec(open_task("fan-out-and-delete").solution, names := {})
    address = {
        "host": "127.0.0.1",
        "port": real.ports[1],
        "password": PASSWORD,
        "decode_responses": True,
    }

    async def read():
        async with AsyncRedis(**address) as client:
            return await names["feed"](client, "Bob")

    with Redis(**address) as redis:
        feed = Feed(db, redis)
        db.execute("""UPDATE posts SET deleted = true,
            deleted_at = now() - interval '1 hour' WHERE id = 30""")
        (start,) = db.execute("SELECT now() - %s::interval", [since]).fetchone()
        for (post,) in paste(db, listing("feed-recent-deletions"), since=start):
            redis.set(f"deleted:{post}", 1)
        list(feed.load())

    assert (30 in asyncio.run(read())) == is_back


@pytest.fixture
def failing(db, redis_program):
    """Bob's feed and its Redis servers, whose replica has just been cut off."""
    paste(db, listing("feed-answer-schema"))
    with RedisNodes(replica=True) as nodes, nodes[0].client(timeout=30) as old:
        feed = Feed(db, old)
        list(feed.load())
        assert old.wait(1, 20_000) == 1
        nodes.cut()
        yield feed, nodes


@pytest.mark.parametrize(("is_stopped", "back"), [(True, []), (False, [29])])
def test_reloading_tombstones_is_enough_only_once_the_old_primary_has_stopped(
    db, failing, is_stopped, back
):
    (feed, nodes), confirmed = failing, []
    (since,) = db.execute("SELECT now()").fetchone()

    def delete(post):
        mark = "UPDATE posts SET deleted = true, deleted_at = now() WHERE id = %s"
        db.execute(mark, [post])
        with suppress(RedisError):
            feed.redis.set(f"deleted:{post}", 1)
            confirmed.append(post)

    delete(30)
    if is_stopped:
        nodes.kill(0)
    nodes.promote()
    with nodes[1].client(timeout=10) as new:
        for (post,) in paste(db, listing("feed-recent-deletions"), since=since):
            new.set(f"deleted:{post}", 1)
        delete(29)  # by a service that still uses the old primary

        assert 30 in confirmed
        assert [post for post in confirmed if not new.exists(f"deleted:{post}")] == back


@pytest.mark.parametrize("slow_turn", range(3))
def test_a_rebuild_restores_what_a_failover_lost_behind_the_marker(failing, slow_turn):
    feed, nodes = failing
    slow = feed.rebuild()
    next(slow)  # it reads now, and writes after the failover
    list(feed.publish())
    list(feed.follow_celebrity("Cal"))
    nodes.kill(0)
    nodes.promote()

    with nodes[1].client(timeout=10) as new:

        def contents():
            return new.zscore(TIMELINE, NEW_POST), new.smembers("celebrities:Bob")

        feed.redis = new
        list(feed.load())
        assert contents() == (None, set())
        rebuild = feed.rebuild()
        for turn in range(3):
            next(slow if turn == slow_turn else rebuild, None)

        assert contents() == (NEW_POST, {"Cal"})
