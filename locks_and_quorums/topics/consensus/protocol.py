"""Three servers decide who gets one seat, with or without terms and majorities.

A request to all peers and their responses are one step, and a server that is down
misses it. Only n1 fails, so n2 always has any earlier booking. Real consensus also has
to recover partly replicated decisions, which `raft` does.
"""

from collections.abc import Collection
from dataclasses import dataclass, replace
from typing import Literal


def lowest_id(me: int, reachable: Collection[int]) -> bool:
    """Return whether a server should lead, given the IDs it can reach and its own."""
    return me == min(reachable)


@dataclass(frozen=True)
class Server:
    """One server's role, and who it thinks has the seat."""

    id: int
    leader: bool = False
    term: int = 1
    seat: str = ""
    down: Literal["", "crashed", "paused"] = ""


@dataclass(frozen=True)
class Cluster:
    """The servers. With `majorities`, elections and bookings need two of them."""

    majorities: bool
    servers: tuple[Server, ...] = (Server(1, leader=True), Server(2), Server(3))

    def updated(self, *changed: Server) -> Cluster:
        """Return the cluster with some servers replaced."""
        by_id = {each.id: each for each in (*self.servers, *changed)}
        return replace(self, servers=tuple(by_id.values()))

    def peers(self, server: Server) -> list[Server]:
        """Return the other servers that are running."""
        return [each for each in self.servers if each.id != server.id and not each.down]

    def elect(self, server: Server) -> Cluster:
        """Have a server try to take over."""
        peers = self.peers(server)
        if not self.majorities:
            reachable = [each.id for each in (server, *peers)]
            return self.updated(replace(server, leader=lowest_id(server.id, reachable)))
        term = server.term + 1
        voters = [replace(p, term=term, leader=False) for p in peers if p.term < term]
        return self.updated(replace(server, term=term, leader=bool(voters)), *voters)

    def book(self, leader: Server, client: str) -> tuple[str, Cluster]:
        """Return a leader's response to a booking, and the cluster afterward."""
        if leader.seat:
            return "sold out", self
        peers, term = self.peers(leader), leader.term
        if self.majorities:
            newest = max(each.term for each in (leader, *peers))
            peers = [
                replace(p, term=term, leader=False) for p in peers if p.term <= term
            ]
            if not peers:
                return "rejected", self.updated(
                    replace(leader, term=newest, leader=False)
                )
        stored = (replace(each, seat=client) for each in (leader, *peers))
        return "confirmed", self.updated(*stored)
