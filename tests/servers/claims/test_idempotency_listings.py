"""Run the idempotency chapter's listings and exercise, as printed, on PostgreSQL."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager

import asyncpg
import pytest
from listings import listing
from pasting import paste
from payment_provider import HOUR, Cards, Stripe, StripeError
from questions import right_option
from sql_sessions import address_of, counts, create, rows

from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.servers.waiting import wait_until
from locks_and_quorums.topics.idempotency_and_queues import design, exercise

pytestmark = pytest.mark.slow

ANN, BOB = 1, 2


def defined(source, name):
    names = {"__name__": "reader", **exercise.TASK.gives}
    exec(source, names)
    return names[name]


@pytest.fixture
def post(server, db):
    """Return a function that sends one request, on a connection of its own."""
    paste(db, listing("idempotency-table"))
    info = db.info
    address = {"host": info.host, "port": info.port, "user": info.user}

    @asynccontextmanager
    async def connect():
        connection = await asyncpg.connect(
            **address, password=info.password, database=info.dbname
        )
        try:
            yield connection
        finally:
            await connection.close()

    async def send(*arguments, handler=None):
        create_order = handler or defined(listing("idempotent-handler"), "create_order")
        async with connect() as connection:
            return await create_order(connection, *arguments)

    return lambda *arguments, **options: asyncio.run(send(*arguments, **options))


def test_a_retry_gets_the_first_response_and_a_new_key_orders_again(db, post):
    responses = [post(ANN, key, "lamp") for key in ("k1", "k1", "k2")]

    assert responses == [(201, "order 1"), (201, "order 1"), (201, "order 2")]
    assert len(rows(db, "orders")) == 2


def test_a_key_belongs_to_one_user_and_one_request(db, post):
    first = post(ANN, "k1", "lamp")

    assert post(ANN, "k1", "desk")[0] == 422
    assert post(BOB, "k1", "lamp") == (201, "order 2")
    assert post(ANN, "k1", "lamp") == first
    later = tuple(user for _, user, _ in rows(db, "orders")[1:])
    options = {(): "neither", (BOB,): "bob", (ANN, BOB): "both"}
    assert options[later] == right_option("P28f")


@pytest.mark.parametrize(
    ("item", "killed", "status"),
    [("lamp", False, 201), ("desk", False, 422), ("lamp", True, 201)],
    ids=["a retry", "other parameters", "the original dies"],
)
def test_an_overlapping_request_waits_for_the_original(
    server, db, post, item, killed, status
):
    def blocked_by(pid):
        query = "SELECT pid FROM pg_stat_activity WHERE %s = ANY(pg_blocking_pids(pid))"
        wait_until(lambda: db.execute(query, [pid]).fetchone(), "a request to wait")
        return db.execute(query, [pid]).fetchone()[0]

    with ThreadPoolExecutor(2) as threads, server.connect() as gate:
        # The original stops here, after it has claimed the key.
        gate.execute("LOCK orders")
        original = threads.submit(post, ANN, "k1", "lamp")
        pid = blocked_by(gate.info.backend_pid)
        retry = threads.submit(post, ANN, "k1", item)
        blocked_by(pid)
        if killed:
            db.execute("SELECT pg_terminate_backend(%s, 5000)", [pid])
        gate.commit()

    ((order, _, ordered),) = rows(db, "orders")
    assert (ordered, retry.result()[0]) == ("lamp", status)
    assert (original.exception() is not None) == killed
    assert killed or original.result() == (201, f"order {order}")
    assert status == 422 or retry.result() == (201, f"order {order}")


def test_a_charge_inside_the_transaction_is_repeated_after_a_crash(db, post):
    charges = []

    async def charge(connection):
        charges.append(ANN)
        if len(charges) == 1:
            connection.terminate()

    insert, names = "order = await db", {"charge": charge}
    source = listing("idempotent-handler")
    exec(source.replace(insert, f"await charge(db); {insert}"), names)

    with pytest.raises(asyncpg.InterfaceError):
        post(ANN, "k1", "lamp", handler=names["create_order"])
    post(ANN, "k1", "lamp", handler=names["create_order"])

    options = {(1, 1): "once", (1, 2): "twice", (0, 1): "stuck"}
    assert options[len(rows(db, "orders")), len(charges)] == right_option("P20a")


def test_a_deleted_key_no_longer_stops_a_retry(db, post):
    post(ANN, "k1", "lamp")
    db.execute("DELETE FROM requests")

    assert post(ANN, "k1", "lamp") == (201, "order 2")


async def time_out():
    raise TimeoutError


def in_transaction(handler):
    """Wrap a handler as a framework does that opens a transaction for each request."""

    async def wrapped(connection, *arguments):
        async with connection.transaction():
            return await handler(connection, *arguments)

    return wrapped


def test_an_order_rolls_back_with_its_key_in_an_enclosing_transaction(db, post):
    create_order = defined(listing("idempotent-handler"), "create_order")

    async def fails_afterward(*arguments):
        await create_order(*arguments)
        await time_out()

    with pytest.raises(TimeoutError):
        post(ANN, "k1", "lamp", handler=in_transaction(fails_afterward))
    wrapped = in_transaction(create_order)
    first, retry = (post(ANN, "k1", "lamp", handler=wrapped) for _ in range(2))

    ((order, _, _),) = rows(db, "orders")
    assert first == retry == (201, f"order {order}")


@pytest.fixture
def pay(db, post):
    paste(db, listing("payment-columns"))
    source = listing("idempotent-handler") + listing("payment-handler")
    printed = defined(source, "pay_and_order")

    async def send(handler, *arguments):
        async with asyncpg.create_pool(**address_of(db), min_size=1) as pool:
            return await handler(pool, *arguments)

    def pay(
        stripe, user=ANN, key="k1", item="lamp", price=2000, card="visa", wrap=None
    ):
        handler = wrap(printed) if wrap else printed
        return asyncio.run(send(handler, Cards(stripe), user, key, item, price, card))

    return pay


def test_a_charge_holds_no_connection_and_follows_its_keys_commit(db, pay):
    stripe, seen = Stripe(), []

    def watch(handler):
        async def watched(pool, *arguments):
            async def look():
                borrowed = pool.get_size() - pool.get_idle_size()
                seen.append((borrowed, len(rows(db, "requests"))))

            stripe.while_running.append(look)
            return await handler(pool, *arguments)

        return watched

    assert pay(stripe, wrap=watch) == (201, "order 1")
    assert seen == [(0, 1)]


def test_a_rerun_charges_the_saved_card_after_ann_changes_her_default(pay):
    stripe = Stripe()
    stripe.before_answering.append(time_out)
    with pytest.raises(TimeoutError):
        pay(stripe)
    with pytest.raises(StripeError, match="400"):
        asyncio.run(stripe.create(ANN, 2000, "amex", *stripe.keys))

    assert pay(stripe, card="amex") == (201, "order 1")
    assert [each["payment_method"] for each in stripe.intents.values()] == ["visa"]


@pytest.fixture
def abandoned(pay):
    """A provider with a payment that has waited an hour for Ann to confirm it."""
    stripe = Stripe("requires_action")
    assert pay(stripe) == (202, "payment pending")
    stripe.now += HOUR
    return stripe


def test_an_abandoned_payment_is_canceled_before_it_is_declined(pay, abandoned):
    assert pay(abandoned) == (402, "card declined")

    abandoned.decide("succeeded")
    assert abandoned.intents["pi_1"]["status"] == "canceled"


def test_a_cancellation_whose_answer_is_lost_ends_in_a_decline(pay, abandoned):
    abandoned.before_answering.append(time_out)
    with pytest.raises(TimeoutError):
        pay(abandoned)

    assert pay(abandoned) == (402, "card declined")


def test_a_payment_that_beats_its_cancellation_gets_its_order(pay, abandoned):
    async def ann_confirms():
        abandoned.decide("succeeded")

    abandoned.while_running.append(ann_confirms)
    with pytest.raises(StripeError, match="400"):
        pay(abandoned)

    assert pay(abandoned) == (201, "order 1")


class WithoutAutocommit:
    """Behaves as psycopg does by default: a statement opens a transaction."""

    def __init__(self, connection):
        self.connection = connection
        self.transaction = connection.transaction
        self.is_in_transaction = connection.is_in_transaction

    def __getattr__(self, name):
        async def send(*arguments):
            if not self.is_in_transaction():
                await self.transaction().start()
            return await getattr(self.connection, name)(*arguments)

        return send


class PoolWithoutAutocommit:
    def __init__(self, pool):
        self.pool = pool

    @asynccontextmanager
    async def acquire(self):
        async with self.pool.acquire() as connection:
            yield WithoutAutocommit(connection)


def test_every_step_commits_without_autocommit(db, pay):
    def wrap(handler):
        return lambda pool, *more: handler(PoolWithoutAutocommit(pool), *more)

    stripe = Stripe("processing")
    stripe.before_answering.append(time_out)
    with pytest.raises(TimeoutError):
        pay(stripe, wrap=wrap)
    assert len(rows(db, "requests")) == 1
    assert pay(stripe, wrap=wrap) == (202, "payment pending")
    stripe.decide("succeeded")

    assert pay(stripe, wrap=wrap) == (201, "order 1")
    assert (len(stripe.payments), len(rows(db, "orders"))) == (1, 1)


def test_a_failover_that_loses_the_keys_row_does_not_charge_again(db, pay):
    stripe = Stripe()
    stripe.before_answering.append(time_out)
    with pytest.raises(TimeoutError):
        pay(stripe)
    db.execute("DELETE FROM requests")

    assert pay(stripe) == (201, "order 1")
    assert stripe.payments == [(ANN, 2000)]


def test_a_payment_key_belongs_to_one_user_and_one_request(db, pay):
    stripe = Stripe()

    assert pay(stripe) == pay(stripe) == (201, "order 1")
    assert pay(stripe, item="desk")[0] == 422
    assert pay(stripe, user=BOB) == (201, "order 2")
    assert stripe.payments == [(ANN, 2000), (BOB, 2000)]


def test_a_decline_is_replayed_until_ann_uses_a_new_key(db, pay):
    stripe = Stripe(402)
    first = pay(stripe)
    stripe.outcome = "succeeded"
    stripe.keys.clear()

    assert first == pay(stripe) == (402, "card declined")
    assert rows(db, "orders") == []
    assert pay(stripe, key="k2") == (201, "order 1")


@pytest.mark.parametrize("key_expires", [False, True])
@pytest.mark.parametrize("waiting", ["processing", "requires_action"])
@pytest.mark.parametrize(
    ("outcome", "status", "orders"),
    [("succeeded", 201, 1), ("requires_payment_method", 402, 0)],
)
def test_a_pending_payment_waits_for_the_bank(
    db, pay, outcome, status, orders, waiting, key_expires
):
    stripe = Stripe(waiting)
    assert pay(stripe) == pay(stripe) == (202, "payment pending")
    assert rows(db, "orders") == []
    stripe.decide(outcome)
    if key_expires:
        stripe.keys.clear()

    assert [pay(stripe)[0], pay(stripe)[0]] == [status, status]
    assert (len(stripe.payments), len(rows(db, "orders"))) == (1, orders)


def test_the_providers_409_during_the_first_call_is_no_decline(db, pay):
    stripe, retries = Stripe(), []

    async def retry():
        with ThreadPoolExecutor(1) as thread:
            retries.append(thread.submit(pay, stripe))

    stripe.while_running.append(retry)

    assert pay(stripe) == pay(stripe) == (201, "order 1")
    assert retries[0].exception().http_status == 409
    assert len(stripe.payments) == 1


def test_a_saved_500_is_settled_by_a_lookup(db, pay):
    stripe = Stripe(500)
    for _ in range(2):
        with pytest.raises(StripeError, match="500"):
            pay(stripe)
    db.execute("UPDATE requests SET charge_id = %s", list(stripe.intents))

    assert pay(stripe) == (201, "order 1")
    assert len(stripe.payments) == 1


@pytest.mark.parametrize(("hours", "status"), [(22, 201), (25, 202)])
def test_a_lost_answer_is_resumed_only_while_the_provider_has_the_key(
    db, pay, hours, status
):
    stripe = Stripe()
    stripe.before_answering.append(time_out)
    with pytest.raises(TimeoutError):
        pay(stripe)
    age = "UPDATE requests SET created_at = now() - make_interval(hours => %s)"
    db.execute(age, [hours])
    if hours > 24:
        stripe.keys.clear()

    assert pay(stripe, item="desk")[0] == 422
    assert pay(stripe, price=2500)[0] == status
    assert stripe.payments == [(ANN, 2000)]


def test_two_attempts_that_both_reach_step_3_place_one_order(server, db, pay):
    stripe = Stripe()
    waiting = """SELECT count(*) FROM pg_stat_activity
        WHERE cardinality(pg_blocking_pids(pid)) > 0"""

    with ThreadPoolExecutor(2) as threads, server.connect() as gate:
        gate.execute("LOCK orders")
        # The retry starts and waits for the order's table during the first charge.
        retries = []

        async def start_retry():
            retries.append(threads.submit(pay, stripe))
            wait_until(lambda: server.ask(waiting) == 1, "the retry to wait")

        stripe.before_answering.append(start_retry)
        original = threads.submit(pay, stripe)
        wait_until(lambda: db.execute(waiting).fetchone() == (2,), "both to wait")
        gate.commit()

    assert original.result() == retries[0].result() == (201, "order 1")
    assert (len(stripe.payments), len(rows(db, "orders"))) == (1, 1)


async def execute(connection, sql, *arguments):
    await connection.execute(sql, *arguments)


@pytest.fixture(
    params=[listing("inbox"), listing("inbox-waits")], ids=["usual", "waits"]
)
def inbox(request):
    return request.param


def test_two_consumers_add_the_points_once(db, race, post, inbox):
    paste(db, listing("inbox-table"))
    db.execute("INSERT INTO loyalty VALUES (%s, 0)", [BOB])  # Ann has no row yet
    # The race's sessions use psycopg, which names its parameters.
    sql = inbox.replace("$", ":p")

    assert counts(race(sql, sql, p1="e0", p2=10, p3=ANN)) == [1, 0]
    for _ in range(2):
        post(inbox, "e1", 5, ANN, handler=execute)
    assert rows(db, "loyalty") == [(ANN, 15), (BOB, 0)]


def test_the_points_roll_back_with_their_event_in_an_enclosing_transaction(
    db, post, inbox
):
    paste(db, listing("inbox-table"))

    async def fails_afterward(*arguments):
        await execute(*arguments)
        await time_out()

    with pytest.raises(TimeoutError):
        post(inbox, "e1", 5, ANN, handler=in_transaction(fails_afterward))
    for _ in range(2):
        post(inbox, "e1", 5, ANN, handler=in_transaction(execute))

    assert rows(db, "loyalty") == [(ANN, 5)]


@pytest.mark.parametrize("before", [[], [(ANN, "Rome", 0)]], ids=["first", "moved"])
def test_a_late_event_does_not_restore_the_old_address(db, post, before):
    create(db, "addresses", "id int PRIMARY KEY, city text, version int", *before)
    for city, version in [("Oslo", 1), ("Lima", 2), ("Oslo", 1)]:
        post(listing("newer-version"), ANN, city, version, handler=execute)

    assert rows(db, "addresses") == [(ANN, "Lima", 2)]


@pytest.mark.parametrize(("as_printed", "city"), [(True, "Oslo"), (False, "Rome")])
def test_a_version_column_that_is_added_later_needs_its_default(
    db, post, as_printed, city
):
    create(db, "addresses", "id int PRIMARY KEY, city text", (ANN, "Rome"))
    column = listing("address-version") if as_printed else "int"
    db.execute(f"ALTER TABLE addresses ADD version {column}")

    post(listing("newer-version"), ANN, "Oslo", 1, handler=execute)

    assert db.execute("SELECT city FROM addresses").fetchall() == [(city,)]


@pytest.mark.parametrize(("second", "points"), [("inbox", 5), ("own_inbox", 10)])
def test_a_group_that_shares_an_inbox_skips_the_others_events(db, post, second, points):
    paste(db, listing("inbox-table"))
    db.execute("CREATE TABLE own_inbox (LIKE inbox INCLUDING ALL)")

    for table in ("inbox", second):
        post(listing("inbox").replace("inbox", table), "e1", 5, ANN, handler=execute)

    assert rows(db, "loyalty") == [(ANN, points)]


def test_the_exercises_solution_under_sampled_schedules(real):
    for scenario in design.scenarios(defined(exercise.SOLUTION, "buy")):
        assert len(real.sample(scenario, runs=2)) == 2


@pytest.mark.parametrize(
    "title",
    ["the starter", "finish without locking the purchase", "compare only the amount"],
)
def test_a_wrong_solution_fails_on_postgres_too(real, title):
    (code,) = [case.code for case in cases_of(exercise.NAME) if case.title == title]
    results = (each.check() for each in design.scenarios(defined(code, "buy")))
    failure = next(result for result in results if not result)

    world = real.replay(failure)

    assert world.replies == failure.world.replies
