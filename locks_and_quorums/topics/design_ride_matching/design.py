"""The scenarios for accepting a ride whose driver is in another database."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from locks_and_quorums.designs import Design, Postgres, World, request
from locks_and_quorums.designs.design import Request
from locks_and_quorums.designs.facts import brief, listed, unless
from locks_and_quorums.designs.store import Handler
from locks_and_quorums.designs.values import thaw

OFFERS = """
CREATE TABLE offers (
  id bigint PRIMARY KEY,
  ride bigint NOT NULL,
  driver text NOT NULL,
  expires_at timestamptz NOT NULL,
  status text NOT NULL CHECK (
    status IN ('open', 'accepted',
      'completed', 'canceled')));
CREATE UNIQUE INDEX one_driver_per_ride
  ON offers (ride)
  WHERE status <> 'canceled';"""
DRIVERS = """
CREATE TABLE drivers (
  id text PRIMARY KEY,
  offer bigint);"""
# Each is on the same side of a real server's clock as of the model's.
FUTURE, PAST = "2100-01-01 00:00:00+00", "2025-01-01 11:59:59.999+00"
# Cal is on a trip, and Dee hasn't answered her offer.
BYSTANDERS = {
    "rides[0]": f"INSERT INTO offers VALUES (50, 150, 'Cal', '{PAST}', 'accepted')",
    "rides[1]": f"INSERT INTO offers VALUES (51, 151, 'Dee', '{FUTURE}', 'open')",
    "drivers": "INSERT INTO drivers VALUES ('Cal', 50), ('Dee', NULL)",
}
WON = "accepted", "completed"


class Offer(NamedTuple):
    """A row of `offers` before anyone acts."""

    id: int
    driver: str = "Ann"
    expires_at: str = FUTURE
    status: str = "open"

    def insert(self) -> str:
        """Return the statement that creates it, for a ride of its own."""
        return (
            f"INSERT INTO offers VALUES ({self.id}, {100 + self.id}, '{self.driver}', "
            f"'{self.expires_at}', '{self.status}');"
        )


class Accept(NamedTuple):
    """The arguments of `accept`."""

    offer: int
    driver: str = "Ann"


async def view(rides: Any, offer: int) -> int:
    """Read which ride an offer is for, as the driver's app does."""
    db = rides[offer % 2]
    return int(await db.fetchval("SELECT ride FROM offers WHERE id = $1", offer))


async def expire(rides: Any, offer: int) -> str:
    """Cancel an overdue offer, as a matcher does before it makes the next one."""
    canceled = await rides[offer % 2].execute(
        "UPDATE offers SET status = 'canceled' "
        "WHERE id = $1 AND status = 'open' AND expires_at <= now()",
        offer,
    )
    return "canceled" if canceled == "UPDATE 1" else "unchanged"


async def finish_trip(rides: Any, offer: int) -> str:
    """End the trip of an accepted offer."""
    ended = await rides[offer % 2].execute(
        "UPDATE offers SET status = 'completed' WHERE id = $1 AND status = 'accepted'",
        offer,
    )
    return "completed" if ended == "UPDATE 1" else "unchanged"


async def time_runs_out(rides: Any, offer: int) -> None:
    """Make one offer overdue at a chosen point, which the `expiry` fault can't do."""
    await rides[offer % 2].execute(
        f"UPDATE offers SET expires_at = '{PAST}' WHERE id = $1", offer
    )


Scripts = dict[str, list[Accept | Request]]


def statuses(w: World) -> dict[int, str]:
    """Return the status of every offer, from both shards."""
    return {row["id"]: row["status"] for db in w.rides for row in db["offers"]}


