"""What synchronous replication and home regions each prevent, and what they cost."""

from functools import partial
from itertools import permutations

import pytest

from locks_and_quorums import network
from locks_and_quorums.simulator import search
from locks_and_quorums.topics.multi_leader import protocol

CLIENTS = {"Ann": "Europe", "Bob": "America"}


@pytest.mark.parametrize("home", [False, True])
@pytest.mark.parametrize("synchronous", [False, True])
def test_durability_and_conflicts_are_independent(synchronous, home):
    config = protocol.Config(
        CLIENTS,
        synchronous=synchronous,
        leader_for=lambda region, _: "Asia" if home else region,
    )
    holds = partial(
        search, protocol.start(config), partial(protocol.steps, config=config)
    )

    def durable(state):
        outages = (protocol.lose_region(state, each) for each in config.regions)
        return not any(protocol.lost_writes(each, config) for each in outages)

    assert holds(durable).ok is synchronous
    assert holds(lambda s: not protocol.has_conflict(s)).ok is home
    assert holds(lambda s: bool(s.in_flight) or s.acknowledged == set(CLIENTS)).ok


@pytest.mark.parametrize("leader", protocol.REGIONS)
@pytest.mark.parametrize("synchronous", [False, True])
def test_latency_matches_a_timed_simulation(leader, synchronous):
    class Region(network.Server):
        async def store(self):
            pass

        async def write(self, peers):
            if synchronous:
                await network.quorum(1, [each.store() for each in peers])

    async def user(regions):
        await regions[leader].write([regions[r] for r in regions if r != leader])
        return network.now()

    for home in protocol.REGIONS:
        regions = {name: Region() for name in protocol.REGIONS}
        places = {"user": home} | {name: name for name in regions}
        one_way = {
            (a, b): protocol.round_trip(places[a], places[b]) / 2
            for a, b in permutations(places, 2)
        }
        waited = network.run({"user": user(regions)} | regions, slow=one_way).results

        assert protocol.write_latency(home, leader, synchronous) == waited["user"]


@pytest.mark.parametrize(("rtt", "shipped"), [(1, 100), (80, 96), (220, 88), (2000, 1)])
def test_a_longer_link_ships_fewer_writes(rtt, shipped):
    assert protocol.writes_shipped(range(0, 1000, 10), rtt, 1000) == shipped
