"""Each recording is a graph: small, and without what is by chance."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest
from all_recordings import FOLDERS, load
from building import ROOT

from locks_and_quorums import recordings

KEYS = ["number", "shared", "actors", "moves", "verdict"]


def every_recording():
    for name, folder in FOLDERS.items():
        stored = json.loads((folder / f"{name}.json").read_text("utf-8"))
        for level in stored["levels"]:
            yield load(name, level)


def named(recording):
    return f"{recording.name}, {recording.level}"


ALL = list(every_recording())
each_recording = pytest.mark.parametrize("recording", ALL, ids=named)


def schedules_of(states, number=0):
    """Return how many ways lead from a state to an end."""
    moves = states[number]["moves"]
    return sum(schedules_of(states, move["to"]) for move in moves) or 1


@each_recording
def test_every_schedule_that_was_run_is_a_way_through_the_graph(recording):
    states = recording.states

    assert schedules_of(states) == recording.schedules == sum(recording.ends.values())
    assert [state["number"] for state in states] == list(range(len(states)))
    assert all(list(state) == KEYS for state in states)


@each_recording
def test_a_run_is_over_where_a_verdict_is_and_nowhere_else(recording):
    for state in recording.states:
        assert (state["verdict"] is None) == bool(state["moves"])


@each_recording
def test_who_waits_has_no_move_and_waits_for_another_actor(recording):
    for state in recording.states:
        moving = {move["who"] for move in state["moves"]}
        for name, actor in state["actors"].items():
            if actor["waits"]:
                assert name not in moving
                assert actor["waits"] in set(state["actors"]) - {name}


NOBODY_WAITS = {
    "sent-twice": "the INSERTs do not conflict, and each UPDATE commits at once",
    "restock": "the UPDATE fits no committed row",
    "write-skew": "each changes another row",
    "write-skew-one-serializable": "each changes another row",
    "queue-skip-locked": "a row that is locked is passed over",
}


def test_somebody_waits_in_every_scenario_but_those_that_say_why():
    without = {
        recording.name
        for recording in ALL
        if not any(
            actor["waits"]
            for state in recording.states
            for actor in state["actors"].values()
        )
    }

    assert without == set(NOBODY_WAITS)


@each_recording
def test_what_was_done_is_a_way_to_the_state(recording):
    """The steps of a state are those of a way that leads to it from the beginning."""
    states = recording.states
    done = {0: dict.fromkeys(states[0]["actors"], ())}
    for state in states:  # in the order of their distance
        for move in state["moves"]:
            onward = dict(done[state["number"]])
            onward[move["who"]] = (*onward[move["who"]], move["label"])
            done.setdefault(move["to"], onward)

    for state in states:
        told = {name: tuple(actor["done"]) for name, actor in state["actors"].items()}
        assert told == done[state["number"]]


@each_recording
def test_nothing_by_chance_is_stored(recording):
    """No process, transaction or port number: none has fewer than four digits."""
    text = json.dumps(recording.states)

    assert re.findall(r"(?<!error )\b\d{4,}\b", text) == []


@each_recording
def test_it_tells_where_it_comes_from(recording):
    assert re.match(r"PostgreSQL \d+\.\d+", recording.server)
    assert recording.settings["lock_timeout"] == "0"
    assert recording.about.endswith(".")
    assert "pg_blocking_pids" in recording.step
    assert recording.level in str(recording)


def test_what_was_not_recorded_is_named():
    with pytest.raises(ValueError, match="nothing was recorded as 'shop'; take one of"):
        recordings.load("shop")
    with pytest.raises(ValueError, match="has no level 'NONE'; take one of READ COMM"):
        recordings.load("conditional-update", "NONE")


def test_a_chapter_needs_neither_a_server_nor_its_driver():
    """As in the reader's browser: -S leaves out whatever is installed."""
    code = "from locks_and_quorums.recordings import load; print(load('write-skew'))"
    book = Path(recordings.__file__).parents[2]

    ran = subprocess.run(
        [sys.executable, "-S", "-c", code],
        cwd=book,
        env={"PYTHONPATH": str(book)},
        capture_output=True,
        text=True,
        check=True,
    )

    assert ran.stdout == (
        "write-skew at READ COMMITTED:\n  18 of 20 interleavings fail\n"
    )


@pytest.mark.parametrize("name", recordings.names())
def test_the_package_has_only_recordings_that_a_page_loads(name):
    pages = (path.read_text("utf-8") for path in ROOT.glob("book/*.ipynb"))

    assert any(f'\\"{name}\\"' in page for page in pages), "move it to tests/recordings"
