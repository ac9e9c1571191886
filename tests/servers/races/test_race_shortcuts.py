"""Race tries an order or says that it didn't, and admits every event that it forces."""

import itertools
import time
from contextlib import suppress

import psycopg
import pytest
from racing import (
    assert_fails,
    assert_inconclusive,
    assert_passes,
    both,
    buy_with_a_lock,
    every_sale_counts,
    one,
    stock,
)

pytestmark = pytest.mark.slow

SELL = "UPDATE items SET qty = qty - 1 WHERE id = %s"
EITHER_FIRST = pytest.mark.parametrize("listed", [list, reversed])


def assert_admits(result, *words):
    assert result.ok is True, result
    assert "every order" not in result.message
    assert [word for word in words if word not in result.message] == [], result


@pytest.mark.parametrize("reads", [3, 4, 7])
def test_repeated_reads_do_not_hide_the_race_after_them(race, cache, reads):
    cache.mset({"tax": 20, "order": "open"})

    def ship():
        for _ in range(reads):
            cache.get("tax")
        return cache.get("order") == "open" and cache.set("order", "shipped")

    callers = {"Ann": ship, "Bob": lambda: cache.getset("order", "gone") == "open"}
    result = race.check(callers, lambda replies: not all(replies.values()))

    assert result.replies == {"Ann": True, "Bob": True}


def test_repeated_sql_with_other_parameters_is_no_loop(race, db, each):
    def sell_the_last(c):
        for _ in range(4):
            stock(c, 2)
        return stock(c) == 5 and c.execute(SELL, [1]).rowcount

    result = race.check(each(sell_the_last, sell_the_last), lambda _: stock(db) == 4)

    assert result.replies == {"Ann": 1, "Bob": 1}


def test_a_stale_entry_that_is_read_five_times_stays_in_the_cache(race, db, cache):
    def page():
        for _ in range(5):
            if cache.get("qty") is None:
                cache.set("qty", stock(reader), ex=600)

    def sell():
        db.execute(SELL, [1])
        cache.delete("qty")

    with psycopg.connect(race.postgres_url, autocommit=True) as reader:
        result = race.check(
            {"Ann": page, "Bob": sell}, lambda _: cache.get("qty") != "5"
        )

    assert_fails(result)
    assert "`qty` holds '5'" in result.message
    assert "became (id=1, qty=4)" in result.message


@pytest.mark.parametrize("reads", [3, 7])
def test_a_finite_loop_expires_nothing_and_loses_no_order(race, cache, reads):
    cache.set("tax", 20, ex=600)
    cache.set("session", "ann", ex=600)

    def checkout():
        return all(cache.get(key) for key in ["tax"] * reads + ["session"])

    callers = {"Ann": checkout, "Bob": lambda: cache.incr("visits")}
    result = race.check(callers, lambda replies: replies["Ann"], preemptions=1)

    assert_passes(result)
    assert "every order" in result.message


def test_a_caller_that_goes_on_without_its_lock_after_five_tries(race, cache):
    def increment():
        any(cache.set("lock", 1, nx=True) for _ in range(5))
        cache.set("n", int(cache.get("n") or 0) + 1)
        cache.delete("lock")

    result = race.check(both(increment), lambda _: cache.get("n") == "2")

    assert "`n` holds '1'" in result.message
    assert sum(step.endswith("NX → nil") for step in result.steps) == 5


@pytest.mark.parametrize("pause", [0, 0.011])
def test_a_pass_says_that_an_endless_loop_was_held_back(race, cache, pause):
    def wait():
        while not cache.get("ready"):
            time.sleep(pause)

    callers = {"Ann": wait, "Bob": lambda: cache.set("ready", 1)}

    assert_admits(race.check(callers, lambda _: True), "Ann", "`GET ready`", "held")


