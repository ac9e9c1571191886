"""What stands in for a project's servers behaves as they do, or nothing runs.

Starting pytest and its servers takes seconds, so each project runs many tests at once.
"""

import re
import socket

import pytest
from race_projects import run_pytest

from locks_and_quorums.races.plugin.environment import _without_login

pytestmark = pytest.mark.slow


@pytest.fixture
def developers(server, redis_program):
    return server


def run(folder, files, *arguments, **environment):
    done = run_pytest(folder, files, *arguments, **environment)
    print(done.stdout, done.stderr)
    return done


FAKES = """
import asyncio, contextlib, os
import fakeredis, psycopg, pytest, redis
from sqlalchemy import create_engine, text

class HomeMade(redis.Connection):
    def connect(self): pass
    def can_read(self, *a, **k): return False
    def send_command(self, *a, **k): pass
    def read_response(self, *a, **k): return self.host

class Logged(redis.Connection):
    def _connect(self): return super()._connect()

class LoggedAsync(redis.asyncio.Connection):
    pass

def client_of(kind, module=redis, **options):
    pool = module.ConnectionPool(connection_class=kind, **options)
    return module.Redis(connection_pool=pool)

@pytest.fixture(autouse=True)
def shared():
    assert fakeredis.FakeRedis().incr("visits") == 1

@pytest.mark.parametrize("again", range(2))
def test_fakes_stay_apart(again, race_servers):
    async def visit():
        return await fakeredis.FakeAsyncRedis().incr("visits")
    assert asyncio.run(visit()) == 1
    assert client_of(HomeMade, host="mine").get("host") == "mine"

def test_a_real_subclass_is_redirected(race):
    own = {"host": "127.0.0.1", "port": os.environ["DEV_PORT"]}
    async def visit():
        return await client_of(LoggedAsync, redis.asyncio, **own).incr("n")
    assert (client_of(Logged, **own).incr("n"), asyncio.run(visit())) == (1, 2)
    assert redis.from_url(race.redis_url).get("n") == b"2"

FAKES = {
    "new": lambda url: fakeredis.FakeRedis(),
    "from_url": fakeredis.FakeRedis.from_url,
    "pinned": lambda url: fakeredis.FakeRedis.from_url(url).client(),
    "home_made": lambda url: client_of(HomeMade),
}

@pytest.mark.parametrize("name", FAKES)
def test_refused(race, name):
    cache = FAKES[name](race.redis_url)
    def visit():
        with psycopg.connect() as db, contextlib.suppress(Exception):
            db.execute("SELECT 1")
            cache.get("n")
    race.check({"Ann": visit}, lambda _: True)

def test_sqlite_in_memory_is_named(race):
    def visit():
        with psycopg.connect() as db, create_engine("sqlite://").connect() as other:
            db.execute("SELECT 1")
            other.execute(text("SELECT 1"))
    assert "SQLite in memory" in race.check({"Ann": visit}, lambda _: True).summary
"""


def test_a_fake_is_left_alone_but_passes_no_check(developers, tmp_path):
    files = {"test_a.py": FAKES}

    done = run(tmp_path, files, "--tb=line", DEV_PORT=str(developers.port))

    assert "4 failed, 4 passed in" in done.stdout
    assert done.stdout.count("FAILED test_a.py::test_refused[") == 4
    assert done.stdout.count("This check used a fake Redis") >= 4


SETTINGS = """
SECRET_KEY = "test"
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "dev.sqlite"}}
"""
TWO_SERVERS = """
import os, psycopg, pytest, redis
from django.db import connection
from sqlalchemy import create_engine, text

def test_backend(db, race_servers):
    assert connection.vendor == "postgresql"

def test_what_the_second_server_sees(race):
    merged = os.environ["EXPECTED"] == "merged"
    with psycopg.connect(os.environ["A_URL"]) as first:
        first.execute("CREATE TABLE copied ()")
    find = "SELECT to_regclass('copied') IS NOT NULL"
    with psycopg.connect(os.environ["B_URL"]) as second:
        assert second.execute(find).fetchone() == (merged,)
    for port, expected in (os.environ["A"], True), (os.environ["B"], merged):
        engine = create_engine(f"postgresql+psycopg://localhost:{port}/shop")
        with engine.connect() as each:
            assert each.scalar(text(find)) == expected
        engine.dispose()
    with redis.from_url(os.environ["A_CACHE"]) as first:
        first.set("copied", 1)
    with redis.from_url(os.environ["B_CACHE"]) as second:
        assert second.exists("copied") == merged
    for port, expected in (os.environ["A"], True), (os.environ["B"], merged):
        with redis.Redis("localhost", port) as each:
            assert each.exists("copied") == expected
    first, second = (redis.from_url(os.environ[n]) for n in ("A_CACHE", "B_CACHE"))
    listener = first.pubsub()
    listener.subscribe("news")
    assert listener.get_message(timeout=10)["type"] == "subscribe"
    assert second.publish("news", 1) == merged
    listener.close()
    second.flushall()
    assert first.exists("copied") != merged

@pytest.mark.parametrize("again", range(2))
def test_a_server_that_is_first_used_in_a_check(race, again):
    shards = redis.from_url(race.redis_url), redis.Redis("third.invalid")
    def claim(shard):
        return lambda: bool(shard.set("name", 1, nx=True, ex=600))
    callers = {"Ann": claim(shards[0]), "Bob": claim(shards[1])}
    result = race.check(callers, lambda replies: sum(replies.values()) == 1)
    assert result.ok is (os.environ["EXPECTED"] == "merged")
    callers = {"Ann": claim(shards[1]), "Bob": claim(shards[1])}
    once = lambda replies: sum(replies.values()) == 1
    assert race.check(callers, once)
    assert race.check(callers, once, faults=["expiry"]).ok is False
    shards[1].set("name", "left by this test")
"""


