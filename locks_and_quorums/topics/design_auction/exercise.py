"""Exercise: take bids and close an auction, under races, retries and a deadline."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .design import BYSTANDERS, scenarios
from .traffic import keyed_traffic

NAME = "bid-and-close"


def grade(answer: Answer) -> Judged:
    """Check the two handlers together."""
    handlers = handler(answer), handler(answer, "close")
    designs = scenarios(*handlers)
    return judge_design(
        *with_bystanders(designs, BYSTANDERS), traffic=lambda: keyed_traffic(*handlers)
    )


STARTER = """
async def bid(db, auction, bidder, key, amount):
    pass


async def close(db, auction):
    pass
"""

SOLUTION = '''
LOCK = "SELECT id FROM auctions WHERE id = $1 FOR UPDATE"
FIND = """SELECT amount, status FROM bids
    WHERE auction = $1 AND bidder = $2 AND key = $3"""
JUDGE = """SELECT CASE
      WHEN closed OR clock_timestamp() >= ends_at
        THEN 'late'
      WHEN price >= $2 THEN 'too low'
      ELSE 'accepted' END
    FROM auctions WHERE id = $1"""
SAVE = "INSERT INTO bids VALUES ($1, $2, $3, $4, $5)"
LEAD = """UPDATE auctions SET leader = $2, price = $3
    WHERE id = $1"""
CLOSE = """UPDATE auctions SET closed = true
    WHERE id = $1 AND (closed OR now() >= ends_at)
    RETURNING leader"""


async def bid(db, auction, bidder, key, amount):
    async with db.transaction():
        # The lock also makes a retry wait for the standby.
        await db.execute(LOCK, auction)
        saved = await db.fetchrow(FIND, auction, bidder, key)
        if saved:
            same = saved["amount"] == amount
            return saved["status"] if same else "mismatch"
        # A statement of its own, so that it reads the
        # clock after any wait for the lock.
        status = await db.fetchval(JUDGE, auction, amount)
        await db.execute(
            SAVE, auction, bidder, key, amount, status
        )
        if status == "accepted":
            await db.execute(LEAD, auction, bidder, amount)
    return status


async def close(db, auction):
    # Waits for a bid that holds the lock, and sees it.
    # A repeat writes again, so it waits for the standby.
    row = await db.fetchrow(CLOSE, auction)
    if row is None:
        return "open"
    return row["leader"] or "unsold"
'''

TASK = Task(
    name=NAME,
    asks="bid",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "Which row can put every bid, every retry and the closing in one order? And "
        "what does a retry need to find, if the price or the time has moved on?",
        "In one transaction, lock the auction and look for the key in `bids`. If it's "
        "new, check `closed`, the clock and the price, and save the outcome, even a "
        "rejection. `close` can be one conditional `UPDATE` that returns the leader.",
    ),
    repairs={"decide under the auction's row lock": SOLUTION},
)
