"""Three Raft servers, whose steps are whole elections and copies of one entry."""

from typing import NamedTuple


class Server(NamedTuple):
    term: int = 1  # the newest election term that it has heard of
    log: tuple = ()  # its entries: (term, what was written)
    leads: bool = False


class Cluster(NamedTuple):
    servers: tuple
    committed: tuple = ()  # entries that a leader has called so


def end_of(log):
    return (log[-1][0], len(log)) if log else (0, 0)


def changed(servers, new):
    """Return the servers with some of them replaced, by number."""
    return tuple(new.get(number, old) for number, old in enumerate(servers))


def lead(cluster, one, voter):
    """Let one lead in the next term, with the voter's vote."""
    logs = [server.log for server in cluster.servers]
    term = max(server.term for server in cluster.servers) + 1
    new = {one: Server(term, logs[one], True), voter: Server(term, logs[voter])}
    return cluster._replace(servers=changed(cluster.servers, new))


def elect(cluster, one, voter):
    """The same, if the voter's log is not ahead."""
    logs = [server.log for server in cluster.servers]
    if end_of(logs[one]) < end_of(logs[voter]):
        return cluster
    return lead(cluster, one, voter)


def write(cluster, one, what):
    """Let a leader take a write."""
    leader = cluster.servers[one]
    if not leader.leads:
        return cluster
    log = (*leader.log, (leader.term, what))
    new = {one: leader._replace(log=log)}
    return cluster._replace(servers=changed(cluster.servers, new))


def copy(cluster, one, to, rule):
    """Let another server take the next entry of a leader's log that it lacks."""
    leader, other = cluster.servers[one], cluster.servers[to]
    if not leader.leads or leader.term < other.term:
        return cluster
    same = 0
    while leader.log[same : same + 1] == other.log[same : same + 1] != ():
        same += 1
    both = leader.log[: same + 1]  # what two of three have now
    log = both if same < len(leader.log) else other.log
    servers = changed(cluster.servers, {to: Server(leader.term, log)})
    new = rule(both, leader) if both else ()
    return Cluster(servers, tuple(sorted({*cluster.committed, *new})))


def any_term(both, leader):
    return both
