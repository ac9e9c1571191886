"""Exercise: accept a ride, when the driver and the offer are in different databases."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .design import BYSTANDERS, scenarios
from .traffic import accept_traffic

NAME = "accept-one-ride"


def grade(answer: Answer) -> Judged:
    """Check the handler against itself, a matcher and the end of a trip."""
    designs = scenarios(handler(answer))
    return judge_design(
        *with_bystanders(designs, BYSTANDERS),
        traffic=lambda: accept_traffic(handler(answer)),
    )


STARTER = """
async def accept(rides, drivers, offer, driver):
    pass
"""

SOLUTION = '''
# Unlike a plain read, a lock waits for the standby,
# so a failover can't undo the status that we act on.
STATUS = """SELECT status FROM offers
    WHERE id = $1 AND driver = $2 FOR UPDATE"""
DECIDE = """UPDATE offers SET status = CASE
      WHEN $2 AND now() < expires_at THEN 'accepted'
      ELSE 'canceled' END
    WHERE id = $1 AND status = 'open'"""
EXPIRE = """UPDATE offers SET status = 'canceled'
    WHERE id = $1 AND status = 'open'
      AND expires_at <= now()"""
LOCK = "SELECT offer FROM drivers WHERE id = $1 FOR UPDATE"
CLAIM = "UPDATE drivers SET offer = $2 WHERE id = $1"


async def claim(rides, drivers, offer, driver):
    async with drivers.transaction():
        held = await drivers.fetchval(LOCK, driver)
        if held not in (None, offer):
            # Replace only a claim that can never win again.
            db = rides[held % 2]
            await db.execute(EXPIRE, held)
            status = await db.fetchval(STATUS, held, driver)
            if status in ("open", "accepted"):
                return False
        await drivers.execute(CLAIM, driver, offer)
    return True


async def accept(rides, drivers, offer, driver):
    db = rides[offer % 2]
    status = await db.fetchval(STATUS, offer, driver)
    if status == "open":
        # The claim commits first. A rejection is saved
        # too, so that a slower attempt can't accept.
        claimed = await claim(rides, drivers, offer, driver)
        await db.execute(DECIDE, offer, claimed)
        # A matcher or another attempt may have decided.
        status = await db.fetchval(STATUS, offer, driver)
    won = status in ("accepted", "completed")
    return "accepted" if won else "rejected"
'''

TASK = Task(
    name=NAME,
    asks="accept",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "You can't commit to two databases at once, so choose the one write that "
        "decides, and make the other harmless by itself. When the next request finds "
        "what a crashed one left, how can it tell whether that still matters?",
        "Commit the offer's ID to the driver's row, then move the offer from `open` to "
        "`accepted` or `canceled`, and return what its row says. If the driver's row "
        "names another offer, cancel that one if it's open and overdue, and replace it "
        "only if it's canceled or completed.",
    ),
    repairs={"claim the driver, then decide on the offer's row": SOLUTION},
)
