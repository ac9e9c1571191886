"""Sell each seat once when a payment can't be undone."""

from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.designs import (
    GIVES,
    handler,
    judge_design,
    with_bystanders,
)
from locks_and_quorums.grading.task import Judged, Task

from .scenarios import BYSTANDERS, Shop
from .traffic import sale_traffic

NAME = "sell-by-bank-transfer"
STARTER = '''
ORDER = "SELECT fan, seat, price FROM orders WHERE id = $1"
START = """INSERT INTO payment_attempts
    (order_id, key, card) VALUES ($1, $2, $3)
    ON CONFLICT DO NOTHING"""
LOCK = "SELECT order_id FROM seats WHERE id = $1 FOR UPDATE"
SELL = """UPDATE seats SET order_id = $1, payment_id = $2
    WHERE id = $3"""
FINISH = """UPDATE payment_attempts SET result = $3
    WHERE order_id = $1 AND key = $2"""


async def pay(db, cards, order, key, card):
    fan, seat, price = await db.fetchrow(ORDER, order)
    await db.execute(START, order, key, card)
    async with db.transaction():
        owner = await db.fetchval(LOCK, seat)
        result = "booked" if owner == order else "taken"
        if not owner:
            payment = await cards.charge(
                fan, price, card=card,
                idempotency_key=f"{order}:{key}")
            result = "declined"
            if payment["status"] != "declined":
                await db.execute(
                    SELL, order, payment["id"], seat)
                result = "booked"
        await db.execute(FINISH, order, key, result)
    return result
'''
SOLUTION = '''
ORDER = "SELECT fan, seat, price FROM orders WHERE id = $1"
# On a retry, this locks and returns the existing row,
# which also makes the commit wait for the standby.
START = """INSERT INTO payment_attempts
    (order_id, key, card) VALUES ($1, $2, $3)
    ON CONFLICT (order_id, key) DO UPDATE SET key = $2
    RETURNING card, result, charge_id"""
PENDING = """UPDATE payment_attempts SET charge_id = $3
    WHERE order_id = $1 AND key = $2"""
RESERVE = """UPDATE seats SET reserved_for = $1
    WHERE id = $2 AND order_id IS NULL
    AND (reserved_for IS NULL OR reserved_for = $1)
    RETURNING id"""
RELEASE = """UPDATE seats SET reserved_for = NULL
    WHERE id = $2 AND reserved_for = $1"""
SELL = """UPDATE seats SET order_id = $1, payment_id = $2
    WHERE id = $3"""
FINISH = """UPDATE payment_attempts SET result = $3
    WHERE order_id = $1 AND key = $2"""


async def pay(db, cards, order, key, card):
    fan, seat, price = await db.fetchrow(ORDER, order)
    name = f"{order}:{key}"
    # Committed before the charge, so it survives a crash.
    async with db.transaction():
        attempt = await db.fetchrow(START, order, key, card)
        if attempt["card"] != card:
            return "conflict"
        if attempt["result"]:
            return attempt["result"]
        if not await db.fetchval(RESERVE, name, seat):
            await db.execute(FINISH, order, key, "taken")
            return "taken"

    if id := attempt["charge_id"]:
        # The provider may have forgotten our key by now.
        payment = await cards.retrieve(id)
    else:
        payment = await cards.charge(
            fan, price, card=card, idempotency_key=name)
        id = payment["id"]
        if payment["status"] == "pending":
            await db.execute(PENDING, order, key, id)
            # A repeated key replays the first response.
            payment = await cards.retrieve(id)
    if payment["status"] not in ("succeeded", "declined"):
        return "pending"  # and the seat stays reserved

    paid = payment["status"] == "succeeded"
    result = "booked" if paid else "declined"
    # Lock the attempt and then the seat, as above.
    async with db.transaction():
        await db.execute(FINISH, order, key, result)
        if paid:
            await db.execute(SELL, order, id, seat)
        else:
            await db.execute(RELEASE, name, seat)
    return result
'''


def grade(answer: Answer) -> Judged:
    """Check paying, with final payments."""
    shop = Shop(handler(answer), transfers=True)
    return judge_design(
        *with_bystanders(shop.scenarios(), BYSTANDERS),
        traffic=lambda: sale_traffic(shop),
    )


TASK = Task(
    name=NAME,
    asks="pay",
    starter=STARTER,
    judge=grade,
    gives=GIVES,
    playable=False,
    hints=(
        "A crash releases a row lock, but it doesn't undo a payment. What has to be "
        "committed before you take the money?",
        "In one transaction, record the attempt and set `reserved_for` to a name for "
        "that attempt, unless it already has a result. Then charge. If the payment "
        "is pending, save its ID and keep the reservation. In a second transaction, "
        "save the result and either sell the seat or release it, if it's still yours.",
    ),
    repairs={"reserve, charge, confirm": SOLUTION},
)
