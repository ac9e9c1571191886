"""A shop that sells with a condition and a key, under hundreds of fault schedules.

What has to hold: the stock shows each sale that a customer was told of, and no other.
"""

import random
from types import SimpleNamespace

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from unreliable_network import run_unreliably, within

from locks_and_quorums.network import Server, send, sleep
from locks_and_quorums.topics.consistency_levels.protocol import (
    compare_and_set,
    guarded_decrement,
)

pytestmark = pytest.mark.slow

MS = 1_000
STOCK = 12
TRIES = 40  # of a customer; then she is in doubt


class Copy(Server):
    stock = STOCK

    async def read(self):
        return self.stock

    async def replicate(self, stock):
        self.stock = stock


class Leader(Server):
    """Sells once for each key, and remembers what it has answered."""

    write = staticmethod(compare_and_set)
    keeps_keys = True

    def __init__(self, copy):
        self.stock, self.answers, self.copy = STOCK, {}, copy

    async def read(self):
        return self.stock

    async def sell(self, key, read):
        if not self.keeps_keys or key not in self.answers:
            new = type(self).write(self.stock, read)
            self.answers[key] = "refused" if new is None else "sold"
            self.stock = self.stock if new is None else new
            send(self.copy.replicate(self.stock))
        return self.answers[key]


class Absolute(Leader):
    write = staticmethod(lambda stock, read: read - 1)


class Relative(Leader):
    write = staticmethod(guarded_decrement)


class WithoutKeys(Leader):
    keeps_keys = False


class RelativeWithoutKeys(Relative):
    keeps_keys = False


async def customer(name, seed, leader, copy):
    """Buy one: read the copy first, and after a refusal the leader."""
    await sleep(random.Random(f"{seed} {name}").randint(0, 300) * MS)
    read, number = None, 0
    for _ in range(TRIES):
        if read is None:
            read = await within(100 * MS, (leader if number else copy).read())
            continue
        said = await within(100 * MS, leader.sell((name, number), read))
        if said == "sold":
            return said
        if said == "refused":
            read, number = None, number + 1
    return "in doubt"


SCHEDULE = st.builds(
    SimpleNamespace,
    seed=st.integers(0, 10**6),
    customers=st.integers(2, 6),
    late=st.sampled_from([1, 50, 500]),  # ms that a change takes to the copy, at most
    loss=st.sampled_from([0, 0.3]),
    duplication=st.sampled_from([0, 0.3]),
)


def run(schedule, kind):
    """Let the customers buy; return what is left, and what each was told."""

    def latency(rng, source, destination):
        is_copy = (source, destination) == ("leader", "copy")
        return rng.randint(1, schedule.late if is_copy else 40) * MS

    leader = kind(copy := Copy())
    names = [f"customer {number}" for number in range(schedule.customers)]
    world = run_unreliably(
        {"leader": leader, "copy": copy}
        | {name: customer(name, schedule.seed, leader, copy) for name in names},
        seed=schedule.seed,
        latency=latency,
        loss=schedule.loss,
        duplication=schedule.duplication,
    )
    return leader.stock, list(world.results.values())


def keeps_each_sale(kind):
    """Fail if the stock does not show what customers were told."""
    sales = []

    @settings(max_examples=150, phases=[Phase.generate])
    @given(SCHEDULE)
    def holds(schedule):
        left, told = run(schedule, kind)
        sold, in_doubt = told.count("sold"), told.count("in doubt")
        sales.append(sold)

        assert sold <= STOCK - left <= sold + in_doubt

    holds()
    return sales


@pytest.mark.parametrize("kind", [Leader, Relative])
def test_a_condition_or_a_difference_with_a_key_keeps_each_sale(kind):
    assert max(keeps_each_sale(kind)) == 6


@pytest.mark.parametrize("kind", [Absolute, WithoutKeys, RelativeWithoutKeys])
def test_without_one_of_the_two_a_sale_is_lost_or_made_twice(kind):
    with pytest.raises(AssertionError):
        keeps_each_sale(kind)
