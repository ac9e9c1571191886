"""Exercise: repair an auction whose closing only reads the winner."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
    with_key_point,
)
from locks_and_quorums.grading.task import Judged, Task

from .repair_scenarios import BYSTANDERS, scenarios
from .traffic import repair_traffic

NAME = "repair-a-bid"
KEY_POINT = (
    "Closing is a write to the row that bids lock, so a bid in progress either counts "
    "or is rejected before the winner is named."
)


def grade(answer: Answer) -> Judged:
    """Check the two handlers together."""
    handlers = handler(answer), handler(answer, "close")
    designs = scenarios(*handlers)
    judged = judge_design(
        *with_bystanders(designs, BYSTANDERS), traffic=lambda: repair_traffic(*handlers)
    )
    return with_key_point(judged, KEY_POINT)


STARTER = '''
BID = """UPDATE auctions SET leader = $2, price = $3
    WHERE id = $1 AND price < $3 AND now() < ends_at
    RETURNING id"""
WINNER = """SELECT leader FROM auctions
    WHERE id = $1 AND now() >= ends_at"""


async def bid(db, auction, bidder, amount):
    row = await db.fetchrow(BID, auction, bidder, amount)
    return row is not None


async def close(db, auction):
    return await db.fetchval(WINNER, auction)
'''

SOLUTION = '''
# A bid that began in time, but stalled, sees the flag.
BID = """UPDATE auctions SET leader = $2, price = $3
    WHERE id = $1 AND price < $3 AND now() < ends_at
      AND NOT closed
    RETURNING id"""
# A write waits for a bid that holds the row's lock.
WINNER = """UPDATE auctions SET closed = true
    WHERE id = $1 AND (closed OR now() >= ends_at)
    RETURNING leader"""


async def bid(db, auction, bidder, amount):
    row = await db.fetchrow(BID, auction, bidder, amount)
    return row is not None


async def close(db, auction):
    return await db.fetchval(WINNER, auction)
'''

TASK = Task(
    name=NAME,
    asks="bid",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "Ann's bid read the clock in time, but committed after `close` had read the "
        "row. What would make `close` wait for her, or tell her that it came first?",
        "Make `WINNER` an `UPDATE` that sets `closed` and has `RETURNING leader`, and "
        "add `AND NOT closed` to `BID`.",
    ),
    repairs={"close with a write that bids check": SOLUTION},
)
