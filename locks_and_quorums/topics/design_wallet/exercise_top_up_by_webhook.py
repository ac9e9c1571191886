"""Exercise: credit a card payment whose result arrives by webhook."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .design import TOP_UP_BYSTANDERS, top_ups
from .traffic import top_up_traffic

NAME = "top-up-by-webhook"


def grade(answer: Answer) -> Judged:
    """Check the request handler together with the webhook."""
    handlers = handler(answer), handler(answer, "on_result")
    designs = top_ups(*handlers)
    return judge_design(
        *with_bystanders(designs, TOP_UP_BYSTANDERS),
        traffic=lambda: top_up_traffic(*handlers),
    )


STARTER = '''
SAVE = "INSERT INTO top_ups VALUES ($1, $2, 'pending')"
FIND = "SELECT account FROM top_ups WHERE id = $1"
ADD = """UPDATE accounts SET balance = balance + $2
         WHERE id = $1"""


async def top_up(db, cards, key, payer, account, amount):
    charge = await cards.charge(payer, amount)
    await db.execute(SAVE, charge["id"], account)


async def on_result(db, event):
    account = await db.fetchval(FIND, event["id"])
    paid = event["status"] == "succeeded"
    if paid and account is not None:
        await db.execute(ADD, account, event["amount"])
'''

SOLUTION = '''
# On a retry, DO UPDATE and FOR UPDATE change nothing,
# but they make its commit wait for the standby.
SAVE = """INSERT INTO top_ups VALUES ($1, $2, 'pending')
          ON CONFLICT (id) DO UPDATE SET id = $1
          RETURNING status"""
LOCK = "SELECT id FROM top_ups WHERE id = $1 FOR UPDATE"
SETTLE = """UPDATE top_ups SET status = $2
            WHERE id = $1 AND status = 'pending'
            RETURNING account"""
ADD = """UPDATE accounts SET balance = balance + $2
         WHERE id = $1"""


async def top_up(db, cards, key, payer, account, amount):
    # Save first: the webhook can beat charge()'s response.
    if await db.fetchval(SAVE, key, account) != "pending":
        return  # the provider may have forgotten the key
    await cards.charge(payer, amount, idempotency_key=key)


async def on_result(db, event):
    key, status = event["idempotency_key"], event["status"]
    async with db.transaction():
        await db.execute(LOCK, key)
        account = await db.fetchval(SETTLE, key, status)
        if account is not None and status == "succeeded":
            await db.execute(ADD, account, event["amount"])
'''

TASK = Task(
    name=NAME,
    asks="top_up",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "The webhook can arrive before `top_up` learns the charge's ID. Which "
        "identifier do you have before you call the provider?",
        "Save a pending row under `key`, then charge with that key. In the webhook, "
        "change the row from pending and credit the account in one transaction.",
    ),
    repairs={"save the intent, then settle it once": SOLUTION},
)
