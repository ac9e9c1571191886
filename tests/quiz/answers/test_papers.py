"""Each paper covers its quiz's topics, and the first two end as their keys say.

`test_papers_on_real_servers.py` runs the scenarios about a product. The questions on
C2, D4, D5 and D6 apply a definition or a judgment, so there is nothing to run.
"""

from collections import Counter
from dataclasses import replace
from itertools import combinations

import pytest
from questions import COURSE, QUESTIONS, is_folded, nearest_option, right_text, who
from quorum_register import finished, silent

from locks_and_quorums.network import Crash, Cut, Pause
from locks_and_quorums.quiz.study.catalog import catalog, page_name
from locks_and_quorums.simulator import CasRegister, Operation, check_linearizable
from locks_and_quorums.topics.cascading_failures.protocol import Site
from locks_and_quorums.topics.circuit_breakers.protocol import Circuit
from locks_and_quorums.topics.consensus.protocol import lowest_id
from locks_and_quorums.topics.multi_leader import protocol as leaders
from locks_and_quorums.topics.quorums import protocol as quorums
from locks_and_quorums.topics.raft.protocol import ClientRequest, Packet
from locks_and_quorums.topics.raft.protocol_cluster import Cluster
from locks_and_quorums.topics.redlock.protocol import try_lock
from locks_and_quorums.topics.sharding.protocol import route, shard_loads, shard_of
from locks_and_quorums.topics.write_conflicts import protocol as conflicts


def raft(size):
    return Cluster.new(size, lambda _: 200).expire("n1").settle()


def write(cluster, command, *isolated):
    return cluster.send(Packet("Ann", "n1", ClientRequest(command))).settle(*isolated)


def failures_survived(size):
    """Crash one leader after another, and count the elections that succeed."""
    cluster = raft(size)
    for lost in range(1, size):
        successor = f"n{lost + 1}"
        cluster = cluster.crash(f"n{lost}").expire(successor).settle()
        if cluster.servers[successor].role != "leader":
            return lost - 1
    return size - 1


def both_quorums_finish(size, w, r, down):
    return finished(size, w=w, r=r, down=down) == {"read", "write"}


def queue_growth(load, attempts):
    """Return the change in a long queue, in the ten seconds after a stall."""
    site = Site(max_attempts=attempts, queue_limit=10_000)
    while (before := len(site.queue)) < 1_900:
        site.run(load, seconds=1, stalled=True)
    site.run(load, seconds=10)
    return len(site.queue) - before


@pytest.mark.parametrize(
    ("paper", "sections"), [("first", "ABCD"), ("second", "ABCD"), ("part-2", "P")]
)
def test_each_topic_has_one_question_from_the_open_text_of_its_chapter(paper, sections):
    questions = [each for each in COURSE.questions.values() if each.paper_id == paper]
    topics = [id for id in COURSE.key.answers if id[0] in sections]
    assert sorted(each.topic_id for each in questions) == sorted(topics)
    for each in questions:
        assert page_name(each) == page_name(QUESTIONS[each.topic_id]), each.id
        assert not is_folded(*each.section.split("#")), each.id


def test_a_topic_whose_main_question_is_in_a_fold_starts_in_the_lesson():
    (topic,) = [each for each in catalog(COURSE)["topics"] if each["id"] == "A8"]
    assert is_folded(*QUESTIONS["A8"].section.split("#"))
    assert not is_folded(topic["page"], topic["anchor"])


def test_redlock_with_two_of_the_holders_servers_down():
    keys, reached = {}, {"Ann": ["r1", "r2", "r3"], "Bob": ["r3", "r4", "r5"]}
    (holder,) = [name for name in reached if try_lock(keys, name, reached[name])]
    assert right_text("A7q") == f"Only {holder}"


def test_the_smallest_read_that_sees_a_write():
    replicas = [quorums.NEW] * 2 + [quorums.OLD] * 4
    results = {r: set(map(max, combinations(replicas, r))) for r in range(1, 7)}
    fewest = min(r for r in results if results[r] == {quorums.NEW})
    assert right_text("B2q") == str(fewest)


def test_the_failures_that_both_quorums_tolerate():
    tolerated = [n for n in range(7) if both_quorums_finish(7, w=5, r=3, down=n)]
    assert right_text("B3q") == str(max(tolerated))


def test_the_rate_that_overloads_a_hot_shard():
    orders = ["hit"] * 500 + list(range(500))
    busiest = max(Counter(shard_of(concert, 20) for concert in orders).values())
    assert right_text("B4q") == nearest_option("B4q", 1_000 * len(orders) / busiest)


