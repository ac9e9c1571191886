"""Run ticket booking's payment and its recovery job, with crashes and with a crowd.

The tables and the sale are the printed ones. The page gives the other steps in words,
which `Booking` follows. The last test runs the exercises' published solutions.
"""

import asyncio
import random
from collections import Counter
from contextlib import suppress
from itertools import count, islice
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
from listings import listing
from modeled_provider import AsyncProvider, Provider
from pasting import paste
from sql_sessions import workers

from locks_and_quorums.designs import PaymentError
from locks_and_quorums.grading import open_task

pytestmark = pytest.mark.slow

START = """INSERT INTO payment_attempts (order_id, key, card) VALUES (%s, 'k1', 'visa')
    ON CONFLICT (order_id, key) DO UPDATE SET key = excluded.key
    RETURNING result, charge_id, created_at < now() - interval '23 hours'"""
PUT_BACK = "UPDATE seats SET order_id = NULL, payment_id = NULL WHERE payment_id = %s"
FREE_FAILED = """UPDATE seats SET order_id = NULL, payment_id = NULL WHERE payment_id IN
    (SELECT charge_id FROM payment_attempts WHERE result = 'declined')"""
UNFINISHED = "SELECT order_id FROM payment_attempts WHERE result IS NULL ORDER BY 1"
RESET = """DELETE FROM payment_attempts; DELETE FROM seats; DELETE FROM orders;
    INSERT INTO seats SELECT 7, 'A' || n, 80 FROM generate_series(0, 19) AS n"""
# A fan's payments, their number of seats, and whether they were sent tickets.
BOOKED = (("succeeded",), 2, True)
CANCELED, DECLINED = (("canceled",), 0, False), (("declined",), 0, False)
UNTOUCHED = ((), 0, False)
# More than the longest path has, so the last "crash" comes after the end.
STEPS = range(1, 9)


class Booking:
    """The final design. Each fan has one order of two seats, which has their name."""

    def __init__(self, db, pending=()):
        self.db, self.cards = db, Provider(pending)
        self.seats, self.sent, self.alerts = {}, Counter(), set()
        db.execute(RESET)

    def order(self, fan, first_seat=0):
        self.seats[fan] = [f"A{first_seat}", f"A{first_seat + 1}"]
        values = [fan, fan, self.seats[fan]]
        self.db.execute("INSERT INTO orders VALUES (%s, %s, 7, %s, 160)", values)

    def save(self, fan, column, value):
        update = f"UPDATE payment_attempts SET {column} = %s WHERE order_id = %s"
        self.db.execute(update, [value, fan])

    def pay(self, fan):
        """Start or resume the attempt, and pause after each step that has an effect."""
        result, charge_id, is_old = self.db.execute(START, [fan]).fetchone()
        yield
        if result:
            return
        if is_old and not charge_id:
            self.alerts.add(fan)
            return
        payment = yield from self.find_payment(fan, charge_id)
        if payment["status"] in ("authorized", "succeeded"):
            yield from self.sell(fan, payment)
        elif payment["status"] != "pending":
            self.fail(fan, payment)

    def find_payment(self, fan, charge_id):
        if not charge_id:
            payment = self.cards.authorize(fan, 160, f"authorize:{fan}:k1")
            yield
            if payment["status"] != "pending":
                return payment
            self.save(fan, "charge_id", charge_id := payment["id"])
            yield
        return self.cards.retrieve(charge_id)

    def sell(self, fan, payment):
        id, order = payment["id"], {"event": 7, "order": fan, "seats": self.seats[fan]}
        sold = paste(self.db, listing("tickets-answer-sale"), payment=id, **order)
        yield
        if not sold.rowcount:
            self.cards.cancel(id, f"cancel:{id}")
            yield
            self.save(fan, "result", "taken")
            return
        try:
            if payment["status"] == "authorized":
                self.cards.capture(id, f"capture:{id}")
        except PaymentError:
            self.fail(fan, payment)
            return
        yield
        yield from self.finish(fan)

    def finish(self, fan):
        self.sent[fan] += 1
        yield
        self.save(fan, "result", "booked")

    def fail(self, fan, payment):
        with self.db.transaction():
            self.db.execute(PUT_BACK, [payment["id"]])
            self.save(fan, "charge_id", payment["id"])
            self.save(fan, "result", "declined")

    def unfinished(self):
        return [fan for (fan,) in self.db.execute(UNFINISHED)]

    def recover(self):
        for fan in self.unfinished():
            run(self.pay(fan))
        self.db.execute(FREE_FAILED)

    def payments(self, fan):
        return [each for each in self.cards.state if each.customer == fan]

    def let_banks_decide(self, status="authorized"):
        for payment in self.cards.state:
            if payment.status == "pending":
                self.cards.settle(payment.id, status)

    def let_two_days_pass(self):
        self.cards.forget_keys()
        self.db.execute(
            "UPDATE payment_attempts SET created_at = now() - interval '2d'"
        )

    def expire_authorizations(self):
        for payment in self.cards.state:
            if payment.status == "authorized":
                self.cards.cancel(payment.id)

    def look_up_payments(self):
        """Answer each alert as "looking up a payment" says to."""
        for fan in self.alerts:
            if found := self.payments(fan):
                self.save(fan, "charge_id", found[0].id)
            else:
                self.save(fan, "result", "declined")

    def outcome(self, fan):
        owned = "SELECT count(*) FROM seats WHERE order_id = %s"
        (seats,) = self.db.execute(owned, [fan]).fetchone()
        return tuple(p.status for p in self.payments(fan)), seats, fan in self.sent