@pytest.mark.parametrize(
    ("settings", "workers", "expected"),
    [("", "-n1", "apart"), ("race_multiple_servers = merge", "-n0", "merged")],
)
def test_servers_stay_apart_unless_a_merge_is_declared(
    developers, tmp_path, settings, workers, expected
):
    files = {
        "pytest.ini": f"[pytest]\nrace_swap_backend = true\n{settings}",
        "settings.py": SETTINGS,
        "test_a.py": TWO_SERVERS,
    }
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        a, b = developers.port, unused.getsockname()[1]
        done = run(
            tmp_path,
            files,
            *(
                "-pxdist.plugin",
                "-ppytest_django.plugin",
                "--ds=settings",
                "-q",
                workers,
            ),
            A=str(a),
            B=str(b),
            A_URL=f"postgresql://ann:secret@127.0.0.1:{a}/shop",
            B_URL=f"postgresql://ann:secret@/shop?host=localhost&port={b}&user=me@corp",
            A_CACHE=f"redis://:secret@127.0.0.1:{a}",
            B_CACHE=f"redis://localhost:{b}?db=0",
            EXPECTED=expected,
        )

    assert done.returncode == 0
    assert "4 passed" in done.stdout
    assert ("race_multiple_servers=merge" in done.stdout) == (expected == "apart")
    assert "`default`: django.db.backends.sqlite3 dev.sqlite ->" in done.stdout
    for client in "B_URL: PostgreSQL", "SQLAlchemy: PostgreSQL", "redis-py: Redis":
        assert f"{client} localhost:{b}/" in done.stdout
    assert "secret" not in done.stdout


@pytest.mark.parametrize(
    "login", ["", "ann@", "me@corp:p@ss@", ":se[c#r/e?t@", "a:b?c=d@"]
)
@pytest.mark.parametrize(
    "rest",
    ["db/shop", "db:1/shop?user=me@corp", "[::1]:1,db?password=@", "/shop?user=a@b@c"],
)
def test_only_the_login_is_taken_out_of_a_url(login, rest):
    assert _without_login(f"postgresql://{login}{rest}") == f"postgresql://{rest}"


@pytest.mark.weekly
def test_a_mistyped_setting_is_refused(tmp_path):
    done = run(tmp_path, {}, "-orace_multiple_servers=apart")

    assert done.returncode == pytest.ExitCode.USAGE_ERROR
    assert "must be merge or separate" in done.stderr


def test_another_backend_is_an_error_until_it_is_declared(developers, tmp_path):
    files = {
        "settings.py": SETTINGS,
        "test_a.py": "def test_it(race, transactional_db): 1",
    }
    arguments = "-ppytest_django.plugin", "--ds=settings"

    refused = run(tmp_path, files, *arguments)
    advice = re.search("pass `(.*?)`", refused.stderr)[1].split()

    assert refused.returncode == pytest.ExitCode.USAGE_ERROR
    assert "Traceback" not in refused.stderr
    assert "1 passed" in run(tmp_path, files, *arguments, *advice).stdout
    assert not (tmp_path / "dev.sqlite").exists()


ROLES = """
import os, pytest
from sqlalchemy import create_engine, text

engine = create_engine(os.environ["DATABASE_URL"])

@pytest.fixture(scope="session")
def race_schema(race_servers):
    with engine.begin() as db:
        db.execute(text('''CREATE TABLE notes AS SELECT 'ann' AS owner;
            ALTER TABLE notes ENABLE ROW LEVEL SECURITY'''))
        if os.environ["ROLE"]:
            db.execute(text("CREATE ROLE app LOGIN; GRANT ALL ON notes TO app"))

def ask(sql):
    with engine.begin() as db:
        return db.scalar(text(sql))

def test_it(race):
    assert ask("SHOW transaction_isolation") == "serializable"
    callers = {"Bob": lambda: ask("SELECT * FROM notes")}
    result = race.check(callers, lambda replies: replies["Bob"] is None)
    print("The result:", result.ok, result.summary)
"""


@pytest.mark.parametrize(
    ("role", "said"), [("", "None A caller used `notes`"), ("1", "True")]
)
def test_the_apps_isolation_level_and_role_apply(developers, tmp_path, role, said):
    done = run(
        tmp_path,
        {"test_a.py": ROLES},
        "-s",
        DATABASE_URL=f"postgresql+psycopg://app:own@127.0.0.1:{developers.port}/shop",
        PGOPTIONS="-c default_transaction_isolation=serializable",
        ROLE=role,
    )

    assert f"The result: {said}" in done.stdout
