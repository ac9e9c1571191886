"""Run two mock interviews' listings and solutions, as printed, on PostgreSQL."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from types import SimpleNamespace

import asyncpg
import psycopg
import pytest
from listings import listing
from pasting import paste, statements
from sql_sessions import as_in_javascript, counts, rows

from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.grading.task import open_task
from locks_and_quorums.topics.design_auction import design as auction
from locks_and_quorums.topics.design_ride_matching import design as matching

pytestmark = pytest.mark.slow

AUCTION, RIDES = "bid-and-close", "accept-one-ride"
END_NOW = "UPDATE auctions SET ends_at = clock_timestamp()"


def defined(name, title=None):
    """Return the handlers of the published solution, or of the case with a title."""
    cases = {case.title: case.code for case in cases_of(name)}
    exec(cases[title] if title else open_task(name).solution, names := {})
    return SimpleNamespace(**names)


def scenarios(name, title=None):
    code = defined(name, title)
    if name == AUCTION:
        return auction.scenarios(code.bid, code.close)
    return matching.scenarios(code.accept)


@asynccontextmanager
async def connections(db, *schemas):
    """Open one asyncpg connection per schema, which stands in for a database."""
    info = db.info
    async with AsyncExitStack() as stack:
        opened = []
        for schema in schemas:
            connection = await asyncpg.connect(
                host=info.host,
                port=info.port,
                user=info.user,
                password=info.password,
                database=info.dbname,
                server_settings={"search_path": schema},
            )
            stack.push_async_callback(connection.close)
            opened.append(connection)
        yield opened


@pytest.mark.weekly
@pytest.mark.parametrize("name", [AUCTION, RIDES])
def test_the_solution_behaves_as_modeled_in_every_scenario(name, real):
    for design in scenarios(name):
        assert len(real.sample(design, runs=1)) == 1


@pytest.mark.parametrize(
    ("name", "title", "number"),
    [
        (AUCTION, "reads the price, then writes, without a lock", 1),
        (RIDES, "checks both shards, then accepts", 2),
    ],
)
def test_the_solution_survives_a_race_that_breaks_another(name, title, number, real):
    failure = scenarios(name, title)[number].check()
    repaired = scenarios(name)[number]

    assert not failure.design.always[failure.requirement](real.replay(failure))
    world = real.replay(failure, on=repaired)
    for text, holds in {**repaired.always, **repaired.eventually}.items():
        assert holds(world), text


def test_the_exercises_print_the_schemas_that_they_grade_with():
    def split(sql):
        return [each.strip() for each in statements(sql)]

    ride_tables = split(matching.OFFERS + matching.DRIVERS)
    assert split(listing("auction-exercise-schema")) == split(auction.SCHEMA)
    assert split(listing("ride-exercise-schema")) == ride_tables
    assert split(listing("ride-schema"))[2:] == ride_tables


@pytest.fixture
def lot(db):
    """Create auction 0, which Cal leads at 90."""
    paste(db, listing("auction-schema"))
    db.execute(auction.Auction(leader="Cal").insert())
    return lambda: db.execute("SELECT leader, price FROM auctions").fetchone()


def test_a_bid_keeps_its_response_through_retries_and_reused_keys(db, lot):
    code = defined(AUCTION)

    async def run():
        async with connections(db, "public", "public") as (one, two):
            assert await asyncio.gather(
                code.bid(one, 0, "Ann", "k", 120), code.bid(two, 0, "Ann", "k", 120)
            ) == ["accepted", "accepted"]
            assert await code.bid(one, 0, "Ann", "k", 500) == "mismatch"
            assert await code.bid(one, 0, "Bob", "j", 120) == "too low"
            assert await code.bid(one, 0, "Bob", "k", 130) == "accepted"
            assert await code.close(one, 0) == "open"
            db.execute(END_NOW)
            assert await code.bid(one, 0, "Ann", "j", 900) == "late"
            assert [await code.close(one, 0) for _ in range(2)] == ["Bob", "Bob"]
            assert await code.bid(one, 0, "Ann", "k", 120) == "accepted"
            assert await code.bid(one, 0, "Bob", "j", 120) == "too low"

    asyncio.run(run())
    assert lot() == ("Bob", 130)
    assert len(rows(db, "bids")) == 4


@pytest.mark.parametrize(
    ("title", "reply", "leader"),
    [
        (None, "late", "Cal"),
        ("uses now() together with the closed flag", "late", "Cal"),
        ("relies on now(), without the closed flag", "accepted", "Ann"),
    ],
)
def test_a_bid_that_stalls_until_after_the_closing(db, lot, title, reply, leader):
    code = defined(AUCTION, title)

    async def run():
        async with (
            connections(db, "public", "public") as (ann, closer),
            ann.transaction(),  # fixes now(); the handler's own is nested
        ):
            db.execute(END_NOW)
            winner = await code.close(closer, 0)
            return winner, await code.bid(ann, 0, "Ann", "k", 120)

    assert asyncio.run(run()) == ("Cal", reply)
    assert lot()[0] == leader


def test_the_printed_bid_accepts_one_of_two_equal_bids(lot, race):
    sql = listing("auction-bid")

    assert counts(race(sql, sql, auction=0, bidder="Ann", amount=120)) == [1, 0]
    assert lot() == ("Ann", 120)


def test_the_printed_closing_waits_for_a_bid_that_was_in_time(server, db, lot):
    bid, close = listing("auction-bid"), listing("auction-close")
    assert paste(db, close, auction=0).fetchall() == []
    with server.connect() as ann:
        assert paste(ann, bid, auction=0, bidder="Ann", amount=120).rowcount == 1
        # Ann holds the lock, so the end comes by moving the closer's clock instead.
        later = close.replace("now()", "'2200-01-01'")
        db.execute("SET lock_timeout = '10ms'")
        with pytest.raises(psycopg.errors.LockNotAvailable):
            paste(db, later, auction=0)

    assert paste(db, later, auction=0).fetchall() == [("Ann", 120)]
    # By the real clock the end is still ahead, as if that had been set back.
    assert paste(db, bid, auction=0, bidder="Bob", amount=130).rowcount == 0
    assert paste(db, close, auction=0).fetchall() == [("Ann", 120)]


def test_the_printed_bid_is_late_even_if_its_transaction_began_in_time(server, db, lot):
    with server.connect() as ann:
        ann.execute("SELECT now()")
        db.execute(END_NOW)
        paste(ann, listing("auction-bid"), auction=0, bidder="Ann", amount=120)

    assert lot() == ("Cal", 90)
    assert paste(db, listing("auction-close"), auction=0).fetchall() == [("Cal", 90)]


def test_an_accept_keeps_its_response_and_clears_an_abandoned_claim(db):
    code = defined(RIDES)
    db.execute("DROP SCHEMA IF EXISTS odd CASCADE; CREATE SCHEMA odd")

    async def run():
        async with connections(db, "public", "odd", "public") as (*rides, drivers):
            await drivers.execute(matching.DRIVERS)
            await drivers.execute("INSERT INTO drivers VALUES ('Ann'), ('Bob')")
            for shard in rides:
                await shard.execute(matching.OFFERS)
            for n in range(4):
                await rides[n % 2].execute(matching.Offer(n).insert())

            async def tap(*offers, driver="Ann"):
                return [await code.accept(rides, drivers, n, driver) for n in offers]

            assert await tap(0, 9, driver="Bob") == ["rejected", "rejected"]
            assert await tap(0, 0, 1) == ["accepted", "accepted", "rejected"]
            await matching.finish_trip(rides, 0)
            assert await tap(0, 1) == ["accepted", "rejected"]
            assert await code.claim(rides, drivers, 2, "Ann")  # and then a crash
            await matching.time_runs_out(rides, 2)
            assert await tap(3, 2, 0) == ["accepted", "rejected", "accepted"]

    asyncio.run(run())
    both = "TABLE offers UNION TABLE odd.offers ORDER BY id"
    statuses = [row[-1] for row in db.execute(both)]
    assert statuses == ["completed", "canceled", "canceled", "accepted"]


@pytest.fixture
def offer(db):
    """Create Ann's open offer 0, for ride 100."""
    paste(db, listing("ride-schema"))
    db.execute(matching.Offer(0).insert())
    return lambda: db.execute("SELECT status FROM offers WHERE id = 0").fetchone()[0]


