"""Causes inside the application: its pool, its jobs and its event handlers.

Each closing check must fail while its cause remains, and pass once that is fixed.
"""

import asyncio
import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from itertools import cycle, islice
from threading import Barrier, Event
from typing import Annotated

import pytest
import sqlalchemy
from fastapi import Depends, FastAPI
from fastapi.testclient import TestClient
from on_call import act, diagnose, finds, rows, run
from runbook import application_code, checks, confirm, inline, messages
from sqlalchemy.orm import Session, scoped_session, sessionmaker

from locks_and_quorums.servers import wait_until
from locks_and_quorums.servers.incidents import console
from locks_and_quorums.servers.pgbouncer import POOL_SIZE

pytestmark = pytest.mark.weekly

POOL, QUEUE = "pooler-exhausted", "stalled-queue"
EXPORTS = {"queue": "'default'", "culprits": "kind = 'export'"}
READ = sqlalchemy.text("SELECT 'mug'")
PoolTimeout = sqlalchemy.exc.TimeoutError


def quotes(name, error):
    """Return whether one of an entry's messages is in an error."""
    patterns = (".*".join(map(re.escape, it.split("…"))) for it in messages(name))
    return any(re.search(it, f"{type(error).__name__}: {error}") for it in patterns)


@contextmanager
def application_pool(shop, size, timeout=0.05, **address):
    engine = sqlalchemy.create_engine(
        "postgresql+psycopg://",
        creator=lambda: shop.db1.connect(user="app", **address),
        pool_size=size,
        max_overflow=0,
        pool_timeout=timeout,
    )
    try:
        yield engine
    finally:
        engine.dispose()


def sessions_of_the_application(shop):
    output = console.sql(shop, checks(POOL)[0][1], user=shop.operator)
    return {row["state"]: row for row in rows(output) if row["usename"] == "app"}


def needs_two_connections(pool, meanwhile=lambda: None):
    with pool.begin() as connection:
        connection.execute(READ)
        meanwhile()
        with pool.begin() as second:
            return second.scalar(READ)


def test_requests_that_each_need_a_second_connection_exhaust_the_pool(shop):
    shop.grant_what_it_needs(POOL)
    with application_pool(shop, 5) as pool, ExitStack() as burst:
        assert needs_two_connections(pool) == "mug"
        assert set(sessions_of_the_application(shop)) == {"idle"}

        held = [burst.enter_context(pool.connect()) for _ in range(5)]
        for connection in held:
            connection.execute(READ)
        with pytest.raises(PoolTimeout) as raised:
            pool.connect()
        stalled = sessions_of_the_application(shop)["idle in transaction"]
        assert quotes(POOL, raised.value)
        assert (stalled["count"], stalled["last_query"]) == ("5", READ.text)
        assert not finds(shop, "retry-storm")

        # Ending the sessions on the server gives the application's pool nothing back.
        values = {"database": f"'{stalled['datname']}'", "role": "'app'", "idle": "'0'"}
        assert act(shop, POOL, **values) == "5"
        with pytest.raises(PoolTimeout):
            pool.connect()
        for connection in held:
            connection.invalidate()


def test_fewer_requests_than_connections_all_finish(shop):
    all_hold_one = Barrier(4, timeout=30)
    with application_pool(shop, 5, timeout=30) as pool, ThreadPoolExecutor(4) as web:
        requests = [
            web.submit(needs_two_connections, pool, all_hold_one.wait) for _ in range(4)
        ]

        assert [request.result() for request in requests] == ["mug"] * 4


def test_the_limit_on_requests_counts_every_process_behind_a_pooler(shop, pooler):
    def errors(admitted):
        """Split the requests between two processes, whose own pools have room."""
        all_hold_one = Barrier(admitted, timeout=30)
        with (
            application_pool(shop, 10, port=pooler.port) as one,
            application_pool(shop, 10, port=pooler.port) as other,
            ThreadPoolExecutor(admitted) as web,
        ):
            requests = [
                web.submit(needs_two_connections, pool, all_hold_one.wait)
                for pool in islice(cycle([one, other]), admitted)
            ]
        return [str(each.exception()) for each in requests if each.exception()]

    pooler.command("SET query_wait_timeout = 30")
    assert errors(admitted=POOL_SIZE - 1) == []
    pooler.command("SET query_wait_timeout = 3")
    timeouts = errors(admitted=POOL_SIZE)
    assert timeouts
    assert all("query_wait_timeout" in error for error in timeouts)


