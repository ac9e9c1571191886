"""What crashes, pauses, cuts and clock jumps do to messages and timers."""

import threading

import pytest
from unreliable_network import within

from locks_and_quorums import network as net
from locks_and_quorums.network import ClockJump, Crash, Cut, Partition, Pause


class Notebook(net.Server):
    durable = ("lines",)

    def __init__(self):
        self.lines = []

    async def main(self):
        self.lines.append("started")

    async def add(self, word):
        self.lines.append(word)
        return word


def tell(words, *faults, timeout=100, rest=0):
    """Ann sends each word in turn, over links that take 10."""

    async def ann():
        told = []
        for word in words:
            told.append(await within(timeout, server.add(word)))
            await net.sleep(rest)
        return told

    server = Notebook()
    world = net.run({"Ann": ann(), "n1": server}, latency=10, faults=faults)
    return world.results.get("Ann"), server.lines, world


def times(world, kind):
    return [event.time for event in world.trace if event.kind == kind]


@pytest.mark.parametrize(
    ("cut", "told"),
    [
        (Cut("Ann", "n1"), [None, None]),
        (Cut("Ann", "n1", until=50), [None, "y"]),
        (Cut("Ann", "n1", at=5, until=6), ["x", "y"]),
        (Cut("Ann", "n1", at=5, until=15), [None, "y"]),
    ],
)
def test_a_cut_takes_what_leaves_or_arrives_meanwhile(cut, told):
    responses, lines, _ = tell("xy", cut)

    assert (responses, lines) == (told, ["started", *filter(None, told)])


def test_a_late_response_is_not_taken_for_the_next_one():
    assert tell("xy", Pause("n1", at=5, duration=120))[0] == [None, "y"]


def test_a_timeout_that_waits_behind_the_response_does_not_end_the_next_request():
    assert tell("xy", Pause("Ann", at=5, duration=500), timeout=30)[0] == ["x", "y"]


def test_what_arrives_during_overlapping_pauses_keeps_its_order():
    pauses = Pause("n1", at=5, duration=30), Pause("n1", at=9, duration=90)
    _, lines, world = tell("xyz", *pauses, timeout=7)

    assert lines == ["started", "x", "y", "z"]
    assert times(world, "receive")[:3] == [99] * 3


def test_a_crash_loses_what_waited_for_the_end_of_a_pause():
    faults = Pause("n1", at=5, duration=100), Crash("n1", at=20, restart=30)
    _, lines, world = tell("x", *faults)

    assert (lines, times(world, "lost")) == (["started", "started"], [20])


def test_a_pause_does_not_hold_messages_for_a_crashed_server():
    faults = Crash("n1", at=1, restart=30), Pause("n1", at=5, duration=100)

    assert tell("xy", *faults, timeout=35)[1] == ["started", "started", "y"]


def test_a_server_that_crashed_twice_starts_when_both_crashes_are_over():
    _, lines, world = tell("x", Crash("n1", at=1, restart=4), Crash("n1", at=2))

    assert (lines, times(world, "restart")) == (["started"], [])


def test_a_clock_jumps_and_timers_do_not():
    async def ann():
        await net.sleep(20)
        return net.now()

    world = net.run({"Ann": ann()}, faults=[ClockJump("Ann", at=15, by=100)])

    assert (world.results, world.now) == ({"Ann": 120}, 20)


@pytest.mark.parametrize(
    "fault",
    [
        Crash("n9", at=0),
        Pause("n9", at=0, duration=1),
        ClockJump("n9", at=0, by=1),
        Cut("n1", ["n1", "n9"]),
    ],
)
def test_an_unknown_name_in_a_fault_is_named(fault):
    with pytest.raises(ValueError, match="no 'n9' in this world, only Ann, n1"):
        tell("x", fault)


@pytest.mark.parametrize(
    "fault",
    [
        lambda: Crash("n1", at=5, restart=4),
        lambda: Pause("n1", at=5, duration=-1),
        lambda: Cut("n1", "n2", at=5, until=4),
        lambda: Partition({"n1"}, {"n2"}, at=5, until=4),
    ],
)
def test_a_fault_that_ends_before_it_begins_is_refused(fault):
    with pytest.raises(ValueError, match="ends at 4, before it begins at 5"):
        fault()


def test_state_that_a_restart_cannot_copy_is_named():
    server = Notebook()
    server.lock = threading.Lock()

    with pytest.raises(TypeError, match=r"'n1': .*lock.*: keep to plain data"):
        net.run({"n1": server}, faults=[Crash("n1", at=1, restart=2)])