def take_due(session):
    """Poll a millisecond later, because the column may have rounded `now()` up."""
    session.execute("SELECT pg_sleep(0.001)")
    session.commit()
    return paste(session, listing("ride-take-due"))


CANCEL = "UPDATE offers SET status = 'canceled' WHERE status = 'open'"
NEXT_OFFER = "INSERT INTO offers VALUES (2, 100, 'Bob', now(), 'open')"


def test_an_accept_that_beats_the_matcher_keeps_the_ride(db, offer, race):
    decide = listing("ride-decide")

    assert counts(race(decide, CANCEL, offer=0, claimed=True)) == [1, 0]
    assert offer() == "accepted"
    with pytest.raises(psycopg.errors.UniqueViolation):
        db.execute(NEXT_OFFER)


def test_a_matcher_that_beats_the_accept_can_make_the_next_offer(db, offer, race):
    decide = listing("ride-decide")

    assert counts(race(CANCEL, decide, offer=0, claimed=True)) == [1, 0]
    assert offer() == "canceled"
    assert db.execute(NEXT_OFFER).rowcount == 1


@pytest.mark.parametrize(
    ("claimed", "expires_at"), [(False, matching.FUTURE), (True, matching.PAST)]
)
def test_an_unclaimed_or_overdue_offer_is_canceled(db, offer, claimed, expires_at):
    db.execute("UPDATE offers SET expires_at = %s", [expires_at])

    paste(db, listing("ride-decide"), offer=0, claimed=claimed)

    assert offer() == "canceled"


