"""Exercise: move money between shards, under races, faults and reused keys."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .traffic import transfer_traffic
from .transfers import BYSTANDERS, scenarios

NAME = "move-money-once"


def grade(answer: Answer) -> Judged:
    """Check the request handler together with the queue's consumer."""
    handlers = handler(answer), handler(answer, "credit")
    designs = scenarios(*handlers)
    return judge_design(
        *with_bystanders(designs, BYSTANDERS),
        traffic=lambda: transfer_traffic(*handlers),
    )


STARTER = '''
ADD = """UPDATE accounts SET balance = balance + $2
         WHERE id = $1"""


async def transfer(
    shards, credits, key, source, target, amount
):
    db = shards[source % 2]
    balance = await db.fetchval(
        "SELECT balance FROM accounts WHERE id = $1", source
    )
    if balance < amount:
        return "declined"
    await db.execute(ADD, source, -amount)
    await credits.send([key, target, amount])
    return "accepted"


async def credit(shards, message):
    key, target, amount = message
    await shards[target % 2].execute(ADD, target, amount)
'''

SOLUTION = '''
ADD = """UPDATE accounts SET balance = balance + $2
         WHERE id = $1"""
LOCK = """SELECT balance FROM accounts
          WHERE id = $1 FOR UPDATE"""
FIND = """SELECT target, amount, status FROM transfers
          WHERE source = $1 AND key = $2"""
SAVE = """INSERT INTO transfers VALUES ($1, $2, $3, $4, $5)
          RETURNING target, amount, status"""
# A duplicate returns no row, as with DO NOTHING, but
# it locks one, so its commit waits for the standby.
RECEIVE = """INSERT INTO inbox VALUES ($1)
             ON CONFLICT (id) DO UPDATE SET id = $1
             WHERE false RETURNING id"""


async def transfer(
    shards, credits, key, source, target, amount
):
    db = shards[source % 2]
    async with db.transaction():
        # The lock also makes a retry wait for the standby.
        balance = await db.fetchval(LOCK, source)
        row = await db.fetchrow(FIND, source, key)
        if row is None:
            # Saving a decline too makes it final.
            covered = balance >= amount
            status = "accepted" if covered else "declined"
            row = await db.fetchrow(
                SAVE, source, key, target, amount, status
            )
            if covered:
                await db.execute(ADD, source, -amount)
    if (row["target"], row["amount"]) != (target, amount):
        return "mismatch"
    if row["status"] == "accepted":
        # Credit what was debited. A retry sends too,
        # because the first attempt may have died here.
        await credits.send(
            [f"{source}:{key}", row["target"], row["amount"]]
        )
    return row["status"]


async def credit(shards, message):
    transfer_id, target, amount = message
    db = shards[target % 2]
    async with db.transaction():
        if await db.fetchval(RECEIVE, transfer_id):
            await db.execute(ADD, target, amount)
'''

TASK = Task(
    name=NAME,
    asks="transfer",
    starter=STARTER,
    judge=grade,
    playable=False,
    gives=GIVES,
    hints=(
        "Each shard needs one transaction that changes the balance and records that it "
        "did. What does a second attempt need to find there? And what identifies a "
        "transfer, if two senders can choose the same key?",
        "Lock the sender's account and look for the key. If it's new, decide and save "
        "the outcome, even a decline. Compare the saved row with the request, and send "
        "its credit after the commit, even on a retry. Have `credit` record an ID made "
        "of the sender and the key in `inbox`.",
    ),
    repairs={"save the request and its outcome with the debit": SOLUTION},
)
