"""Elections for a log of one booking, with the term checks left to the caller.

Unlike `raft`, this has no built-in defense against an old leader or a second vote. A
request and its response are one step, and requests can be delayed indefinitely. A new
leader replicates the booking that it has, or else books the seat for its own client.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from locks_and_quorums.topics.cluster_sizing.protocol import majority

CLIENTS = ("Ann", "Bob", "Cal")  # of servers 0, 1 and 2
# Takes "vote" or "store", a server's saved state and the request's term. Returns the
# decision and the new saved state. Saved states are opaque ids.
Rule = Callable[[str, int, int], tuple[bool, int]]


class Server(NamedTuple):
    """One server."""

    saved: int
    owner: str = ""  # of the seat
    log_term: int = 0  # in which that booking was replicated
    role: str = "follower"
    campaign: int = 0  # the term in which it ran for leader, if it has
    acks: frozenset[int] = frozenset()  # for its candidacy, and then for its booking


class Request(NamedTuple):
    """A request to vote or to store a booking. A candidate asks itself first."""

    kind: str
    source: int
    target: int
    term: int
    owner: str = ""

    def __str__(self) -> str:
        return f"{self.kind}-n{self.source + 1}-n{self.target + 1}"


class State(NamedTuple):
    """The servers, the requests in flight, and the clients with a confirmed booking."""

    servers: tuple[Server, ...]
    in_flight: tuple[Request, ...] = ()
    confirmed: frozenset[str] = frozenset()

    def updated(self, number: int, **changes: Any) -> State:
        """Return the state after one server has changed."""
        servers = list(self.servers)
        servers[number] = servers[number]._replace(**changes)
        return self._replace(servers=tuple(servers))


@dataclass(frozen=True)
class Scenario:
    """A starting state, and the elections that can follow it."""

    size: int
    term: int
    candidates: tuple[tuple[int, int], ...]  # server, term
    copies: int = 1  # of server 0's booking per follower; with 0, there is no leader
    one_way: bool = False  # requests to server 0 are lost

    def start(self, saved: int) -> State:
        """Return the state before any request has arrived."""
        state = State((Server(saved),) * self.size)
        if self.copies:
            state = self._lead(state.updated(0, campaign=self.term), 0)
        return state._replace(in_flight=state.in_flight * self.copies)

    def steps(self, state: State, rule: Rule) -> Iterator[tuple[Request, State]]:
        """Yield each election that can start, and each request that can arrive."""
        for number, term in self.candidates:
            if not state.servers[number].campaign:
                request = Request("vote", number, number, term)
                granted, saved = rule("vote", state.servers[number].saved, term)
                after = state.updated(number, saved=saved, campaign=term)
                if granted:
                    after = self._broadcast(after, request, "candidate")
                yield request, after
        for request in dict.fromkeys(state.in_flight):
            rest = list(state.in_flight)
            rest.remove(request)
            after = state._replace(in_flight=tuple(rest))
            yield request, self._deliver(after, request, rule)

    def _broadcast(self, state: State, request: Request, role: str) -> State:
        source = request.source
        targets = range(1 if self.one_way else 0, self.size)
        requests = (request._replace(target=n) for n in targets if n != source)
        sent = tuple(each for each in requests if not log_is_behind(state, each))
        state = state.updated(source, role=role, acks=frozenset({source}))
        return state._replace(in_flight=state.in_flight + sent)

    def _lead(self, state: State, number: int) -> State:
        server = state.servers[number]
        owner = server.owner or CLIENTS[number]
        state = state.updated(number, owner=owner, log_term=server.campaign)
        request = Request("store", number, number, server.campaign, owner)
        return self._broadcast(state, request, "leader")

    def _deliver(self, state: State, request: Request, rule: Rule) -> State:
        kind, source, target, term, owner = request
        if log_is_behind(state, request):
            return state
        accepted, saved = rule(kind, state.servers[target].saved, term)
        if not accepted:
            return state.updated(target, saved=saved)
        state = state.updated(target, saved=saved, role="follower")
        if kind == "store":
            state = state.updated(target, owner=owner, log_term=term)
        sender = state.servers[source]
        if sender.role != ("candidate" if kind == "vote" else "leader"):
            return state
        acks = sender.acks | {target}
        state = state.updated(source, acks=acks)
        if len(acks) < majority(self.size):
            return state
        if kind == "vote":
            return self._lead(state, source)
        return state._replace(confirmed=state.confirmed | {owner})


def log_is_behind(state: State, request: Request) -> bool:
    """Return whether this is a vote request that fails the log comparison."""
    candidate, voter = state.servers[request.source], state.servers[request.target]
    return request.kind == "vote" and candidate.log_term < voter.log_term


def sold_once(state: State) -> bool:
    """Return whether at most one client has a confirmed booking."""
    return len(state.confirmed) < 2


def booking_kept(state: State) -> bool:
    """Return whether every confirmed booking is still on a majority."""
    owners = [server.owner for server in state.servers]
    return all(owners.count(each) >= majority(len(owners)) for each in state.confirmed)
