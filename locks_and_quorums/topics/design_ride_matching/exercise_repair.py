"""Exercise: repair an assignment that rests on a lock with a time to live."""

import re

from locks_and_quorums.grading.answer import Answer, AnswerError
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    refused,
    with_bystanders,
    with_key_point,
)
from locks_and_quorums.grading.task import Judged, Task

from .repair_scenarios import BYSTANDERS, scenarios
from .traffic import assign_traffic

NAME = "repair-a-ride"
KEY_POINT = (
    "Neither invariant rests only on a lock with a time to live, which can expire "
    "while its holder is paused. It's fine to use one to skip a driver who already "
    "has an offer."
)


def grade(answer: Answer) -> Judged:
    """Check the handler, on the tables as its migration leaves them."""
    assign, migration = handler(answer), answer.names.get("MIGRATION", "")
    if not isinstance(migration, str):
        raise AnswerError("`MIGRATION` must be a string of SQL.")
    try:
        designs = list(with_bystanders(scenarios(assign, migration), BYSTANDERS))
    except ValueError as error:
        # Its line number would count the lines of our schema.
        reason = re.sub(r"^In (line \d+ of )?the schema[,:] ", "", str(error))
        return refused(f"In `MIGRATION`, {reason}")
    judged = judge_design(*designs, traffic=lambda: assign_traffic(assign, migration))
    return with_key_point(judged, KEY_POINT)


STARTER = '''
CURRENT = "SELECT ride FROM drivers WHERE id = $1"
CLAIM = """UPDATE drivers SET ride = $2
    WHERE id = $1"""
ASSIGN = "UPDATE rides SET driver = $2 WHERE id = $1"


async def assign(db, redis, ride, driver):
    lock = f"lock:{driver}"
    if not await redis.set(lock, ride, nx=True, ex=10):
        return False
    free = await db.fetchval(CURRENT, driver) is None
    if free:
        async with db.transaction():
            await db.execute(CLAIM, driver, ride)
            await db.execute(ASSIGN, ride, driver)
    await redis.eval(COMPARE_AND_DELETE, 1, lock, ride)
    return free
'''

SOLUTION = '''
# The check is part of the write, so no pause can come
# between them, and the lock in Redis isn't needed.
CLAIM = """UPDATE drivers SET ride = $2
    WHERE id = $1 AND ride IS NULL
    RETURNING id"""
ASSIGN = "UPDATE rides SET driver = $2 WHERE id = $1"


async def assign(db, redis, ride, driver):
    async with db.transaction():
        if not await db.fetchval(CLAIM, driver, ride):
            return False
        await db.execute(ASSIGN, ride, driver)
    return True
'''

TASK = Task(
    name=NAME,
    asks="assign",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "A server can pause for longer than any time to live, just after it has seen "
        "that Ann is free. Which store could still reject its write?",
        "Add `AND ride IS NULL RETURNING id` to `CLAIM`, and run it with `fetchval`. "
        "Assign the ride, in the same transaction, only if that returns a row.",
    ),
    repairs={"claim the driver with a conditional update": SOLUTION},
)
