"""Exercise: deliver posts whose authors have too many followers to fan out to."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import GIVES, handler, judge_design
from locks_and_quorums.grading.task import Judged, Task

from .design import celebrity_feeds
from .traffic import celebrity_traffic

NAME = "merge-celebrity-posts"


def grade(answer: Answer) -> Judged:
    """Check the write together with the read, so that any layout of keys will do."""
    handlers = handler(answer), handler(answer, "feed")
    return judge_design(
        *celebrity_feeds(*handlers), traffic=lambda: celebrity_traffic(*handlers)
    )


STARTER = """
async def publish(redis, author, post):
    followers = await redis.smembers(f"followers:{author}")
    for user in sorted(followers):
        await redis.lpush(f"feed:{user}", post)


async def feed(redis, user):
    posts = await redis.lrange(f"feed:{user}", 0, -1)
    return [int(post) for post in posts]
"""

SOLUTION = """
async def publish(redis, author, post):
    await redis.zadd(f"posts:{author}", {post: post})


async def feed(redis, user):
    authors = await redis.smembers(f"celebrities:{user}")
    pipe = redis.pipeline()
    pipe.lrange(f"feed:{user}", 0, -1)
    for author in sorted(authors):
        pipe.zrevrange(f"posts:{author}", 0, -1)
    lists = await pipe.execute()
    # A post can be in both places, so merge with a set.
    posts = {int(post) for each in lists for post in each}
    return sorted(posts, reverse=True)
"""

TASK = Task(
    name=NAME,
    asks="publish",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "If the post can't be copied to its readers, they have to come and get it. "
        "Where could it be stored just once?",
        "Keep one key of posts for each celebrity. In `feed`, read the timeline and "
        "those keys in one pipeline, then drop duplicates and sort the IDs as numbers.",
    ),
    repairs={"store once, and merge on read": SOLUTION},
)
