"""The live cluster: its port, and what each guided step says about it."""

import pytest
from live_ports import assert_port_matches

from locks_and_quorums.figures.live import run
from locks_and_quorums.topics.sharding.live import SIMULATION
from locks_and_quorums.topics.sharding.model import CAPACITY, MAX_QUEUE, Cluster
from locks_and_quorums.topics.sharding.protocol import shard_of


def last_tick(events):
    *shards, read = events[-events[-2]["shard"] - 2 :]
    return shards, read


def loads(shards):
    names = ("hot_writes", "other_writes", "lookups")
    return [sum(shard[name] for name in names) / CAPACITY for shard in shards]


def settle(**settings):
    actions = [(0, name, value) for name, value in settings.items()]
    *_, events = run(Cluster(1), actions, 200)
    return last_tick(events)


@pytest.mark.slow
def test_the_port_matches():
    assert assert_port_matches(SIMULATION, ticks=150) == {"shard", "read"}


@pytest.mark.parametrize("delay", [0, 7, 400])
def test_the_guide_is_true(delay):
    steps = [last_tick(each) for each in [*SIMULATION.guided_run(delay)][1:]]
    (one, _), (four, _), (hot, _), (ten, before), (salted, after) = steps

    assert one[0]["rejected_writes"] / 3_000 == pytest.approx(2 / 3, abs=0.06)
    assert all(0.7 < load < 0.9 for load in loads(four))
    for shards in (hot, ten):
        overloaded = [n for n, load in enumerate(loads(shards)) if load > 1]
        assert overloaded == [shard_of("mug", len(shards))]
    assert sorted(loads(ten))[8] < 0.2
    assert max(loads(salted)) < 0.7
    assert not any(shard["rejected_writes"] for shard in four + salted)
    assert (before["keys"], after["keys"], after["fan_out"]) == (1, 16, 9)


@pytest.mark.parametrize("count", range(1, 11))
def test_no_number_of_shards_absorbs_a_hot_key(count):
    shards, read = settle(traffic=60_000, share=50, shards=count)

    assert max(shard["queue"] for shard in shards) == MAX_QUEUE
    assert read["wait_ms"] == 500


def test_splitting_a_cold_key_overloads_a_cluster_with_reads():
    assert max(loads(settle(traffic=60_000, shards=4)[0])) < 1
    assert max(loads(settle(traffic=60_000, shards=4, buckets=32)[0])) > 1


def test_a_shared_run_is_a_dataframe():
    frame = SIMULATION.dataframe("#hot-key-traffic=1/40/20.traffic.60000")
    rejected = frame.groupby("tick")["rejected_writes"].sum()

    assert rejected[:20].sum() == 0 < rejected[39]