def test_an_endless_loop_does_not_make_a_finite_one_wait(race, cache):
    cache.set("tax", 20, ex=600)

    def handler():
        taxes = [cache.get("tax") for _ in range(5)]
        cache.set("asked", 1)
        while not cache.get("ready"):
            pass
        return all(taxes)

    callers = {"Ann": handler, "Bob": lambda: cache.set("ready", 1)}
    result = race.check(callers, lambda replies: replies["Ann"], preemptions=1)

    assert_admits(result, "`GET ready`")


def test_a_forced_expiry_takes_the_shortest_life_and_is_in_the_verdict(race, cache):
    cache.set("session", "ann", ex=9000)
    cache.set("lock", "crashed", ex=60)

    def wait():
        while cache.get("session") and not cache.set("lock", 1, nx=True):
            pass
        return cache.get("session")

    passed = race.check({"Ann": wait}, lambda replies: replies["Ann"] == "ann")
    failed = race.check({"Ann": wait}, lambda _: False)

    assert_admits(passed, "`lock` expire")
    assert "`lock` expire" in failed.message
    assert "without a race" not in failed.message


def test_either_of_two_waiters_gets_a_lock_that_expires(race, cache):
    cache.set("lock", "crashed", ex=60)

    def queue_up():
        ticket = cache.incr("tickets")
        while not cache.set("lock", 1, nx=True, ex=60):
            pass
        served = cache.incr("served")
        cache.delete("lock")
        return ticket, served

    result = race.check(
        both(queue_up), lambda replies: replies["Ann"] != (2, 1), preemptions=0
    )

    assert result.replies == {"Ann": (2, 1), "Bob": (1, 2)}


@EITHER_FIRST
def test_either_caller_may_get_the_earlier_now(race, db, each, listed):
    db.execute("CREATE TABLE events (at timestamptz); CREATE TABLE mark (LIKE events)")

    def place(c):
        c.execute("INSERT INTO events VALUES (now())")
        c.commit()

    def export(c):
        seen = one(c, "SELECT count(*) FROM events")
        c.execute("INSERT INTO mark VALUES (now())")
        c.commit()
        return seen

    def nothing_is_missed(replies):
        return replies["Bob"] or one(db, "SELECT e.at > m.at FROM events e, mark m")

    callers = dict(listed(each(place, export, autocommit=False).items()))
    result = race.check(callers, nothing_is_missed)

    assert result.replies == {"Ann": None, "Bob": 0}
    assert "without a race" not in result.message


def stamping(cache, clock):
    return lambda: cache.set("latest", now := next(clock)) and now


@EITHER_FIRST
@pytest.mark.parametrize("late", ["Ann", "Bob"])
def test_either_caller_may_read_the_clock_first_and_write_last(
    race, cache, listed, late
):
    callers = dict(listed(both(stamping(cache, itertools.count())).items()))

    def invariant(replies):
        return not int(cache.get("latest")) == replies[late] < max(replies.values())

    result = race.check(callers, invariant)
    again = race.check(callers, invariant, schedule=result.schedule)

    assert_fails(result)
    assert result.replies[late] == min(result.replies.values())
    assert result.steps[0].startswith(f"{late}: starts")
    assert (again.ok, again.orders, again.schedule) == (False, 1, result.schedule)


def test_a_caller_may_start_after_another_has_finished(race, db, each):
    def twice(c):
        return [one(c, "SELECT now()") for _ in range(2) if not c.commit()][-1]

    def once(c):
        with c.transaction():
            return one(c, "SELECT now()")

    callers = each(twice, once)
    result = race.check(callers, lambda replies: replies["Bob"] < replies["Ann"])

    assert result.replies["Ann"] < result.replies["Bob"]


def test_a_schedule_from_when_all_callers_started_first_still_fails(race, cache):
    callers = both(stamping(cache, itertools.count()))
    result = race.check(
        callers,
        lambda replies: int(cache.get("latest")) == max(replies.values()),
        schedule="Bob, Ann",
    )

    assert (result.ok, result.orders) == (False, 1)
    assert result.replies["Ann"] < result.replies["Bob"]