def test_a_connection_that_is_borrowed_outside_a_transaction_looks_free(shop):
    shop.grant_what_it_needs(POOL)
    with application_pool(shop, 1) as pool, pool.connect() as borrowed:
        borrowed.execute(READ)
        borrowed.commit()

        assert set(sessions_of_the_application(shop)) == {"idle"}
        with pytest.raises(PoolTimeout):
            pool.connect()


def test_only_a_burst_shows_requests_that_hold_a_connection_and_wait_for_a_thread(shop):
    app = FastAPI()

    async def together():
        await app.state.arrivals.wait()

    def session():
        with Session(pool) as opened:
            yield opened

    def user(db: Annotated[Session, Depends(session)]):
        return db.scalar(READ)

    @app.get("/", dependencies=[Depends(together), Depends(user)])
    def items(db: Annotated[Session, Depends(session)]):
        return db.scalar(READ)

    def failures(requests, at_once):
        app.state.arrivals = asyncio.Barrier(at_once)
        with ThreadPoolExecutor(at_once) as users:
            responses = users.map(client.get, ["/"] * requests)
            return sum(each.status_code != 200 for each in responses)

    with (
        application_pool(shop, 5, timeout=1) as pool,
        TestClient(app, raise_server_exceptions=False) as client,
    ):
        assert failures(2, at_once=1) == failures(100, at_once=4) == 0
        assert failures(100, at_once=100) > 0


def test_a_thread_reuses_what_it_leaked_so_only_the_pools_count_shows_it(shop):
    with application_pool(shop, 1) as pool:
        session = scoped_session(sessionmaker(pool))

        assert [session.scalar(READ) for _ in range(2)] == ["mug"] * 2
        assert pool.pool.checkedout() == 1
        session.remove()
        assert pool.pool.checkedout() == 0


def test_a_missing_row_gives_the_error_that_its_entry_quotes(shop):
    with (
        application_pool(shop, 1) as pool,
        pool.connect() as connection,
        pytest.raises(sqlalchemy.exc.NoResultFound) as raised,
    ):
        connection.execute(sqlalchemy.text("SELECT 1 WHERE false")).one()

    assert quotes("replica-lag", raised.value)


def place_an_order(shop, order, enqueue_early):
    with shop.session("web-1").transaction():
        shop.session("web-1").execute("INSERT INTO orders VALUES (%s, 1)", [order])
        if enqueue_early:
            shop.redis.rpush("receipts", order)
    if not enqueue_early:
        shop.redis.rpush("receipts", order)


def first_attempt_finds_its_order(shop, order, enqueue_early):
    """Run a request, and a worker that reads from the primary."""
    with ThreadPoolExecutor(1) as web:
        request = web.submit(place_an_order, shop, order, enqueue_early)
        job = wait_until(lambda: shop.redis.lpop("receipts"), "the job", deadline=30)
        found = shop.db1.ask("SELECT count(*) FROM orders WHERE id = %s", int(job))
        request.result()
    return bool(found)


def test_only_the_slow_commit_catches_a_job_that_starts_before_its_row_commits(shop):
    name = "replica-lag"
    shop.grant_what_it_needs(name)
    ((_, slow_commit),) = application_code(name)
    run(shop, slow_commit, shop.application, staging_table="orders")

    assert not first_attempt_finds_its_order(shop, 3, enqueue_early=True)
    shop.catch_up()
    assert not finds(shop, name)
    assert act(shop, name) == "f|t"  # which is why the page says that it's no proof

    assert first_attempt_finds_its_order(shop, 4, enqueue_early=False)
    run(shop, inline(name, "DROP FUNCTION"), shop.application)
    assert not shop.db1.ask("SELECT count(*) FROM pg_trigger WHERE NOT tgisinternal")


@pytest.mark.parametrize("deletes_early", [True, False])
def test_a_read_during_a_slow_commit_catches_a_delete_before_it(shop, deletes_early):
    ((_, slow_commit),) = application_code("replica-lag")
    run(shop, slow_commit, shop.application, staging_table="products")
    delayed = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"

    def change_the_price():
        with shop.session("web-1").transaction():
            shop.session("web-1").execute("UPDATE products SET price = 35 WHERE id = 1")
            if deletes_early:
                shop.redis.delete("price:1")
        if not deletes_early:
            shop.redis.delete("price:1")

    with ThreadPoolExecutor(1) as web:
        write = web.submit(change_the_price)
        wait_until(lambda: write.done() or shop.db1.ask(delayed), "the commit")
        price = shop.db1.ask("SELECT price FROM products WHERE id = 1")
        shop.redis.set("price:1", price)
        write.result()
    run(shop, inline("replica-lag", "DROP FUNCTION"), shop.application)

    assert price != 35  # the read came before the commit
    assert finds(shop, "stale-cache") == deletes_early


