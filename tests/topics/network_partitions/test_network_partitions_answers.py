"""The right answers about partitions are worked out again, without the chapter."""

from math import log
from statistics import NormalDist

import pytest
from questions import QUESTIONS
from unreliable_network import within

from locks_and_quorums.network import Crash, Cut, Pause, Server, run, sleep

MS = 1_000  # microseconds
FAULTS = {  # from 50 ms on, by the key of its option
    "crash": Crash("peer", at=50 * MS),
    "cut": Cut("n1", "peer", at=50 * MS),
    "slow": Pause("peer", at=50 * MS, duration=1_000 * MS),
    "one-way": Cut("peer", "n1", at=50 * MS, one_way=True),
}


class Peer(Server):
    async def ping(self):
        return "yes"


async def ask(peer):
    while True:
        await within(40 * MS, peer.ping())
        await sleep(40 * MS)


def heard(fault, until):
    """Return when n1 has heard from its peer, which has one of the faults."""
    peer = Peer()
    system = {"n1": ask(peer), "peer": peer}
    world = run(system, latency=10 * MS, faults=[fault], until=until)
    return [e.time for e in world.trace if (e.who, e.kind) == ("n1", "receive")]


def test_c1a_after_half_a_second_no_fault_can_be_told_from_another():
    assert {tuple(heard(fault, 500 * MS)) for fault in FAULTS.values()} == {(20 * MS,)}


def test_c1a_after_the_pause_only_the_slow_one_has_been_heard():
    again = {key for key, f in FAULTS.items() if len(heard(f, 2_000 * MS)) > 1}

    assert again == {"slow"}


def test_c1b_the_curve_is_that_of_the_busy_day():
    """A time of usually 60 ms, lognormal with a spread of 0.5: its tail in percent."""
    curve = QUESTIONS["C1b"].curve
    tail = NormalDist(log(60), 0.5)

    for timeout, percent in curve["points"][1:]:
        assert percent == pytest.approx(100 * (1 - tail.cdf(log(timeout))), abs=1.5)
