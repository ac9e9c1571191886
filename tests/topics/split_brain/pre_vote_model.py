"""PreVote and CheckQuorum on top of `raft_cluster`, with instant message delivery."""

from collections.abc import Callable
from dataclasses import replace
from random import Random

from locks_and_quorums.topics.cluster_sizing.protocol import majority
from locks_and_quorums.topics.raft import protocol as raft
from locks_and_quorums.topics.raft.protocol_cluster import Cluster

MIN_TIMEOUT_MS, MAX_TIMEOUT_MS = 150, 300
Network = Callable[[set[str], int], bool]  # whether a link is up at a time, in ms


class Run:
    """Five servers that have just elected n1, on a network that then fails."""

    def __init__(
        self, link_up: Network, seed: int, pre_vote: bool, check_quorum: bool
    ) -> None:
        self.link_up, self.pre_vote, self.check_quorum = link_up, pre_vote, check_quorum
        rng = Random(seed)
        cluster = Cluster.new(5, lambda _: rng.randint(MIN_TIMEOUT_MS, MAX_TIMEOUT_MS))
        self.cluster = cluster.expire("n1").settle()
        self.now = 0
        self.heard_leader = dict.fromkeys(cluster.servers, 0)
        self.heard_majority = dict.fromkeys(cluster.servers, 0)

    def elects_again(self, until: int) -> bool:
        """Return whether any server wins another election by a time, in ms."""
        while self.now < until:
            self._fire_next_timer()
            servers = self.cluster.servers.values()
            if any(each.role == "leader" and each.term > 1 for each in servers):
                return True
        return False

    def _grants_pre_vote(self, voter: raft.Server, candidate: raft.Server) -> bool:
        return (
            voter.role != "leader"
            and self.now - self.heard_leader[voter.name] >= MIN_TIMEOUT_MS
            and raft.up_to_date(voter, raft.vote_request(candidate))
        )

    def _may_proceed(self, server: raft.Server) -> bool:
        name, servers = server.name, self.cluster.servers
        peers = [servers[n] for n in server.peers if self.link_up({name, n}, self.now)]
        if server.role != "leader":
            votes = 1 + sum(self._grants_pre_vote(peer, server) for peer in peers)
            return not self.pre_vote or votes >= majority(len(servers))
        if 1 + len(peers) >= majority(len(servers)):
            self.heard_majority[name] = self.now
        silence = self.now - self.heard_majority[name]
        return not self.check_quorum or silence < MAX_TIMEOUT_MS

    def _fire_next_timer(self) -> None:
        name = self.cluster.due()[0]
        server, elapsed = self.cluster.servers[name], self.cluster.timers[name]
        self.now += elapsed
        cluster = self.cluster.wait(elapsed)
        if self._may_proceed(server):
            cluster = cluster.expire(name)
        else:
            cluster = replace(
                cluster,
                servers={**cluster.servers, name: raft.become_follower(server)},
                timers={**cluster.timers, name: cluster.election_timeout(server)},
            )
        while cluster.in_flight:
            packet = cluster.in_flight[0]
            if not self.link_up({packet.source, packet.target}, self.now):
                cluster = cluster.drop(packet)
                continue
            if isinstance(packet.body, raft.AppendEntries):
                self.heard_leader[packet.target] = self.now
            cluster = cluster.deliver(packet)
        self.cluster = cluster
