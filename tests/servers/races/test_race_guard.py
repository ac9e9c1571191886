"""A check reaches only Race's servers. Throwaway ones stand in for the user's own."""

import asyncio
import multiprocessing
import os
import re
import socket
import sqlite3
import subprocess
import sys
from contextlib import closing, suppress
from contextvars import ContextVar
from types import SimpleNamespace
from urllib.parse import urlsplit

import asyncpg
import psycopg
import psycopg2
import pytest
import redis
import uvloop
from racing import assert_inconclusive, both, stock

from locks_and_quorums.races import Race
from locks_and_quorums.servers import PASSWORD, RedisNodes
from locks_and_quorums.servers.environment import _kept

pytestmark = pytest.mark.slow

INSERT = "INSERT INTO jobs VALUES (1)"


@pytest.fixture(scope="module")
def own_redis(redis_program):
    with RedisNodes() as nodes:
        yield nodes[0]


@pytest.fixture
def own(server, own_redis, tmp_path):
    """The user's stores, and `writes`, which counts what has reached any of them."""
    server.ask("DROP TABLE IF EXISTS jobs; CREATE TABLE jobs (id int)")
    file, marker = tmp_path / "app.sqlite", tmp_path / "marker"
    with closing(sqlite3.connect(file)) as db:
        db.execute("CREATE TABLE jobs (id int)")
    with own_redis.client(10) as client, socket.socket(type=socket.SOCK_DGRAM) as udp:
        client.flushall()  # which leaves its connection open
        udp.bind(("127.0.0.1", 0))
        udp.setblocking(False)

        def writes():
            with closing(sqlite3.connect(file)) as db:
                count = db.execute("SELECT count(*) FROM jobs").fetchone()[0]
            with suppress(BlockingIOError):
                count += len(udp.recv(1))
            count += client.dbsize() + marker.exists()
            return count + server.ask("SELECT count(*) FROM jobs")

        url = f"postgresql://postgres:{PASSWORD}@localhost:{server.port}/postgres"
        yield SimpleNamespace(
            url=url,
            client=client,
            new_client=lambda: own_redis.client(10),
            file=file,
            marker=marker,
            udp=udp.getsockname(),
            writes=writes,
        )


def insert(connection):
    with closing(connection):
        connection.cursor().execute(INSERT)
        connection.commit()


async def insert_async(url):
    connection = await asyncpg.connect(url)
    await connection.execute(INSERT)
    await connection.close()


def send_a_metric(address):
    with socket.socket(type=socket.SOCK_DGRAM) as sender:
        sender.sendto(b"1", address)


def in_a_child(own):
    child = multiprocessing.get_context("spawn").Process(target=own.marker.touch)
    child.start()
    child.join()


ROUTES = {
    "a new Redis connection": lambda own: own.new_client().incr("jobs"),
    "an open Redis connection": lambda own: own.client.incr("jobs"),
    "psycopg": lambda own: insert(psycopg.connect(own.url)),
    "psycopg2": lambda own: insert(psycopg2.connect(own.url)),
    "asyncpg": lambda own: asyncio.run(insert_async(own.url)),
    "SQLite": lambda own: insert(sqlite3.connect(own.file)),
    "a SQLite URI": lambda own: insert(
        sqlite3.connect(f"file:{own.file}?mode=rw", uri=True)
    ),
    "UDP": lambda own: send_a_metric(own.udp),
    "subprocess": lambda own: subprocess.run(["touch", own.marker]),
    "a shell": lambda own: os.system(f"touch {own.marker}"),
    "posix_spawn": lambda own: os.waitpid(
        os.posix_spawnp("touch", ["touch", own.marker], os.environ), 0
    ),
    "multiprocessing": in_a_child,
}


@pytest.mark.parametrize("route", ROUTES)
def test_a_route_is_refused_until_the_messages_line_permits_it(
    redis_program, own, route
):
    def buy():
        cache.incr("sold")
        with suppress(Exception):  # as an app with a fallback does
            ROUTES[route](own)

    with Race(progress=False) as race, redis.from_url(race.redis_url) as cache:
        refused = race.check({"Ann": buy}, lambda _: True)
        assert_inconclusive(refused, "nothing was sent", "test_race_guard.py line")
        assert own.writes() == 0

        eval(re.search(r"`(race\.permit.*?)`", refused.message)[1])

        assert race.check({"Ann": buy}, lambda _: True)
    assert own.writes() > 0


@pytest.mark.parametrize("place", ["setup", "invariant"])
def test_the_checks_other_functions_are_guarded_too(race, cache, own, place):
    functions = {"invariant": lambda _: True, place: lambda *_: own.client.incr("jobs")}

    result = race.check({"Ann": lambda: cache.incr("sold")}, **functions)

    assert_inconclusive(result, "connect to 127.0.0.1:")
    assert own.writes() == 0
    assert own.client.incr("after the check") == 1


