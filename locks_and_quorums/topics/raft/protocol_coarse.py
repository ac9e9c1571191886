"""Three Raft servers, in a model that is small enough to search exhaustively.

It runs the handlers in `raft`, but a request, its response and any retries are one
step. It has no clocks, duplicates or restarts, and omits heartbeats that would only
spread the commit index. A crashed or isolated server is one that takes no more steps.
Runs begin in a prepared state, with a budget of timeouts and writes.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Literal, NamedTuple

from . import protocol as raft
from .protocol import ClientRequest, Log, Packet, Server, VotingRule


class Event(NamedTuple):
    """One step, and the messages exchanged in it."""

    kind: Literal["timeout", "vote", "write", "append"]
    server: str
    peer: str = ""
    packets: tuple[Packet, ...] = ()

    @property
    def name(self) -> str:
        """An identifier that is unique among the steps from one state."""
        return "-".join(filter(None, (self.kind, self.server, self.peer)))


@dataclass(frozen=True)
class State:
    """The servers, what they have committed, and what can still happen."""

    servers: tuple[Server, ...] = raft.new_servers(3)
    committed: Log = ()  # the first entry that was ever committed at each index
    asked: frozenset[tuple[str, str]] = frozenset()  # (candidate, voter)
    may_time_out: frozenset[str] = frozenset()  # once each
    next_write: str = ""  # Bob's command, which he sends to a leader after term 1
    commit_terms: tuple[int, ...] = ()  # the term in which each entry was committed

    def server(self, name: str) -> Server:
        """Return the server with a name."""
        return next(each for each in self.servers if each.name == name)

    def updated(self, server: Server) -> State:
        """Return the state after one server has changed."""
        servers = tuple(
            server if each.name == server.name else each for each in self.servers
        )
        candidates = {each.name for each in servers if each.role == "candidate"}
        newly_committed = server.applied[len(self.committed) :]
        return replace(
            self,
            servers=servers,
            committed=self.committed + newly_committed,
            commit_terms=self.commit_terms + (server.term,) * len(newly_committed),
            asked=frozenset(pair for pair in self.asked if pair[0] in candidates),
        )


def time_out(state: State, name: str) -> State:
    """Start an election."""
    state = replace(state, may_time_out=state.may_time_out - {name})
    return state.updated(raft.start_election(state.server(name)).server)


def write(state: State, name: str, client: str, command: str) -> State:
    """Append a command to a leader's log."""
    packet = Packet(client, name, ClientRequest(command))
    return state.updated(raft.receive(state.server(name), packet).server)


def request_vote(
    state: State, name: str, peer: str, rule: VotingRule = raft.should_vote
) -> tuple[Event, State]:
    """Ask for one vote, and count the response."""
    request = Packet(name, peer, raft.vote_request(state.server(name)))
    voter, (response,), _ = raft.receive(state.server(peer), request, rule)
    candidate = raft.receive(state.server(name), response).server
    state = replace(state, asked=state.asked | {(name, peer)})
    event = Event("vote", name, peer, (request, response))
    return event, state.updated(voter).updated(candidate)


def append(state: State, name: str, peer: str) -> tuple[Event, State]:
    """Send AppendEntries to one peer until it succeeds or the leader steps down."""
    packets = [raft.append_request(state.server(name), peer)]
    for packet in packets:
        server, sent, _ = raft.receive(state.server(packet.target), packet)
        state = state.updated(server)
        packets.extend(each for each in sent if each.target in (name, peer))
    return Event("append", name, peer, tuple(packets)), state


def missing(leader: Server, peer: Server) -> Log:
    """Return the leader's entries that a peer doesn't have."""
    return tuple(entry for entry in leader.log if entry not in peer.log)


def requests(state: State) -> Iterator[Event]:
    """Yield the requests that candidates and leaders have a reason to send."""
    for server in state.servers:
        for peer in map(state.server, server.peers):
            pair = (server.name, peer.name)
            if server.role == "candidate" and pair not in state.asked:
                yield Event("vote", *pair)
            follows = peer.term == server.term and peer.role == "follower"
            if server.role == "leader" and (missing(server, peer) or not follows):
                yield Event("append", *pair)


def steps(state: State, rule: VotingRule) -> Iterator[tuple[Event, State]]:
    """Yield each possible step, with voters following `rule`."""
    for server in state.servers:
        name = server.name
        if server.role != "leader" and name in state.may_time_out:
            yield Event("timeout", name), time_out(state, name)
        if server.role == "leader" and server.term > 1 and state.next_write:
            after = write(state, name, "Bob", state.next_write)
            yield Event("write", name), replace(after, next_write="")
    for kind, name, peer, _ in requests(state):
        if kind == "vote":
            yield request_vote(state, name, peer, rule)
        else:
            yield append(state, name, peer)


def bad_leader(state: State) -> str | None:
    """Describe a violation of Election Safety or Leader Completeness."""
    leaders: dict[int, str] = {}
    for server in state.servers:
        if server.role != "leader":
            continue
        if (rival := leaders.setdefault(server.term, server.name)) != server.name:
            return f"{rival} and {server.name} are both leaders in term {server.term}."
        # An entry can be committed in a later term than its own. A leader from the
        # terms in between is merely stale, and doesn't have to have it.
        for entry, term in zip(state.committed, state.commit_terms, strict=True):
            if term < server.term and entry not in server.log:
                return (
                    f"{server.name} is elected without the committed write "
                    f"{entry.command}."
                )
    return None


def lost_write(state: State) -> str | None:
    """Describe a violation of State Machine Safety."""
    for server in state.servers:
        for index, entry in enumerate(server.applied, 1):
            if entry != (first := state.committed[index - 1]):
                return (
                    f"{first.client}'s write is lost: {entry.command} has replaced "
                    f"the committed {first.command} at index {index}."
                )
    return None


def _elect(state: State, name: str, voter: str) -> State:
    return request_vote(time_out(state, name), name, voter)[1]


def _commit(state: State, leader: str, command: str, *followers: str) -> State:
    state = write(state, leader, "Ann", command)
    for follower in followers * 2:  # the second round carries the commit index
        _, state = append(state, leader, follower)
    return state


def lagging_follower(*commands: str) -> State:
    """Return a state in which n1 has committed commands, and n3 missed the last."""
    _, state = append(_elect(State(), "n1", "n2"), "n1", "n3")
    for command in commands[:-1]:
        state = _commit(state, "n1", command, "n2", "n3")
    state = _commit(state, "n1", commands[-1], "n2")
    return replace(state, may_time_out=frozenset({"n2", "n3"}))


def deposed_leader() -> State:
    """Return a state in which n1 has the longest log, but lacks a committed entry."""
    state = _elect(State(), "n1", "n2")
    for command in ("y=1", "y=2"):
        state = write(state, "n1", "Bob", command)
    state = _commit(_elect(state, "n2", "n3"), "n2", "x=1", "n3")
    _, state = append(state, "n1", "n3")
    return replace(state, may_time_out=frozenset({"n1", "n3"}))
