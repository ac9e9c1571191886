"""The ticket booking and rate limiter handlers, on real Redis and PostgreSQL.

The provider stays simulated. The seat map's replica reads and the Redis failovers
can't be replayed, and the failover is what breaks the starter of `limit-the-guesses`.
"""

from dataclasses import replace

import pytest
from listings import listing

from locks_and_quorums.designs import Postgres
from locks_and_quorums.grading import open_task
from locks_and_quorums.topics.design_rate_limiter import design as limiter
from locks_and_quorums.topics.design_ticket_booking.scenarios import Shop

pytestmark = pytest.mark.slow

SCENARIOS = {
    "sell-a-seat": lambda pay: Shop(pay).expiring_hold(),
    "sell-by-bank-transfer": lambda pay: Shop(pay, transfers=True).race(),
    "limit-the-api": lambda allow: next(limiter.api_requests(allow)),
}


def load(name, version):
    task, names = open_task(name), {"__name__": "solution"}
    exec(getattr(task, version), names)
    return names[task.asks]


def with_printed_table(design, table):
    """Create the table as the page prints it, and keep the scenario's rows."""
    db = design.stores["db"]
    schema = table + db.schema.partition(";")[2]
    return replace(design, stores=design.stores | {"db": Postgres(schema)})


@pytest.mark.parametrize("name", SCENARIOS)
def test_the_starter_fails_and_the_solution_survives(real, name):
    failure = SCENARIOS[name](load(name, "starter")).check()
    repaired = SCENARIOS[name](load(name, "solution"))

    broken = real.replay(failure)
    world = real.replay(failure, on=repaired)

    assert not getattr(failure.design, failure.kind)[failure.requirement](broken)
    assert world.done == set(repaired.clients)
    for holds in (repaired.always | repaired.eventually).values():
        assert holds(world)
    real.sample(repaired, runs=4)


def shop(name):
    return Shop(load(name, "solution"), transfers=name == "sell-by-bank-transfer")


def run_until(real, name, design, statuses, replies):
    """Run a schedule with this ending on the printed tables. Return A1's payment."""
    tables = listing("ticket-tables")
    if name == "sell-by-bank-transfer":
        tables = tables.replace("payment_id text", "payment_id text, reserved_for text")
    rows = "".join(design.stores["db"].schema.partition("INSERT")[1:])
    design = replace(design, stores=design.stores | {"db": Postgres(tables + rows)})

    def goes_otherwise(w):
        return ([p["status"] for p in w.cards], w.replies) != (statuses, replies)

    goal = {"it goes otherwise": goes_otherwise}
    world = real.replay(replace(design, eventually=goal).check())

    assert not goes_otherwise(world)
    for holds in (design.always | design.eventually).values():
        assert holds(world)
    real.sample(design, runs=2)
    return {row["id"]: row["payment_id"] for row in world.db["seats"]}["A1"]


@pytest.mark.parametrize("name", ["sell-a-seat", "sell-by-bank-transfer"])
@pytest.mark.parametrize(
    ("scenario", "statuses", "replies", "ticket"),
    [
        (
            "second_card",
            ["declined", "succeeded"],
            {"Ann": ["declined", "booked"]},
            "ch_Ann_2",
        ),
        ("pending", ["succeeded"], {"Ann": ["pending"]}, "ch_Ann_1"),
        ("pending", ["declined"], {"Ann": ["pending"]}, None),
        (
            "already_sold",
            ["succeeded"],
            {"Ann": ["booked"], "Bob": ["taken"]},
            "ch_Ann_1",
        ),
        (
            "reused_key",
            ["declined", "succeeded"],
            {"Ann": ["declined", "conflict", "booked"]},
            None,
        ),
    ],
)
def test_a_ticket_needs_a_payment(real, name, scenario, statuses, replies, ticket):
    design = getattr(shop(name), scenario)()

    assert run_until(real, name, design, statuses, replies) == ticket


def test_a_pending_card_that_loses_the_seat_is_canceled(real):
    design = shop("sell-a-seat").impatient()
    ending = ["canceled", "succeeded"], {"Ann": ["pending", "booked"]}

    assert run_until(real, "sell-a-seat", design, *ending) == "ch_Ann_2"


def test_the_printed_logins_table_allows_one_last_guess(real):
    may_guess = load("limit-the-guesses", "solution")
    design = limiter.last_guess(may_guess, ["crash", "timeout", "unreachable"])
    design = with_printed_table(design, listing("limiter-logins"))

    assert design.check()
    real.sample(design, runs=6)
