"""What majorities, the read index, PreVote and CheckQuorum each prevent."""

from dataclasses import replace

import pytest
from pre_vote_model import Run

from locks_and_quorums.simulator import search
from locks_and_quorums.topics.raft import protocol_coarse as raft_coarse
from locks_and_quorums.topics.split_brain.protocol import (
    confirmed_read,
    local_read,
    sold_twice,
    start,
    steps,
)

FAILOVER = ("partition", "timeout", "vote", "book-Bob")


def servers_after(*events):
    state = start(majorities=True)
    for event in events:
        state = dict(steps(state))[event]
    return state.cluster.servers


@pytest.mark.parametrize("majorities", [False, True])
def test_majorities_prevent_a_double_booking(majorities):
    assert (
        search(start(majorities), steps, lambda s: not sold_twice(s)).ok == majorities
    )


def test_healing_replaces_the_uncommitted_booking():
    n1, n2, _ = servers_after(*FAILOVER, "book-Ann", "heal")

    assert (n1.role, n1.log, local_read(n1)) == ("follower", n2.log, "Bob")


def test_only_a_local_read_is_stale():
    n1, n2, n3 = servers_after(*FAILOVER)

    assert (n1.role, local_read(n1)) == ("leader", "nobody")
    assert confirmed_read(n1, [n1]) is None
    assert confirmed_read(n1, [n1, n3]) is None
    assert confirmed_read(n2, [n2, n3]) == "Bob"
    assert confirmed_read(replace(n2, applied=()), [n2, n3]) is None


def test_a_new_leader_cannot_read_before_committing_in_its_term():
    cluster = raft_coarse.write(start(majorities=True).cluster, "n1", "Ann", "book")
    _, cluster = raft_coarse.append(cluster, "n1", "n2")
    _, cluster = raft_coarse.request_vote(
        raft_coarse.time_out(cluster, "n2"), "n2", "n3"
    )
    n1, n2, n3 = cluster.servers

    assert (local_read(n1), n2.role, local_read(n2)) == ("Ann", "leader", "nobody")
    assert confirmed_read(n2, [n2, n3]) is None


@pytest.mark.parametrize("pre_vote", [False, True])
@pytest.mark.parametrize("check_quorum", [False, True])
def test_pre_vote_stops_disruption_but_needs_check_quorum(pre_vote, check_quorum):
    def elects(network):
        return Run(network, 1, pre_vote, check_quorum).elects_again(4_000)

    def stranded(link, now):
        return link == {"n1", "n2"} or link <= {"n2", "n3", "n4"}

    assert not elects(lambda link, now: True)
    assert elects(lambda link, now: "n5" not in link or now > 2_000) != pre_vote
    assert elects(stranded) == (check_quorum or not pre_vote)
