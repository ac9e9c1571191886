"""The right answers of the chapter on Raft's log, worked out by real elections."""

from dataclasses import replace

from questions import right_option

from locks_and_quorums.topics.raft.protocol import ClientRequest, Packet
from locks_and_quorums.topics.raft.protocol_cluster import Cluster


def n2_can_lead(*lost_disks):
    """Commit an entry on n1 and n3, replace some disks, and let n2 stand."""
    empty = Cluster.new(3, lambda _: 200)
    cluster = empty.expire("n1").settle()
    cluster = cluster.send(Packet("Ann", "n1", ClientRequest("x"))).settle("n2")
    assert cluster.acknowledged == ("x",)
    blank = {name: empty.servers[name] for name in lost_disks}
    cluster = replace(cluster, servers={**cluster.servers, **blank})
    return cluster.expire("n2").settle().servers["n2"].role == "leader"


def test_d1a_one_lost_disk_is_enough():
    assert not n2_can_lead()
    assert n2_can_lead("n1")
    assert n2_can_lead("n3")
    assert right_option("D1a") == "one"
