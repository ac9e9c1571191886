"""The core chapters' cases end as their keys say, on the chapters' models.

`test_core_cases_on_real_servers.py` runs those about PostgreSQL and Redis.
"""

from bisect import bisect

from questions import right_text, who

from locks_and_quorums.topics.quorums import protocol as quorums
from locks_and_quorums.topics.quorums.async_read import resume
from locks_and_quorums.topics.read_your_writes.protocol import route_by_position
from locks_and_quorums.topics.sharding.protocol import (
    salt_hottest,
    shard_loads,
    shard_of,
    speedup,
)
from locks_and_quorums.topics.single_leader import protocol as replication


def lost_in_a_failover(acknowledge, logs):
    """Count the confirmed writes that the follower with the longest log lacks."""
    confirmed = max(n for n in range(logs[0] + 1) if acknowledge(n, *logs))
    successor = logs.index(max(logs[1:]), 1)
    state = replication.State(logs=logs, acknowledged=confirmed, leader=successor)
    return replication.lost_writes(state)


def test_a_leader_that_has_stopped_waiting():
    lost = lost_in_a_failover(replication.asynchronous, (26, 20))
    assert right_text("B1s") == str(lost)


def test_a_leader_that_waits_for_either_follower():
    def either(position, leader, *followers):
        return replication.synchronous(position, leader, max(followers))

    assert right_text("B1") == str(lost_in_a_failover(either, (30, 27, 22)))


def test_three_quorum_reads_during_a_write():
    stored = {n: quorums.NEW if n <= 2 else quorums.OLD for n in range(1, 6)}

    def read(*replicas):
        responses = tuple((f"r{n}", stored[n]) for n in replicas)
        return resume(lambda asked: quorums.read(asked, 3), [responses]).record

    got = {"Ann": read(1, 3, 4), "Bob": read(3, 4, 5), "Cal": read(1, 2, 5)}
    assert right_text("B2") == who([name for name in got if got[name] == quorums.NEW])


def test_a_salted_counter_on_more_shards():
    loads = shard_loads(salt_hottest({"video": 1}, keys=1, buckets=4), 64)
    assert right_text("B4") == f"{500 * speedup(loads):,.0f}"


def test_the_rules_that_send_all_new_rows_to_one_shard():
    def by_range(key):
        return bisect(range(0, 8_000, 1_000), key)

    rules = {"Ann": by_range, "Bob": lambda key: shard_of(key, 8), "Cal": by_range}
    hot = [n for n in rules if len(set(map(rules[n], range(7_500, 7_600)))) == 1]
    assert right_text("B4e") == str(len(hot))


def test_a_token_that_tracks_only_its_owners_writes():
    def shows_bobs_edit(applied):
        return route_by_position(0, applied, 500) == "leader" or applied >= 520

    reads = {"the first": 490, "the second": 510}
    assert right_text("D6g") == who([n for n in reads if shows_bobs_edit(reads[n])])