def test_the_slow_commit_also_delays_a_deleted_row(shop):
    ((_, slow_commit),) = application_code("replica-lag")
    run(shop, slow_commit, shop.application, staging_table="orders")
    session = shop.session("web-1")

    shop.send(session, "DELETE FROM orders WHERE id = 1")

    shop.wait_for_event(session, "PgSleep")
    assert shop.db1.ask("SELECT count(*) FROM orders WHERE id = 1") == 1
    session.cancel()  # the rest of the delay would show nothing more
    run(shop, inline("replica-lag", "DROP FUNCTION"), shop.application)


def test_a_stale_save_undoes_a_payment_although_the_handler_is_conditional(shop):
    shop.db1.ask("ALTER TABLE orders ADD status text DEFAULT 'pending', ADD note text")
    status = "SELECT status FROM orders WHERE id = %s"

    def after_saving(order, columns):
        loaded = shop.db1.ask(status, order)
        paid = inline("lost-update", "UPDATE orders").replace("failed", "paid")
        run(shop, paid, shop.application, id=order)
        assert shop.db1.ask(status, order) == "paid"
        shop.db1.ask(f"UPDATE orders SET {columns.format(loaded)} WHERE id = %s", order)
        return shop.db1.ask(status, order)

    assert after_saving(1, "note = 'card', status = '{}'") == "pending"
    assert after_saving(2, "note = 'card'") == "paid"


def test_a_late_failure_undoes_a_payment_unless_the_write_is_conditional(shop):
    shop.db1.ask("ALTER TABLE orders ADD status text DEFAULT 'pending'")
    conditional = inline("lost-update", "UPDATE orders")
    status = "SELECT status FROM orders WHERE id = %s"

    def after_a_late_failure(handler):
        shop.db1.ask("UPDATE orders SET status = 'paid' WHERE id = 1")
        run(shop, handler, shop.application, id=1)
        return shop.db1.ask(status, 1)

    assert after_a_late_failure(conditional.partition(" AND ")[0]) == "failed"
    assert not finds(shop, "lost-update")
    assert after_a_late_failure(conditional) == "paid"
    run(shop, conditional, shop.application, id=2)
    assert shop.db1.ask(status, 2) == "failed"


def test_a_fresh_copy_goes_stale_again_while_writes_do_not_invalidate(shop):
    name = "stale-cache"

    def is_stale_after_a_change(price, invalidate):
        act(shop, name, KEY="price:1")
        shop.redis.set("price:1", shop.db1.ask("SELECT min(price) FROM products"))
        assert not finds(shop, name)
        shop.db1.ask("UPDATE products SET price = %s WHERE id = 1", price)
        if invalidate:
            shop.redis.delete("price:1")
        return finds(shop, name)

    assert is_stale_after_a_change(21, invalidate=False)
    assert not is_stale_after_a_change(22, invalidate=True)


TAKE = """UPDATE jobs SET state = 'running', attempts = attempts + 1, started = now()
          WHERE id = (SELECT id FROM jobs WHERE queue = 'default' AND state = 'waiting'
                      AND attempts < 20 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
          RETURNING id, kind"""


class Killed(Exception):
    pass


@contextmanager
def worker(shop, exports_hang):
    """Run three slots until each hangs or finds no job, and requeue what hung."""
    killed, hung = Event(), []

    def slot():
        with shop.connect("worker") as db, suppress(Killed):
            while job := db.execute(TAKE).fetchone():
                if job[1] == "export" and exports_hang:
                    hung.append(job[0])
                    killed.wait()
                    raise Killed
                db.execute("UPDATE jobs SET state = 'done' WHERE id = %s", job[:1])

    with ThreadPoolExecutor(3) as threads:
        slots = [threads.submit(slot) for _ in range(3)]
        try:
            wait_until(
                lambda: len(hung) + sum(each.done() for each in slots) == 3,
                "every slot to hang or run out of jobs",
                deadline=30,
            )
            yield
        finally:
            killed.set()
    for each in slots:
        each.result()
    requeue(shop)


