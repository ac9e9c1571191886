"""Exercise: store each message once, numbered so that no cursor skips it."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .sending import BYSTANDERS, scenarios
from .traffic import send_traffic

NAME = "send-once-in-order"


def grade(answer: Answer) -> Judged:
    """Check `send` against the phones' way of syncing, and their choice of keys."""
    designs = scenarios(handler(answer))
    return judge_design(
        *with_bystanders(designs, BYSTANDERS),
        traffic=lambda: send_traffic(handler(answer)),
    )


STARTER = """
SAVE = "INSERT INTO messages VALUES ($1, $2, $3, $4, $5)"


async def send(db, redis, room, sender, key, body):
    seq = await redis.incr(f"seq:{room}")
    await db.execute(SAVE, room, seq, sender, key, body)
    return seq
"""

SOLUTION = '''
LOCK = "SELECT last_seq FROM rooms WHERE id = $1 FOR UPDATE"
FIND = """SELECT seq, body FROM messages
          WHERE room = $1 AND sender = $2 AND key = $3"""
COUNT = "UPDATE rooms SET last_seq = $2 WHERE id = $1"
SAVE = "INSERT INTO messages VALUES ($1, $2, $3, $4, $5)"


async def send(db, room, sender, key, body):
    async with db.transaction():
        # The lock lasts until the commit, so a room's
        # messages commit in the order of their numbers.
        # It also makes a retry wait for the standby.
        seq = await db.fetchval(LOCK, room) + 1
        row = await db.fetchrow(FIND, room, sender, key)
        if row is not None:
            is_retry = row["body"] == body
            return row["seq"] if is_retry else None
        await db.execute(COUNT, room, seq)
        await db.execute(SAVE, room, seq, sender, key, body)
    return seq
'''

TASK = Task(
    name=NAME,
    asks="send",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "A cursor is safe only if a room's messages become visible in the order of "
        "their numbers. What could stop Bob from taking a number until Ann commits?",
        "In one transaction, lock the room's row, look for this sender's key in this "
        "room, and only then take the next number and insert. If you find the key, "
        "return its `seq`, but only if the body is the same.",
    ),
    repairs={"lock the room until the commit": SOLUTION},
)
