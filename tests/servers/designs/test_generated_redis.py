"""On generated commands, the model agrees with Redis or says that it can't."""

import asyncio
import re
from collections.abc import Callable
from functools import cache, partial
from itertools import cycle
from random import Random
from typing import Any

import pytest
from comparisons import (
    AGREED,
    SHARES,
    answer,
    assert_agreement,
    call,
    difference,
    in_the_model,
)
from generated_redis import DATA, KEYS, Step, command, pipeline, sequence, watch
from real_clients import read_redis
from redis.asyncio import Redis as Client

from locks_and_quorums.designs import COMPARE_AND_DELETE, Redis
from locks_and_quorums.designs.calls import Run
from locks_and_quorums.designs.redis_commands import NAMES
from locks_and_quorums.designs.redis_store import State
from locks_and_quorums.servers import PASSWORD, RedisNodes

pytestmark = [
    pytest.mark.slow,
    pytest.mark.filterwarnings("ignore:.*setex:DeprecationWarning"),
]
MODEL = Redis()
SETUPS = {
    "lasting": DATA,
    "expiring": DATA + [call("expire", key, 9000) for key in KEYS],
}


@pytest.fixture(scope="module")
def port(redis_program):
    with RedisNodes(1) as nodes:
        yield nodes[0].port


@cache
def first_state(setup: str) -> State:
    state, client = MODEL.start().state, MODEL.client(Run(), "redis")
    for sent in SETUPS[setup]:
        state = next(in_the_model(MODEL, state, client, sent)).state
    return state


def senders(client: Any) -> dict[str, Any]:
    pipes = {"atomic": client.pipeline(), "not atomic": client.pipeline(False)}
    return {"client": client, "rival": client, **pipes}


async def compare(client: Client, case: tuple[str, list[Step]]) -> str:
    setup, steps = case
    real, modeled = senders(client), senders(MODEL.client(Run(), "redis"))
    state = first_state(setup)
    async with real["atomic"], real["not atomic"]:
        for sent in [call("flushdb"), *SETUPS[setup], call("execute")]:
            await answer(real["atomic"], sent)
        for at, (who, sent) in enumerate(steps, 1):
            theirs = await answer(real[who], sent)
            connection = 2 if who == "rival" else 0
            # The other outcomes differ only in the order of a hash's fields.
            end = next(in_the_model(MODEL, state, modeled[who], sent, connection))
            if end.result != theirs:
                return difference(end.result, theirs, (setup, steps[:at]))
            state = end.state
    keys = MODEL.view(state)
    ours, theirs = (keys, keys.expiring), await read_redis(client)
    return AGREED if ours == theirs else difference(ours, theirs, case)


async def check(
    port: int, steps: Callable[[Random], list[Step]], count: int, least: float
) -> None:
    def case(dice: Random) -> tuple[str, list[Step]]:
        return dice.choice(list(SETUPS)), steps(dice)

    async with Client(
        host="127.0.0.1", port=port, password=PASSWORD, decode_responses=True
    ) as client:
        await assert_agreement(partial(compare, client), case, count, least)


@pytest.mark.parametrize("share", SHARES)
def test_every_command(port, share):
    names = cycle(NAMES)

    def steps(dice):
        return [("client", command(dice, next(names)))]

    asyncio.run(check(port, steps, round(40 * share) * len(NAMES), 0.95))


@pytest.mark.parametrize("share", SHARES)
@pytest.mark.parametrize("steps", [sequence, pipeline, watch])
def test_several_commands(port, steps, share):
    asyncio.run(check(port, steps, round(600 * share), 0.8))


def test_a_script_without_each_of_its_spaces(port):
    script = "local lock = KEYS[1] " + COMPARE_AND_DELETE.replace("KEYS[1]", "lock")
    scripts = [
        script[: x.start()] + script[x.end() :] for x in re.finditer(" ", script)
    ]

    def steps(_):
        return [("client", call("eval", scripts.pop(), 1, "text", "a"))]

    asyncio.run(check(port, steps, len(scripts), 0.5))
