"""Times of any kind give the same run, and a long run finishes or says why not."""

import math
import random
from contextvars import ContextVar, copy_context

import numpy as np
import pandas as pd
import pytest

from locks_and_quorums import network as net


class Lease(net.Server):
    def __init__(self, unit):
        self.unit, self.expires_at, self.beats = unit, 0, 0

    async def main(self):
        while True:
            await net.sleep(self.unit(1))
            self.beats += 1

    async def acquire(self):
        is_free = net.now() >= self.expires_at
        if is_free:
            self.expires_at = net.now() + self.unit(2)
        return is_free


def ties(unit, start):
    async def client(lease):
        told = []
        for _ in range(4):
            try:
                told.append(await net.wait_for(lease.acquire(), unit(2)))
            except TimeoutError:
                told.append("late")
            told.append(await lease.acquire())
        return told

    lease = Lease(unit)
    world = net.run(
        {"Ann": client(lease), "Lease": lease},
        latency=unit(1),
        start_at={"Ann": unit(start)},
        faults=[net.Pause("Lease", at=unit(11), duration=unit(3))],
        until=unit(30),
    )
    return world.results, lease.beats, [event.kind for event in world.trace]


@pytest.mark.parametrize("start", range(8))
@pytest.mark.parametrize(
    "unit",
    [lambda n: n / 10, lambda n: n * 0.007, np.int64, lambda n: np.float32(n / 4)],
)
def test_any_unit_gives_the_run_that_milliseconds_do(unit, start):
    assert ties(unit, start) == ties(lambda n: 100 * n, start)


@pytest.mark.parametrize("start", [0, 1, 0.1, 2e6])
def test_a_sleep_ends_at_its_deadline(start):
    async def client():
        deadline = net.now() + random.uniform(150, 300)
        await net.sleep(deadline - net.now())
        return {"is_due": deadline <= net.now() <= deadline}

    rows = net.sample(
        lambda: {"Ann": client()},
        lambda world: world.results["Ann"],
        runs=200,
        start_at={"Ann": start},
    )

    assert {row["is_due"] for row in rows} == {True}


@pytest.mark.parametrize("length", [1 / 3, 10 / 3, 20 / 3, 0.1, 1])
def test_a_tie_with_a_timeout_goes_the_same_way_for_any_length(length):
    async def client(echo):
        with pytest.raises(TimeoutError):
            await net.wait_for(echo.swap(1), 2 * length)
        return net.now()

    world = net.run({"Echo": (echo := Echo()), "Ann": client(echo)}, latency=length)

    assert world.results == {"Ann": 2 * length}


@pytest.mark.parametrize("rate", [0.1, 0.3, 0.03, 7])
def test_a_wait_for_a_refill_ends(rate):
    async def client():
        tokens, last = 0, net.now()
        for _ in range(5):
            while tokens < 1:
                await net.sleep((1 - tokens) / rate)
                tokens, last = tokens + (net.now() - last) * rate, net.now()
            tokens -= 1
        return net.now()

    assert net.run({"Ann": client()}).results["Ann"] == pytest.approx(5 / rate)


def test_a_column_of_times_is_numeric():
    async def client():
        await net.sleep(0.1)
        return {"end": net.now() + 0.2}

    rows = net.sample(lambda: {"Ann": client()}, lambda w: w.results["Ann"], runs=2)
    column = pd.DataFrame(rows)["end"]

    assert (column.dtype, column.tolist()) == (float, [0.3, 0.3])


@pytest.mark.parametrize("play", [net.run, lambda system: net.explore(system).world])
def test_an_infinite_timeout_never_ends(play):
    async def client():
        await net.wait_for(net.sleep(5), math.inf)
        return net.now()

    assert play(lambda: {"Ann": client()}).results == {"Ann": 5}


# asyncio's names.

REQUEST = ContextVar("request", default=None)


class Echo(net.Server):
    async def swap(self, value):
        before = REQUEST.get()
        REQUEST.set(value)
        return before


def test_each_task_and_each_request_has_its_own_context():
    async def child(name, delay):
        inherited = REQUEST.get()
        REQUEST.set(name)
        await net.sleep(delay=delay)
        return inherited, REQUEST.get()

    async def client(echo):
        empty = copy_context()
        REQUEST.set("Ann")
        told = await net.gather(
            child("a", 2), child("b", 1), echo.swap(1), echo.swap(2)
        )
        other = net.create_task(coro=child("c", 1), context=empty)
        return [*told, await net.wait_for(fut=other, timeout=5), REQUEST.get()]

    world = net.run({"Echo": (echo := Echo()), "Ann": client(echo)})

    assert world.results["Ann"] == [
        *[("Ann", "a"), ("Ann", "b"), None, None, (None, "c"), "Ann"]
    ]
    assert REQUEST.get() is None


@pytest.mark.parametrize("start", [net.create_task, net.gather])
@pytest.mark.parametrize("after", [None, 1])
def test_a_cancellation_carries_its_message(start, after):
    async def client():
        task = start(net.sleep(5))
        if after:
            await net.sleep(after)
        task.cancel(msg="lost the lease")
        try:
            await task
        except net.CancelledError as error:
            return error.args

    assert net.run({"Ann": client()}).results["Ann"] == ("lost the lease",)


# Long runs.


class Row(net.Server):
    def __init__(self):
        self.log, self.is_busy = [], False

    async def read(self):
        return len(self.log)

    async def write(self, version):
        is_current = version == len(self.log)
        self.log += [version] * is_current
        return is_current

    async def work(self):
        await net.wait_until(lambda: not self.is_busy)
        self.is_busy = True
        await net.sleep(random.expovariate(1))
        self.is_busy = False
        self.log.append(0)

    async def grow(self):
        self.log.append(0)
        return self.log


async def requests(row, count=5_000):
    for version in range(count):
        await row.write(version)


async def arrivals(row):
    for _ in range(3_000):
        await net.sleep(random.expovariate(1.1))
        net.send(row.work())


async def backs_off(row):
    attempt = 0
    while not await row.write(await row.read()):
        attempt += 1
        await net.sleep(min(2_000, 5 * 2**attempt))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("client", "clients", "writes"),
    [(requests, 1, 5_000), (arrivals, 1, 3_000), (backs_off, 200, 200)],
)
def test_a_finite_run_finishes(client, clients, writes):
    row = Row()
    net.run({"Row": row} | {f"c{n}": client(row) for n in range(clients)}, seed=1)

    assert len(row.log) == writes


def test_a_run_beyond_the_limit_is_told_how_to_raise_it():
    def play(limit):
        return net.run({"Row": (row := Row()), "Ann": requests(row, 400)}, limit=limit)

    with pytest.raises(net.ModelError, match=r"limit of 500 steps.*higher `limit=`"):
        play(500)
    assert play(1_000).results == {"Ann": None}


@pytest.mark.slow
def test_an_endless_run_whose_messages_grow_is_stopped_sooner():
    async def client(row):
        while True:
            await row.grow()

    with pytest.raises(net.ModelError, match=r"`await row.grow\(\)`: Ann is still"):
        net.run({"Row": (row := Row()), "Ann": client(row)})
    assert len(row.log) < 5_000