@pytest.mark.parametrize(
    ("driver", "status", "declined"),
    [("Ann", "open", True), ("Bob", "open", False), ("Ann", "accepted", False)],
)
def test_declining_your_open_offer_makes_the_ride_due(
    db, offer, driver, status, declined
):
    ride = "INSERT INTO rides VALUES (100, 'Cal', 'k', '(0,0)', now(), %s)"
    db.execute(ride, [matching.FUTURE])
    db.execute("UPDATE offers SET status = %s", [status])

    paste(db, listing("ride-decline"), offer=0, driver=driver)

    assert offer() == ("canceled" if declined else status)
    assert take_due(db).rowcount == declined


def test_in_one_database_an_index_gives_a_driver_one_ride(db, offer, race):
    paste(db, listing("ride-one-database"))
    db.execute(matching.Offer(1).insert())
    decide = listing("ride-decide")

    with pytest.raises(psycopg.errors.UniqueViolation):
        race(*(decide.replace(":offer", n) for n in "01"), claimed=True)


def test_matchers_take_different_rides_and_a_crash_loses_none(server, db, offer):
    add = "INSERT INTO rides VALUES (%s, %s, 'k', '(0,0)')"
    db.execute(add, [1, "Ann"])
    db.execute(add, [2, "Bob"])
    with pytest.raises(psycopg.errors.UniqueViolation):
        db.execute(add, [3, "Ann"])

    with server.connect() as slow:
        assert take_due(slow).fetchone()[0] == 1
        assert take_due(db).fetchone()[0] == 2
    assert take_due(db).fetchone() is None

    db.execute("UPDATE rides SET due_at = due_at - interval '10 seconds'")
    assert [take_due(db).fetchone()[0] for _ in range(2)] == [1, 2]


@pytest.fixture
def cancel(db, offer):
    """Create ride 100, and return the statements that cancel it."""
    db.execute("INSERT INTO rides VALUES (100, 'Cal', 'k', '(0,0)')")
    return statements(listing("ride-cancel"))


