"""Exercise: fan posts out through a queue, without losing a deletion."""

from dataclasses import replace

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .design import BYSTANDERS, feeds
from .traffic import fan_out_traffic

NAME = "fan-out-and-delete"
SIZES = (
    "The checker counts round trips, not response sizes, so a `feed` that reads every "
    "deletion passes too. At 100 deletions a second, that response would grow by "
    "360,000 IDs an hour, so look up only the posts that you're about to show."
)


def grade(answer: Answer) -> Judged:
    """Check the four handlers together, so that any layout of keys will do."""
    names = "publish", "delete", "fan_out", "feed"
    handlers = [handler(answer, name) for name in names]
    judged = judge_design(
        *with_bystanders(feeds(*handlers), BYSTANDERS),
        traffic=lambda: fan_out_traffic(*handlers),
    )
    return replace(judged, text=f"{judged.text} {SIZES}") if judged.ok else judged


_SQL = '''
HIDE = "UPDATE posts SET deleted = true WHERE id = $1"
FANS = """SELECT follower FROM follows
          WHERE author = $1 ORDER BY follower"""
'''

STARTER = (
    '''
SAVE = """INSERT INTO posts (id, author) VALUES ($1, $2)
          ON CONFLICT DO NOTHING"""'''
    + _SQL
    + """

async def publish(db, redis, jobs, author, post):
    await db.execute(SAVE, post, author)
    await jobs.send(["add", author, post])


async def delete(db, redis, jobs, author, post):
    await db.execute(HIDE, post)
    await jobs.send(["remove", author, post])


async def fan_out(graph, redis, job):
    action, author, post = job
    rows = await graph.fetch(FANS, author)
    for user in [author] + [r["follower"] for r in rows]:
        if action == "add":
            await redis.lpush(f"feed:{user}", post)
        else:
            await redis.lrem(f"feed:{user}", 0, post)


async def feed(redis, user):
    posts = await redis.lrange(f"feed:{user}", 0, -1)
    return [int(post) for post in posts]
"""
)

SOLUTION = (
    '''
# Unlike DO NOTHING, DO UPDATE makes a retry wait for
# a synchronous standby, if the database has one.
SAVE = """INSERT INTO posts (id, author) VALUES ($1, $2)
          ON CONFLICT (id) DO UPDATE SET id = $1"""'''
    + _SQL
    + """

async def publish(db, redis, jobs, author, post):
    await db.execute(SAVE, post, author)
    # Only the author's timeline is written before we reply.
    await redis.zadd(f"feed:{author}", {post: post})
    await jobs.send([author, post])


async def delete(db, redis, author, post):
    await db.execute(HIDE, post)
    # A tombstone: no late job can undo it.
    await redis.set(f"deleted:{post}", 1)


async def fan_out(graph, redis, job):
    author, post = job
    for row in await graph.fetch(FANS, author):
        # A sorted set ignores repeats and arrival order.
        user = row["follower"]
        await redis.zadd(f"feed:{user}", {post: post})


async def feed(redis, user):
    # Read one page, because each ID costs a lookup.
    posts = await redis.zrevrange(f"feed:{user}", 0, 19)
    if not posts:
        return []
    gone = await redis.mget([f"deleted:{p}" for p in posts])
    return [int(p) for p, g in zip(posts, gone) if not g]
"""
)

TASK = Task(
    name=NAME,
    asks="publish",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "A job can run late, twice, or after the job that was meant to undo it. What "
        "can't be left to a job, and which Redis type doesn't care about repeats?",
        "Make timelines sorted sets scored by post ID, and add to the author's in "
        "`publish`. Have `delete` leave a marker in Redis that `feed` checks on every "
        "read, with one `mget` for a page of posts.",
    ),
    repairs={"sorted sets, and tombstones checked on read": SOLUTION},
)
