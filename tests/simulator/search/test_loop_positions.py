"""Searches tell a loop's rounds apart, or know that they can't, on every Python.

This needs only pytest, so that it can run on a prerelease.
"""

import gc
import itertools
import random
import sys
from collections.abc import Iterator
from functools import cache
from textwrap import indent
from types import SimpleNamespace

import pytest

from locks_and_quorums.simulator import ScheduleError, explore
from locks_and_quorums.simulator.search import positions, state
from locks_and_quorums.simulator.search.state import freeze
from locks_and_quorums.simulator.search.unknown import differ

# Their items are all alike, so that only the position tells two rounds apart.
ITEMS = ["(1, 1)", "[1] * 2", "'aa'", "b'aa'", "(1 for _ in 'aa')", "repeat(1, 2)"]
STEPS = [
    "yield 'flip'\nshop['x'] ^= 1",
    "yield 'set'\nshop['x'] = 1",
    "yield 'look'\nif shop['x']:\n    yield 'detour'",
    "if shop['x']:\n    yield from ['wait', 'wait']",
    "if not shop['x']:\n    yield 'detour'",
]


@pytest.fixture
def unreadable(monkeypatch):
    """Imitate a Python that shows no iterators, and has no ctypes."""

    def referents(value):
        return [
            each
            for each in gc.get_referents(value)
            if hasattr(each, "send") or not isinstance(each, Iterator)
        ]

    for module in positions, state:
        monkeypatch.setattr(module, "gc", SimpleNamespace(get_referents=referents))
    monkeypatch.setitem(sys.modules, "ctypes", None)
    monkeypatch.setattr(positions, "_method", cache(positions._method.__wrapped__))


@pytest.fixture(params=["this Python", "unreadable"])
def any_python(request):
    if request.param == "unreadable":
        request.getfixturevalue("unreadable")


def client_of(body):
    names = {"repeat": itertools.repeat}
    exec(f"def client(shop):\n{indent(body, '    ')}", names)
    return names["client"]


def race_of(*bodies):
    clients = [client_of(body) for body in bodies]

    def race():
        shop = {"x": 0}
        return shop, {f"c{n}": client(shop) for n, client in enumerate(clients)}

    return race


def frozen_steps(body, count):
    client = client_of(body)({})
    return [freeze(client) for _ in itertools.islice(client, count)]


@pytest.mark.parametrize("items", ITEMS)
@pytest.mark.parametrize("loop", ["for _ in {}: yield", "yield from {}"])
def test_a_for_inside_a_spin_has_one_state_for_each_round(loop, items):
    # Enough for the interpreter to specialize the loop's instructions.
    steps = frozen_steps(f"while True:\n    {loop.format(items)}", 100)

    assert differ(steps[0], steps[1])
    assert steps == steps[:2] * 50


def test_a_loop_that_has_ended_leaves_nothing_behind():
    client = client_of("for _ in 'aaa':\n    if (yield): break\nyield")
    early, late = client({}), client({})
    for each, answers in (early, [None, 1]), (late, [None, 0, 1]):
        for answer in answers:
            each.send(answer)

    assert freeze(early) == freeze(late)


def test_an_unknown_position_is_neither_equal_nor_different(unreadable):
    first, second = frozen_steps("for _ in (1, 1): yield", 2)

    assert first != second
    assert not differ(first, second)
    assert differ(*frozen_steps("for _ in (1, 2): yield", 2))
    assert len(set(frozen_steps("while True: yield", 2))) == 1


def random_loop(dice, depth):
    body = random_loop(dice, depth - 1) if depth else dice.choice(STEPS)
    body += dice.choice(["", "", "\nif shop['x']: break"])
    return f"for _ in {dice.choice(ITEMS)}:\n{indent(body, '    ')}"


@pytest.mark.parametrize(
    "seeds",
    [range(10), pytest.param(range(10, 300), marks=pytest.mark.weekly)],
    ids=str,
)
def test_merged_and_plain_searches_agree_on_programs_with_loops(seeds, any_python):
    def summary(race, merge):
        found = explore(race, lambda shop: shop["x"], outcome=str, merge=merge)
        assert found.complete
        return found.schedules, found.bad_schedules, found.outcomes, found.shortest

    for dice in map(random.Random, seeds):
        bodies = random_loop(dice, dice.randrange(2)), random_loop(dice, 0)
        race = race_of(bodies[0], f"{STEPS[0]}\n{bodies[1]}")

        assert summary(race, merge=True) == summary(race, merge=False), bodies


def test_leftovers_are_noticed_beside_a_loop(any_python):
    shop, client = {"x": 0}, client_of("for _ in 'aa':\n    yield 'a'; shop['x'] += 1")

    with pytest.raises(ScheduleError, match="anew"):
        explore(lambda: (shop, {"Ann": client(shop)}))
