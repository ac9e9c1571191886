"""Exercise: keep a read position that several devices report in any order."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .design import MARKER_BYSTANDERS, read_markers
from .traffic import marker_traffic

NAME = "merge-read-markers"


def grade(answer: Answer) -> Judged:
    """Check the write together with the read, so that any layout of keys will do."""
    handlers = handler(answer), handler(answer, "last_read")
    designs = read_markers(*handlers)
    return judge_design(
        *with_bystanders(designs, MARKER_BYSTANDERS),
        traffic=lambda: marker_traffic(*handlers),
    )


STARTER = """
async def mark_read(redis, member, room, seq):
    await redis.set(f"read:{room}:{member}", seq)


async def last_read(redis, member, room):
    seq = await redis.get(f"read:{room}:{member}")
    return int(seq or 0)
"""

SOLUTION = """
async def mark_read(redis, member, room, seq):
    # GT keeps the maximum, so order and repeats don't matter.
    await redis.zadd(f"read:{room}", {member: seq}, gt=True)


async def last_read(redis, member, room):
    seq = await redis.zscore(f"read:{room}", member)
    return int(seq or 0)
"""

TASK = Task(
    name=NAME,
    asks="mark_read",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "You don't need to put the reports in order. Which way of combining two "
        "positions gives the same result in any order, and when one is repeated?",
        "Keep the maximum, and let Redis compute it in one command: `zadd` with "
        "`gt=True` only ever raises a score, and `zscore` reads it.",
    ),
    repairs={"keep the maximum with ZADD GT": SOLUTION},
)