def test_a_failure_while_warming_up_counts_beyond_the_bound(race, cache):
    started = []

    def handler():
        started.append(1)
        return cache.incr("n"), len(started)

    result = race.check(
        both(handler), lambda r: r["Ann"] != (1, 2), setup=started.clear, preemptions=0
    )

    assert result.replies["Ann"] == (1, 2)


BATCHES = {
    "executemany": lambda c: c.cursor().executemany(SELL, [[1], [2]]),
    "one string": lambda c: c.execute(f"BEGIN; {SELL % 1}; COMMIT"),
    "after SET": lambda c: c.execute(f"SET LOCAL work_mem = 999; {SELL % 1}"),
    "DO": lambda c: c.execute(f"DO 'BEGIN {SELL % 1}; END'"),
    "CALL": lambda c: c.execute("CALL sell()"),
}


@pytest.mark.parametrize("name", BATCHES)
def test_a_batch_that_ran_as_one_step_gets_no_pass_unless_accepted(
    race, db, each, name
):
    db.execute(f"CREATE PROCEDURE sell() LANGUAGE sql AS '{SELL % 1}'")
    callers, invariant = each(BATCHES[name], BATCHES[name]), every_sale_counts(db)
    words = "batch", "CALL sell()" if name == "CALL" else "UPDATE items"

    for options in {}, {"schedule": "Ann, Bob"}:
        refused = race.check(callers, invariant, **options)
        assert_inconclusive(refused, *words, "`whole_batches=True`")
        accepted = race.check(callers, invariant, whole_batches=True, **options)
        assert_admits(accepted, *words)


STAFF = """
CREATE TABLE staff (
    id int PRIMARY KEY,
    admin bool,
    desk int UNIQUE INITIALLY DEFERRED REFERENCES items INITIALLY DEFERRED);
INSERT INTO staff VALUES (1, true), (2, true);
CREATE FUNCTION keep_an_admin() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF NOT EXISTS (SELECT FROM staff WHERE admin) THEN RAISE 'the last admin'; END IF;
    RETURN NULL;
END $$"""
GUARD = """CREATE CONSTRAINT TRIGGER guard AFTER UPDATE ON staff {}
    FOR EACH ROW EXECUTE FUNCTION keep_an_admin()"""
DEMOTE = "UPDATE staff SET admin = false WHERE id = {}"


@pytest.fixture
def check_staff(race, db, each):
    """Return a check in which two callers send these statements, with their own ids."""
    db.execute(STAFF)

    def check(*statements):
        def caller(id):
            return lambda c: [c.execute(x.format(id)).statusmessage for x in statements]

        return race.check(
            each(caller(1), caller(2)),
            lambda _: one(db, "SELECT count(*) FROM staff WHERE admin") > 0,
            allow=(psycopg.errors.RaiseException,),
        )

    return check


@pytest.mark.parametrize(
    ("timing", "statements"),
    [
        ("INITIALLY DEFERRED", [DEMOTE]),
        ("INITIALLY DEFERRED", ["BEGIN", DEMOTE, "COMMIT"]),
        ("DEFERRABLE", ["BEGIN", "SET CONSTRAINTS ALL DEFERRED", DEMOTE, "COMMIT"]),
        (
            "INITIALLY DEFERRED",
            ["BEGIN", "SET LOCAL ROLE pg_database_owner", DEMOTE, "COMMIT"],
        ),
    ],
)
def test_two_commits_can_both_pass_a_deferred_trigger(
    db, check_staff, timing, statements
):
    db.execute(GUARD.format(timing))
    db.execute("GRANT USAGE ON SCHEMA public TO PUBLIC; GRANT ALL ON staff TO PUBLIC")

    result = check_staff(*statements)

    assert_fails(result)
    assert sum("deferred triggers → no error" in step for step in result.steps) == 2


