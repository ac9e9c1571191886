"""Raft servers with timers and a network. The caller decides what happens next."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace

from . import protocol as raft
from .protocol import ClientResponse, Packet, Result, Server

HEARTBEAT_MS = 50


@dataclass(frozen=True)
class Cluster:
    """A snapshot of the whole system. Each event returns a new one."""

    servers: Mapping[str, Server]
    timers: Mapping[str, int]  # milliseconds left; a crashed server has no timer
    election_timeout: Callable[[Server], int]  # called whenever that timer is reset
    in_flight: tuple[Packet, ...] = ()
    acknowledged: tuple[str, ...] = ()  # commands, as their clients learn of them

    @classmethod
    def new(cls, size: int, election_timeout: Callable[[Server], int]) -> Cluster:
        """Return a cluster of followers with empty logs."""
        servers = {server.name: server for server in raft.new_servers(size)}
        timers = {name: election_timeout(server) for name, server in servers.items()}
        return cls(servers, timers, election_timeout)

    def is_up(self, name: str) -> bool:
        """Return whether a server is running."""
        return name in self.timers

    def due(self) -> list[str]:
        """Return the servers whose timers will expire first."""
        soonest = min(self.timers.values(), default=0)
        return [name for name, left in self.timers.items() if left == soonest]

    def wait(self, elapsed: int) -> Cluster:
        """Let some milliseconds pass, without firing any timer."""
        timers = {each: max(0, left - elapsed) for each, left in self.timers.items()}
        return replace(self, timers=timers)

    def expire(self, name: str) -> Cluster:
        """Let time pass until a server's timer fires. Earlier timers become overdue."""
        return self.wait(self.timers[name])._after(raft.on_timeout(self.servers[name]))

    def send(self, packet: Packet) -> Cluster:
        """Put a client's request, or a duplicate of any message, on the network."""
        return replace(self, in_flight=(*self.in_flight, packet))

    def drop(self, packet: Packet) -> Cluster:
        """Lose a message."""
        in_flight = list(self.in_flight)
        in_flight.remove(packet)
        return replace(self, in_flight=tuple(in_flight))

    def deliver(self, packet: Packet) -> Cluster:
        """Deliver a message, or lose it if its recipient is down."""
        rest, body = self.drop(packet), packet.body
        if isinstance(body, ClientResponse) and body.success:
            return replace(rest, acknowledged=(*self.acknowledged, body.command))
        if not self.is_up(packet.target):
            return rest
        return rest._after(raft.receive(self.servers[packet.target], packet))

    def settle(self, *isolated: str) -> Cluster:
        """Deliver messages until none is left, losing those of isolated servers."""
        cluster = self
        while cluster.in_flight:
            packet = cluster.in_flight[0]
            lost = packet.source in isolated or packet.target in isolated
            cluster = cluster.drop(packet) if lost else cluster.deliver(packet)
        return cluster

    def crash(self, name: str) -> Cluster:
        """Stop a server."""
        timers = {each: left for each, left in self.timers.items() if each != name}
        return replace(self, timers=timers)

    def restart(self, name: str) -> Cluster:
        """Start a server from what it has on disk."""
        return self._after(Result(raft.restart(self.servers[name]), reset_timer=True))

    def _after(self, result: Result) -> Cluster:
        server, timers = result.server, dict(self.timers)
        if result.reset_timer and server.role == "leader":
            timers[server.name] = HEARTBEAT_MS
        elif result.reset_timer:
            timers[server.name] = self.election_timeout(server)
        return replace(
            self,
            servers={**self.servers, server.name: server},
            timers=timers,
            in_flight=self.in_flight + result.sent,
        )
