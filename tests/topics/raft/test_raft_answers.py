"""The answers and walkthroughs in raft agree with the full protocol."""

import pytest
from questions import right_option

from locks_and_quorums.topics.raft import (
    simulation_election,
    simulation_replication,
    simulation_roles,
)
from locks_and_quorums.topics.raft import simulation_log_repair as raft_log_repair
from locks_and_quorums.topics.raft import simulation_split_vote as raft_split_vote
from locks_and_quorums.topics.raft.diagram import model
from locks_and_quorums.topics.raft.protocol import ClientRequest, Packet
from locks_and_quorums.topics.raft.protocol_cluster import Cluster

FIVE = Cluster.new(5, lambda _: 200).expire("n1").settle()


def write(cluster, command, *isolated):
    return cluster.send(Packet("Ann", "n1", ClientRequest(command))).settle(*isolated)


def states(system, steps):
    return [
        move.state
        for move in system.replay(name for step in steps for name in step.moves)
    ]


def leaders(cluster):
    return [
        (name, server.term)
        for name, server in cluster.servers.items()
        if server.role == "leader" and cluster.is_up(name)
    ]


@pytest.mark.parametrize(
    ("name", "wins"), [("n2", True), ("n3", True), ("n4", False), ("n5", False)]
)
def test_either_server_with_the_committed_entries_can_win(name, wins):
    cluster = write(write(FIVE, "x=1"), "x=2", "n4", "n5")
    cluster = write(cluster, "x=3", "n3", "n4", "n5").crash("n1")

    assert cluster.acknowledged == ("x=1", "x=2")
    assert bool(leaders(cluster.expire(name).settle())) == wins
    assert right_option("D8a") == "either"


def test_the_failover_keeps_both_writes_on_every_server():
    def write(cluster, leader, command):
        sent = cluster.send(Packet("Ann", leader, ClientRequest(command))).settle()
        return sent.expire(leader).settle()  # a heartbeat carries the commit index

    cluster = write(Cluster.new(3, lambda _: 200).expire("n1").settle(), "n1", "x=1")
    cluster = write(cluster.crash("n1").expire("n2").settle(), "n2", "x=2")
    end = cluster.restart("n1").expire("n2").settle().expire("n2").settle()

    assert leaders(end) == [("n2", 2)]
    assert end.acknowledged == ("x=1", "x=2")
    assert [len(server.applied) for server in end.servers.values()] == [2, 2, 2]


def test_the_split_vote_leaves_term_two_without_a_leader():
    stage = raft_split_vote.opener().stages[0].stage
    run = states(stage.model, stage.steps)

    assert {leader for cluster in run for leader in leaders(cluster)} == {("n3", 3)}


def after_each_step(module):
    stage = module.opener().stages[0].stage
    steps = range(1, len(stage.steps) + 1)
    return [states(stage.model, stage.steps[:count])[-1] for count in steps]


def test_a_follower_becomes_a_candidate_and_then_the_leader():
    run = after_each_step(simulation_roles)

    roles = [cluster.servers["n2"].role for cluster in run]
    assert roles == ["follower", "follower", "candidate", "candidate", "leader"]
    assert [cluster.is_up("n1") for cluster in run[:2]] == [True, False]


def test_the_first_request_gets_the_vote_and_the_loser_steps_down():
    run = after_each_step(simulation_election)

    responses = {each.target: each.body.granted for each in run[2].in_flight}
    assert responses == {"n2": True, "n3": False}
    assert [leaders(cluster) for cluster in run] == [[]] * 3 + [[("n2", 1)]] * 2
    assert [each.servers["n3"].role for each in run[3:]] == ["candidate", "follower"]


def test_a_write_is_applied_after_a_majority_has_it_and_on_followers_last():
    run = after_each_step(simulation_replication)

    def servers_with(field):
        return [
            sum(bool(getattr(server, field)) for server in cluster.servers.values())
            for cluster in run
        ]

    assert servers_with("log") == [1, 2, 2, 3, 3]
    assert servers_with("applied") == [0, 0, 1, 1, 3]
    assert run[-1].acknowledged == ("x=1",)


def test_log_repair_removes_only_the_unacknowledged_write():
    start = raft_log_repair.after_partition()
    *_, end = states(model(start), raft_log_repair.STEPS)

    assert leaders(start) == [("n1", 1), ("n2", 3)]
    assert leaders(end) == [("n2", 3)]
    assert start.servers["n1"].log[-1].command not in end.acknowledged
    assert tuple(entry.command for entry in end.servers["n1"].log) == end.acknowledged