@pytest.mark.parametrize("statements", [[DEMOTE], ["BEGIN", DEMOTE, "COMMIT"]])
def test_a_deferred_trigger_that_locks_passes(db, check_staff, statements):
    locking = "BEGIN PERFORM pg_advisory_xact_lock(1);"
    function = STAFF[STAFF.index("FUNCTION") :].replace("BEGIN", locking)
    db.execute(f"CREATE OR REPLACE {function}")
    db.execute(GUARD.format("INITIALLY DEFERRED"))

    result = check_staff(*statements)

    assert_passes(result)
    assert "every order" in result.message
    assert "RaiseException" in result.message


def test_the_same_trigger_loses_the_race_if_it_is_not_deferred(db, check_staff):
    db.execute(GUARD.format(""))

    assert check_staff(DEMOTE).ok is False


def test_a_deferred_trigger_on_a_table_that_is_only_read_is_not_named(db, check_staff):
    db.execute(GUARD.format("INITIALLY DEFERRED"))

    result = check_staff("BEGIN", "SELECT * FROM staff", SELL % 1, "COMMIT")

    assert "every order" in result.message


def test_deferred_keys_are_no_shortcut(check_staff):
    result = check_staff("UPDATE staff SET desk = 1 WHERE id = {} AND id = 1")

    assert "every order" in result.message


def test_a_pass_with_nothing_to_admit(race, db, each):
    def begins_with_its_first_statement(c):
        c.execute(f"BEGIN; {SELL % 1}")
        c.execute("COMMIT")

    callers = each(buy_with_a_lock, begins_with_its_first_statement)
    message = race.check(callers, every_sale_counts(db)).message

    assert "every order" in message
    assert "batch" not in message
    assert "sent no request" not in message


def test_the_reply_to_a_batch_can_be_lost(race, db):
    def request():
        with psycopg.connect(race.postgres_url, autocommit=True) as c:
            BATCHES["DO"](c)

    result = race.check({"Ann": request}, every_sale_counts(db), faults=["lost_reply"])

    assert "became (id=1, qty=3)" in result.message


@pytest.mark.parametrize(
    ("before", "sql"),
    [
        ([], "SELECT set_config('app.user', 'ann', true), sell()"),
        (["BEGIN", "SELECT 1 / 0"], "ROLLBACK; SELECT sell()"),
        (["BEGIN", "SELECT sell()", "PREPARE TRANSACTION 'a'"], "COMMIT PREPARED 'a'"),
    ],
)
def test_a_write_that_looks_like_housekeeping_is_a_step(race, db, each, before, sql):
    db.execute(f"CREATE FUNCTION sell() RETURNS void LANGUAGE sql AS '{SELL % 1}'")

    def sell(c):
        for statement in before:
            with suppress(psycopg.DataError):
                c.execute(statement)
        c.execute(sql)

    result = race.check(each(sell), lambda _: stock(db) == 5)

    assert any(sql in step for step in result.steps), result


def test_a_pass_says_who_the_victim_of_a_deadlock_was(race, db, each):
    def selling(*items):
        def sell(c):
            with c.transaction():
                for item in items:
                    c.execute(SELL, [item])

        return sell

    result = race.check(
        each(selling(1, 2), selling(2, 1)),
        lambda _: stock(db, 1) == stock(db, 2),
        allow=psycopg.errors.DeadlockDetected,
        preemptions=1,
    )

    assert_admits(result, "DeadlockDetected", "victim")


def test_a_pass_says_that_a_lock_wait_had_to_time_out(race, db, each):
    def lock(c):
        c.execute("SET lock_timeout = '200ms'")
        c.execute("SELECT pg_advisory_lock(1)")

    db.execute("SELECT pg_advisory_lock(1)")
    result = race.check(each(lock), lambda _: True, allow=psycopg.OperationalError)

    assert_admits(result, "LockNotAvailable", "time out")
    assert "until it gave up" not in result.message