def requeue(shop):
    shop.db1.ask("UPDATE jobs SET state = 'waiting' WHERE state = 'running'")


def backlog(shop):
    queues = rows(confirm(shop, QUEUE)[0])
    return {it["queue"]: (int(it["waiting"]), int(it["running"])) for it in queues}


def test_a_stalled_queue_is_listed_until_its_hanging_jobs_are_fixed(shop):
    diagnose(shop, QUEUE)
    requeue(shop)
    with worker(shop, exports_hang=True):  # a restart alone
        assert backlog(shop) == {"default": (42, 3)}
        assert act(shop, QUEUE, **EXPORTS) == "UPDATE 5"
    with worker(shop, exports_hang=True):
        assert backlog(shop) == {"default_parked": (5, 0)}

    assert act(shop, QUEUE, 1, **EXPORTS | {"culprits": "id = 1"}) == "UPDATE 1"
    with worker(shop, exports_hang=True):
        busy = rows(confirm(shop, QUEUE)[1])
        assert [row["id"] for row in busy if row["state"] == "running"] == ["1"]

    assert act(shop, QUEUE, 1, **EXPORTS) == "UPDATE 4"
    with worker(shop, exports_hang=False):
        assert [rows(output) for output in confirm(shop, QUEUE)] == [[], []]
    assert shop.db1.ask("SELECT count(*) FROM jobs WHERE state = 'done'") == 45


@pytest.mark.parametrize("state", ["failed", "running"])
@pytest.mark.parametrize(
    ("change", "outcome"),
    [("state = 'waiting', attempts = 0", "done"), ("state = 'waiting'", "waiting")],
    ids=["the library's way", "only its state"],
)
def test_requeueing_a_parked_job_with_no_attempts_left(shop, state, change, outcome):
    shop.grant_what_it_needs(QUEUE)
    shop.db1.ask("INSERT INTO jobs (kind, attempts) VALUES ('export', 19)")
    shop.db1.ask(TAKE)
    assert act(shop, QUEUE, **EXPORTS) == "UPDATE 1"
    shop.db1.ask("UPDATE jobs SET state = %s", state)
    assert act(shop, QUEUE, 1, **EXPORTS) == "UPDATE 0"

    run(shop, f"UPDATE jobs SET {change}")

    assert act(shop, QUEUE, 1, **EXPORTS) == "UPDATE 1"
    with worker(shop, exports_hang=False):
        assert shop.db1.ask("SELECT state FROM jobs") == outcome


def test_a_parked_job_that_is_not_yet_due_is_still_counted(shop):
    shop.grant_what_it_needs(QUEUE)
    shop.db1.ask("INSERT INTO jobs (kind, run_at) VALUES ('export', now() + '1 day')")
    parked = inline(QUEUE, "SELECT count(*)")

    assert act(shop, QUEUE, **EXPORTS) == "UPDATE 1"
    assert backlog(shop) == {}
    assert run(shop, parked, shop.operator, **EXPORTS) == "1"
    act(shop, QUEUE, 1, **EXPORTS)
    assert run(shop, parked, shop.operator, **EXPORTS) == "0"


def test_a_job_with_no_scheduled_time_is_due(shop):
    shop.db1.ask("INSERT INTO jobs (run_at) SELECT NULL FROM generate_series(1, 42)")

    assert backlog(shop) == {"default": (42, 0)}


def test_hung_jobs_are_listed_first_however_many_are_retrying(shop):
    shop.db1.ask("INSERT INTO jobs (attempts) SELECT 9 FROM generate_series(1, 30)")
    shop.db1.ask("INSERT INTO jobs (state, attempts) VALUES ('running', 1)")

    states = [row["state"] for row in rows(confirm(shop, QUEUE)[1])]
    assert states == ["running"] + ["waiting"] * 30


def test_retried_and_failed_jobs_are_shown_but_scheduled_ones_are_no_backlog(shop):
    shop.db1.ask("""INSERT INTO jobs (state, attempts, run_at) VALUES
        ('waiting', 0, now() + '1 day'), ('waiting', 9, now() + '1 minute'),
        ('failed', 20, now() - interval '1 day'), ('done', 1, now())""")
    (queue,), (poison,) = map(rows, confirm(shop, QUEUE))

    assert (queue["waiting"], queue["longest_wait"], queue["failed"]) == ("0", "", "1")
    assert (poison["id"], poison["attempts"]) == ("2", "9")
