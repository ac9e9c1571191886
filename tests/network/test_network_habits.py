"""A habit that would change a verdict gets advice, and a harmless one still works."""

import asyncio
import gc
import logging
import re
import sys
import time
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from time import monotonic

import pytest

from locks_and_quorums import network as net

pytestmark = [pytest.mark.slow, pytest.mark.portable]


class Store(net.Server):
    def __init__(self, data=None):
        self.data = {} if data is None else data
        self.lock = asyncio.Lock()

    async def get(self):
        return self.data.get("x")

    async def put(self, value):
        self.data["x"] = value

    async def put_under_lock(self, value):
        async with self.lock:
            await net.sleep(1)
            await self.put(value)


def system_of(client):
    def system():
        store = Store()
        return {"Ann": client(store), "Store": store}

    return system


@pytest.fixture(params=[net.run, net.explore], ids=["run", "explore"])
def play(request):
    return request.param


# asyncio.


async def task_group(store):
    async with asyncio.TaskGroup() as group:
        group.create_task(store.get())


async def timeout(store):
    async with asyncio.timeout(5):
        await store.get()


@pytest.mark.parametrize(
    ("habit", "advice"),
    [
        (lambda s: asyncio.create_task(s.get()), "Use `create_task`"),
        (lambda s: asyncio.ensure_future(s.get()), "Use `create_task`"),
        (lambda s: asyncio.sleep(1), "Use `sleep`"),
        (lambda s: asyncio.sleep(0), "Use `sleep`"),
        (lambda s: asyncio.gather(s.get(), s.get()), "Use `gather`"),
        (lambda s: asyncio.wait_for(s.get(), 5), "Use `wait_for`"),
        (lambda s: asyncio.Event().wait(), "wait_until"),
        (lambda s: asyncio.Queue().get(), "wait_until"),
        (lambda s: net.gather(s.put_under_lock(1), s.put_under_lock(2)), "self.locked"),
        (task_group, "Use `gather`"),
        (timeout, "Use `wait_for`"),
    ],
)
def test_asyncios_own_names_get_advice(play, habit, advice, recwarn):
    async def client(store):
        await habit(store)

    async def cell():  # Jupyter and the page both have a running event loop
        loop = asyncio.get_running_loop()
        with pytest.raises(
            net.ModelError, match=rf"Line \d+, `(aw|async|group|\().*{advice}"
        ):
            play(system_of(client))
        assert asyncio.get_running_loop() is loop

    asyncio.run(cell())
    gc.collect(1)

    assert not [each for each in recwarn if "never awaited" in str(each.message)]


def test_a_lock_that_is_always_free_works():
    world = net.run(system_of(lambda store: store.put_under_lock(1)))

    assert world.servers["Store"].data == {"x": 1}


# The real clock.


def clock():
    return monotonic()


def is_expired(since):
    return since + 30 < 0


async def adds(store):
    await store.put(time.time() + 30)


async def subtracts_later(store):
    start = clock()
    await store.get()
    return start - 30


async def passes_it_on(store):
    return is_expired(time.time())


async def compares(store):
    return time.monotonic() < 30


async def reads_the_date(store):
    return datetime.now(UTC) + timedelta(seconds=30)


async def imports_it(store):
    from time import perf_counter as seconds

    return seconds() - 30


@pytest.mark.parametrize(
    "client",
    [adds, subtracts_later, passes_it_on, compares, reads_the_date, imports_it],
)
def test_measuring_time_on_the_real_clock_gets_advice(play, client):
    with pytest.raises(net.ModelError, match=r"Line \d+.*\(.*Use `now\(\)`"):
        play(system_of(client))


def test_a_servers_methods_are_read_too(play):
    class Lease(Store):
        async def put(self, value):
            time.sleep(value)

    with pytest.raises(net.ModelError, match=r"time.sleep\(value\).*await sleep"):
        play(lambda: {"Lease": Lease()})


def test_a_timestamp_is_harmless(play):
    async def client(store):
        stamp = time.time()
        await store.put(stamp)
        print(time.time() - stamp)
        count = 1
        return count + 1

    assert play(system_of(client))


LOG = logging.getLogger(__name__)


def test_a_real_time_can_be_logged(play, caplog):
    async def client(store):
        logger, started = logging.getLogger("shop"), time.perf_counter()
        await store.put(1)
        logging.info("waited %s", time.perf_counter() - started)
        logger.warning("%s: until %s", datetime.now(), net.now() + 30)
        LOG.debug("slow: %s", time.perf_counter() - started > 1)
        return True

    assert play(system_of(client))
    assert "until" in caplog.text


