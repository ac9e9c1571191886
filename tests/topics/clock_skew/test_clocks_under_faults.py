"""The servers of the chapter on clocks, under hundreds of orders, losses and jumps.

Whatever the clocks do, a write that a server takes has to beat each write that had
reached this server, and servers that have heard of the same writes have the same row.
"""

from types import SimpleNamespace

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from unreliable_network import run_unreliably

from locks_and_quorums import network
from locks_and_quorums.network import ClockJump, now
from locks_and_quorums.topics.clock_skew.protocol import (
    hybrid_clock,
    last_write_wins,
    wall_clock,
)

pytestmark = pytest.mark.slow

MS = 1_000


class Server(network.Server):
    row = (0, "off")

    def stamp(self):
        return wall_clock(now(), self.row[0])

    def keep(self, row):
        self.row = last_write_wins(self.row, row)

    async def main(self):
        for at, value in self.writes:
            network.create_task(self.write(at, value))

    async def write(self, at, value):
        await network.sleep(at)
        row = self.stamp(), value
        self.keep(row)
        network.send(self.peer.replicate(row))

    async def replicate(self, row):
        self.keep(row)


class Hybrid(Server):
    def stamp(self):
        return hybrid_clock(now(), self.row[0])


class NotLater(Hybrid):
    """Gives a write the latest timestamp that it has seen, and not a later one."""

    def stamp(self):
        return max(now(), self.row[0])


SCHEDULE = st.builds(
    SimpleNamespace,
    seed=st.integers(0, 10**6),
    writes=st.lists(
        st.tuples(st.sampled_from(["west", "east"]), st.integers(0, 60)),
        min_size=2,
        max_size=8,
    ),
    jumps=st.lists(
        st.tuples(
            st.sampled_from(["west", "east"]),
            st.integers(0, 60),
            st.integers(-50, 50),
        ),
        max_size=4,
    ),
    slowest=st.sampled_from([1, 5, 40]),
    loss=st.sampled_from([0, 0.3]),
    duplication=st.sampled_from([0, 0.3]),
)


def traced(kind, heard, writes):
    """Return a server that keeps which writes have reached it."""

    class Traced(kind):
        def keep(self, row):
            if row[1] not in writes:  # its own, which is new
                writes[row[1]] = row[0], frozenset(heard[self.place])
            heard[self.place].add(row[1])
            super().keep(row)

    return Traced


def run(schedule, kind):
    """Run a schedule; return the servers, what each has heard of, and all writes."""
    heard, writes = {"west": set(), "east": set()}, {}
    servers = {name: traced(kind, heard, writes)() for name in heard}
    for (name, server), peer in zip(servers.items(), ("east", "west"), strict=True):
        server.place, server.peer = name, servers[peer]
        # What each writes is another value, so that writes can be told apart.
        server.writes = tuple(
            (at * MS, f"write {number}")
            for number, (place, at) in enumerate(schedule.writes)
            if place == name
        )
    run_unreliably(
        servers,
        seed=schedule.seed,
        latency=lambda rng, *_: rng.randint(1, schedule.slowest * MS),
        loss=schedule.loss,
        duplication=schedule.duplication,
        faults=[ClockJump(name, at * MS, by * MS) for name, at, by in schedule.jumps],
    )
    return servers, heard, writes


def later_writes_win(kind):
    """Fail if a write does not beat one that had reached its server."""
    seen = []

    @settings(max_examples=200, phases=[Phase.generate])
    @given(SCHEDULE)
    def holds(schedule):
        nodes, heard, writes = run(schedule, kind)
        for time, known in writes.values():
            seen.append(len(known))
            assert all(writes[each][0] < time for each in known)
        for name, server in nodes.items():
            known = [(writes[each][0], each) for each in heard[name]]
            latest = max(known, default=Server.row)
            assert server.row == latest

    holds()
    return seen


def test_a_write_beats_all_that_its_server_knew_of_whatever_the_clocks_do():
    assert max(later_writes_win(Hybrid)) > 5


@pytest.mark.parametrize("kind", [Server, NotLater])
def test_without_the_rule_or_a_part_of_it_a_later_write_loses(kind):
    with pytest.raises(AssertionError):
        later_writes_win(kind)
