"""The cases on failures, consensus and consistency end as their keys say.

`test_consensus_on_real_servers.py` runs those about PostgreSQL and etcd. C6, D3g and D4
are run in their topics' folders. C6e, P2 and P22 only apply a definition.
"""

from itertools import combinations, permutations, product

import nbformat
from questions import COURSE, right_option, right_text, who
from quorum_register import silent

from locks_and_quorums.network import Cut
from locks_and_quorums.simulator import CasRegister, Operation, check_linearizable
from locks_and_quorums.topics.circuit_breakers.protocol import CircuitBreaker
from locks_and_quorums.topics.consistency_spectrum import protocol_baseball as baseball
from locks_and_quorums.topics.eventual_consistency import protocol as eventual
from locks_and_quorums.topics.network_partitions.protocol import suspects
from locks_and_quorums.topics.raft.protocol import ClientRequest, Packet
from locks_and_quorums.topics.raft.protocol_cluster import Cluster


def raft(size, leader="n1"):
    return Cluster.new(size, lambda _: 200).expire(leader).settle()


def write(cluster, leader, command, *isolated):
    return cluster.send(Packet("app", leader, ClientRequest(command))).settle(*isolated)


def crash(cluster, names):
    for name in names:
        cluster = cluster.crash(name)
    return cluster


def leaders(cluster):
    running = filter(cluster.is_up, cluster.servers)
    return [name for name in running if cluster.servers[name].role == "leader"]


def stored(cluster, name):
    return [entry.command for entry in cluster.servers[name].log]


def whose(names):
    return who([f"{name}'s" for name in names])


def test_a_pause_on_a_fast_link_and_on_a_slow_one():
    round_trips = {"n1": 1, "n2": 100}
    suspected = [
        name
        for name, usual in round_trips.items()
        if suspects({name: 0}, now=usual + 30, timeout=2 * usual)
    ]
    assert right_text("C1s") == who(suspected)


def test_a_link_that_fails_in_one_direction():
    suspicious = set()
    for node, peer in permutations(["n1", "n2", "n3"], 2):
        is_cut = {node, peer} == {"n1", "n2"}
        faults = [Cut("n1", "n2", at=0, one_way=True)] * is_cut
        suspicious |= silent({node: (peer, 1_000_000)}, faults)
    assert right_text("C1") == f"Both {who(sorted(suspicious))}"


def test_the_servers_that_store_a_stale_leaders_write():
    cluster = raft(5).expire("n5").settle("n1", "n2")
    cluster = write(cluster, "n5", "new", "n1", "n2", "n3")
    assert leaders(cluster) == ["n1", "n5"]

    cluster = write(cluster, "n1", "stale", "n5")

    copies = [n for n in ("n2", "n3", "n4") if "stale" in stored(cluster, n)]
    assert right_text("C4s") == str(len(copies))


def test_a_pair_whose_link_is_down():
    cluster = raft(2).expire("n2").settle("n2")
    for server, client in [("n1", "Ann"), ("n2", "Bob")]:
        cluster = cluster.send(Packet(client, server, ClientRequest(client)))
        while cluster.in_flight:
            packet = cluster.in_flight[0]
            is_cut = {packet.source, packet.target} == {"n1", "n2"}
            cluster = cluster.drop(packet) if is_cut else cluster.deliver(packet)

    assert stored(cluster, "n1") == ["Ann"]
    keys = {(): "neither", ("Ann",): "leader", ("Bob",): "follower"}
    assert right_option("C5s") == keys.get(cluster.acknowledged, "both")


def test_a_resumed_leader_repeats_an_invoice():
    effects = []

    def handle(cluster, leader, *isolated):
        assert leader in leaders(cluster)
        effects.extend(["email", "upload"])
        return write(cluster, leader, "record", *isolated)

    cluster = handle(raft(3).expire("n2").settle("n1"), "n2", "n1")
    effects += handle(cluster, "n1").acknowledged

    assert len(set(effects)) == 3
    assert right_text("C4") == str(len(effects) - 3)


def test_a_lagging_candidate_times_out_first():
    cluster = crash(write(raft(5), "n1", "last", "n4", "n5"), ["n1", "n2"])
    assert cluster.acknowledged == ("last",)

    for name in ("n4", "n5", "n3"):
        if not leaders(cluster):
            cluster = cluster.expire(name).settle()

    assert [right_text("C5")] == leaders(cluster)


def test_the_largest_zone_that_eight_voters_can_lose():
    def survives(lost):
        cluster = crash(raft(8), [f"n{n + 1}" for n in range(lost)])
        return leaders(cluster.expire("n8").settle())

    assert right_text("C8s") == str(max(filter(survives, range(1, 7))))


def test_the_copies_that_are_outside_a_data_center():
    def is_confirmed_in_paris_alone(size):
        rome = [f"n{n}" for n in range(4, size + 1)]
        return write(raft(size), "n1", "x=1", *rome).acknowledged

    sizes = {"Ann": 6, "Bob": 5}
    safe = [name for name in sizes if not is_confirmed_in_paris_alone(sizes[name])]
    assert right_text("C8") == whose(safe)


