"""asyncpg and redis-py, wrapped so that each round trip waits for its turn."""

import asyncio
import inspect
from decimal import Decimal

import asyncpg
import redis.asyncio

from locks_and_quorums.designs import DeadlockDetectedError
from locks_and_quorums.designs.store import Raised
from locks_and_quorums.designs.values import Record
from locks_and_quorums.servers import PASSWORD

NEVER = 10**7  # a time to live that only the schedule ends


class NotReplayable(Exception):
    """The schedule has something that can't be forced on real servers."""


def plain(value):
    """Return a value in a form in which the two sides can be compared strictly."""
    if isinstance(value, Record | asyncpg.Record):
        return ["row", *map(plain, value.items())]
    if isinstance(value, dict):
        return {key: plain(each) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [*map(plain, value)]
    return (type(value), value) if isinstance(value, bool | Decimal) else value


class Gate:
    def __init__(self, store, awaitable, is_local=False, has_value=True):
        self.has_value = has_value
        self.store, self.awaitable, self.is_local = store, awaitable, is_local

    def __await__(self):
        return (yield self)


class Gated:
    """Passes everything on to a real client, pipeline or transaction."""

    def __init__(self, store, target):
        self._store, self._target = store, target
        self._is_pipeline = hasattr(target, "watching")

    def __getattr__(self, name):
        def method(*args, **options):
            options |= {
                unit: NEVER for unit in ("ex", "px", "time") if options.get(unit)
            }
            if name in ("expire", "pexpire", "setex") and len(args) > 1:
                args = (args[0], NEVER, *args[2:])
            if name == "pipeline" and not options.get("transaction", all(args)):
                raise NotReplayable("a pipeline without MULTI")
            result = getattr(self._target, name)(*args, **options)
            if name in ("pipeline", "transaction") or result is self._target:
                return Gated(self._store, result)
            if not inspect.isawaitable(result):
                return result
            if name == "reset":
                return Gate(self._store, result, not self._target.watching, False)
            has_value = name not in ("start", "commit", "rollback")
            return Gate(self._store, result, has_value=has_value)

        return method

    def __await__(self):
        yield from ()
        return self

    async def __aenter__(self):
        if not self._is_pipeline:
            await Gate(self._store, self._target.__aenter__(), has_value=False)
        return self

    async def __aexit__(self, *error):
        if self._is_pipeline:
            await self.reset()
        else:
            await Gate(self._store, self._target.__aexit__(*error), has_value=False)


async def fill_redis(admin, model):
    await admin.flushdb()
    keys = model.view(model.start().state)
    for name, value in keys.items():
        fill = {str: "set", list: "rpush", set: "sadd", dict: "zadd"}[type(value)]
        values = value if isinstance(value, list | set) else [value]
        await getattr(admin, fill)(name, *values)
    for name in keys.expiring:
        await admin.expire(name, NEVER)


async def read_redis(admin):
    """Return the keys with their values, and the names of those that expire."""
    found = {}
    for name in await admin.keys():
        kind = await admin.type(name)
        if kind == "zset":
            found[name] = dict(await admin.zrange(name, 0, -1, withscores=True))
        elif kind == "hash":
            found[name] = await admin.hgetall(name)
        elif kind == "list":
            found[name] = await admin.lrange(name, 0, -1)
        else:
            found[name] = await (admin.smembers if kind == "set" else admin.get)(name)
    return found, {name for name in found if await admin.ttl(name) > 0}


class RealRedis:
    def __init__(self, model, port, number):
        self.model = model
        self.address = {
            "host": "127.0.0.1",
            "port": port,
            "password": PASSWORD,
            "db": number,
        }
        self.admin = self._client()

    def _client(self):
        return redis.asyncio.Redis(**self.address, decode_responses=True)

    async def open(self):
        await fill_redis(self.admin, self.model)

    async def connect(self):
        return RedisConnection(self, self._client())

    async def expire(self, name):
        assert await self.admin.ttl(name) > 0
        await self.admin.pexpire(name, 1)
        while await self.admin.exists(name):
            pass

    async def settle(self, running):
        if running:
            await asyncio.wait(running)

    async def compare(self, expected):
        found, expiring = await read_redis(self.admin)
        assert found == expected, f"Redis has {found}, and the model {expected}"
        assert expiring == expected.expiring

    async def close(self):
        await self.admin.aclose()


class RedisConnection:
    def __init__(self, store, real):
        self.real, self.client = real, Gated(store, real)
        self.watches = False

    def refuse_unless_replayable(self, op, is_fault):
        self.watches |= op.method == "watch"
        if is_fault and (self.watches or op.method == "execute"):
            raise NotReplayable("a network error in a pipeline")

    def send(self, gate, expected):
        return asyncio.ensure_future(gate.awaitable)

    async def kill(self):
        await self.real.aclose()


class RealPostgres:
    """Each store is a schema of its own, so shards share no connection or lock."""

    def __init__(self, model, port, number):
        self.model, self.port, self.schema = model, port, f"store_{number}"
        self.admin = None

    async def _connect(self):
        settings = {"search_path": self.schema, "deadlock_timeout": "1h"}
        settings["timezone"] = "UTC"
        return await asyncpg.connect(
            host="127.0.0.1",
            port=self.port,
            user="postgres",
            database="postgres",
            password=PASSWORD,
            ssl=False,
            server_settings=settings,
        )

    async def open(self):
        self.admin = await self._connect()
        await self.admin.execute(
            f"DROP SCHEMA IF EXISTS {self.schema} CASCADE; "
            f"CREATE SCHEMA {self.schema}; {self.model.schema}"
        )

    async def connect(self):
        return PostgresConnection(self, await self._connect())

    async def settle(self, running):
        blocked = (
            "SELECT bool_and(pg_blocking_pids(p) <> '{}') FROM unnest($1::int[]) p"
        )
        while left := [each for task, each in running.items() if not task.done()]:
            waiting = await self.admin.fetchval(blocked, [each.pid for each in left])
            if waiting and not any(each.is_victim for each in left):
                if len(left) > 1:
                    raise NotReplayable("two statements that wait at the same time")
                return

    async def compare(self, expected):
        for table, rows in expected.items():
            found = [dict(row) for row in await self.admin.fetch(f"TABLE {table}")]
            assert sorted(found, key=repr) == sorted(rows, key=repr), (found, rows)

    async def close(self):
        if self.admin:
            await self.admin.close()


class PostgresConnection:
    def __init__(self, store, real):
        self.store, self.real, self.client = store, real, Gated(store, real)
        self.pid, self.is_victim = real.get_server_pid(), False

    def refuse_unless_replayable(self, op, is_fault):
        if "_lsn" in str(op):
            raise NotReplayable("a log position")
        if is_fault and (self.real.is_in_transaction() or "BEGIN" in str(op).upper()):
            raise NotReplayable("a network error in a transaction")

    def send(self, gate, expected):
        self.is_victim = (
            isinstance(expected, Raised) and expected.kind is DeadlockDetectedError
        )
        return asyncio.ensure_future(self._send(gate))

    async def _send(self, gate):
        # PostgreSQL aborts whoever looks for the deadlock first. The rollback of
        # that transaction also undoes this setting.
        if self.is_victim:
            await self.real.execute("SET deadlock_timeout = '1ms'")
        return await gate.awaitable

    async def kill(self):
        admin = self.store.admin
        await admin.execute("SELECT pg_terminate_backend($1)", self.pid)
        while await admin.fetchval("SELECT 1 FROM pg_locks WHERE pid = $1", self.pid):
            pass
        self.real.terminate()
