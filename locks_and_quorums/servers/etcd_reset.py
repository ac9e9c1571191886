"""Return an etcd cluster to its first state, on the same ports."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from .etcd_client import EtcdUnavailable, coded
from .waiting import wait_until

if TYPE_CHECKING:
    from .etcd import EtcdCluster

EVERY_KEY = {"key": coded("\0"), "range_end": coded("\0")}
UNUSED_KEY = "labs/unused"


def reset(cluster: EtcdCluster) -> None:
    """Stop the clients, repair the cluster, empty it, and make member 1 the leader."""
    cluster.heal()
    servers = {member.name for member in cluster.members.values()}
    for client in set(cluster.processes) - servers:
        cluster.processes[client].kill()
        del cluster.processes[client]
    # All are started before any is awaited, because none answers without a majority.
    for member in cluster.members.values():
        if member.process.alive:
            member.process.resume()
        else:
            member.process.restart()
    _until(lambda: _empty(cluster))


def catch_up(cluster: EtcdCluster) -> None:
    """Wait until every member has delivered what it had queued, and is up to date."""
    _until(lambda: _delete_through_each(cluster, {"key": coded(UNUSED_KEY)}))


def _until(condition: Callable[[], bool]) -> None:
    wait_until(condition, "every member to respond", 40, ignore=(EtcdUnavailable,))


def _delete_through_each(cluster: EtcdCluster, keys: dict[str, str]) -> bool:
    for number in cluster.members:
        # A delete that timed out could be applied later, so a read goes first.
        cluster.client(number).get(UNUSED_KEY)
        # This follows any write that the member forwarded over a link that was cut.
        cluster.client(number, timeout=10).call("kv/deleterange", **keys)
    return True


def _empty(cluster: EtcdCluster) -> bool:
    cluster.client(1).get(UNUSED_KEY)  # it can't lead before it has caught up
    cluster.lead(1)
    _delete_through_each(cluster, EVERY_KEY)
    leader = cluster.client(1)
    for lease in leader.call("lease/leases").get("leases", []):
        leader.revoke(lease["ID"])
    return bool(cluster.leader() == 1)