def test_the_shards_of_two_users_rows():
    transactions = [[ann] * 5 + [bob] for ann, bob in combinations(range(10), 2)]
    most = max(len({shard_of(user, 16) for user in rows}) for rows in transactions)
    assert right_text("B5q") == str(most)


def test_a_write_to_the_local_leader():
    network = leaders.write_latency("Europe", "Europe", synchronous=False)
    assert right_text("B6q") == nearest_option("B6q", 5 + network)


def test_edits_with_and_without_replication_between_them():
    first = conflicts.increment((0, 0), leader=0)
    (name,) = [
        name
        for name, seen in {"Ann": first, "Bob": (0, 0)}.items()
        if conflicts.compare(first, conflicts.increment(seen, 1)) == "concurrent"
    ]
    assert right_text("B7q") == f"Only {name}'s"


def test_the_servers_that_a_monitor_marks_as_down():
    names = [f"n{n}" for n in range(8)]  # The last two stay healthy.
    faults = [Crash(name, at=0) for name in names[:2]]
    faults += [Cut(f"watch-{name}", [name], at=0) for name in names[2:5]]
    faults += [Pause(names[5], 0, 60_000_000)]

    probes = {f"watch-{name}": (name, 5_000_000) for name in names}
    assert right_text("C1q") == str(len(silent(probes, faults)))


def test_elections_in_groups_of_three_and_two():
    cluster = raft(7).crash("n1").crash("n2")
    cluster = cluster.expire("n3").settle("n6", "n7")
    cluster = cluster.expire("n6").settle("n3", "n4", "n5")
    roles = [cluster.servers[name].role for name in ("n3", "n6")]
    assert "follower" not in roles
    assert right_text("C5q") == str(roles.count("leader"))


def test_the_queue_after_a_stall():
    growth = round(queue_growth(60, attempts=3), -2)
    outcomes = {"It drains": growth < 0, "It holds steady": growth == 0}
    assert (outcomes | {"It grows": growth > 0})[right_text("C6q")]


def test_the_calls_that_pass_a_breaker_in_a_minute():
    circuit, calls = Circuit(threshold=5, cooldown=25), 0
    for now in (tenths / 10 for tenths in range(600)):
        if circuit.allows(now):
            circuit = circuit.started(now).ended(ok=False, now=now)
            calls += 1
    assert right_text("C7q") == str(calls)


def test_six_servers_fail_one_at_a_time():
    assert right_text("C8q") == str(failures_survived(6))


def test_the_last_write_that_raft_confirms():
    cluster, stored = raft(5), {"n2": 8, "n3": 7, "n4": 5, "n5": 2}
    for n in range(1, 10):
        behind = [name for name in stored if stored[name] < n]
        cluster = write(cluster, f"x={n}", *behind)
    assert right_text("D1q") == f"Write {len(cluster.acknowledged)}"


def test_a_homemade_election_with_one_link_down():
    def leads(me):
        reached = [peer for peer in range(1, 6) if {me, peer} != {1, 2}]
        return len(reached) >= 3 and lowest_id(me, reached)

    assert right_text("D2q") == str(sum(map(leads, range(1, 6))))


def test_the_first_read_that_is_not_linearizable():
    history, refuted = [Operation("shop", "write", ("new",), None, 0, 9)], []
    for name, price, at in [("Ann", "old", 1), ("Bob", "new", 3), ("Cal", "old", 5)]:
        history.append(Operation(name, "read", (), price, at, at + 1))
        if not check_linearizable(history, CasRegister("old")).ok:
            refuted.append(name)
    assert right_text("D3q") == f"{refuted[0]}'s"


def test_likes_under_last_write_wins():
    likes = frozenset(range(100))
    earlier = conflicts.Cart(likes | {"a", "b", "c"}, timestamp=1)
    later = conflicts.Cart(likes | {"d", "e"}, timestamp=2)
    merged = conflicts.last_writer_wins(earlier, later)
    assert right_text("D7n") == str(len(merged.items))


def test_redlock_with_too_few_servers_for_either_client():
    keys, reached = {}, {"Ann": ["r1", "r2"], "Bob": ["r3"]}
    holders = [name for name in reached if try_lock(keys, name, reached[name])]
    assert right_text("A7x") == who(holders)


def test_the_smallest_write_that_every_read_sees():
    def is_always_read(w):
        replicas = [quorums.NEW] * w + [quorums.OLD] * (9 - w)
        return set(map(max, combinations(replicas, 3))) == {quorums.NEW}

    assert right_text("B2x") == str(min(filter(is_always_read, range(1, 10))))


def test_the_replicas_that_both_quorums_need():
    sizes = [n for n in range(4, 9) if both_quorums_finish(n, w=4, r=3, down=2)]
    assert right_text("B3x") == str(min(sizes))