def test_a_deadline_in_a_replicated_log_is_not_logging(play):
    async def client(store):
        log = []
        log.append(time.time() + 30)
        await store.put(log)

    with pytest.raises(net.ModelError, match="real clock"):
        play(system_of(client))


class Log(net.Server):
    def __init__(self, timer=time.time):
        self.timer, self.entries = timer, []

    async def unpack(self):
        self.entries = [*self.entries, (time.time(), "text")]
        return len(self.entries) - 1

    async def concatenate(self):
        self.entries += [{"at": time.time()}]
        return len(self.entries) - 1

    async def extend(self):
        self.entries += ((self.timer(), "text"),)
        return len(self.entries) - 1

    async def time_it(self):
        start = self.timer()
        self.took = self.timer() - start
        return 0

    async def log(self):
        logging.makeLogRecord({})  # which subtracts two readings of the clock
        return 0


@pytest.mark.parametrize(
    "method", ["unpack", "concatenate", "extend", "time_it", "log"]
)
def test_a_stored_timestamp_costs_no_verdict(method):
    def system():
        log = Log()
        return {"Ann": getattr(log, method)(), "Log": log}

    assert net.run(system).results == {"Ann": 0}
    assert net.sample(system, lambda world: world.results, runs=3)[2]["Ann"] == 0
    assert net.explore(system, lambda world: world.results["Ann"]).ok


class Lease(net.Server):
    def __init__(self, timer=time.monotonic):
        self.timer, self.expires_at = timer, 0

    async def acquire(self):
        moment = self.timer()
        if moment < self.expires_at:
            return False
        self.expires_at = moment + 30
        return True


class Calendar:
    def seconds(self):
        return datetime.now(UTC).timestamp()


def search_lease(*timer, bad=lambda world: all(world.results.values())):
    def system():
        lease = Lease(*timer)
        return {"Ann": lease.acquire(), "Lease": lease, "Bob": lease.acquire()}

    return net.explore(system, bad)


@pytest.mark.parametrize(
    "given",
    [(), (time.time,), (clock,), (lambda: clock(),), (Calendar().seconds,)],
    ids=["a default", "an argument", "a function", "a lambda", "a method"],
)
def test_a_lease_on_a_real_clock_that_was_handed_in_does_not_pass(given):
    found = search_lease(*given)

    assert found.ok is None
    assert re.search(r"inconclusive.*`now\(\)`.*Line \d+.*self.timer", repr(found))
    assert search_lease(net.now).ok is False
    assert not any(map(sys.monitoring.get_tool, [3, 4]))


@pytest.mark.parametrize("given", [(), (clock,), (Calendar().seconds,)])
@pytest.mark.parametrize("play", [net.run, lambda s: net.sample(s, lambda w: {})])
def test_a_run_or_a_rate_on_a_real_clock_is_refused(play, given):
    def system():
        lease = Lease(*given)
        return {"Ann": lease.acquire(), "Lease": lease}

    with pytest.raises(net.ModelError, match=r"self.timer.*Use `now\(\)`"):
        play(system)


def test_a_failure_stands_on_any_clock():
    assert search_lease(bad=lambda world: world.results["Ann"]).ok is False


# Objects that two servers share.


async def write_one_and_read_the_other(first, second):
    await first.put("new")
    return await second.get()


def pair(first, second):
    return {"Ann": write_one_and_read_the_other(first, second), "a": first, "b": second}


@dataclass
class Row:
    value: str = "old"


class Nested(Store):
    async def put(self, value):
        self.data["rows"][0].value = value


def one_argument():
    start = {"x": "old"}
    return pair(Store(start), Store(start))


def a_shallow_copy():
    start = {"rows": (Row(),)}
    return pair(Nested(dict(start)), Nested(dict(start)))


class WithClassAttribute(Store):
    data = {"x": "old"}

    def __init__(self):
        pass


def a_class_attribute():
    return pair(WithClassAttribute(), WithClassAttribute())


@pytest.mark.parametrize("system", [one_argument, a_shallow_copy, a_class_attribute])
def test_changing_a_shared_object_gets_advice_every_time(play, system):
    for _ in range(2):
        with pytest.raises(net.ModelError, match=r"pair.*a and b share .* `data`"):
            play(system)


def test_sharing_what_never_changes_is_harmless():
    def system():
        first, second = Store(), Store()
        first.peers = second.peers = [first, second]
        return pair(first, second)

    assert net.explore(system, lambda world: world.results["Ann"]).ok
