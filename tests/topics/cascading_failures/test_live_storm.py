"""The live retry storm: its port, its guide, and its agreement with the chapter."""

from collections import Counter
from random import Random

import pytest
from live_ports import assert_port_matches

from locks_and_quorums.figures.live import run
from locks_and_quorums.topics.cascading_failures import protocol
from locks_and_quorums.topics.cascading_failures.live import SIMULATION, Storm
from locks_and_quorums.topics.cascading_failures.protocol import SECOND, Site, stall

pytestmark = pytest.mark.slow


def counts(events):
    kinds = Counter(event["kind"] for event in events)
    kinds["sent"] = kinds["queued"] + kinds["dropped"]
    return kinds


def by_second(actions, seconds):
    log = list(run(Storm(1), actions, seconds * SECOND))
    return [
        counts(event for events in log[start : start + SECOND] for event in events)
        for start in range(0, len(log), SECOND)
    ]


def test_the_port_matches_event_for_event():
    kinds = assert_port_matches(SIMULATION, ticks=1_500, most_actions=12)

    assert kinds >= {"dropped", "skipped", "late", "on time", "gave up", "stalled"}


@pytest.mark.parametrize(
    ("switch", "settings"),
    [
        (None, {}),
        ("budget", {"policy": protocol.RetryBudget()}),
        ("deadline", {"policy": protocol.Deadline()}),
        ("shed", {"queue_limit": 50}),
    ],
)
def test_each_switch_gives_the_chapters_goodput(switch, settings):
    actions = [(10 * SECOND, "stall", 1), *([(0, switch, 1)] if switch else [])]

    live = [second["on time"] for second in by_second(actions, 80)]

    assert live == [each.goodput for each in stall(Site(**settings), 80).history]


@pytest.mark.parametrize("attempt", [1, 2, 3, 4])
def test_backoff_has_the_chapters_range(attempt):
    storm, random = Storm(1), Random(1)
    storm.act("backoff", 1)

    ours, chapters = (
        [delay(attempt, random) for _ in range(2_000)]
        for delay in (storm.site.backoff, protocol.backoff)
    )

    assert max(ours) == pytest.approx(max(chapters), abs=0.1)
    assert min(ours) == pytest.approx(min(chapters), abs=0.1)


@pytest.mark.parametrize("delay", [0, 137, 2_000, 6_000])
def test_the_guide_is_true_however_long_the_reader_waits(delay):
    steps = list(map(counts, SIMULATION.guided_run(delay)))
    healthy, stalled, retrying, down, storm, dip, later, draining, recovered = steps

    assert healthy["on time"] == healthy["sent"] == pytest.approx(0.8 * delay, abs=1)
    assert stalled["stalled"] + retrying["stalled"] == 10 * SECOND
    assert retrying["sent"] == 5 * 4 * 80
    assert (down["late"], down["stalled"]) == (5 * 100, 0)
    assert storm["late"] == delay
    assert dip["sent"] < 0.8 * 8 * 320
    assert later["sent"] == pytest.approx(3.2 * delay, rel=0.2)
    assert not any(each["on time"] for each in (down, storm, dip, later, draining))
    seconds = 4 + min(20, delay / SECOND)  # and then the tour pauses
    assert draining["late"] - draining["sent"] == pytest.approx(20 * seconds, abs=11)
    assert recovered["skipped"] > 400
    assert recovered["late"] == 0
    assert recovered["on time"] >= 6 * 80


def test_deadlines_end_a_running_storm_sooner_than_shedding():
    def first_good_second(defense):
        seconds = by_second([(0, "stall", 1), (15 * SECOND, defense, 1)], 45)
        return next(n for n in range(15, 45) if seconds[n]["on time"])

    assert first_good_second("deadline") == 15
    assert first_good_second("shed") == 25  # after the backlog of 1,000 queries


def test_shedding_alone_ends_a_storm():
    seconds = by_second([(0, "stall", 1), (15 * SECOND, "shed", 1)], 45)

    assert (seconds[14]["on time"], seconds[14]["sent"]) == (0, 320)
    assert (seconds[-1]["on time"], seconds[-1]["sent"]) == (80, 80)
