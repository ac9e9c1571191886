"""The numbers that questions call right are worked out again, without the chapters."""

import json
import random
import re
from itertools import combinations, product
from pathlib import Path
from types import SimpleNamespace

import pytest
from all_recordings import load
from building import ROOT
from questions import COURSE, QUESTIONS, right_option
from quorum_register import finished

from locks_and_quorums import network
from locks_and_quorums.recordings.transcripts import output_of
from locks_and_quorums.simulator import explore, search
from locks_and_quorums.topics.write_conflicts.protocol import compare, four_edits


def transfer(bank):
    yield "takes"
    bank.a -= 30
    yield "adds"
    bank.b += 30


def auditor(bank):
    yield "reads a"
    a = bank.a
    yield "reads b"
    bank.report = a + bank.b


def audit():
    bank = SimpleNamespace(a=50, b=50, report=None)
    return bank, {"mover": transfer(bank), "auditor": auditor(bank)}


def versioned_doctor(rows, name):
    yield "reads"
    seen, version = sum(on(rows)), rows[name].version
    yield "writes"
    if seen >= 2 and rows[name].version == version:
        rows[name] = SimpleNamespace(on_call=False, version=version + 1)


def versioned_ward():
    rows = {n: SimpleNamespace(on_call=True, version=1) for n in ("Ada", "Grace")}
    return rows, {name: versioned_doctor(rows, name) for name in rows}


def on(rows):
    return [row.on_call for row in rows.values()]


def holder(storage, token, may_read, may_write):
    """Add one to the value, if both checks pass."""
    yield "reads"
    admitted = may_read(storage, token)
    seen, version = storage.value, storage.version
    yield "asks the lock server"  # which answers yes: a pause may follow
    yield "writes"
    if admitted and may_write(storage, token, version):
        storage.highest = max(storage.highest, token)
        storage.value, storage.version = seen + 1, version + 1
        storage.done += 1


def two_holders(may_read, may_write):
    def start():
        storage = SimpleNamespace(value=0, version=0, highest=0, done=0)
        checks = may_read, may_write
        return storage, {str(t): holder(storage, t, *checks) for t in (1, 2)}

    return start


def anybody(storage, token, version=None):
    return True


def not_lower(storage, token, version=None):
    return token >= storage.highest


def higher(storage, token, version=None):
    return token > storage.highest


def same_version(storage, token, version):
    return version == storage.version


def raises_the_fence(storage, token):
    admitted = token >= storage.highest
    storage.highest = max(storage.highest, token)
    return admitted


def lost_updates(may_read, may_write):
    race = two_holders(may_read, may_write)
    return bad_schedules(race, lambda end: end.value < end.done)


def two_steps(storage, token):
    """Like `holder`, without a last look and with a fence on writes."""
    yield "reads"
    seen = storage.value
    yield "writes"
    if token >= storage.highest:
        storage.highest = token
        storage.value = seen + 1
        storage.done += 1


def behind_a_fence():
    storage = SimpleNamespace(value=0, highest=0, done=0)
    return storage, {str(token): two_steps(storage, token) for token in (1, 2)}


def said_by_the_lab(cell, line):
    """Return the last number in a line that a cell of the lab printed."""
    said = output_of("lab-a-lock-in-redis", cell).splitlines()
    return int(next(each for each in said if line in each).split()[-1])


def second_majority(granted, restarted):
    return len(set(range(5)) - (set(granted) - set(restarted))) >= 3


def cases_after_one_restart():
    threes = combinations(range(5), 3)
    return sum(second_majority(three, {i}) for three in threes for i in range(5))


def recorded_without_fsync():
    """A7d: what real servers did with `appendonly yes` and `appendfsync no`."""
    settings = {"appendonly": "yes", "appendfsync": "no"}
    runs = json.loads((ROOT / "book/recorded/redlock.json").read_text("utf-8"))["runs"]
    found = next(run["two holders"] for run in runs if settings.items() <= run.items())
    lab = output_of("lab-redlock-on-five-processes", "without-fsync")
    assert [line for line in lab.splitlines() if line[0] != "#"] == [
        f"{lock}: two holders in {found} of 5 runs"
        for lock in ("Our client", "Pottery")
    ]
    return found


def bad_schedules(race, bad):
    return explore(race, bad=bad).bad_schedules


def sold_with_a_version():
    """Of the lab's 20 buyers of five items, who all read before anybody wrote."""
    lab = output_of("lab-selling-the-last-item", "five-items")
    (row,) = re.findall(r"qty 4:\s+sold \((\d+)\), try again \((\d+)\)", lab)
    sold, rejected = map(int, row)
    assert sold + rejected == 20
    return sold