@pytest.mark.parametrize("route", ["psycopg", "psycopg2", "SQLite"])
def test_nothing_runs_beside_an_open_connection_that_cannot_be_watched(
    race, cache, own, route
):
    connect = {
        "psycopg": lambda: psycopg.connect(own.url),
        "psycopg2": lambda: psycopg2.connect(own.url),
        "SQLite": lambda: sqlite3.connect(own.file, check_same_thread=False),
    }
    with closing(connect[route]()) as connection:
        result = race.check({"Ann": lambda: insert(connection)}, lambda _: True)

    assert_inconclusive(result, "already open", "Close it first")
    assert own.writes() == 0
    assert race.check({"Ann": lambda: cache.incr("sold")}, lambda _: True)


def test_a_permit_covers_only_what_it_names(redis_program, tmp_path):
    def run(script):
        return lambda: (cache.incr("n"), subprocess.call([sys.executable, script]))

    with Race(progress=False) as race, redis.from_url(race.redis_url) as cache:
        race.permit(f"python {os.devnull}")

        assert race.check({"Ann": run(os.devnull)}, lambda _: True)
        assert race.check({"Ann": run("seed.py")}, lambda _: True).ok is None
        with pytest.raises(TypeError, match="an address"):
            race.permit(8000)


def test_python_itself_may_run_its_helpers(race, cache):
    from ctypes.util import find_library

    assert race.check(
        {"Ann": lambda: cache.set("c", find_library("c"))}, lambda _: True
    )


def test_a_connection_that_two_callers_share_gives_no_verdict(race, db):
    current = ContextVar("connection")

    async def sell():
        with suppress(asyncpg.InterfaceError):
            await current.get().execute("UPDATE items SET qty = qty - 1 WHERE id = 1")

    async def check():
        current.set(await asyncpg.connect(race.postgres_url))
        try:
            return await race.check_async(both(sell), lambda _: stock(db) == 3)
        finally:
            await current.get().close()

    assert_inconclusive(asyncio.run(check()), "Give each caller its own")


def test_pgoptions_choose_the_isolation_level(postgres_program, monkeypatch):
    # This file's other Race would put the variable back when it closes.
    monkeypatch.setattr("locks_and_quorums.servers.environment._kept", _kept.copy())
    monkeypatch.setenv("PGOPTIONS", "-c default_transaction_isolation=serializable")

    with Race() as race, psycopg.connect(race.postgres_url) as db:
        assert db.execute("SHOW transaction_isolation").fetchone() == ("serializable",)


def test_only_a_table_whose_policies_are_bypassed_prevents_a_pass(race, db, each):
    db.execute("CREATE TABLE notes (); ALTER TABLE notes ENABLE ROW LEVEL SECURITY")
    db.execute("GRANT USAGE ON SCHEMA public TO PUBLIC; GRANT ALL ON notes TO PUBLIC")

    def check(*statements):
        return race.check(
            each(lambda c: list(map(c.execute, statements))), lambda _: True
        )

    assert_inconclusive(check("SELECT FROM notes"), "`notes`", "CREATE ROLE")
    assert check("SELECT FROM items")
    as_a_role = "SET ROLE pg_database_owner", "SELECT FROM notes"
    assert check(*as_a_role)
    db.execute("ALTER TABLE notes OWNER TO pg_database_owner")
    assert_inconclusive(check(*as_a_role), "`notes`", "its owner")


def test_a_column_may_have_any_name(race, db, each):
    db.execute("CREATE TABLE notes (t text)")
    callers = each(lambda c: c.execute("INSERT INTO notes VALUES ('hello')"))

    assert race.check(callers, lambda _: False).ok is False


def test_a_sqlite_file_that_is_open_and_still_empty_is_refused(race, tmp_path):
    with closing(sqlite3.connect(tmp_path / "new.db", check_same_thread=False)) as own:
        callers = {"Ann": lambda: own.execute("CREATE TABLE jobs (id int)")}
        result = race.check(callers, lambda _: True)

    assert_inconclusive(result, "new.db", "already open")
    assert (tmp_path / "new.db").read_bytes() == b""


def test_a_connection_that_uvloop_has_open_is_refused(race, own):
    async def check():
        connection = await asyncpg.connect(own.url)

        async def add_a_job():
            await connection.execute(INSERT)

        result = await race.check_async({"Ann": add_a_job}, lambda _: True)
        await connection.close()
        return result

    assert_inconclusive(uvloop.run(check()), "already open")
    assert own.writes() == 0


@pytest.mark.parametrize("password", [None, "guess"])
def test_its_servers_admit_only_their_owner(race, password):
    with pytest.raises(psycopg.OperationalError, match="password"):
        psycopg.connect(
            host="127.0.0.1",
            port=urlsplit(race.postgres_url).port,
            user="postgres",
            password=password,
        )
    with pytest.raises(redis.AuthenticationError):
        redis.Redis("127.0.0.1", urlsplit(race.redis_url).port, password=password).get(
            "a"
        )