@pytest.mark.parametrize("winner", ["Ann", "Cal"])
def test_a_cancellation_and_an_accept_have_one_winner(db, offer, cancel, race, winner):
    stop, withdraw, outcome = cancel
    decide = listing("ride-decide")
    paste(db, stop, ride=100)
    order = (decide, withdraw) if winner == "Ann" else (withdraw, decide)

    assert counts(race(*order, ride=100, offer=0, claimed=True)) == [1, 0]
    drivers = [("Ann",)] if winner == "Ann" else []
    assert paste(db, outcome, ride=100).fetchall() == drivers
    assert paste(db, listing("ride-cancel"), ride=100).fetchall() == drivers  # a retry
    assert offer() == ("accepted" if drivers else "canceled")
    paste(db, listing("ride-decline"), offer=0, driver="Ann")
    assert take_due(db).rowcount == 0


@pytest.mark.parametrize(
    ("before", "after", "canceled"),
    [
        ("open", "canceled", True),
        ("accepted", "completed", True),
        ("completed", "completed", False),
    ],
)
def test_a_ride_is_recorded_as_canceled_unless_it_had_finished(
    db, offer, cancel, before, after, canceled
):
    db.execute("UPDATE offers SET status = %s", [before])

    for _ in ("the request", "its retry"):
        for statement in (*cancel, listing("ride-record-cancel")):
            paste(db, statement, ride=100)
        assert offer() == after
        assert db.execute("SELECT canceled FROM rides").fetchall() == [(canceled,)]


@pytest.mark.parametrize("cancel_is_first", [True, False])
def test_a_trip_is_either_canceled_or_finished(db, cancel, race, cancel_is_first):
    db.execute("UPDATE offers SET status = 'accepted'")
    record = listing("ride-record-cancel")
    finish = "UPDATE offers SET status = 'completed' WHERE status = 'accepted'"
    order = (record, finish) if cancel_is_first else (finish, record)

    assert counts(race(*order, ride=100)) == [1, 0]
    assert db.execute("SELECT canceled FROM rides").fetchall() == [(cancel_is_first,)]


@pytest.mark.parametrize("offer_is_first", [True, False])
def test_a_slow_matcher_leaves_no_offer_after_a_cancellation(
    db, cancel, race, offer_is_first
):
    db.execute(CANCEL)
    stop, withdraw, _ = cancel
    _, due = take_due(db).fetchone()
    make = listing("ride-make-offer")
    order = (make, stop) if offer_is_first else (stop, make)

    race(*order, ride=100, offer=2, driver="Bob", due=due)
    paste(db, withdraw, ride=100)

    assert [row[-1] for row in rows(db, "offers")] == ["canceled"] * (
        1 + offer_is_first
    )


@pytest.mark.parametrize("step", ["ride-make-offer", "ride-end-search"])
def test_only_the_matcher_that_took_a_ride_last_can_change_it(db, offer, step):
    db.execute("INSERT INTO rides VALUES (100, 'Cal', 'k', '(0,0)')")
    make = listing(step)
    _, first = take_due(db).fetchone()
    paste(db, listing("ride-decline"), offer=0, driver="Ann")  # due again at once
    _, second = take_due(db).fetchone()

    made = [
        paste(db, make, ride=100, offer=2, driver="Bob", due=due)
        for due in (first, second)
    ]

    assert counts(made) == [0, 1]


@pytest.mark.parametrize("step", ["ride-make-offer", "ride-end-search"])
def test_a_matchers_deadline_survives_a_driver_that_drops_microseconds(db, offer, step):
    for number in range(2, 12):
        db.execute("INSERT INTO rides VALUES (%s, 'Cal', %s, '(0,0)')", [number] * 2)
        ride, due = take_due(db).fetchone()
        values = {"ride": ride, "offer": ride, "due": as_in_javascript(due)}

        assert paste(db, listing(step), driver="Bob", **values).rowcount == 1