class RecordsFirst(Booking):
    def finish(self, fan):
        self.save(fan, "result", "booked")
        yield
        self.sent[fan] += 1


class ResendsItsKey(Booking):
    def find_payment(self, fan, charge_id):
        return super().find_payment(fan, None)


def run(steps, crash_after=None):
    list(islice(steps, crash_after))


@pytest.fixture
def tables(db):
    paste(db, listing("tickets-answer-schema"))
    db.execute("INSERT INTO events VALUES (7, 'Jazz Night', 'Boston', now())")


def after_each_crash(db, kind=Booking, pending=()):
    """Yield a system for each step of Ann's payment, crashed just after that step."""
    for steps in STEPS:
        booking = kind(db, pending)
        booking.order("Ann")
        if pending:  # so that the crash hits the webhook, which comes days later
            run(booking.pay("Ann"))
            booking.let_two_days_pass()
            booking.let_banks_decide()
        run(booking.pay("Ann"), steps)
        yield booking


def recovered(booking):
    booking.recover()
    booking.look_up_payments()
    booking.recover()
    assert booking.unfinished() == []
    return booking.outcome("Ann")


@pytest.mark.parametrize("pending", [(), ("Ann",)], ids=["at once", "pending"])
def test_the_job_finishes_a_payment_after_a_crash_at_any_step(db, tables, pending):
    sent = set()
    for booking in after_each_crash(db, pending=pending):
        assert recovered(booking) == BOOKED
        assert not booking.alerts
        sent.add(booking.sent["Ann"])

    assert sent == {1, 2}


def test_recording_the_result_first_loses_paid_tickets(db, tables):
    found = {recovered(each) for each in after_each_crash(db, RecordsFirst)}

    assert found == {BOOKED, (("succeeded",), 2, False)}


def test_resending_a_forgotten_key_strands_an_authorization(db, tables):
    booking = next(after_each_crash(db, ResendsItsKey, ["Ann"]))

    booking.recover()

    assert booking.cards.statuses == ["authorized", "pending"]


@pytest.mark.parametrize("pending", [(), ("Ann",)], ids=["at once", "pending"])
@pytest.mark.parametrize("expires", [False, True], ids=["valid", "expired"])
def test_a_job_that_is_days_late_starts_no_second_payment(db, tables, pending, expires):
    found = set()
    for booking in after_each_crash(db, pending=pending):
        booking.let_two_days_pass()
        if expires:
            booking.expire_authorizations()
        found.add(recovered(booking))

    assert found - {UNTOUCHED} == ({BOOKED, CANCELED} if expires else {BOOKED})


