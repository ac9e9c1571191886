"""An error in what Race itself sends never becomes a pass, even if the app hides it."""

import os
import socket
import struct
from contextlib import ExitStack, closing, suppress

import psycopg
import pytest
import redis
from racing import (
    assert_fails,
    assert_inconclusive,
    assert_passes,
    both,
    buy,
    every_sale_counts,
    stock,
)

from locks_and_quorums.races import postgres_link

pytestmark = pytest.mark.slow

UNLOCK = "FUNCTION pg_advisory_unlock_all"


def quietly(function, *arguments):
    def call():
        with suppress(psycopg.Error, redis.RedisError):
            return function(*arguments)

    return call


def always(replies):
    return True


@pytest.fixture
def app(race, db):
    """Connect as an ordinary role, after taking some of its default privileges."""
    db.execute("CREATE ROLE app LOGIN; GRANT USAGE ON SCHEMA public TO app")
    db.execute("GRANT ALL ON items TO app")
    with ExitStack() as cleanup:
        cleanup.callback(db.execute, "DROP OWNED BY app; DROP ROLE app")

        def connect(*revoked):
            for name in revoked:
                right = "EXECUTE" if name.startswith("FUNCTION") else "SELECT"
                db.execute(f"REVOKE {right} ON {name} FROM PUBLIC")
                cleanup.callback(db.execute, f"GRANT {right} ON {name} TO PUBLIC")
            opened = psycopg.connect(race.postgres_url, user="app", autocommit=True)
            return cleanup.enter_context(closing(opened))

        yield connect


@pytest.fixture
def redis_app(race, cache):
    """Connect as a Redis user who may run every command but one."""
    with ExitStack() as cleanup:
        cleanup.callback(cache.acl_deluser, "app")

        def connect(denied, **options):
            cache.execute_command(f"ACL SETUSER app on nopass ~* &news +@all -{denied}")
            url = race.redis_url.replace("//", "//app")
            return cleanup.enter_context(redis.from_url(url, **options))

        yield connect


def buy_in_autocommit(connection):
    connection.execute("UPDATE items SET qty = %s", [stock(connection) - 1])


def roll_back(connection):
    with connection.transaction(force_rollback=True):
        stock(connection)


def keep_a_lock(connection):
    connection.execute("SELECT pg_try_advisory_lock(1)")


def keep_a_snapshot(connection):
    connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ")
    stock(connection)


@pytest.mark.parametrize(
    ("revoked", "handler", "faults"),
    [
        ("TABLE pg_trigger", buy, []),
        ("TABLE pg_trigger", buy_in_autocommit, []),
        ("FUNCTION pg_lock_status", buy, []),
        ("FUNCTION pg_backend_pid", buy, []),
        ("FUNCTION pg_current_xact_id_if_assigned", buy, []),
        ("FUNCTION pg_current_xact_id_if_assigned", buy_in_autocommit, []),
        ("FUNCTION pg_current_xact_id_if_assigned", roll_back, []),
        ("FUNCTION current_setting(text)", keep_a_snapshot, []),
        (UNLOCK, keep_a_lock, []),
        (UNLOCK, buy, ["crash"]),
    ],
)
def test_a_missing_privilege_is_named(race, app, revoked, handler, faults):
    callers = {name: quietly(handler, app(revoked)) for name in ("Ann", "Bob")}

    result = race.check(callers, always, faults=faults)

    name = revoked.lower().removesuffix("(text)")
    assert_inconclusive(result, "Race's own", f"permission denied for {name}")


@pytest.mark.parametrize("handler", [buy, buy_in_autocommit])
def test_the_same_connections_show_the_race_after_a_grant(race, db, app, handler):
    callers = {name: quietly(handler, app("pg_trigger")) for name in ("Ann", "Bob")}
    assert_inconclusive(race.check(callers, every_sale_counts(db)), "pg_trigger")

    db.execute("GRANT SELECT ON pg_trigger TO app")
    result = race.check(callers, every_sale_counts(db))

    assert_fails(result)
    assert result.replies["Ann"] == result.replies["Bob"]
    assert "qty=4" in result.summary


@pytest.mark.parametrize("statement", ["BEGIN", "ROLLBACK"])
def test_a_statement_that_needs_no_privilege_is_checked_too(
    race, app, monkeypatch, statement
):
    real = postgres_link.own_statement
    monkeypatch.setattr(
        postgres_link,
        "own_statement",
        lambda sql: real("SELECT 1 / 0" if sql == statement else sql),
    )
    callers = {name: quietly(stock, app()) for name in ("Ann", "Bob")}

    result = race.check(callers, always, faults=["crash"])

    assert_inconclusive(result, statement, "division by zero")


