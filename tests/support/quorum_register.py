"""The quorum protocol's replicas and reads, as servers and clients on a network."""

from unittest.mock import patch

from unreliable_network import within

from locks_and_quorums import network
from locks_and_quorums.topics.quorums import protocol


class Replica(network.Server):
    durable = ("stored",)

    def __init__(self):
        self.stored = protocol.OLD

    async def read(self):
        return protocol.handle(self.stored, ("read",))

    async def write(self, record):
        self.stored = protocol.handle(self.stored, ("write", record))


def real_quorums():
    """Within this block, the protocol's reads send their requests over the network."""
    return patch.object(protocol, "quorum", network.quorum)


async def write(replicas, record, w=2):
    await network.quorum(w, [each.write(record) for each in replicas])


def finished(size, *, w, r, down):
    """Return which of a "read" and a "write" end while some replicas are down."""
    servers = {f"r{number}": Replica() for number in range(size)}
    replicas = list(servers.values())
    clients = {
        "read": protocol.read(replicas, r),
        "write": write(replicas, protocol.NEW, w),
    }
    faults = [network.Crash(name, at=0) for name in list(servers)[:down]]
    with real_quorums():
        return set(network.run(clients | servers, faults=faults).results)


async def probe(server, timeout):
    return await within(timeout, server.read())


def silent(probes, faults):
    """Return the clients that get no response, given each one's (server, timeout)."""
    servers = {name: Replica() for name, _ in probes.values()}
    clients = {
        client: probe(servers[name], timeout)
        for client, (name, timeout) in probes.items()
    }
    results = network.run(clients | servers, faults=faults).results
    return {client for client in probes if results[client] is None}