def test_the_busiest_shard_after_doubling():
    rates = {"hot": 3_000} | {str(channel): 1 for channel in range(1_000)}
    assert right_text("B4x") == nearest_option("B4x", max(shard_loads(rates, 20)))


def test_the_queries_that_need_one_shard():
    filters = {"Ann's": {"company_id": 3}, "Bob's": {"id": 90210}}
    single = [n for n in filters if len(route(filters[n], "company_id", 12)) == 1]
    assert right_text("B5x") == who(single)


def test_three_leaders_during_a_partition():
    config = leaders.Config(dict(zip("ABC", leaders.REGIONS, strict=True)))
    state = replace(leaders.start(config), partitioned=True)
    while step := next(leaders.steps(state, config), None):
        _, state = step
    assert right_text("B6x") == str(len(state.acknowledged))


def test_notes_edited_with_and_without_a_sync():
    phone = conflicts.increment((0, 0), leader=0)
    laptops = [conflicts.increment(seen, 1) for seen in (phone, (0, 0), (0, 0))]
    orders = [conflicts.compare(phone, laptop) for laptop in laptops]
    assert right_text("B7x") == str(orders.count("concurrent"))


def test_the_jobs_that_a_scheduler_duplicates():
    names = [f"n{n}" for n in range(4)]
    faults = [Crash("n0", at=0), Pause("n3", 0, 60_000_000)]
    faults += [Cut(f"watch-{name}", [name], at=0) for name in names[1:3]]

    probes = {f"watch-{name}": (name, 10_000_000) for name in names}
    probes |= {f"client-{name}": (name, 120_000_000) for name in names}
    quiet = silent(probes, faults)
    twice = [n for n in names if f"watch-{n}" in quiet and f"client-{n}" not in quiet]
    assert right_text("C1x") == str(len(twice))


def test_elections_in_clusters_of_three_sizes():
    def elects(size, left):
        cluster = raft(size)
        for n in range(size - left):
            cluster = cluster.crash(f"n{n + 1}")
        return cluster.expire(f"n{size}").settle().servers[f"n{size}"].role == "leader"

    assert right_text("C5x") == str(elects(3, 2) + elects(6, 3) + elects(7, 3))


def test_the_load_under_which_a_queue_shrinks():
    # The model serves 100 calls per second, which is a twelfth of the question's.
    highest = max(load for load in (24, 49, 99) if queue_growth(load, attempts=4) < 0)
    assert right_text("C6x") == nearest_option("C6x", 12 * highest)


def test_the_first_success_through_a_breaker():
    circuit = Circuit(threshold=3, cooldown=40)
    for now in (tick / 20 for tick in range(2_400)):
        if circuit.allows(now):
            if now >= 50:
                break
            circuit = circuit.started(now).ended(ok=False, now=now)
    assert right_text("C7x") == f"{now:.0f} seconds"


def test_the_servers_that_two_more_failures_take():
    wanted = failures_survived(4) + 2
    size = next(n for n in range(5, 10) if failures_survived(n) == wanted)
    assert right_text("C8x") == str(size - 4)


def test_the_acknowledgment_that_commits_a_write():
    delays = {"n2": 6, "n3": 15, "n4": 40, "n5": 90}

    def is_confirmed(now):
        late = [name for name in delays if delays[name] > now]
        return write(raft(5), "x=1", *late).acknowledged

    assert right_text("D1x") == f"{min(filter(is_confirmed, (0, *delays.values())))} ms"


def test_an_election_in_which_a_server_forgets_its_vote():
    new = Cluster.new(5, lambda _: 200)
    cluster = new.expire("n1").settle("n4", "n5")
    cluster = replace(cluster, servers={**cluster.servers, "n3": new.servers["n3"]})
    cluster = cluster.expire("n5").settle("n1", "n2")
    winners = [each for each in cluster.servers.values() if each.role == "leader"]
    assert len({each.term for each in winners}) == 1
    assert right_text("D2x") == who([each.name for each in winners])


def test_a_slow_read_of_the_old_value():
    history = [
        Operation("app", "write", ("on",), None, 1, 6),
        Operation("Ann's", "read", (), "off", 2, 8),
        Operation("Bob's", "read", (), "on", 3, 4),
    ]
    is_allowed = check_linearizable(history, CasRegister("off")).ok
    assert is_allowed == (right_text("D3x") == "Nobody's")


def test_a_list_under_last_write_wins():
    items = frozenset(range(6))
    earlier = conflicts.Cart(items | {"a", "b", "c"}, timestamp=0)
    later = conflicts.Cart(items - {0}, timestamp=5)
    merged = conflicts.last_writer_wins(earlier, later)
    assert right_text("D7x") == str(len(merged.items))