def test_an_own_rollback_works_after_an_own_statement_failed(app):
    """The failed statement leaves its portal open, whose name the rollback needs."""
    statuses = []
    with socket.socket(fileno=os.dup(app().fileno())) as wire:
        wire.settimeout(30)
        with wire.makefile("rb") as replies:
            for sql in ("BEGIN", "SELECT 1 / floor(random())", "ROLLBACK"):
                wire.sendall(postgres_link.encode(postgres_link.own_statement(sql)))
                kind = None
                while kind != b"Z":  # ReadyForQuery, with the transaction's status
                    kind, length = struct.unpack("!ci", replies.read(5))
                    body = replies.read(length - 4)
                statuses.append(body)

    assert statuses == [b"T", b"E", b"I"]


def test_canceling_an_own_statement_does_not_hide_why_a_run_ended(
    race, app, monkeypatch
):
    real = postgres_link.own_statement
    monkeypatch.setattr(
        postgres_link,
        "own_statement",
        lambda sql: real("SELECT pg_sleep(30)" if "xact_id" in sql else sql),
    )

    result = race.check({"Ann": quietly(stock, app())}, always, timeout=1)

    assert_inconclusive(result, "made no progress")


def test_a_session_that_ends_inside_races_own_transaction_is_named(race, db, app):
    def write():
        with app() as connection:
            connection.execute("UPDATE items SET qty = 0")

    def end_idle_transactions():
        db.execute("""SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity
            WHERE usename = 'app' AND state = 'idle in transaction'""")

    result = race.check({"Ann": quietly(write), "Bob": end_idle_transactions}, always)

    assert_inconclusive(result, "Race's own", "terminating connection")


def test_a_denied_discard_after_a_crash_is_named(race, redis_app):
    client = redis_app("discard")
    callers = both(quietly(lambda: client.pipeline().incr("sold").execute()))

    assert_passes(race.check(callers, always))
    result = race.check(callers, always, faults=["crash"])

    assert_inconclusive(result, "DISCARD", "NOPERM")


def test_the_commands_after_a_denied_multi_are_steps(race, cache, redis_app):
    def increment(client):
        quietly(client.execute_command, "MULTI")()
        client.set("sold", int(client.get("sold") or 0) + 1)
        client.execute_command("EXEC")

    callers = {name: quietly(increment, redis_app("multi")) for name in ("Ann", "Bob")}

    assert_fails(race.check(callers, lambda _: cache.get("sold") == "2"))


@pytest.mark.parametrize("protocol", [2, 3] if redis.VERSION[0] >= 5 else [2])
def test_a_subscriber_needs_no_right_to_ping(race, cache, redis_app, protocol):
    options = {"protocol": 3} if protocol == 3 else {}
    with redis_app("ping", **options).pubsub() as listener:
        listener.subscribe("secrets")
        with pytest.raises(redis.exceptions.NoPermissionError, match="channel"):
            listener.get_message(timeout=5)
        listener.subscribe("news")
        assert listener.get_message(timeout=5)["type"] == "subscribe"
        cache.publish("news", "first")
        assert listener.get_message(timeout=5)["data"] == b"first"

        result = race.check(both(lambda: cache.publish("news", "second")), always)

    assert_inconclusive(result, "published a message to `news`")


@pytest.mark.parametrize("where", ["setup", "caller"])
def test_a_subscription_that_race_cannot_copy_is_named(race, cache, redis_app, where):
    def listen():
        with client.pubsub() as listener:
            listener.subscribe("news")
            listener.get_message(timeout=5)

    client, callers = redis_app("monitor"), both(lambda: cache.publish("news", "hi"))
    if where == "caller":
        callers["Ann"] = quietly(listen)
    cache.execute_command("ACL SETUSER default -subscribe")
    try:
        setup = quietly(listen) if where == "setup" else None
        result = race.check(callers, always, setup=setup)
    finally:
        cache.execute_command("ACL SETUSER default +subscribe")

    assert_inconclusive(result, "Race's own", "'subscribe'")


def test_a_log_that_race_cannot_read_is_named(race, app, monkeypatch, tmp_path):
    def handler():
        with app() as connection:
            buy(connection)

    monkeypatch.setattr(race._servers().lock_waits, "_log", tmp_path / "gone.log")

    assert_inconclusive(race.check(both(quietly(handler)), always), "gone.log")


def test_a_connection_that_race_cannot_forward_is_named(race, db, app, monkeypatch):
    async def no_descriptors(*address):
        raise OSError("Too many open files")

    def handler():
        stock(db)
        buy(app())

    other = quietly(stock, app())
    monkeypatch.setattr("asyncio.open_unix_connection", no_descriptors)

    result = race.check({"Ann": quietly(handler), "Bob": other}, always)

    assert_inconclusive(result, "Too many open files")


def test_an_error_while_restoring_is_raised(race, cache):
    cache.execute_command("ACL SETUSER default -flushall")
    try:
        with pytest.raises(redis.ResponseError, match="flushall"):
            race.check(both(quietly(cache.incr, "sold")), always)
    finally:
        cache.execute_command("ACL SETUSER default +flushall")
