"""A sound network model raises no alarm when a client crashes or a server restarts."""

from itertools import chain, pairwise

import pytest
from alarms import alarm_of
from chapter_models import CHAPTERS, READERS_EDITS, Section, run, shown_by

from locks_and_quorums import network

pytestmark = pytest.mark.weekly

# For each model: the suggested change that makes it sound, or 0 if it's sound as
# printed.
SOUND = {
    "caches-and-cdns": 0,
    "checkout-across-services": 0,
    "consistency-levels": 2,
    "consistency-spectrum": 0,
    "distributed-locks": 2,
    "fencing-tokens": 0,
    "multi-leader": 1,
    "network-partitions": 1,
    "quorums": 2,
    "raft": 0,
    "session-guarantees": 1,
    "shard-keys": 0,
    "single-leader": 1,
    "split-brain": 0,
    "two-phase-commit": 0,
    "write-conflicts": 2,
}
TRUE_ALARMS = {
    ("caches-and-cdns", "Bob"): "he commits, and dies before he deletes the old price",
    (
        "caches-and-cdns",
        "DB",
    ): "Bob never hears that he committed, so he doesn't delete",
    ("session-guarantees", "f2"): "Ann's waiting read is lost, and she has no timeout",
}


class Model:
    """A chapter's sound model, which can be run with one more fault."""

    def __init__(self, chapter, monkeypatch):
        self.source = Section(chapter).versions()[SOUND[chapter]]
        self.fault = None
        self.run, self.explore = network.run, network.explore
        monkeypatch.setattr(network, "run", self.run_with_fault)
        monkeypatch.setattr(network, "explore", self.explore_with_fault)

    def run_with_fault(self, parts, faults=(), **options):
        added = [self.fault] if self.fault else []
        self.world = self.run(parts, faults=[*faults, *added], **options)
        return self.world

    def explore_with_fault(self, system, restart=None, **options):
        found = self.explore(system, **options, **(self.fault or {}))
        self.world = found.world
        return found

    def shown_with(self, fault):
        self.fault = fault
        return repr(run(self.source, {"__name__": "__main__"}))


def faults_of(name, world):
    """Crash a client, or restart a server, between each two events of a run."""
    is_server = name in world.servers
    if world.is_searched:
        return [{"restart" if is_server else "crash": name}]
    times = sorted({0, *(event[0] for event in world.events)})
    faults = []
    for before, after in pairwise([*times, times[-1] + 1]):
        # It's back before the next message, because these models send nothing twice.
        third = (after - before) / 3
        restart = after - third if is_server else None
        faults.append(network.Crash(name, at=before + third, restart=restart))
    return faults


def test_every_network_model_is_listed():
    on_a_network = {each for each in CHAPTERS if "(Server)" in Section(each).model}

    assert on_a_network - {"template-chapter"} == set(SOUND)


@pytest.mark.parametrize("chapter", SOUND)
def test_only_a_true_alarm_is_raised(chapter, monkeypatch):
    alarm = alarm_of(chapter)
    section = Section(chapter)
    edited = (section.replaced(case["edits"]) for case in READERS_EDITS[chapter])
    versions = chain(section.versions(), edited)
    assert any(alarm.search(shown_by(each)) for each in versions), "it has other words"
    model = Model(chapter, monkeypatch)
    assert not alarm.search(model.shown_with(None))
    healthy = model.world

    alarms = {}
    for name in healthy.nodes:
        for fault in faults_of(name, healthy):
            if alarm.search(shown := model.shown_with(fault)):
                alarms[chapter, name] = fault, shown

    assert set(alarms) == {key for key in TRUE_ALARMS if key[0] == chapter}, alarms
