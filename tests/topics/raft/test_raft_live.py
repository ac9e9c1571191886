"""The live cluster is safe, bounded, true to its guide, and the same in JavaScript."""

from dataclasses import replace
from random import Random

import pytest
from live_ports import assert_port_matches, random_actions

from locks_and_quorums.figures.live import run
from locks_and_quorums.figures.live.guide import follow
from locks_and_quorums.topics.raft import live, timed_cluster
from locks_and_quorums.topics.raft import protocol as raft
from locks_and_quorums.topics.raft.safety import Observer
from locks_and_quorums.topics.raft.timed_cluster import TimedCluster

SIMULATION = live.SIMULATION
CONTROLS = {control.name: control for control in SIMULATION.controls}
# Enough writes and repairs that random runs commit, conflict and compact.
BUSY = [*CONTROLS.values(), *[CONTROLS["write"]] * 12, *[CONTROLS["repair"]] * 2]
SAFE = replace(SIMULATION, controls=[each for each in BUSY if each.name != "rule"])


def of_kind(kind, events):
    return [event for event in events if event["kind"] == kind]


def play(model, actions, ticks):
    return [event for events in run(model, actions, ticks) for event in events]


def logs(model):
    return sorted("".join(e.command for e in s.log) for s in model.servers.values())


def leaders(model):
    return [each for each in model.servers.values() if each.role == "leader"]


@pytest.mark.slow
def test_the_port_matches():
    busy = replace(SIMULATION, controls=BUSY)
    kinds = assert_port_matches(busy, ticks=3_000, most_actions=200)
    assert {"lost", "violation", "blocked", "refused", "commit"} <= kinds


@pytest.mark.weekly
def test_with_the_rule_on_nothing_committed_is_ever_lost():
    commits = 0
    for seed in range(100):
        model = TimedCluster(seed)
        actions = [*random_actions(SAFE, seed, 2_000, 120), (2_000, "repair", 1)]
        events = play(model, actions, 4_000)

        assert not of_kind("violation", events) + of_kind("lost", events), seed
        for commit in of_kind("commit", events):
            commits += 1
            if (position := commit["index"] - model.forgotten - 1) >= 0:
                stored = {each.log[position][:2] for each in model.servers.values()}
                assert stored == {(commit["term"], commit["write"])}, seed
    assert commits > 1_000


@pytest.mark.weekly
@pytest.mark.parametrize(
    "seeds", [[SIMULATION.seed], pytest.param(range(100), marks=pytest.mark.slow)]
)
def test_each_guided_step_is_true_whatever_the_readers_timing(seeds):
    for seed in seeds:
        model, random = TimedCluster(seed), Random(seed)
        seen, denials, erased = [], [], []
        for step in live.GUIDE:
            delay = random.choice([0, random.randrange(60), random.randrange(1_500)])
            steps = follow(model, [step], delay)
            events = next(steps)
            erased += [event["write"] for event in of_kind("lost", events)]
            committed = "".join(entry.command for entry in model.observer.committed)
            state = (
                len(leaders(model)),
                " ".join(logs(model)),
                committed,
                "".join(erased),
            )
            if step.button or step.choices:
                seen.append((*state, len(model.violated)))
            denials = [e for e in denials + events if e.get("message") == "denial"]
            if step.actions:
                denials, erased = [], []
            list(steps)  # applies the step's actions

        assert seen == [
            (1, "    ", "", "", 0),
            (1, "A A A A A", "A", "", 0),
            (1, "A A A A A", "A", "", 0),
            (1, "A A A A A", "A", "", 0),
            (2, "A A A AB AB", "A", "", 0),
            (2, "AB AB AC AC AC", "AC", "", 0),
            (1, "AC AC AC AC AC", "AC", "", 0),
            (1, "AC ACD ACD ACD ACD", "ACD", "", 0),
            (1, "AC ACD ACD ACD ACD", "ACD", "", 1),
            (1, "ACE ACE ACE ACE ACE", "ACE", "D", 2),
            (1, "ACE ACEF ACEF ACEF ACEF", "ACEF", "", 0),
            (1, "ACEF ACEF ACEF ACEF ACEF", "ACEF", "", 0),
        ], seed
        assert len(denials) >= 4


def test_each_prediction_is_answered_only_after_the_reader_has_watched():
    asked = [index for index, step in enumerate(live.GUIDE) if step.choices]

    assert len(asked) == 3
    for index in asked:
        question, watching, result = live.GUIDE[index : index + 3]
        assert watching.until
        assert not watching.answer
        assert result.answer in question.choices


@pytest.mark.slow
def test_compaction_changes_no_message_or_log(monkeypatch):
    def observable(model, actions):
        # As with a real snapshot, a restarted server doesn't reapply what it forgot.
        return [e for e in play(model, actions, 2_000) if e["kind"] != "apply"]

    monkeypatch.setattr(timed_cluster, "MAX_ENTRIES", 1_000)
    forgotten = 0
    for seed in range(15):
        actions = random_actions(SAFE, seed, 2_000, 150)
        monkeypatch.setattr(timed_cluster, "KEPT_ENTRIES", 1)
        compacted = observable(model := TimedCluster(seed), actions)
        forgotten += model.forgotten
        monkeypatch.setattr(timed_cluster, "KEPT_ENTRIES", 1_000)
        assert compacted == observable(TimedCluster(seed), actions)
    assert forgotten > 100


@pytest.mark.slow
def test_logs_stay_short_and_a_full_one_recovers():
    model = TimedCluster(1)
    writes = [(tick, "write", 1) for tick in range(0, 3_000, 20)]
    play(model, [], 500)
    assert len(of_kind("commit", play(model, writes, 3_100))) == len(writes)
    assert max(map(len, logs(model))) == timed_cluster.KEPT_ENTRIES

    events = play(model, [(0, "isolate", 1), *writes], 3_100)
    assert {event["reason"] for event in of_kind("refused", events)} == {"full"}
    assert max(map(len, logs(model))) == timed_cluster.MAX_ENTRIES

    events = play(model, [(0, "repair", 1), (4_000, "write", 1)], 4_200)
    assert len(of_kind("commit", events)) == 1
    assert len(model.observer.committed) == timed_cluster.KEPT_ENTRIES


def test_the_observer_notices_violations_that_the_controls_cannot_cause():
    observer, (first, second) = Observer(), raft.new_servers(2)
    for server in (first, second):
        observer.record(server, replace(server, role="leader", term=1))
    first = replace(first, log=(raft.Entry(1, "A"),))
    second = replace(second, log=(raft.Entry(1, "B"),))

    assert observer.violations([first, second]) == ["one-leader", "logs-match"]