def test_a_capture_that_fails_puts_the_seats_back_on_sale(db, tables):
    booking = Booking(db)
    booking.order("Ann")
    booking.order("Bob")
    anns = booking.pay("Ann")
    run(anns, crash_after=3)
    assert booking.outcome("Ann") == (("authorized",), 2, False)

    booking.expire_authorizations()
    run(anns)
    run(booking.pay("Bob"))

    assert (recovered(booking), booking.outcome("Bob")) == (CANCELED, BOOKED)


def test_the_job_frees_seats_that_a_slow_run_sold_to_a_failed_payment(db, tables):
    booking = Booking(db)
    booking.order("Ann")
    fast, slow = booking.pay("Ann"), booking.pay("Ann")
    for request in fast, slow:
        run(request, crash_after=2)
    booking.expire_authorizations()
    run(fast)
    run(slow, crash_after=1)
    assert (booking.unfinished(), booking.outcome("Ann")[1]) == ([], 2)

    assert recovered(booking) == CANCELED


def test_a_crowd_with_crashes_pays_for_exactly_the_tickets_that_it_gets(db, tables):
    dice, fans = random.Random(1), [f"Fan{n}" for n in range(40)]
    booking = Booking(db, pending=fans[::2])
    for fan in fans:
        booking.order(fan, first_seat=dice.randrange(19))
    # Each request overlaps a retry, and most of them crash somewhere.
    running = [islice(booking.pay(fan), dice.choice(STEPS)) for fan in fans * 2]
    while running:
        request = dice.choice(running)
        if next(request, "ended") == "ended":
            running.remove(request)
        if dice.random() < 0.05:
            booking.let_banks_decide(dice.choice(["authorized", "declined"]))
    assert booking.unfinished()

    booking.recover()
    booking.let_two_days_pass()
    booking.let_banks_decide()
    booking.recover()

    assert booking.unfinished() == []
    assert {booking.outcome(fan) for fan in fans} == {BOOKED, CANCELED, DECLINED}


class Crash(Exception):
    """The server died."""


class Crashing:
    """A connection whose handler dies just before one of its statements."""

    def __init__(self, connection, after):
        self.connection, self.after, self.statements = connection, after, count()
        self.transaction = connection.transaction

    def __getattr__(self, name):
        if next(self.statements) == self.after:
            raise Crash
        return getattr(self.connection, name)


@pytest.mark.parametrize(
    ("task", "approved"),
    [("sell-a-seat", "authorized"), ("sell-by-bank-transfer", "succeeded")],
)
def test_a_solution_pays_once_although_the_provider_forgets_keys(db, task, approved):
    paste(db, listing("ticket-tables"))
    db.execute("""ALTER TABLE seats ADD reserved_for text;
        INSERT INTO orders VALUES ('ann', 'Ann', 'A1', 80)""")
    exec(open_task(task).solution, names := {})
    no_holds = SimpleNamespace(get=AsyncMock(return_value=None))
    holds = [no_holds] if task == "sell-a-seat" else []

    async def pay_slowly(connection, crash_after):
        def pay(store):
            return names["pay"](*holds, store, cards, "ann", "k1", "visa")

        db.execute("""DELETE FROM payment_attempts; DELETE FROM seats;
            INSERT INTO seats VALUES ('A1')""")
        cards = AsyncProvider()
        assert await pay(connection) == "pending"
        cards.forget_keys()
        cards.settle("ch_Ann_1", approved)
        with suppress(Crash):
            await pay(Crashing(connection, crash_after))
        cards.forget_keys()
        return await pay(connection), *cards.statuses

    async def crash_the_webhook_everywhere():
        async with workers(db, 1) as (connection,):
            return {await pay_slowly(connection, steps) for steps in STEPS}

    assert asyncio.run(crash_the_webhook_everywhere()) == {("booked", "succeeded")}
