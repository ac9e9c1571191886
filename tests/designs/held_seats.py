"""A ticket sale whose hold expires: a design with every kind of store and fault."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from typing import Any, NamedTuple

from locks_and_quorums.designs import Design, Payments, Redis, World, request
from locks_and_quorums.designs.design import Conditions, Request
from locks_and_quorums.designs.facts import (
    brief,
    unless,
)
from locks_and_quorums.designs.store import Handler
from locks_and_quorums.topics.design_ticket_booking.design import Durable, hold

RETRIES = ("crash", "duplicate", "timeout")
SEATS = "CREATE TABLE seats (id text PRIMARY KEY, order_id text);"


class Order(NamedTuple):
    """The arguments of `pay`. In a scenario, no two have the same user and price."""

    seat: str
    order: str
    user: str
    price: int


ANN, BOB = Order("A1", "ann-1", "Ann", 80), Order("A1", "bob-1", "Bob", 80)


def _schema(table: str, orders: Sequence[Order]) -> str:
    """Return the orders' seats, and one that nobody asks for."""
    seats = sorted({"Z1", *(each.seat for each in orders)})
    return table + "".join(f"INSERT INTO seats (id) VALUES ('{id}');" for id in seats)


class _Sales:
    """Each method that yields sentences describes one way for a sale to go wrong."""

    def __init__(
        self, clients: dict[str, Sequence[Order]], holders: Collection[str]
    ) -> None:
        self.clients, self.holders = clients, holders
        self.orders = [order for each in clients.values() for order in each]
        self.bills = {order[:2]: order[2:] for order in self.orders}

    def answers(self, w: World, name: str) -> list[Any]:
        """Leave out what `hold` returned, and the `pay` that a refused hold skips."""
        replies: list[Any] = w.replies[name]
        if name not in self.holders:
            return replies
        return replies[1:] if replies[:1] == [True] else []

    def owed(self, w: World) -> Counter[Any]:
        return Counter(self.bills.get(ticket) for ticket in _tickets(w).items())

    def booked(self, w: World) -> list[Order]:
        return [
            order
            for name, own in self.clients.items()
            for order, reply in zip(own, self.answers(w, name), strict=False)
            if reply == "booked"
        ]

    def odd_replies(self, w: World) -> Iterator[str]:
        for name in self.clients:
            for reply in self.answers(w, name):
                if reply not in ("booked", "failed"):
                    yield f"{name} got {brief(reply)}."

    def overpaid(self, w: World) -> Iterator[str]:
        paid, owed = _paid(w), self.owed(w)
        for user, price in paid - owed:
            count = paid[user, price]
            times = {1: "", 2: " twice"}.get(count, f" {count} times")
            if owed[user, price]:
                yield f"{user} paid {price}{times} for one seat."
            elif any(bill and bill[0] == user for bill in owed):
                yield f"{user} paid {price}{times} for an order that got no seat."
            else:
                yield f"{user} paid {price}{times} and has no seat."

    def unpaid(self, w: World) -> Iterator[str]:
        debts = self.owed(w) - _paid(w)
        for seat, order in _tickets(w).items():
            if (bill := self.bills.get((seat, order))) is None:
                yield f"Seat {seat} is sold to {order!r}, which isn't an order for it."
            elif bill in debts:
                yield f"{bill[0]} has seat {seat} without having paid {bill[1]} for it."

    def falsely_booked(self, w: World) -> Iterator[str]:
        for seat, order, user, _ in self.booked(w):
            if (owner := _tickets(w).get(seat)) != order:
                fate = f"belongs to order {owner}" if owner else "isn't sold"
                yield f'{user}\'s order {order} got "booked", but seat {seat} {fate}.'

    def falsely_failed(self, w: World) -> Iterator[str]:
        told = {order[:2] for order in self.booked(w)}
        for seat, order in _tickets(w).items():
            if (seat, order) not in told:
                yield f'Order {order} has seat {seat}, but was told "failed".'

    def unsold(self, w: World) -> Iterator[str]:
        for order in self.orders:
            if order.seat not in _tickets(w):
                yield f"Seat {order.seat} is still unsold."


def _tickets(w: World) -> dict[str, str]:
    """Return each sold seat's order."""
    rows = [row for row in w.db["seats"] if row["order_id"] is not None]
    return {row["id"]: row["order_id"] for row in rows if row.get("paid", True)}


def _paid(w: World) -> Counter[Any]:
    charges = [each for each in w.cards if each["status"] == "succeeded"]
    return Counter((each["customer"], each["amount"]) for each in charges)


def _left_reserved(w: World) -> Iterator[str]:
    for row in w.db["seats"]:
        if not row.get("paid", True) and (order := row["order_id"]) is not None:
            yield f"Seat {row['id']} stays reserved for {order}, with `paid` false."


def _requirements(
    clients: dict[str, Sequence[Order]],
    holders: Collection[str] = (),
    declines: bool = False,
) -> dict[str, Conditions]:
    sales = _Sales(clients, holders)
    eventually = {
        "customers pay only for seats that they get, and only once": unless(
            sales.overpaid
        ),
        "no unpaid order is left on a seat": unless(_left_reserved),
    }
    if not declines:  # after a decline, a seat can go to an order that was turned away
        told = 'the order that gets the seat is told "booked"'
        eventually[told] = unless(sales.falsely_failed)
    return {
        "always": {
            '`pay` returns "booked" or "failed"': unless(sales.odd_replies),
            'an order that was told "booked" has its seat': unless(
                sales.falsely_booked
            ),
            "every ticket is paid for": unless(sales.unpaid),
        },
        "eventually": eventually,
        "progress": {
            "each seat that someone can pay for is sold": unless(sales.unsold)
        },
    }


def _checkout(pay: Handler, order: Order) -> list[Request]:
    return [request(hold, *order[:2]), request(pay, *order).if_reply(True)]


def _sale(
    clients: dict[str, Any],
    orders: dict[str, Sequence[Order]],
    redis: Redis,
    *,
    holders: Collection[str] = (),
    declines: Sequence[str] = (),
    **options: Any,
) -> Design:
    schema = _schema(SEATS, [order for each in orders.values() for order in each])
    db, cards = Durable(schema, replica=True), Payments(declines)
    arguments: dict[str, Any] = _requirements(orders, holders) | options
    return Design({"redis": redis, "db": db, "cards": cards}, clients, **arguments)


def _holding(*orders: Order) -> Redis:
    holds = {f"hold:{each.seat}": each.order for each in orders}
    return Redis(holds, expiring=holds)


def expiring_hold(pay: Handler, faults: Sequence[str] = RETRIES) -> Design:
    """Ann pays while her hold can expire, and Bob wants the same seat."""
    return _sale(
        {"Ann": request(pay, *ANN), "Bob": _checkout(pay, BOB)},
        {"Ann": [ANN], "Bob": [BOB]},
        _holding(ANN),
        holders=["Bob"],
        faults=[*faults, "expiry"],
        setting="Ann holds seat A1 and clicks Pay, and Bob wants the same seat.",
    )
