"""Exercise: repair a worker that checks its lease, and then saves its result."""

from inspect import signature

from locks_and_quorums.designs.store import Handler
from locks_and_quorums.grading.answer import Answer, AnswerError
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
    with_key_point,
)
from locks_and_quorums.grading.task import Judged, Task

from .database import BYSTANDERS
from .repair_scenarios import scenarios
from .traffic import lease_traffic

NAME = "repair-a-claim"
KEY_POINT = (
    "A worker that was paused can't overwrite its successor's result, because the "
    "database checks an attempt number or token in the same write."
)


def _taking(answer: Answer, name: str, *parameters: str) -> Handler:
    """Return a handler, unless calling it would fail in the scenarios' own code."""
    function = handler(answer, name)
    try:
        signature(function).bind(*parameters)
    except TypeError:
        raise AnswerError(
            f"Line {function.__code__.co_firstlineno}: `{name}` must take "
            f"`({', '.join(parameters)})`, as the starter does."
        ) from None
    return function


def grade(answer: Answer) -> Judged:
    """Check the two handlers together."""
    handlers = (
        _taking(answer, "claim", "db", "run"),
        _taking(answer, "finish", "db", "run", "lease", "result"),
    )
    judged = judge_design(
        *with_bystanders(scenarios(*handlers), BYSTANDERS),
        traffic=lambda: lease_traffic(*handlers),
    )
    return with_key_point(judged, KEY_POINT)


STARTER = '''
CLAIM = """UPDATE runs SET attempts = attempts + 1,
      available_at = now() + interval '30 seconds'
    WHERE id = $1 AND status = 'pending'
      AND available_at <= now()
    RETURNING available_at"""
IN_TIME = "SELECT now() < $1::timestamptz"
SAVE = """UPDATE runs SET status = 'done', result = $2
    WHERE id = $1"""


async def claim(db, run):
    return await db.fetchval(CLAIM, run)


async def finish(db, run, lease, result):
    if not await db.fetchval(IN_TIME, lease):
        return False
    await db.execute(SAVE, run, result)
    return True
'''

SOLUTION = '''
# Each claim gets a new number: its fencing token.
CLAIM = """UPDATE runs SET attempts = attempts + 1,
      available_at = now() + interval '30 seconds'
    WHERE id = $1 AND status = 'pending'
      AND available_at <= now()
    RETURNING attempts"""
# After another claim, this matches no row.
SAVE = """UPDATE runs SET status = 'done', result = $2
    WHERE id = $1 AND attempts = $3
    RETURNING id"""


async def claim(db, run):
    return await db.fetchval(CLAIM, run)


async def finish(db, run, lease, result):
    row = await db.fetchrow(SAVE, run, result, lease)
    return row is not None
'''

TASK = Task(
    name=NAME,
    asks="claim",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "A worker can pause just after any check of the time. What changes in the "
        "run's row when another worker claims it, and which statement could notice?",
        "Have `CLAIM` return `attempts`. Add `AND attempts = $3 RETURNING id` to "
        "`SAVE`, pass it the lease, and return whether it matched a row.",
    ),
    repairs={"fence the result with the attempt number": SOLUTION},
)
