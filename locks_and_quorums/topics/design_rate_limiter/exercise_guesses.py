"""Enforce a limit that must survive a failover, and fail closed."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .design import BYSTANDERS, guesses
from .traffic import guess_traffic

NAME = "limit-the-guesses"
STARTER = """
async def may_guess(redis, db, login):
    return await redis.decr(f"guesses:{login}") >= 0
"""
SOLUTION = '''
SPEND = """UPDATE logins SET guesses = guesses - 1
    WHERE id = $1 AND guesses > 0 RETURNING id"""


async def may_guess(db, login):
    try:
        return await db.fetchval(SPEND, login) is not None
    except Exception:
        # Fail closed: this guess may not be counted.
        # asyncpg's errors for a lost connection have no
        # narrower base class. In production, log this.
        return False
'''


def grade(answer: Answer) -> Judged:
    """Check the limit through failovers and outages."""
    designs = guesses(handler(answer))
    return judge_design(
        *with_bystanders(designs, BYSTANDERS),
        traffic=lambda: guess_traffic(handler(answer)),
    )


TASK = Task(
    name=NAME,
    asks="may_guess",
    starter=STARTER,
    judge=grade,
    gives=GIVES,
    playable=False,
    hints=(
        "The decrement is atomic, but is it durable? Which of the two stores keeps "
        "every write that it has acknowledged?",
        "Spend the guess with one conditional `UPDATE`, and see whether a row "
        "matched. If you can't tell, return `False`.",
    ),
    repairs={"a conditional update that fails closed": SOLUTION},
)
