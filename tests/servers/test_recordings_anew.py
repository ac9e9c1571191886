"""What is stored of PostgreSQL is what the server here does, when recorded anew."""

import re

import pytest
from record_redlock import TARGET

from locks_and_quorums.recordings.everything import EVIDENCE, RECORDERS
from locks_and_quorums.recordings.record import record
from locks_and_quorums.recordings.recording import GRAPHS
from locks_and_quorums.recordings.run import RecordingError
from locks_and_quorums.recordings.scenarios import transfers
from locks_and_quorums.servers.postgres import PostgresCluster

pytestmark = pytest.mark.weekly

SERVER = re.compile('"server": "PostgreSQL [^"]*"')


@pytest.fixture(scope="module")
def connect(postgres_program):
    """Open a connection to a server that these tests have for themselves."""
    with PostgresCluster() as pg:
        yield pg.leader.connect


@pytest.mark.parametrize("path", RECORDERS, ids=lambda path: path.stem)
def test_a_recording_made_anew_is_the_same_byte_for_byte(path, connect):
    """Another version of the server has another name, and has to do the same."""
    stored = path.read_text("utf-8")

    anew = RECORDERS[path](connect)

    assert len(SERVER.findall(anew)) == 1
    assert SERVER.sub("", anew) == SERVER.sub("", stored)


def test_nothing_is_stored_that_is_not_recorded_anew():
    of_others = GRAPHS.parent / "etcd-2.0.json"  # what Jepsen recorded
    folders = GRAPHS.parent, EVIDENCE, TARGET.parent

    stored = {path for folder in folders for path in folder.rglob("*.json")}
    assert stored == {*RECORDERS, TARGET, of_others}


def test_a_move_that_nothing_ends_is_named(connect, monkeypatch):
    """Here nobody looks for the circle, so nobody is refused."""
    monkeypatch.setattr("locks_and_quorums.recordings.session.AT_ONCE", "1h")
    monkeypatch.setattr("locks_and_quorums.recordings.run.DEADLINE", 3)
    crossed = transfers.SCENARIOS[0]

    with pytest.raises(RecordingError, match="two-rows-deadlock: waited 3 s for Bob: "):
        record(crossed, connect)
    with connect() as connection:
        busy = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
        assert connection.execute(busy).fetchone() == (0,)
