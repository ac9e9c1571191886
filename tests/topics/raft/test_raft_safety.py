"""Raft keeps the five guarantees of Figure 3 under faults, and broken Rafts don't."""

import random
from collections import Counter
from dataclasses import replace
from itertools import combinations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from locks_and_quorums.topics.raft import protocol as raft
from locks_and_quorums.topics.raft.protocol import ClientRequest, Packet
from locks_and_quorums.topics.raft.protocol_cluster import Cluster

pytestmark = pytest.mark.weekly

WEIGHTS = {
    "deliver": 20,
    "round trip": 25,
    "drop": 6,
    "duplicate": 4,
    "timer": 10,
    "write": 10,
    "crash": 1,
    "restart": 4,
    "partition": 3,
}


def network_event(cluster, event, side, rng):
    """Yield the cluster after each message is handled. `side` is partitioned off."""
    # Without some prompt round trips, few leaders last long enough to commit.
    recent = cluster.in_flight[-len(cluster.servers) :]
    packet = rng.choice(recent if event == "round trip" else cluster.in_flight)
    if event == "duplicate":
        yield cluster.send(packet)
    elif event == "drop" or (packet.source in side) != (packet.target in side):
        yield cluster.drop(packet)
    else:
        older = len(cluster.in_flight) - 1
        yield (cluster := cluster.deliver(packet))
        for response in cluster.in_flight[older:]:
            if event == "round trip" and response.target == packet.source:
                yield (cluster := cluster.deliver(response))


def server_event(cluster, event, name, command):
    if event == "write":
        packet = Packet("Ann", name, ClientRequest(command))
        yield cluster.send(packet).deliver(packet)
    elif event == "crash":
        yield cluster.crash(name)
    elif event == "restart":
        yield cluster.crash(name).restart(name)
    elif cluster.is_up(name):
        yield cluster.expire(name)


