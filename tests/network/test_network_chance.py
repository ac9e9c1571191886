"""A model that branches on chance doesn't pass, and one that compares tokens can."""

import os
import random
import secrets
import subprocess
import sys
import uuid
import zlib
from dataclasses import dataclass, field
from random import random as uniform
from uuid import uuid4

import numpy as np
import pytest
from random_systems import merging

from locks_and_quorums import network as net

OWN, NUMPY = random.Random(1), np.random.default_rng(1)


@dataclass
class Request:
    key: uuid.UUID = field(default_factory=uuid.uuid4)


class Store(net.Server):
    def __init__(self):
        self.owner = None

    async def claim(self, token):
        self.owner = self.owner or token
        return self.owner


def with_clients(client):
    def system():
        store = Store()
        return {"Ann": client(store), "Store": store, "Bob": client(store)}

    return system


def anybody(world):
    return any(world.results.values())


@pytest.mark.parametrize(
    "rarely",
    [
        lambda: random.random() < 1e-9,
        lambda: uniform() < 1e-9,
        lambda: (random.seed(1), random.random())[1] < 1e-9,
        lambda: random.randint(1, 10_000) == 7,
        lambda: random.randint(1, 10**9) == 7,
        lambda: random.choice(range(10**9)) == 7,
        lambda: random.expovariate(1) > 50,
        lambda: OWN.random() < 1e-9,
        lambda: random.Random(1).random() < 1e-9,
        lambda: NUMPY.random() < 1e-9,
        lambda: np.random.random() < 1e-9,
        lambda: secrets.randbelow(10**9) == 7,
        lambda: uuid.uuid4().int % 10**9 == 7,
        lambda: int(uuid.uuid4().hex, 16) % 10**9 == 7,
        lambda: str(uuid4()).startswith("000000"),
        lambda: secrets.token_hex()[:6] == "000000",
        lambda: os.urandom(16)[0] == os.urandom(16)[1] == os.urandom(16)[2] == 7,
        lambda: zlib.crc32(f"key-{uuid4()}".encode()) == 7,
        lambda: hash(uuid4()) == 7,
    ],
)
def test_a_rare_branch_is_inconclusive(rarely):
    async def client(store):
        await store.claim(1)
        return rarely()

    found = net.explore(with_clients(client), anybody)

    assert found.ok is None
    assert "(Line " in repr(found)
    assert "fixed value" in repr(found)


def test_an_order_of_strings_that_hold_tokens_does_not_pass():
    for is_less in (False, True):

        async def client(store, is_less=is_less):
            return (f"-{uuid4()}" < f"-{uuid4()}") is is_less

        assert not net.explore(lambda: {"Ann": client(None)}, anybody).ok


@pytest.mark.slow
@pytest.mark.portable
@pytest.mark.parametrize("explore", [net.explore, merging])
@pytest.mark.parametrize(
    "token",
    [
        lambda: uuid.uuid4(),
        lambda: Request().key,
        lambda: str(uuid4()),
        lambda: uuid4().hex[:8],
        lambda: f"lock-{uuid4()}",
        lambda: "lock-" + secrets.token_hex(8),
        lambda: secrets.token_urlsafe(),
        lambda: random.random(),
        lambda: random.getrandbits(64),
        lambda: random.randint(1, 10**9),
    ],
)
def test_a_token_that_is_only_compared_works(explore, token):
    async def client(store):
        print("Trying", own := token())
        return await store.claim(own) in {own}

    def winners(world):
        return sum(world.results.values())

    found = explore(with_clients(client), outcome=winners)

    assert (found.ok, found.outcomes.keys()) == (True, {1})


def test_a_failure_by_chance_replays_and_leaves_the_generators_alone():
    async def client(store):
        await net.sleep(random.uniform(1, 2))
        return await store.claim((random.gauss(0, 1), uuid4()))

    state = random.getstate()
    found = net.explore(with_clients(client), anybody)

    assert (
        net.replay(with_clients(client), found.shortest).results == found.world.results
    )
    assert (random.getstate(), uuid.uuid4, random.random) == (state, uuid4, uniform)


def test_a_failure_that_would_not_replay_is_inconclusive():
    async def client(store):
        return await store.claim(1) if OWN.random() < 0.5 else None

    assert net.explore(with_clients(client), anybody).ok is None


@pytest.mark.skipif(sys.version_info < (3, 15), reason="`lazy import` is new in 3.15")
@pytest.mark.parametrize("imports", ["import random as r", "from random import random"])
def test_a_lazily_imported_generator_is_noticed(imports):
    draw = "r.random" if "as r" in imports else "random"
    model = (
        f"lazy {imports}\nfrom locks_and_quorums.network import explore\n"
        f"async def ann(): return {draw}() < 1e-9\n"
        "print(explore(lambda: {'Ann': ann()}, lambda w: w.results['Ann']).ok)"
    )

    assert subprocess.check_output([sys.executable, "-c", model]).strip() == b"None"