def jobs_in_hand():
    """Of the lab's 20 workers, none of whom has committed."""
    lab = output_of("lab-who-waits-for-a-row", "job-queue")
    return int(lab.partition(" of 20 workers")[0].split()[-1])


WORKED_OUT = {
    "A1c": lambda: bad_schedules(audit, lambda bank: bank.report != 100),
    "A6b": lambda: bad_schedules(versioned_ward, lambda rows: not any(on(rows))),
    "A5d": lambda: bad_schedules(behind_a_fence, lambda end: end.value < end.done),
    "A6e": sold_with_a_version,
    "A8c": jobs_in_hand,
    "A7a": cases_after_one_restart,
    "A7d": recorded_without_fsync,
}


@pytest.mark.parametrize("id", WORKED_OUT)
def test_the_number_called_right_is_the_one_worked_out(id):
    assert WORKED_OUT[id]() == QUESTIONS[id].answer["value"]


@pytest.mark.parametrize(
    "question",
    [each for each in QUESTIONS.values() if each.type in ("numeric", "curve")],
    ids=lambda each: f"{each.section.partition('#')[0]}/{each.id}",
)
def test_every_number_and_curve_is_worked_out(question):
    """Here, or in a test of its topic that names it."""
    folder = ROOT / "tests/topics" / COURSE.files[question.id].parent.name
    files = [*folder.glob("test_*.py"), *ROOT.glob("tests/**/test_*answers*.py")]
    others = (path.read_text("utf-8") for path in files if path != Path(__file__))

    assert question.id in WORKED_OUT or any(
        f'"{question.id}"' in text for text in others
    ), f"compute the answer to {question.id} in a test in {folder}"


def test_the_fence_question_calls_right_what_loses_nothing():
    changes = {
        "equal": (anybody, higher),
        "etag": (anybody, same_version),
        "look": (anybody, not_lower),  # the holder's look is a step of `holder`
        "read": (raises_the_fence, not_lower),
    }
    assert lost_updates(anybody, not_lower) > 0
    for option in QUESTIONS["A5"].options:
        assert (lost_updates(*changes[option.key]) == 0) == bool(option.correct)


def test_what_the_second_buyer_is_told_was_recorded():
    """A2b: an error at REPEATABLE READ for one who waits, a count of 0 below."""
    told = [reason for _, reason in load("conditional-update", "REPEATABLE READ").ends]
    below = [reason for _, reason in load("conditional-update").ends]

    assert any("Bob was told error 40001" in reason for reason in told)
    assert all("told: sold out" in reason for reason in below)
    assert right_option("A2b") == "error"


def test_a_deadlock_over_one_row_was_recorded():
    """A8b: two who hold FOR SHARE and then UPDATE."""
    assert load("share-then-update").broken > 0
    assert load("for-update-then-update").broken == 0
    assert right_option("A8b") == "circle"


def test_the_replica_that_takes_over_may_lack_the_last_step():
    """A5b: the lab's Bob got Ann's token, though her INCR had been answered."""
    ann = said_by_the_lab("failover", "Ann: INCR token")
    bob = said_by_the_lab("failover", "Bob: INCR token")

    assert (ann, bob) == (6, 6)
    assert right_option("A5b") == "late"


def test_the_pinned_reader_goes_back():
    """P17a: only because she is moved."""

    def goes_back(may_move):
        def steps(state):
            updated, home, seen = state
            for replica in {1, 2} - updated:
                yield "replicate", (updated | {replica}, home, seen)
            if len(seen) < 2:
                yield "load", (updated, home, (*seen, home in updated))
            if may_move:
                yield "reroute", (updated, 2, seen)

        start = frozenset(), 1, ()
        return not search(start, steps, lambda state: state[2] != (True, False)).ok

    assert goes_back(may_move=True)
    assert not goes_back(may_move=False)
    assert right_option("P17a") == "moved"


class Database(network.Server):
    durable = ("log", "leads", "follower")

    def __init__(self, follower=None):
        self.log, self.leads, self.follower = "", bool(follower), follower

    async def promote(self):
        self.leads = True

    async def write(self, entry):
        if not self.leads:
            return "read-only"
        self.log += entry
        network.send(self.follower.replicate(self.log))
        return "ok"

    async def replicate(self, log):
        if not self.leads:
            self.log = log


def test_a_leader_that_comes_back_takes_writes_as_before():
    """B1a: it says ok, and the new leader ignores its copies."""

    async def ann():
        await network.sleep(20)
        await new.promote()
        await network.sleep(30)
        return await old.write("c")

    old = Database(new := Database())
    crash = network.Crash("old", at=10, restart=40)
    world = network.run({"Ann": ann(), "old": old, "new": new}, faults=[crash])

    assert (world.results["Ann"], old.log, new.log) == ("ok", "c", "")
    assert right_option("B1a") == "accepted"


