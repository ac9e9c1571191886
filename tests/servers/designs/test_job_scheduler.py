"""The job scheduler's listings and accepted solutions, on PostgreSQL.

The fixture `real` can't replay the database's clock. Here, time passes by moving every
run's `available_at` back.
"""

import asyncio
from datetime import UTC, datetime, timedelta

import psycopg
import pytest
from listings import listing
from pasting import paste
from sql_sessions import as_in_javascript, counts, workers

from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.servers.waiting import wait_until
from locks_and_quorums.topics.design_job_scheduler import database, exercise

pytestmark = pytest.mark.slow

MIDNIGHT, DAY = datetime(2025, 1, 1, tzinfo=UTC), timedelta(days=1)
NIGHTLY = "0 0 * * *"
ACCEPTED = {case.title: case.code for case in cases_of(exercise.NAME) if case.passes}


@pytest.fixture(autouse=True)
def tables(db):
    paste(db, listing("scheduler-schema"))


@pytest.fixture(params=ACCEPTED)
def handlers(request):
    exec(ACCEPTED[request.param], code := {})

    async def claim(connection):
        claimed = await code["claim"](connection)
        return claimed and tuple(claimed)

    return claim, code["finish"]


def add_runs(db, count, due_in=0):
    db.execute(
        """INSERT INTO runs (job_id, scheduled_at, available_at)
        SELECT job, now(), now() + %s FROM generate_series(1, %s) AS job""",
        [timedelta(seconds=due_in), count],
    )


def wait(db, seconds):
    elapsed = timedelta(seconds=seconds)
    db.execute("UPDATE runs SET available_at = available_at - %s", [elapsed])


def runs(db, columns="status, attempts, result"):
    return db.execute(f"SELECT {columns} FROM runs ORDER BY id").fetchall()


def add_job(db, next_at):
    db.execute("INSERT INTO jobs VALUES (41, 'bill', %s, %s)", [NIGHTLY, next_at])


def schedule(session, due, following):
    sql = listing("scheduler-create-run")
    return paste(session, sql, job=41, due=due, following=following).rowcount


def next_at(db):
    return db.execute("SELECT next_at FROM jobs").fetchone()[0]


def test_the_exercise_prints_the_table_that_it_grades_with():
    assert listing("scheduler-exercise-schema").strip() == database.RUNS.strip()


def test_two_schedulers_create_one_run(db, race):
    add_job(db, MIDNIGHT)
    sql = listing("scheduler-create-run")

    cursors = race(sql, sql, job=41, due=MIDNIGHT, following=MIDNIGHT + DAY)

    assert counts(cursors) == [1, 0]
    assert runs(db, "job_id, scheduled_at") == [(41, MIDNIGHT)]


def test_missed_runs_are_created_and_a_slow_scheduler_changes_nothing(db):
    add_job(db, MIDNIGHT)
    days = [MIDNIGHT + number * DAY for number in range(3)]

    assert [schedule(db, day, day + DAY) for day in [*days, MIDNIGHT]] == [1, 1, 1, 0]
    assert runs(db, "scheduled_at") == [(day,) for day in days]
    assert next_at(db) == MIDNIGHT + 3 * DAY


def test_a_schedule_that_is_set_back_repeats_no_run(db):
    add_job(db, MIDNIGHT)
    schedule(db, MIDNIGHT, MIDNIGHT + DAY)
    db.execute("UPDATE jobs SET next_at = %s", [MIDNIGHT])

    assert schedule(db, MIDNIGHT, None) == 0
    assert (len(runs(db)), next_at(db)) == (1, None)


def test_a_scheduler_whose_driver_drops_microseconds_creates_the_run(db):
    add_job(db, MIDNIGHT + timedelta(microseconds=123_456))

    assert schedule(db, as_in_javascript(next_at(db)), None) == 1


def test_a_scheduler_with_a_fast_clock_creates_no_run_early(db):
    tomorrow = datetime.now(UTC).replace(microsecond=0) + DAY
    add_job(db, tomorrow)

    assert schedule(db, tomorrow, tomorrow + DAY) == 0
    assert next_at(db) == tomorrow


