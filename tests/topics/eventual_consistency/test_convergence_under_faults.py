"""The servers of the chapter on eventual consistency, under hundreds of schedules.

Servers are cut off, messages are lost, late and doubled. Once the links work and nobody
writes, all servers have to get the latest row.
"""

from types import SimpleNamespace

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from unreliable_network import run_unreliably

from locks_and_quorums import network
from locks_and_quorums.network import Cut
from locks_and_quorums.topics.eventual_consistency.protocol import (
    OLD,
    SERVERS,
    Row,
    merge,
    overwrite,
)

pytestmark = pytest.mark.slow

QUIET = 10  # seconds after which nobody writes and no link is cut
SECOND = 1_000_000


class Server(network.Server):
    """Sends its row to every peer once per second."""

    row = OLD

    async def main(self):
        for at, row in self.writes:
            network.create_task(self.write(at, row))
        while True:
            await network.sleep(SECOND)
            self.tell()

    def tell(self):
        for peer in self.peers:
            network.send(peer.receive(self.row))

    async def receive(self, row):
        self.row = merge(self.row, row)

    async def write(self, at, row):
        await network.sleep(at)
        await self.receive(row)


class TellsOnce(Server):
    """Sends its row when it has changed, and never again."""

    told = OLD

    def tell(self):
        if self.row != self.told:
            self.told = self.row
            super().tell()


class KeepsWhatCameLast(Server):
    async def receive(self, row):
        self.row = overwrite(self.row, row)


SECONDS = st.integers(0, QUIET)
SCHEDULE = st.builds(
    SimpleNamespace,
    seed=st.integers(0, 10**6),
    writes=st.lists(st.tuples(st.sampled_from(SERVERS), SECONDS), max_size=4),
    cuts=st.lists(st.tuples(st.sampled_from(SERVERS), SECONDS), max_size=3),
    slowest=st.sampled_from([1, 300, 2_500]),  # milliseconds
    loss=st.sampled_from([0, 0.2]),
    duplication=st.sampled_from([0, 0.2]),
)


def rows_after(schedule, kind):
    """Run a schedule; return the rows of all servers, and the latest one written."""
    servers = {name: kind() for name in SERVERS}
    writes = [
        (name, at * SECOND, Row(number, f"place {number}"))
        for number, (name, at) in enumerate(schedule.writes, start=1)
    ]
    for name, server in servers.items():
        server.peers = tuple(each for each in servers.values() if each is not server)
        server.writes = tuple((at, row) for who, at, row in writes if who == name)
    run_unreliably(
        servers,
        until=(QUIET + 25) * SECOND,
        seed=schedule.seed,
        latency=lambda rng, *_: rng.randint(1, schedule.slowest) * 1_000,
        loss=schedule.loss,
        duplication=schedule.duplication,
        faults=[
            Cut(name, [each for each in SERVERS if each != name], at * SECOND, until)
            for name, at in schedule.cuts
            if (until := (QUIET + 1) * SECOND)
        ],
    )
    return {each.row for each in servers.values()}, writes[-1][2] if writes else OLD


def all_agree(kind):
    """Fail if the servers are apart in the end, or have lost the latest row."""

    @settings(max_examples=150, phases=[Phase.generate])
    @given(SCHEDULE)
    def holds(schedule):
        rows, latest = rows_after(schedule, kind)
        assert rows == {latest}

    holds()


def test_servers_that_go_on_telling_agree_on_the_latest_row():
    all_agree(Server)


@pytest.mark.parametrize("kind", [TellsOnce, KeepsWhatCameLast])
def test_without_either_half_of_the_repair_they_stay_apart(kind):
    with pytest.raises(AssertionError):
        all_agree(kind)