@dataclass(frozen=True)
class Audit:
    """Compares the replies with the offers. How `drivers` is used is up to the code."""

    offers: dict[int, Offer]
    scripts: Scripts
    winners: int  # how many offers must have been accepted, if no clock interferes
    abandons: bool  # whether a request can end without a reply

    def _replies(self, w: World) -> Iterator[tuple[Any, Any]]:
        for name, script in self.scripts.items():
            yield from zip(script, w.replies[name], strict=False)

    def double_bookings(self, w: World) -> Iterator[str]:
        """Name the drivers who are on two trips."""
        accepted = [n for n, status in statuses(w).items() if status == "accepted"]
        for driver in sorted({each.driver for each in self.offers.values()}):
            theirs = sorted(n for n in accepted if self.offers[n].driver == driver)
            if len(theirs) > 1:
                yield f"{driver} has two rides: offers {listed(theirs)} are accepted."

    def revived_offers(self, w: World) -> Iterator[str]:
        """Name the offers that were accepted too late, or by nobody entitled to."""
        now = statuses(w)
        for each, reply in self._replies(w):
            if reply == "canceled" and not isinstance(each, Accept):
                (number,) = thaw(each.args)
                if now.get(number) != "canceled":
                    yield (
                        f"A matcher canceled offer {number}, so its ride can go to "
                        f"another driver, but the offer is now {now.get(number)}."
                    )
        for number, offer in self.offers.items():
            if offer.status == "canceled" != now.get(number):
                yield f"Offer {number} was canceled, but is now {now.get(number)}."
            elif offer.expires_at == PAST and now.get(number) in WON:
                yield f"Offer {number} was overdue from the start, but was accepted."

    def false_replies(self, w: World) -> Iterator[str]:
        """Name the replies that the offer's row contradicts."""
        for each, reply in self._replies(w):
            if isinstance(each, Accept) and not (self.abandons and reply is None):
                status = statuses(w).get(each.offer, "gone")
                offer = self.offers.get(each.offer)
                told = f"{each.driver} got {brief(reply)} for offer {each.offer}"
                if reply not in ("accepted", "rejected"):
                    yield f"{told}."
                elif offer is None or offer.driver != each.driver:
                    if reply == "accepted":
                        yield f"{told}, which wasn't made to {each.driver}."
                elif status not in (WON if reply == "accepted" else ["canceled"]):
                    yield f"{told}, which is now {status}."

    def reopened_trips(self, w: World) -> Iterator[str]:
        """Name the offers that are no longer completed, although their trip ended."""
        for each, reply in self._replies(w):
            if reply == "completed" and not isinstance(each, Accept):
                (number,) = thaw(each.args)
                if statuses(w).get(number) == "accepted":
                    yield f"The trip of offer {number} ended, but it's accepted again."

    def early_rejections(self, w: World) -> Iterator[str]:
        """Name a driver's only offer, if she is turned away before its deadline."""
        for each, reply in self._replies(w):
            if reply == "rejected" and [*self.offers] == [each.offer]:
                shard = w.rides[each.offer % 2]
                if any(shard.now < row["expires_at"] for row in shard["offers"]):
                    yield f"{each.driver} got 'rejected' before the offer was overdue."

    def missed_matches(self, w: World) -> str:
        """Say what became of the offers, if too few were accepted."""
        now = statuses(w)
        if sum(status in WON for status in now.values()) >= self.winners:
            return ""
        rejected = (
            f"{each.driver} got 'rejected' for offer {each.offer}."
            for each, reply in self._replies(w)
            if reply == "rejected"
        )
        ends = listed(f"offer {number} is {now[number]}" for number in sorted(now))
        return " ".join([*dict.fromkeys(rejected), f"In the end, {ends}."])


def ride_stores(offers: list[Offer]) -> dict[str, Any]:
    """Return the two shards with these offers, and the drivers' database."""
    shards = [
        Postgres(
            OFFERS + "".join(o.insert() for o in offers if o.id % 2 == shard),
            ticks_on_reads=False,
        )
        for shard in (0, 1)
    ]
    drivers = DRIVERS + "INSERT INTO drivers VALUES ('Ann', NULL), ('Bob', NULL);"
    return {"rides": shards, "drivers": Postgres(drivers)}


def matching(
    accept: Handler,
    offers: list[Offer],
    scripts: Scripts,
    winners: int,
    faults: tuple[str, ...] = (),
    setting: str = "",
) -> Design:
    """Return a design in which each client sends its requests in turn."""
    audit = Audit({o.id: o for o in offers}, scripts, winners, "abandon" in faults)
    return Design(
        stores=ride_stores(offers),
        clients={
            name: [request(accept, *r) if isinstance(r, Accept) else r for r in script]
            for name, script in scripts.items()
        },
        faults=faults,
        setting=setting,
        always={
            "a driver has one ride at a time": unless(audit.double_bookings),
            "a canceled or overdue offer is never accepted": unless(
                audit.revived_offers
            ),
            "`accept` returns 'accepted' or 'rejected', and the offer's status agrees "
            "from then on": unless(audit.false_replies),
            "a completed trip stays completed": unless(audit.reopened_trips),
            "an open offer can be accepted until its deadline": unless(
                audit.early_rejections
            ),
        },
        eventually={
            "a driver who is free can accept an open offer": unless(
                audit.missed_matches
            )
        },
    )