def faulty_run(size, seed, length=400):
    """Yield each event and the cluster after it. Messages arrive in any order."""
    rng = random.Random(seed)
    cluster = Cluster.new(size, lambda _: rng.randint(150, 300))
    names, side = list(cluster.servers), set()
    # Different bugs need different mixes of faults, so each run has its own.
    weights = [weight * rng.uniform(0.2, 2) for weight in WEIGHTS.values()]
    for step, event in enumerate(rng.choices(list(WEIGHTS), weights, k=length)):
        states = []
        if event == "partition":
            side = set(rng.sample(names, rng.randint(0, size // 2)))
            states = [cluster]
        elif event in ("timer", "write", "crash", "restart"):
            states = server_event(cluster, event, rng.choice(names), f"x={step}")
        elif cluster.in_flight:
            states = network_event(cluster, event, side, rng)
        for cluster in states:
            yield event, cluster


def logs_match(first, second):
    return all(
        first[:index] == second[:index]
        for index, (one, other) in enumerate(zip(first, second, strict=False), 1)
        if one.term == other.term
    )


def guarantees(run):
    """Yield each guarantee and whether it holds, given the run's history so far."""
    leaders, committed = {}, {}
    for _, cluster in run:
        servers = cluster.servers.values()
        for server in servers:
            for index, entry in enumerate(server.applied):
                first, _ = committed.setdefault(index, (entry, server.term))
                yield "State Machine Safety", entry == first
            if server.role == "leader":
                name, log = leaders.get(server.term, (server.name, ()))
                yield "Election Safety", server.name == name
                yield "Leader Append-Only", server.log[: len(log)] == log
                leaders[server.term] = (server.name, server.log)
        complete = all(
            log[index : index + 1] == (entry,)
            for term, (_, log) in leaders.items()
            for index, (entry, committed_in) in committed.items()
            if term > committed_in
        )
        yield "Leader Completeness", complete
        for one, other in combinations(servers, 2):
            yield "Log Matching", logs_match(one.log, other.log)


def violations(run):
    return (name for name, holds in guarantees(run) if not holds)


@settings(max_examples=300, deadline=None, derandomize=True)
@given(st.sampled_from([3, 5, 4, 2, 1]), st.integers(0, 2**32))
def test_the_five_guarantees_hold_under_faults(size, seed):
    assert set(violations(faulty_run(size, seed))) == set()


@settings(max_examples=50, deadline=None, derandomize=True)
@given(st.integers(1, 5), st.integers(0, 2**32))
def test_after_the_faults_every_server_applies_every_acknowledged_write(size, seed):
    *_, (_, cluster) = faulty_run(size, seed)
    for name in cluster.servers:
        cluster = cluster if cluster.is_up(name) else cluster.restart(name)
    for _ in range(30):
        cluster = cluster.expire(cluster.due()[0]).settle()
    (leader,) = [
        each.name for each in cluster.servers.values() if each.role == "leader"
    ]

    cluster = cluster.send(Packet("Ann", leader, ClientRequest("last"))).settle()
    cluster = cluster.expire(leader).settle()

    (applied,) = {server.applied for server in cluster.servers.values()}
    assert "last" in cluster.acknowledged
    assert set(cluster.acknowledged) <= {entry.command for entry in applied}


def test_the_runs_inject_every_fault_and_still_commit_in_several_terms():
    runs = [list(faulty_run(3, seed)) for seed in range(40)]
    events = Counter(event for run in runs for event, _ in run)
    terms = [
        {entry.term for _, cluster in run for entry in cluster.servers["n1"].applied}
        for run in runs
    ]

    assert min(events[event] for event in WEIGHTS) > 100
    assert sum(len(each) > 1 for each in terms) >= 10


def forget(**fields):
    restart = raft.restart
    return lambda server: replace(restart(server), **fields)


def commit_any_term(leader):
    stored = [len(leader.log), *(each.match_index for each in leader.progress)]
    index = max(leader.commit_index, raft.majority_index(stored))
    return replace(leader, commit_index=index)


def replace_pending_entries(server, *request, original=raft.on_client_request):
    if server.role == "leader":
        sent = [each.next_index - 1 for each in server.progress]
        server = replace(server, log=server.log[: max(sent)])
    return original(server, *request)


def count_old_votes(server, voter, response, original=raft.on_vote_response):
    return original(server, voter, replace(response, term=server.term))


BUGS = {
    "votes twice": (
        "vote_available",
        lambda voter, request: voter.term == request.term,
        "Election Safety",
    ),
    "forgets its vote": ("restart", forget(voted_for=None), "Election Safety"),
    "counts old votes": ("on_vote_response", count_old_votes, "Election Safety"),
    "replaces pending entries": (
        "on_client_request",
        replace_pending_entries,
        "Leader Append-Only",
    ),
    "ignores the previous term": (
        "log_matches",
        lambda server, request: request.prev_log_index <= len(server.log),
        "Log Matching",
    ),
    "compares only lengths": (
        "up_to_date",
        lambda voter, request: request.last_log_index >= len(voter.log),
        "Leader Completeness",
    ),
    "commits old terms (Figure 8)": (
        "advance_commit_index",
        commit_any_term,
        "Leader Completeness",
    ),
    "always truncates": (
        "merge",
        lambda log, prev, entries: log[:prev] + entries,
        "Leader Completeness",
    ),
    "forgets its log": ("restart", forget(log=()), "Leader Completeness"),
    "ignores logs when voting": ("up_to_date", lambda *_: True, "State Machine Safety"),
    "commits alone": ("majority_index", max, "State Machine Safety"),
}


@pytest.mark.parametrize("bug", BUGS)
def test_a_seeded_bug_is_caught(bug, monkeypatch):
    function, broken, guarantee = BUGS[bug]
    with monkeypatch.context() as patch:
        patch.setattr(raft, function, broken)
        failing = (
            seed for seed in range(2000) if guarantee in violations(faulty_run(3, seed))
        )
        seed = next(failing, None)

    assert seed is not None
    assert set(violations(faulty_run(3, seed))) == set()
