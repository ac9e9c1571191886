"""A search tries pauses of every length, or says that it can't follow the time."""

import json
import math
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

import numpy as np
import pytest
from random_systems import merging

from locks_and_quorums import network as net
from locks_and_quorums.figures import picture


@dataclass
class Grant:
    at: float


class Lock(net.Server):
    def __init__(self, ttl):
        self.ttl, self.expires_at = ttl, 0

    async def acquire(self):
        if net.now() < self.expires_at:
            return False
        self.expires_at = net.now() + self.ttl
        return True


class Store(net.Server):
    def __init__(self):
        self.count = 0

    async def read(self):
        return self.count

    async def write(self, count, deadline):
        if net.now() >= deadline:
            return False
        self.count = count
        return True


async def from_the_request(lock, store, trust):
    deadline = net.now() + trust
    return await lock.acquire() and await store.write(await store.read() + 1, deadline)


async def from_the_response(lock, store, trust):
    if not await lock.acquire():
        return False
    deadline = net.now() + trust
    return await store.write(await store.read() + 1, deadline)


def workers(worker, ttl, trust):
    lock, store = Lock(ttl), Store()
    ann, bob = (worker(lock, store, trust) for _ in range(2))
    return {"Ann": ann, "Lock": lock, "Store": store, "Bob": bob}


def loses_an_update(world, results):
    return world.servers["Store"].count < sum(results.values())


@pytest.mark.parametrize(
    ("ttl", "trust"), [(10, 20), (0.01, 0.011), (3e9, 3e9 + 1), (np.int64(5), 6)]
)
def test_a_lease_that_is_trusted_too_long_fails_in_any_unit(ttl, trust):
    system = partial(workers, from_the_request, ttl, trust)
    found = net.explore(system, loses_an_update)
    world = net.replay(system, found.shortest)

    assert loses_an_update(world, world.results)
    assert [each.what for each in world.trace if each.kind == "delay"] == [ttl]


def test_a_lease_that_is_counted_from_its_request_passes():
    found = merging(partial(workers, from_the_request, 10, 10), loses_an_update)

    assert found.ok
    assert "Pauses of every length" in found.bounds


def test_a_lease_that_is_counted_from_its_response_fails():
    found = merging(partial(workers, from_the_response, 10, 10), loses_an_update)
    shown = picture(found)._repr_html_()

    assert found.ok is False
    assert "True (delayed)" in shown
    assert "The clock advances by" in shown


def alone(client):
    def system():
        return {"Ann": client(store := Store()), "Store": store}

    return system


def is_true(world):
    return world.results["Ann"]


async def twice_slow(store):
    times = [net.now()]
    for _ in range(2):
        await store.read()
        times.append(net.now())
    return 5 < times[1] - times[0] < 6 and times[2] - times[1] > 60


async def sleeps_too_briefly(store):
    deadline = net.now() + 10
    await store.read()
    await net.sleep(deadline - net.now())
    await net.sleep(0.1)
    return net.now() < deadline + 0.1


def refilling(rate, size):
    async def client(store):
        tokens, last, start, granted = size, net.now(), net.now(), 0
        for _ in range(3):
            await store.read()
            tokens, last = min(size, tokens + (net.now() - last) * rate), net.now()
            if tokens >= 1:
                tokens, granted = tokens - 1, granted + 1
        return granted == 3 and net.now() - start < 20

    return client


@pytest.mark.parametrize("explore", [net.explore, merging])
@pytest.mark.parametrize(
    ("client", "ok"),
    [
        (twice_slow, False),
        (sleeps_too_briefly, True),
        (refilling(0.1, 1), True),
        (refilling(1 / 7, 1), False),
    ],
)
def test_it_follows_sums_and_rates(explore, client, ok):
    found = explore(alone(client), is_true)

    assert found.ok is ok
    assert ok or is_true(net.replay(alone(client), found.shortest))


@pytest.mark.parametrize(
    "hide",
    [
        lambda t: t // 60,
        lambda t: t % 60,
        int,
        round,
        math.floor,
        math.sqrt,
        lambda t: t * t,
        lambda t: f"{t:.0f}",
        lambda t: {t: 1},
        lambda t: timedelta(seconds=t),
        json.dumps,
        lambda t: (net.note(f"{(whole := round(t))}"), whole),
    ],
)
def test_arithmetic_that_hides_a_deadline_never_passes(hide):
    async def client(store):
        await store.read()
        return hide(net.now()) == hide(61)

    found = net.explore(alone(client), is_true)

    assert found.ok is None
    assert "can't follow the time (Line" in repr(found)
    assert net.explore(alone(client), is_true, delay=61).ok is False


def test_a_hidden_deadline_can_still_fail():
    async def client(store):
        await store.read()
        return net.now() // 60 > 0

    assert net.explore(alone(client), is_true).ok is False


def test_the_times_of_a_trace_are_not_taken_for_zero():
    def is_slow(world):
        return 5 < world.trace[-1].time < 9

    assert net.explore(alone(lambda store: store.read()), is_slow).ok is None


def test_a_time_can_be_printed_noted_and_returned(capsys):
    async def client(store):
        await net.sleep(2.5)
        print(
            "It's",
            f"{net.now():.1f}",
        )
        net.note(f"at {net.now()}, with {Grant(net.now())}")
        net.note(Grant(net.now()))
        return isinstance(net.now(), float), net.now()

    found = net.explore(alone(client), lambda world: not world.results["Ann"][0])

    assert (found.ok, found.world.results["Ann"]) == (True, (True, 2.5))
    assert capsys.readouterr().out == "It's 2.5\n"


@pytest.mark.parametrize("play", [net.run, net.explore])
def test_waiting_until_a_time_gets_advice(play):
    async def client(store):
        await net.wait_until(lambda: net.now() > 5)

    with pytest.raises(net.ModelError, match=r"wait_until.*sleep\(deadline - now"):
        play(alone(client))