def scenarios(accept: Handler) -> list[Design]:
    """Return the races, the rejections and the faults, with the slowest last."""

    def build(
        *offers: Offer,
        winners: int,
        faults: tuple[str, ...] = (),
        setting: str = "",
        **scripts: list[Accept | Request],
    ) -> Design:
        named = {name.replace("_", " "): script for name, script in scripts.items()}
        return matching(accept, list(offers), named, winners, faults, setting)

    first, second, two = Accept(0), Accept(1), (Offer(0), Offer(1))
    ends = [request(finish_trip, offer) for offer in (0, 1)]
    both = "Ann taps two offers at once."
    offers = Offer(0), Offer(1), Offer(2, "Bob", PAST)
    anns: list[Accept | Request] = [first, ends[0], second, first]
    bobs: list[Accept | Request] = [Accept(0, "Bob"), Accept(2, "Bob")]
    bobs.append(request(expire, 2))
    mixed = "Offers 0 and 1 are for Ann, and offer 2, which is overdue, is for Bob."
    faults = "crash", "duplicate", "timeout", "abandon"
    return [
        # The view gives the verdict on an empty function something to draw.
        build(Offer(0), Ann=[request(view, 0), first], winners=1),
        build(
            Offer(0), Ann=[first], winners=1, faults=("crash", "duplicate", "timeout")
        ),
        build(*two, Client_A=[first], Client_B=[second], winners=1, setting=both),
        build(Offer(1), Offer(3), Ann=[second, Accept(3), second], winners=1),
        build(
            Offer(0),
            Ann=[first],
            Matcher=[request(expire, 0)],
            winners=0,
            faults=("expiry",),
            setting="The offer is about to expire.",
        ),
        build(
            Offer(0),
            Ann=[first],
            winners=0,
            faults=(*faults, "expiry"),
            setting="The offer is about to expire.",
        ),
        build(
            *two,
            Offer(2),
            Ann=[first, ends[0], second, ends[1], Accept(2), first],
            winners=3,
            faults=("duplicate",),
            setting="Ann finishes one trip before she accepts the next.",
        ),
        build(
            *two,
            Ann=[first, request(time_runs_out, 0), second],
            winners=1,
            faults=("abandon",),
            setting="Offer 0 expires while no matcher is running.",
        ),
        build(
            Offer(0, expires_at=PAST),
            Offer(2, status="canceled"),
            Offer(1),
            Ann=[first, Accept(2), Accept(9), second],
            winners=1,
            setting="Offer 0 is overdue, 2 is canceled, 9 doesn't exist and 1 is open.",
        ),
        build(
            Offer(0),
            Offer(1, "Bob"),
            Drivers=[Accept(0, "Bob"), first, Accept(0, "Bob"), Accept(1, "Bob")],
            winners=2,
            setting="Offer 0 is for Ann, and offer 1 is for Bob.",
        ),
        build(
            *two,
            Offer(2),
            Client_A=[first],
            Client_B=[request(time_runs_out, 0), second, Accept(2)],
            winners=1,
            setting="Offer 0 expires while Ann's request for it may still be running. "
            "She then taps offers 1 and 2.",
        ),
        build(
            *two,
            Client_A=[first],
            Client_B=[second],
            winners=0,
            faults=("crash", "timeout", "abandon"),
            setting=both,
        ),
        build(
            *two,
            Client_A=[first],
            Client_B=[second],
            winners=0,
            faults=("expiry",),
            setting=both,
        ),
        build(*offers, Ann=anns, Bob=bobs, winners=2, setting=mixed),
        build(*offers, Drivers=[*bobs, *anns], winners=0, faults=faults, setting=mixed),
        build(
            *offers,
            Drivers=[*bobs, *anns],
            winners=0,
            faults=("expiry",),
            setting=mixed,
        ),
        replace(build(Offer(0), Ann=[first], winners=0, faults=faults), max_faults=2),
    ]
