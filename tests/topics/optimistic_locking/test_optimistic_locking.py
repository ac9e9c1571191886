"""The models of optimistic locking agree with PostgreSQL and with arithmetic."""

import sqlite3
from contextlib import closing

import pytest
from all_recordings import load
from contention import (
    count_retries,
    retries_per_write,
)

from locks_and_quorums.topics.optimistic_locking.protocol import (
    Application,
    State,
    lost_updates,
    steps,
    update_with_retry,
)


def as_recorded(session):
    if not session.history:
        return {}
    last = session.last
    if last.command == "SELECT" or session.waiting:
        return {"read": vars(last.read)}
    tag = "COMMIT" if session.committed else f"UPDATE {last.row_count}"
    return {"read": vars(last.read), "told": tag}


@pytest.mark.parametrize(
    ("scenario", "app", "losses"),
    [
        ("version-column", Application(rolls_back=False), 0),
        ("version-count-ignored", Application(checks_row_count=False), 12),
        ("version-unchecked", Application(checks_version=False), 12),
    ],
)
def test_every_statement_of_every_interleaving_matches_postgresql(
    scenario, app, losses
):
    recording, pending, endings = load(scenario), [(State(), 0)], []
    for state, number in pending:
        real = recording.states[number]
        assert vars(state.row) == real["shared"]
        for session in state.sessions:
            actor = real["actors"][session.name]
            commands = [label.split()[0] for label in actor["done"]]
            assert [each.command for each in session.history] == commands
            assert as_recorded(session) == actor["holds"]
            assert (state.lock_holder if session.waiting else None) == actor["waits"]
        following = dict(steps(state, app))
        assert list(following) == [move["who"] for move in real["moves"]]
        pending.extend((following[move["who"]], move["to"]) for move in real["moves"])
        if not following:
            endings.append(bool(lost_updates(state)))
            assert endings[-1] != real["verdict"]["ok"]
    assert (sum(endings), len(endings)) == (losses, 14)


def test_every_retry_follows_a_rollback_and_keeps_both_edits():
    pending, transcripts = [State()], set()
    for state in pending:
        assert not lost_updates(state)
        following = dict(steps(state, Application()))
        pending.extend(following.values())
        if not following:
            for session in state.sessions:
                transcripts.add(" ".join(each.command for each in session.history))
    assert transcripts == {
        "SELECT UPDATE COMMIT",
        "SELECT UPDATE ROLLBACK SELECT UPDATE COMMIT",
    }


@pytest.fixture
def db():
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as connection:
        connection.execute("CREATE TABLE docs AS SELECT 1 id, '' body, 12 version")
        yield connection


def interrupted_edit(db, conflicts):
    def edit(body):
        if len(body) < conflicts:
            update_with_retry(db, lambda text: text + "A")
        return body + "B"

    return edit


@pytest.mark.parametrize("conflicts", [0, 1, 4])
def test_the_retry_loop_keeps_every_edit(db, conflicts):
    assert update_with_retry(db, interrupted_edit(db, conflicts)) == conflicts + 1
    row = db.execute("SELECT body, version FROM docs").fetchone()
    assert row == ("A" * conflicts + "B", 13 + conflicts)


def test_the_retry_loop_gives_up_without_writing(db):
    with pytest.raises(RuntimeError):
        update_with_retry(db, interrupted_edit(db, 5))
    assert db.execute("SELECT body FROM docs").fetchone() == ("AAAAA",)


@pytest.mark.parametrize("n", [1, 2, 10, 100])
def test_a_burst_needs_a_quadratic_number_of_attempts(n):
    assert n + count_retries([0] * n, 10, None) == n * (n + 1) // 2


def test_only_overlapping_writers_retry():
    assert [count_retries([0, start], 10, None) for start in (9, 10)] == [1, 0]


def test_two_random_arrivals_conflict_as_often_as_they_overlap():
    overlap = 1 - (1 - 10 / 20) ** 2
    assert retries_per_write(2, window_ms=20) == pytest.approx(overlap / 2, abs=0.04)


@pytest.mark.parametrize("bad", [{"writers": 0}, {"work_ms": 0}, {"window_ms": -1}])
def test_impossible_workloads_are_rejected(bad):
    with pytest.raises(ValueError, match=next(iter(bad))):
        retries_per_write(**{"writers": 2} | bad)
