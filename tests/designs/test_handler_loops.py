"""A handler's loops get the same verdict on every Python, or none.

This needs only pytest, so that it can run on a prerelease.
"""

import itertools
import threading

import pytest

from locks_and_quorums.designs import Design, Redis, request
from locks_and_quorums.grading.designs import judge_design
from locks_and_quorums.simulator.search import positions


@pytest.fixture
def unreadable(monkeypatch):
    monkeypatch.setattr(positions, "_method", lambda: positions._unreadable)


async def open_gate(redis):
    await redis.set("gate", 1)


def design(handler):
    return Design(
        {"redis": Redis()},
        {"Ann": request(handler), "Bob": request(open_gate)},
        faults=(),
        always={"nobody forces it": lambda w: "forced" not in w.redis},
        progress={"it opens": lambda w: "gate" in w.redis},
    )


async def gives_up(redis):
    for _ in (1, 1, 1):
        await redis.get("never")


async def forces_it_in_the_end(redis):
    for _ in (1, 1, 1):
        if await redis.get("gate"):
            return
    await redis.set("forced", 1)


async def spin_inside_for(redis):
    for _ in "aa":
        while not await redis.get("gate"):
            pass


async def for_inside_spin(redis):
    while True:
        for _ in [1] * 2:
            if await redis.get("gate"):
                return


async def spins_on_repeat(redis):
    for _ in itertools.repeat(1):
        if await redis.get("gate"):
            return


async def stuck_in_the_second_round(redis):
    for _ in (1, 1):
        while not await redis.set("lock", 1, nx=True):
            pass


async def counts_forever(redis):
    while True:
        await redis.incr("tries")


FINITE = [(gives_up, True, ""), (forces_it_in_the_end, False, "always")]
SPINNING = [
    (spin_inside_for, True, ""),
    (for_inside_spin, True, ""),
    (spins_on_repeat, True, ""),
    (stuck_in_the_second_round, False, "stuck"),
]


@pytest.mark.parametrize(("handler", "ok", "kind"), FINITE + SPINNING)
def test_rounds_are_told_apart_and_spins_end(handler, ok, kind):
    result = design(handler).check()

    assert (result.ok, result.kind) == (ok, kind)


@pytest.mark.slow
@pytest.mark.portable
@pytest.mark.parametrize(
    ("handler", "ok", "kind"), [*FINITE, (counts_forever, False, "mistake")]
)
def test_a_verdict_that_needs_no_position_stands(handler, ok, kind, unreadable):
    result = design(handler).check()

    assert (result.ok, result.kind) == (ok, kind)


@pytest.mark.slow
@pytest.mark.parametrize("handler", [handler for handler, *_ in SPINNING])
def test_a_spin_at_an_unknown_position_is_inconclusive(handler, unreadable):
    result = design(handler).check()

    assert result.ok is None
    assert result.line > handler.__code__.co_firstlineno
    assert f"line {result.line}" in str(result)


@pytest.mark.slow
def test_a_spin_that_holds_an_unreadable_object_is_not_called_wrong():
    async def handler(redis):
        with threading.Lock():
            while not await redis.get("gate"):
                pass

    judged = judge_design(design(handler))

    assert judged.is_unchecked
    assert f"line {handler.__code__.co_firstlineno + 2}" in judged.text
