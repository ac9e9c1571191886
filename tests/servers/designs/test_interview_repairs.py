"""The mock interviews' repairs, on PostgreSQL and Redis.

Each starter breaks as its verdict says, and every accepted solution holds. The fixture
`real` can't replay the database's clock, so the bids and claims are staged by hand.
"""

import asyncio
import sys
from types import SimpleNamespace

import pytest
from graded_designs import scenarios_of
from listings import listing
from sql_sessions import workers

from locks_and_quorums.designs import COMPARE_AND_DELETE, UniqueViolationError
from locks_and_quorums.grading.client_modules import CLIENT_MODULES
from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.grading.task import open_task
from locks_and_quorums.servers.waiting import wait_until
from locks_and_quorums.topics.design_auction import repair_scenarios as auction
from locks_and_quorums.topics.design_job_scheduler.database import RUNS
from locks_and_quorums.topics.design_ride_matching import repair_scenarios as rides

pytestmark = pytest.mark.slow

RIDE, BID, CLAIM = "repair-a-ride", "repair-a-bid", "repair-a-claim"
GIVEN = {
    "COMPARE_AND_DELETE": COMPARE_AND_DELETE,
    "UniqueViolationError": UniqueViolationError,
}
BLOCKED = "SELECT count(*) FROM pg_locks WHERE NOT granted"


def accepted(name):
    cases = [case for case in cases_of(name) if case.passes]
    return [pytest.param(case.code, id=case.title) for case in cases]


def defined(code):
    with pytest.MonkeyPatch.context() as patch:  # as the grader's `import asyncpg`
        patch.setitem(sys.modules, "asyncpg", CLIENT_MODULES["asyncpg"])
        exec(code, names := dict(GIVEN))
    return SimpleNamespace(**names)


def ride_scenarios(code):
    names = defined(code)
    return rides.scenarios(names.assign, getattr(names, "MIGRATION", ""))


class Stalling:
    """A connection that awaits `stall` before its first write."""

    def __init__(self, connection, stall):
        self.connection, self.stall = connection, stall

    def __getattr__(self, name):
        method = getattr(self.connection, name)

        async def call(sql, *args):
            if sql.startswith("UPDATE") and self.stall:
                stall, self.stall = self.stall, None
                await stall()
            return await method(sql, *args)

        return method if name == "transaction" else call


async def done_or_blocked(db, task):
    def settled():
        return task.done() or db.execute(BLOCKED).fetchone()[0]

    await asyncio.to_thread(wait_until, settled, "a call to end or wait")


def test_the_pages_print_the_schemas_that_they_grade_with():
    assert listing("ride-repair-schema").strip() == rides.SCHEMA.strip()
    assert listing("auction-repair-schema").strip() == auction.SCHEMA.strip()


def test_the_starter_gives_ann_two_rides(real):
    failure = ride_scenarios(open_task(RIDE).starter)[2].check()

    assert rides.rides_of(real.replay(failure), "Ann") == [1, 2]


@pytest.mark.parametrize("code", accepted(RIDE))
def test_a_repair_gives_ann_one_ride(real, code):
    failure = ride_scenarios(open_task(RIDE).starter)[2].check()
    racing = ride_scenarios(code)[2]

    assert len(rides.rides_of(real.replay(failure, on=racing), "Ann")) <= 1
    assert len(real.sample(racing, runs=2)) == 2


@pytest.mark.parametrize("name", [RIDE, BID])
def test_the_solution_behaves_as_modeled_in_every_scenario(real, name):
    for design in scenarios_of(name):
        assert len(real.sample(design, runs=1)) == 1


def last_second(db, code, bid_is_first):
    """Let the end come during Ann's bid, and return the winner and the final leader."""
    db.execute(auction.SCHEMA)
    db.execute("INSERT INTO auctions VALUES (7, 90, 'Cal', '2100-01-01')")
    handlers = defined(code)

    async def run():
        async with workers(db, 2) as (ann, closer):
            async with ann.transaction():  # fixes now(), and delays the commit
                if bid_is_first:
                    # She may hold the row, so only the closer's clock can be moved.
                    assert await handlers.bid(ann, 7, "Ann", 120)
                    later = code.replace("clock_timestamp()", "now()")
                    later = later.replace("now()", "timestamptz '2200-01-01'")
                    closing = asyncio.create_task(defined(later).close(closer, 7))
                    await done_or_blocked(db, closing)
                else:
                    db.execute("UPDATE auctions SET ends_at = clock_timestamp()")
                    await (closing := asyncio.create_task(handlers.close(closer, 7)))
                    await handlers.bid(ann, 7, "Ann", 120)
            return await closing

    return asyncio.run(run()), db.execute("SELECT leader FROM auctions").fetchone()[0]


@pytest.mark.parametrize("bid_is_first", [True, False])
def test_the_starter_replaces_the_announced_winner(db, bid_is_first):
    assert last_second(db, open_task(BID).starter, bid_is_first) == ("Cal", "Ann")


@pytest.mark.parametrize("code", accepted(BID))
@pytest.mark.parametrize(("bid_is_first", "winner"), [(True, "Ann"), (False, "Cal")])
def test_a_repair_keeps_the_announced_winner(db, code, bid_is_first, winner):
    assert last_second(db, code, bid_is_first) == (winner, winner)


def takeover(db, code):
    """Stall A's save until its lease expires; return whether A saved and B claimed."""
    db.execute(RUNS)
    db.execute("INSERT INTO runs VALUES (7, 41, now(), now())")
    brief, usual = defined(code.replace("30 seconds", "1 second")), defined(code)
    due = "SELECT available_at <= now() FROM runs"
    claims = []

    async def run():
        async with workers(db, 2) as (a, b):

            async def stall():
                await asyncio.to_thread(
                    wait_until,
                    lambda: db.execute(due).fetchone()[0],
                    "the lease to end",
                )
                claims.append(asyncio.create_task(usual.claim(b, 7)))
                await done_or_blocked(db, claims[0])

            lease = await brief.claim(a, 7)
            saved = await brief.finish(Stalling(a, stall), 7, lease, "from A")
            if not claims:  # on a slow machine, A may give up before it writes
                await stall()
            return saved, await claims[0] is not None

    return asyncio.run(run())


def test_the_starter_saves_a_result_after_a_takeover(db):
    # A's check of the time comes first, however slow this machine is.
    starter = open_task(CLAIM).starter
    early = starter.replace("SELECT now() <", "SELECT now() - interval '1 hour' <")

    assert takeover(db, early) == (True, True)


@pytest.mark.parametrize("code", accepted(CLAIM))
def test_a_repair_lets_a_save_or_a_takeover_succeed_but_not_both(db, code):
    assert sorted(takeover(db, code)) == [False, True]
