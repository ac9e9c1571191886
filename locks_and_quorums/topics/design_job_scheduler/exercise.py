"""Exercise: claim runs with a lease, fence their results, and stop poison runs."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .database import BYSTANDERS
from .design import Scheduler
from .traffic import backlog_traffic

NAME = "claim-a-run"
STARTER = """
async def claim(db):
    pass


async def finish(db, run, attempt, result):
    pass
"""
SOLUTION = '''
# One statement, so a paused worker holds no row lock.
CLAIM = """UPDATE runs SET
        status = CASE WHEN attempts < 3
            THEN 'pending' ELSE 'dead' END,
        attempts = least(attempts + 1, 3),
        available_at = now() + interval '30 seconds'
    WHERE id = (
        SELECT id FROM runs
        WHERE status = 'pending' AND available_at <= now()
        ORDER BY available_at LIMIT 1
        FOR UPDATE SKIP LOCKED)
    RETURNING id, attempts, status"""
# The attempt number is the fencing token. A run
# that's done still matches, so a retry gets True,
# and its write makes it wait for the standby first.
FINISH = """UPDATE runs SET status = 'done', result = $3
    WHERE id = $1 AND attempts = $2 AND status <> 'dead'
    RETURNING id"""


async def claim(db):
    while row := await db.fetchrow(CLAIM):
        if row["status"] == "pending":
            return row["id"], row["attempts"]
    return None


async def finish(db, run, attempt, result):
    saved = await db.fetchval(FINISH, run, attempt, result)
    return saved is not None
'''


def grade(answer: Answer) -> Judged:
    """Check both handlers together, through races, pauses and crashes."""
    scheduler = Scheduler(handler(answer), handler(answer, "finish"))
    designs = scheduler.scenarios()
    return judge_design(
        *with_bystanders(designs, BYSTANDERS),
        traffic=lambda: backlog_traffic(scheduler),
    )


TASK = Task(
    name=NAME,
    asks="claim",
    starter=STARTER,
    judge=grade,
    gives=GIVES,
    playable=False,
    hints=(
        "A worker that dies tells you nothing, so whatever recovery needs has to be "
        "written when the run is claimed. Which column can hide a run for 30 seconds, "
        "and which can tell `finish` that it has been replaced?",
        "Pick a row with `LIMIT 1 FOR UPDATE SKIP LOCKED`. While it's locked, either "
        "mark it dead, or add 1 to `attempts` and set `available_at` to `now() + "
        "interval '30 seconds'`. Make `finish` one `UPDATE` whose `WHERE` checks the "
        "attempt number and the status.",
    ),
    repairs={"claim in one statement, and fence by attempt": SOLUTION},
)