def save_job(db, cron, next_time):
    sql = listing("scheduler-save-job")
    return paste(db, sql, job=41, spec="new", schedule=cron, next=next_time)


def take_due(session):
    return paste(session, listing("scheduler-take-due")).fetchall()


@pytest.mark.parametrize("cron", [NIGHTLY, "0 6 * * *"])
def test_saving_a_job_again_keeps_the_run_that_is_due(server, db, cron):
    tomorrow = datetime.now(UTC).replace(microsecond=0) + DAY
    save_job(db, NIGHTLY, MIDNIGHT)

    save_job(db, cron, tomorrow)

    with server.connect() as scheduler:
        assert take_due(scheduler) == [(41, cron, MIDNIGHT)]
        schedule(scheduler, MIDNIGHT, tomorrow)
    assert (runs(db, "scheduled_at"), next_at(db)) == ([(MIDNIGHT,)], tomorrow)


def test_only_a_new_schedule_moves_a_time_that_is_still_ahead(db):
    soon = datetime.now(UTC).replace(microsecond=0) + DAY
    add_job(db, soon)

    # It still writes the row, which makes a retry wait for a standby.
    assert save_job(db, NIGHTLY, soon + DAY).rowcount == 1
    assert db.execute("SELECT spec, next_at FROM jobs").fetchall() == [("new", soon)]
    save_job(db, "0 6 * * *", soon + DAY)
    assert next_at(db) == soon + DAY


def test_saving_a_one_time_job_again_does_not_repeat_it(db):
    save_job(db, str(MIDNIGHT), MIDNIGHT)
    schedule(db, MIDNIGHT, None)

    save_job(db, str(MIDNIGHT), MIDNIGHT)

    assert (len(runs(db)), next_at(db)) == (1, None)


@pytest.mark.parametrize("put_is_first", [True, False])
def test_a_put_that_races_a_scheduler_leaves_one_run(db, race, put_is_first):
    add_job(db, MIDNIGHT)
    put, create = listing("scheduler-save-job"), listing("scheduler-create-run")
    tomorrow = datetime.now(UTC).replace(microsecond=0) + DAY
    times = {"due": MIDNIGHT, "following": tomorrow, "next": tomorrow}
    order = (put, create) if put_is_first else (create, put)

    race(*order, job=41, spec="new", schedule=NIGHTLY, **times)

    assert (runs(db, "scheduled_at"), next_at(db)) == ([(MIDNIGHT,)], tomorrow)


def test_schedulers_take_different_batches(server, db):
    many = "INSERT INTO jobs SELECT generate_series(1, 150), 'bill', %s, %s"
    db.execute(many, [NIGHTLY, MIDNIGHT])

    with server.connect() as ann, server.connect() as bob:
        bob.execute("SET lock_timeout = '1s'")
        batches = take_due(ann), take_due(bob)

    assert [len(batch) for batch in batches] == [100, 50]
    assert len({job for batch in batches for job in batch}) == 150


@pytest.mark.weekly
def test_a_frozen_scheduler_loses_its_batch(server, db):
    add_job(db, MIDNIGHT)

    def anything_due():
        with server.connect() as other:
            return take_due(other)

    with server.connect(autocommit=True) as frozen:
        take_due(frozen)
        schedule(frozen, MIDNIGHT, MIDNIGHT + DAY)
        assert anything_due() == []
        wait_until(anything_due, "the batch to be released", 30)
        with pytest.raises(psycopg.Error):
            frozen.execute("COMMIT")

    assert (runs(db), next_at(db)) == ([], MIDNIGHT)


def test_a_crash_forgets_an_attempt_that_was_counted_under_a_held_lock(server, db):
    add_runs(db, 1)
    take = "SELECT attempts FROM runs FOR UPDATE SKIP LOCKED"
    worker = server.connect()
    worker.execute(take)
    worker.execute("UPDATE runs SET attempts = attempts + 1")
    assert db.execute(take).fetchall() == []  # for as long as it's frozen

    worker.close()

    wait_until(lambda: db.execute(take).fetchall(), "the lock to be released")
    assert runs(db) == [("pending", 0, None)]


