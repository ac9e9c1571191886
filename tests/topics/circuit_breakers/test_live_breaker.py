"""The live application: its port, its guide, and a reader's breaker inside it."""

from collections import Counter
from dataclasses import replace

import pytest
from live_ports import assert_port_matches

from locks_and_quorums.figures.live import Replay, run
from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.topics.circuit_breakers import live
from locks_and_quorums.topics.circuit_breakers.model import Application, ApplicationWith

TASK = open_task("finish-the-breaker")
PROTECTED = [(0, name, value) for name, value in live.PROTECTED.items()]


def count(events, field):
    return Counter(event[field] for event in events if field in event)


def states(events):
    seen = [event["state"] for event in events if event["kind"] == "breaker"]
    return [
        now for before, now in zip(["", *seen], seen, strict=False) if now != before
    ]


def events_of(model, actions, ticks):
    return [event for events in run(model, actions, ticks) for event in events]


@pytest.mark.slow
def test_the_port_matches():
    kinds = assert_port_matches(live.SIMULATION, ticks=2_000, most_actions=60)

    assert kinds >= {"succeeded", "failed", "timed-out", "refused", "rejected"}


@pytest.mark.slow
@pytest.mark.parametrize("delay", [0, 37, 1_050, 3_000])
def test_the_guide_is_true(delay):
    # The last sentence stays on the screen, so it has to hold for a minute.
    *first, last = live.GUIDE
    guide = [*first, replace(last, ticks=6_000)]
    *steps, steady = replace(live.SIMULATION, guide=guide).guided_run(delay)
    healthy, hung, timeout, opened, degraded, trial, waiting, closed, flapping = steps

    assert set(count(healthy + closed, "page")) == {"full"}
    assert count(hung, "kind")["refused"] > 100
    assert count(timeout, "kind")["timed-out"] >= 100
    assert count(timeout, "kind")["refused"] >= 100
    assert "open" in states(opened)
    assert count(opened[-40:], "kind")["refused"] == 0
    assert set(count(degraded, "page")) == {"fallback"}
    assert count(trial, "kind")["timed-out"] >= 1
    assert "closed" not in states(trial)
    assert count(waiting, "kind")["succeeded"] == 1
    assert states(flapping).count("open") >= 2
    assert count(steady, "kind")["succeeded"] > 4_000
    assert "closed" not in states(steady)[:-1]


def test_a_breaker_without_a_timeout_never_opens():
    events = events_of(Application(1), [(0, "breaker", 1), (0, "hung", 1)], 3_000)

    assert states(events) == ["closed"]
    assert count(events, "kind")["refused"] == 2_950


@pytest.mark.parametrize(("threshold", "flaps"), [(2, True), (10, False)])
def test_only_a_sensitive_breaker_flaps(threshold, flaps):
    tuning = [(0, "errors", 20), (0, "cooldown", 2), (0, "threshold", threshold)]
    events = events_of(Application(1), PROTECTED + tuning, 3_000)

    assert (states(events).count("open") > 5) == flaps


@pytest.mark.parametrize(("source", "calls"), [(TASK.solution, 1), (TASK.starter, 50)])
def test_a_readers_breaker_decides_what_the_hung_service_gets(source, calls):
    exec(source, names := {})
    model = ApplicationWith(names["Breaker"](), 1)
    log = [*run(model, PROTECTED + live.OUTAGE, 1_700)]
    after_the_trip = [event for events in log[500:] for event in events]

    assert count(after_the_trip, "kind")["called"] == calls


def test_a_correct_solution_is_replayed():
    assert isinstance(judge(TASK.name, TASK.solution).figure, Replay)


def test_a_shared_run_is_a_dataframe():
    frame = live.SIMULATION.dataframe("#hung-service=1/200/0.hung.1")

    assert frame["kind"].value_counts()[["called", "refused"]].tolist() == [50, 150]
