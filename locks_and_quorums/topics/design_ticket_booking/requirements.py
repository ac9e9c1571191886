"""What must be true of seats, payments and replies in the ticket exercises."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from locks_and_quorums.designs import World
from locks_and_quorums.designs.design import Conditions
from locks_and_quorums.designs.facts import brief, refunds, unless

Row = dict[str, Any]
REPLIES = ("booked", "taken", "declined", "pending", "conflict")


class Order(NamedTuple):
    """A row of `orders`."""

    id: str
    fan: str
    seat: str
    price: int


class Attempt(NamedTuple):
    """One click on Pay. Except in a `SameCard` sale, each has a card of its own."""

    order: Order
    key: str
    card: str

    @property
    def arguments(self) -> tuple[str, str, str]:
        """Return the arguments of `pay`."""
        return self.order.id, self.key, self.card

    def __str__(self) -> str:
        return f"{self.order.fan}'s attempt with {self.card}"


@dataclass(frozen=True)
class Sale:
    """Each method that yields sentences describes one way for a sale to go wrong."""

    clients: Mapping[str, Sequence[Attempt]]
    holders: Sequence[str] = ()  # the clients that ask for a hold first
    slow: Sequence[str] = ()  # the cards whose payments start as pending
    contested: bool = False  # whether a hold or reservation can be in the way
    late: Sequence[Attempt] = ()  # those whose seat is gone before they start
    reused: Sequence[Attempt] = ()  # those that repeat a key with another card

    @property
    def attempts(self) -> list[Attempt]:
        """Return every client's attempts."""
        return [attempt for own in self.clients.values() for attempt in own]

    def conditions(self) -> dict[str, Conditions]:
        """Return the requirements, as arguments for a `Design`."""
        return {
            group: {text: unless(facts) for text, facts in conditions.items()}
            for group, conditions in self.facts().items()
        }

    def facts(self) -> dict[str, dict[str, Any]]:
        """Return the function that describes a breach of each requirement."""
        always = {
            '`pay` returns "booked", "taken", "declined", "pending" or "conflict"': (
                self._odd_replies
            ),
            "each payment is for its order's fan and price, on the card given": (
                self._odd_payments
            ),
            "a ticket is issued only for an approved payment": self._unpaid,
            "each reply is true": self._false_replies,
            "an attempt for a seat that's already gone doesn't reach the provider": (
                self._needless
            ),
            "no payment is refunded": lambda w: refunds(w.cards),
            "an open payment has an attempt whose `result` is NULL": self._untracked,
        }
        eventually = {
            "fans pay only for seats that they get, and only once": self._overpaid,
            "every authorization is captured or canceled": _left_open,
            "no unsold seat stays reserved": _left_reserved,
            "every attempt ends with a `result`": _unfinished,
        }
        progress = {"each seat that someone can pay for is sold": self._unsold}
        return {"always": always, "eventually": eventually, "progress": progress}

    def _replies(self, w: World) -> Iterator[tuple[Attempt, Any]]:
        """Leave out what `hold` returned, and the requests that were never sent."""
        for name, own in self.clients.items():
            replies = w.replies[name]
            if name in self.holders:
                replies = replies[1:] if replies[:1] == [True] else []
            yield from zip(own, replies, strict=False)

    def _attempt(self, payment: Row) -> Attempt | None:
        return next((a for a in self.attempts if a.card == payment.get("card")), None)

    def _odd_replies(self, w: World) -> Iterator[str]:
        for attempt, reply in self._replies(w):
            if reply not in REPLIES:
                yield f"{attempt} got {brief(reply)}."

    def _odd_payments(self, w: World) -> Iterator[str]:
        for payment in w.cards:
            attempt, bill = self._attempt(payment), payment["amount"]
            fan, card = payment["customer"], payment.get("card")
            if not attempt or (attempt.order.fan, attempt.order.price) != (fan, bill):
                yield f"{fan} was billed {bill} with `card={brief(card)}`."

    def _unpaid(self, w: World) -> Iterator[str]:
        for seat in _sold(w):
            ticket = f"Seat {seat['id']} is sold to order {seat['order_id']}"
            payment = next((p for p in w.cards if p["id"] == seat["payment_id"]), None)
            attempt = self._attempt(payment) if payment else None
            if not payment or not attempt:
                yield f"{ticket}, but its `payment_id` is {brief(seat['payment_id'])}."
            elif (attempt.order.id, attempt.order.seat) != (
                seat["order_id"],
                seat["id"],
            ):
                yield f"{ticket}, but its payment is for another order or seat."
            elif payment["status"] not in ("authorized", "succeeded"):
                yield f"{ticket}, but its payment is {payment['status']}."

    def _false_replies(self, w: World) -> Iterator[str]:
        for attempt, reply in self._replies(w):
            if objection := self._objection(w, attempt, reply):
                yield f'{attempt} got "{reply}", but {objection}.'

    def _objection(self, w: World, attempt: Attempt, reply: Any) -> str:
        """Return why a reply is wrong, or nothing if it's right."""
        order, payments = attempt.order, _payments(w, attempt)
        seat = next((row for row in _sold(w) if row["id"] == order.seat), None)
        if attempt in self.reused:
            return "" if reply == "conflict" else "its key was used with another card"
        if reply == "conflict":
            return "its order hadn't used that key with another card"
        if reply == "booked" and not (seat and seat["order_id"] == order.id):
            fate = f"belongs to order {seat['order_id']}" if seat else "isn't sold"
            return f"seat {order.seat} {fate}"
        if reply == "taken" and any(seat and seat["payment_id"] == p for p in payments):
            return f"its payment bought seat {order.seat}"
        if reply == "taken" and not (seat or self.contested or attempt in self.late):
            return f"nobody else had seat {order.seat}"
        if reply == "declined" and "declined" not in payments.values():
            return "that card wasn't declined"
        if reply == "pending" and not (payments and attempt.card in self.slow):
            return "it had no pending payment, so no webhook will finish it"
        return ""

    def _needless(self, w: World) -> Iterator[str]:
        for attempt in self.late:
            if _payments(w, attempt):
                seat = attempt.order.seat
                yield f"{attempt} reached the provider, although seat {seat} was gone."

    def _untracked(self, w: World) -> Iterator[str]:
        rows = w.db["payment_attempts"]
        results = {(r["order_id"], r["key"], r["card"]): r["result"] for r in rows}
        tickets = {seat["payment_id"] for seat in _sold(w)}
        for payment in w.cards:
            attempt, status = self._attempt(payment), payment["status"]
            is_used = status == "succeeded" and payment["id"] in tickets
            if not attempt or is_used or status in ("declined", "canceled", "refunded"):
                continue
            fact = f"{attempt} has a payment with the status {status}"
            if attempt.arguments not in results:
                yield f"{fact}, but no row in `payment_attempts`."
            elif (result := results[attempt.arguments]) and status != "succeeded":
                yield f"{fact}, but its `result` is already {brief(result)}."

    def left_on_sale(self, w: World) -> Iterator[str]:
        """Describe each final payment whose seat is neither sold nor reserved."""
        seats = w.db["seats"]
        free = {s["id"] for s in seats if s["order_id"] is s["reserved_for"] is None}
        for attempt in self.attempts:
            for status in _payments(w, attempt).values():
                if status in ("pending", "succeeded") and attempt.order.seat in free:
                    yield (
                        f"{attempt} has a payment with the status {status}, but seat "
                        f"{attempt.order.seat} is neither sold nor reserved."
                    )

    def _overpaid(self, w: World) -> Iterator[str]:
        tickets = {seat["payment_id"] for seat in _sold(w)}
        winners = {seat["order_id"] for seat in _sold(w)}
        for payment in w.cards:
            if payment["status"] == "succeeded" and payment["id"] not in tickets:
                attempt = self._attempt(payment)
                twice = attempt and attempt.order.id in winners
                fate = "twice for one seat" if twice else "and has no seat"
                yield f"{payment['customer']} paid {payment['amount']} {fate}."

    def _unsold(self, w: World) -> Iterator[str]:
        sold = {seat["id"] for seat in _sold(w)}
        for attempt in self.attempts:
            if attempt.order.seat in sold or attempt in (*self.late, *self.reused):
                continue
            # A pending payment may turn this attempt away, and be declined afterward.
            excuses = [a for a in self.attempts if a == attempt or a.card in self.slow]
            if not any("declined" in _payments(w, a).values() for a in excuses):
                yield f"Seat {attempt.order.seat} is still unsold."


