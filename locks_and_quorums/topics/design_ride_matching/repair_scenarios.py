"""The scenarios for assigning a driver, under pauses and crashes."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from locks_and_quorums.designs import Design, Postgres, World, request
from locks_and_quorums.designs.design import Request
from locks_and_quorums.designs.facts import brief, listed, unless
from locks_and_quorums.designs.store import Handler
from locks_and_quorums.grading.redis_clock import ClockedRedis, wait

SCHEMA = """
CREATE TABLE drivers (
  id text PRIMARY KEY,
  ride bigint);
CREATE TABLE rides (
  id bigserial PRIMARY KEY,
  driver text);"""
ROWS = """
INSERT INTO drivers VALUES ('Ann', NULL), ('Bob', NULL), ('Eve', 4);
INSERT INTO rides VALUES (1, NULL), (2, NULL), (3, NULL), (4, 'Eve');"""
BYSTANDERS = {
    "db": """INSERT INTO drivers VALUES ('Cal', 50), ('Dee', NULL);
    INSERT INTO rides VALUES (50, 'Cal'), (51, NULL);"""
}


class Assign(NamedTuple):
    """The arguments of `assign`."""

    ride: int
    driver: str = "Ann"


def rides_of(w: World, driver: str) -> list[int]:
    """Return the rides whose rows name a driver."""
    return sorted(row["id"] for row in w.db["rides"] if row["driver"] == driver)


def double_bookings(w: World) -> Iterator[str]:
    """Name the drivers who have several rides."""
    for driver in sorted({row["driver"] for row in w.db["rides"]} - {None}):
        if len(rides := rides_of(w, driver)) > 1:
            yield f"{driver} has two rides: {listed(rides)}."


def disagreements(w: World) -> Iterator[str]:
    """Name the drivers whose rows say something else than the rides' rows do."""
    rows = {row["id"]: row["ride"] for row in w.db["drivers"]}
    for driver in ("Ann", "Bob", "Eve"):
        ride, rides = rows.get(driver), rides_of(w, driver)
        if driver not in rows:
            yield f"{driver}'s row was deleted."
        elif rides != [ride] * (ride is not None):
            here = "no ride" if ride is None else f"ride {ride}"
            there = f"ride {listed(rides)}" if rides else "no ride"
            yield f"{driver} has {here} in `drivers`, but {there} in `rides`."


@dataclass(frozen=True)
class Audit:
    """Compares the replies with the rides. How Redis is used is up to the code."""

    scripts: dict[str, list[Assign]]
    busy: tuple[str, ...]  # the drivers who must have a ride in the end
    abandons: bool  # whether a request can end without a reply

    def false_replies(self, w: World) -> Iterator[str]:
        """Name the replies that the ride's row contradicts."""
        drivers = {row["id"]: row["driver"] for row in w.db["rides"]}
        for name, script in self.scripts.items():
            for (ride, driver), reply in zip(script, w.replies[name], strict=False):
                has_it = drivers.get(ride) == driver
                if reply is not has_it and not (self.abandons and reply is None):
                    yield (
                        f"`assign({ride}, {driver!r})` returned {brief(reply)}, and "
                        f"{driver} {'has' if has_it else 'does not have'} that ride."
                    )
        if drivers.get(4) != "Eve":
            yield "Eve was on ride 4 from the start, but has lost it."

    def idle_drivers(self, w: World) -> Iterator[str]:
        """Name the drivers who were asked for while free, and got no ride."""
        for driver in self.busy:
            if not rides_of(w, driver):
                yield f"{driver} was free, but got no ride."


def scenarios(assign: Handler, migration: str = "") -> list[Design]:
    """Return the plain cases, and then the faults. `migration` adds to the schema."""

    def build(
        setting: str,
        *faults: str,
        busy: tuple[str, ...] = ("Ann",),
        later: bool = False,
        **scripts: list[Assign],
    ) -> Design:
        scripts = {f"Server {letter}": each for letter, each in scripts.items()}
        audit = Audit(scripts, busy, "abandon" in faults)
        clients: dict[str, list[Request]] = {
            name: [request(assign, *each) for each in script]
            for name, script in scripts.items()
        }
        if later:
            clients["Clock"] = [request(wait).after("Server A")]
            clients["Server B"] = [each.after("Clock") for each in clients["Server B"]]
        return Design(
            stores={
                "db": Postgres(SCHEMA + ROWS + migration),
                "redis": ClockedRedis(),
            },
            clients=clients,
            faults=faults,
            setting=setting,
            always={
                "a driver has at most one ride": unless(double_bookings),
                "`assign` returns `True` if the driver got the ride, and otherwise "
                "`False`": unless(audit.false_replies),
            },
            eventually={
                "a free driver gets a ride": unless(audit.idle_drivers),
                "both tables record each assignment": unless(disagreements),
            },
        )

    both = "Two servers each have a ride for Ann, who is free."
    first, second = [Assign(1)], [Assign(2)]
    return [
        build(
            "Ann is free, and Eve is on ride 4.",
            A=[Assign(1), Assign(2), Assign(3, "Eve")],
        ),
        build(both, A=first, B=second),
        # A server that notices that it has lost its lock may give up.
        build(both, "expiry", busy=(), A=first, B=second),
        build(
            "Ann and Bob are both free.",
            busy=("Ann", "Bob"),
            A=first,
            B=[Assign(2, "Bob")],
        ),
        build(
            "The second request comes long after the first, whose server may die.",
            "abandon",
            later=True,
            A=first,
            B=second,
        ),
        build(both, "abandon", "expiry", busy=(), A=first, B=second),
    ]