def test_concurrent_workers_finish_every_run_once(db, handlers):
    claim, finish = handlers
    add_runs(db, 20)

    async def work(connection):
        finished = []
        while claimed := await claim(connection):
            assert await finish(connection, *claimed, "sent")
            finished.append(claimed)
        return finished

    async def scenario():
        async with workers(db, 4) as connections:
            return await asyncio.gather(*map(work, connections))

    claims = sorted(each for worker in asyncio.run(scenario()) for each in worker)

    assert claims == [(run, 1) for run in range(1, 21)]
    assert runs(db) == [("done", 1, "sent")] * 20


def test_a_paused_worker_loses_its_run(db, handlers):
    claim, finish = handlers
    add_runs(db, 1, due_in=3600)

    async def scenario():
        async with workers(db, 2) as (ann, bob):
            assert await claim(ann) is None
            wait(db, 7200)
            assert await claim(ann) == (1, 1)
            assert await claim(bob) is None
            wait(db, 31)
            assert await claim(bob) == (1, 2)
            assert await finish(ann, 1, 1, "Ann's") is False
            assert await finish(bob, 1, 2, "Bob's") is True
            wait(db, 31)
            assert await finish(bob, 1, 2, "Bob's") is True
            assert await finish(ann, 1, 1, "Ann's") is False
            assert await claim(ann) is None

    asyncio.run(scenario())

    assert runs(db) == [("done", 2, "Bob's")]


@pytest.mark.parametrize(
    ("fence", "is_saved"), [("AND attempts = 1", True), ("", False)]
)
def test_a_paused_workers_fail_has_to_be_fenced_too(db, fence, is_saved):
    exec(exercise.SOLUTION, code := {})
    claim, finish = code["claim"], code["finish"]
    fail = f"UPDATE runs SET available_at = now() + '1 s' WHERE id = 1 {fence}"
    add_runs(db, 1)

    async def scenario():
        async with workers(db, 2) as (ann, bob):
            assert await claim(ann) == (1, 1)
            wait(db, 31)
            assert await claim(bob) == (1, 2)
            await ann.execute(fail)
            wait(db, 2)
            await claim(ann)
            return await finish(bob, 1, 2, "Bob's")

    assert asyncio.run(scenario()) == is_saved


def test_a_poison_run_dies_after_three_attempts(db, handlers):
    claim, finish = handlers
    add_runs(db, 1)

    async def scenario():
        async with workers(db, 1) as (ann,):
            for expected in (1, 1), (1, 2), (1, 3), None:
                assert await claim(ann) == expected
                wait(db, 31)
            assert await finish(ann, 1, 3, "late") is False

    asyncio.run(scenario())

    assert runs(db) == [("dead", 3, None)]


def test_the_published_claim_skips_a_locked_run_and_a_poison_one(server, db):
    exec(exercise.SOLUTION, code := {})
    add_runs(db, 3)
    db.execute("UPDATE runs SET available_at = now() - (9 - id) * interval '1 s'")
    db.execute("UPDATE runs SET attempts = 3 WHERE id = 2")

    async def scenario():
        async with workers(db, 1) as (bob,):
            return await code["claim"](bob)

    with server.connect() as ann:
        ann.execute("SELECT FROM runs WHERE id = 1 FOR UPDATE")
        assert asyncio.run(scenario()) == (3, 1)

    assert runs(db, "status") == [("pending",), ("dead",), ("pending",)]


def test_a_plain_sweep_for_dead_runs_waits_as_the_grader_says(db, race):
    add_runs(db, 1)
    db.execute("UPDATE runs SET attempts = 3")
    sweep = "UPDATE runs SET status = 'dead' WHERE status = 'pending' AND attempts >= 3"

    assert counts(race(sweep, sweep)) == [1, 0]  # `race` requires the second to wait