class SameCard(Sale):
    """The attempts share a card, so a payment can't be traced to one of them."""

    def _false_replies(self, w: World) -> Iterator[str]:
        told = sum(reply == "declined" for _, reply in self._replies(w))
        declined = sum(payment["status"] == "declined" for payment in w.cards)
        if told > declined:
            yield (
                f'{told} of the attempts got "declined", but the provider declined '
                f"{declined}."
            )

    def _untracked(self, w: World) -> Iterator[str]:
        return iter(())


def _sold(w: World) -> list[Row]:
    return [seat for seat in w.db["seats"] if seat["order_id"] is not None]


def _payments(w: World, attempt: Attempt) -> dict[str, str]:
    """Return the status of each payment that an attempt has made, by its ID."""
    return {p["id"]: p["status"] for p in w.cards if p.get("card") == attempt.card}


def _left_open(w: World) -> Iterator[str]:
    for payment in w.cards:
        if payment["status"] == "authorized":
            fan, amount = payment["customer"], payment["amount"]
            yield f"{fan}'s payment of {amount} is still only authorized."


def _left_reserved(w: World) -> Iterator[str]:
    for seat in w.db["seats"]:
        if seat["order_id"] is None and (holder := seat.get("reserved_for")):
            yield f"Seat {seat['id']} stays reserved for {brief(holder)}."


def _unfinished(w: World) -> Iterator[str]:
    for row in w.db["payment_attempts"]:
        if row["result"] is None:
            yield f"Order {row['order_id']}'s attempt with {row['card']} has no result."
