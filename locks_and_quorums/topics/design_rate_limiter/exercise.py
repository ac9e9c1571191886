"""Count and check in one step, and stay available when Redis isn't."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import GIVES, handler, judge_design
from locks_and_quorums.grading.task import Judged, Task

from .design import api_requests
from .traffic import api_traffic

NAME = "limit-the-api"
STARTER = """
async def allow(redis, api_key, window, limit):
    counter = f"rate:{api_key}:{window}"
    used = int(await redis.get(counter) or 0)
    if used >= limit:
        return False
    await redis.set(counter, used + 1, ex=60)
    return True
"""
SOLUTION = """
# This covers redis-py's network errors, and a primary
# that has been demoted or is out of memory.
from redis.exceptions import RedisError


async def allow(redis, api_key, window, limit):
    counter = f"rate:{api_key}:{window}"
    pipe = redis.pipeline()
    pipe.incr(counter)
    pipe.expire(counter, 60)
    try:
        used, _ = await pipe.execute()
    except RedisError:
        # Fail open. A retry could count twice.
        # A real client must also reconnect after
        # READONLY, or it stays on the old primary.
        return True
    return used <= limit
"""


def grade(answer: Answer) -> Judged:
    """Check the limit, the counters' lifetime and an outage."""
    return judge_design(
        *api_requests(handler(answer)), traffic=lambda: api_traffic(handler(answer))
    )


TASK = Task(
    name=NAME,
    asks="allow",
    starter=STARTER,
    judge=grade,
    gives=GIVES,
    playable=False,
    hints=(
        "Count first, and decide from the number that comes back. Then ask what is "
        "left behind if the gateway dies after its first call.",
        "Put `incr` and `expire` in one pipeline. If `execute` raises any "
        "`RedisError`, allow the request without trying again.",
    ),
    repairs={"INCR and EXPIRE in one MULTI": SOLUTION},
)