def test_a_breaker_for_two_kinds_of_email():
    cells = nbformat.read(COURSE.book.page("circuit-breakers"), as_version=4).cells
    names = {}
    exec(next(cell.source for cell in cells if cell.id == "model-breaker"), names)

    def kinds_rejected(threshold):
        breaker, rejected = names["RateBreaker"](threshold), set()
        for now, kind in enumerate((["receipt"] + ["reset"] * 4) * 200):
            if breaker.is_open(now):
                rejected.add(kind)
            else:
                breaker.record("Failed" if kind == "receipt" else "Served", now)
        return ["neither", "receipts", "both"][len(rejected)]

    assert kinds_rejected(threshold=20) == "both"
    assert right_option("C7") == kinds_rejected(threshold=50)


def test_a_trial_call_through_a_library_that_retries():
    breaker = CircuitBreaker(threshold=5)
    for _ in range(5):
        breaker.ended(ok=False, now=0)
    assert not breaker.allows(now=9)

    calls = sum(breaker.allows(now=10 + n / 200) for n in range(200))

    assert right_text("C7d") == str(3 * calls)


def test_two_candidates_in_one_term():
    cluster = raft(5, "n5").crash("n5").expire("n1").expire("n2")
    for route in [("n1", "n3"), ("n2", "n4")]:
        (request,) = [each for each in cluster.in_flight if each[:2] == route]
        cluster = cluster.deliver(request)
    cluster = cluster.settle()

    assert [cluster.servers[name].voted_for for name in ("n3", "n4")] == ["n1", "n2"]
    assert right_text("D8") == str(len(leaders(cluster)))


def test_the_followers_that_a_write_needs_with_three_of_seven_down():
    cluster, running = crash(raft(7), ["n5", "n6", "n7"]), ["n2", "n3", "n4"]

    def is_confirmed(copies):
        return write(cluster, "n1", "x=1", *running[copies:]).acknowledged

    assert right_text("D9") == str(min(filter(is_confirmed, range(4))))


def test_the_commit_index_before_a_no_op_reaches_a_majority():
    cluster = raft(5)
    for n in range(1, 7):
        behind = ["n3", "n4", "n5"] if n > 4 else []
        cluster = write(cluster, "n1", f"x={n}", *behind)
    cluster = crash(cluster, ["n1", "n5"]).expire("n2").settle()
    cluster = write(cluster, "n2", "no-op", "n4")

    assert [len(stored(cluster, name)) for name in ("n2", "n3", "n4")] == [7, 7, 6]
    assert right_text("D1") == str(cluster.servers["n2"].commit_index)


def test_the_writes_that_every_later_leader_has():
    cluster = write(raft(5), "n1", "Ann", "n3", "n4", "n5")
    cluster = cluster.expire("n2").settle("n1", "n5")
    cluster = write(cluster, "n2", "Bob", "n1", "n5").crash("n2")
    survivors = ["n1", "n3", "n4", "n5"]
    assert [cluster.servers[name].commit_index for name in survivors] == [0] * 4
    cluster = cluster.crash("n1").restart("n1")  # so that it can be a candidate

    logs = []
    for name, isolated in product(survivors, repeat=2):
        after = cluster.expire(name).expire(name).settle(isolated)
        logs += [stored(after, winner) for winner in leaders(after)]

    assert logs
    lost = tuple(each for each in ("Ann", "Bob") if any(each not in x for x in logs))
    assert right_option("D1c") == {(): "neither", ("Ann",): "old"}.get(lost, "both")


def test_three_slow_reads_of_the_old_price():
    change = Operation("shop", "write", (20,), None, 2, 4)
    reads = [Operation("reader", "read", (), 10, sent, 60) for sent in (1, 3, 5)]
    allowed = [check_linearizable([change, each], CasRegister(10)).ok for each in reads]
    assert right_text("D3h") == str(allowed.count(False))


def test_the_copies_of_a_paragraph_that_is_being_moved():
    found = set()
    for added_to_b, removed_from_a in combinations(range(4), 2):
        loads_a, loads_b = sorted({0, 1, 2, 3} - {added_to_b, removed_from_a})
        found.add((loads_a < removed_from_a) + (loads_b > added_to_b))
    assert right_text("D3") == " or ".join(map(str, sorted(found)))


def test_a_repair_after_the_tombstones_are_purged():
    def copies_after_repair(deleted):
        state = eventual.State((deleted, deleted, eventual.Row(1, "coupon")))
        while step := next(eventual.syncs(state, eventual.merge), None):
            _, state = step
        return sum(row.place == "coupon" for row in state.rows)

    tombstone, no_row = eventual.Row(2, ""), eventual.Row(0, "")
    assert copies_after_repair(tombstone) == 0
    assert right_text("D4g") == str(copies_after_repair(no_row))


def test_the_reads_that_are_not_a_prefix():
    invoice, _, receipt = baseball.WRITES[:3]
    reads = {"Ann": (), "Bob": (invoice, receipt)}
    is_prefix = baseball.GUARANTEES["Consistent prefix"]
    assert right_text("P4") == whose([n for n in reads if not is_prefix(reads[n])])