def test_the_last_writer_loses_about_half_of_the_visits():
    """B7a: a visit builds on the latest one that its leader knows."""
    chance = random.Random(7)
    leaders = [chance.randrange(3) for _ in range(3_000)]
    counts = []
    for now, leader in enumerate(leaders):
        known = 0
        for before in range(now - 1, -1, -1):
            if leaders[before] == leader or chance.randint(0, 5) < now - before:
                known = counts[before]
                break
        counts.append(known + 1)

    assert counts[-1] / 3_000 == pytest.approx(0.5, abs=0.05)
    assert right_option("B7a") == "half"


def test_one_pair_of_the_four_writes_is_in_conflict():
    vectors = four_edits()
    options = {"none": [], "one": ["bc"], "leaders": ["ab", "bc"]}
    pairs = [
        one + other
        for one, other in combinations(vectors, 2)
        if compare(vectors[one], vectors[other]) == "concurrent"
    ]

    assert pairs == options[right_option("B7b")]


def test_a_failed_write_is_completed_by_the_first_read_that_hears_its_replica():
    """B2a: r1 alone has it; each of four reads writes back to the two that it hears."""
    for order in product(combinations(range(3), 2), repeat=4):
        has_new, read = {0}, []
        for pair in order:
            read.append(bool(has_new & set(pair)))
            has_new |= set(pair) if read[-1] else set()
        assert read == sorted(read)  # never new and then old
        assert any(read) == any(0 in pair for pair in order)
    assert right_option("B2a") == "completed"


def test_two_writes_of_one_version_both_stay():
    """B2b: five Redis servers held both prices, and write-back changed nothing."""
    said = output_of("lab-registers-on-five-processes", "same-version")

    *replicas, low, high = (line for line in said.splitlines() if line[0] != "#")
    assert [line.split()[-1] for line in replicas] == ["12", "12", "12", "15", "15"]
    assert "12: 1 of 10" in low
    assert "15: 9 of 10" in high
    assert right_option("B2b") == "unchanged"


def test_the_smallest_read_quorum_that_overlaps_three_of_seven():
    """B8: the write is on replicas 0 to 2."""
    safe = [
        r for r in range(1, 8) if all(min(q) < 3 for q in combinations(range(7), r))
    ]
    assert safe[0] == 5
    assert right_option("B8") == "five"


def test_a_completed_quorum_write_survives_one_crash():
    """B9: the read uses both survivors."""
    for written, survivors in product(combinations(range(3), 2), repeat=2):
        assert set(written) & set(survivors)
    assert right_option("B9") == "new"


def test_reads_and_writes_wait_for_their_own_numbers():
    options = {
        "both": {"read", "write"},
        "reads": {"read"},
        "writes": {"write"},
        "neither": set(),
    }

    assert finished(5, w=4, r=2, down=1) == options["both"]
    assert finished(5, w=4, r=2, down=2) == options[right_option("B3")]


def test_the_longest_of_three_logs_has_all_that_two_of_four_stored():
    """B1b: whichever follower died with the leader; any of the three may lack it."""
    followers = set(range(4))
    left_with_it = [
        len(set(stored) - {dead})
        for stored in combinations(followers, 2)
        for dead in followers
    ]
    assert min(left_with_it) == 1
    assert right_option("B1b") == "longest"


def test_twice_as_many_shards_move_fewer_than_one_more():
    """B5a: every remainder counted once, in as many hashes as bring all of them."""
    moved = {
        shards: sum(n % 4 != n % shards for n in range(4 * shards)) / (4 * shards)
        for shards in (5, 7, 8)
    }

    with_a_hash_each = [
        sum(one != other for one, other in product(range(4), range(shards)))
        / (4 * shards)
        for shards in (5, 6, 7, 8)
    ]

    assert min(moved, key=moved.get) == 8
    assert right_option("B5a") == "eight"
    assert f"{with_a_hash_each[0]:.0%}, {with_a_hash_each[-1]:.0%}" == "80%, 88%"


def test_a_reader_between_two_commits_sees_one_half():
    """B5c: at every isolation level of the lab's PostgreSQL."""
    lab = "lab-split-tables-and-transactions-in-doubt"
    seen = output_of(lab, "half-committed").split("\n\n")[-1].splitlines()

    assert [each.partition(": ")[2] for each in seen] == ["1 order, 5 units left"] * 3
    assert right_option("B5c") == "half"


def test_a_plain_read_passes_a_row_in_doubt():
    """A8e: the lab's order has taken one of five units, and is not committed."""
    lab = "lab-split-tables-and-transactions-in-doubt"
    seen = output_of(lab, "half-committed").splitlines()

    assert "READ COMMITTED: 1 order, 5 units left" in seen
    assert right_option("A8e") == "five"
