"""Claims about version columns that the recorded interleavings don't cover."""

import psycopg
import pytest

from locks_and_quorums.recordings import LEVELS
from locks_and_quorums.recordings.scenarios.versions import SELECT, TABLES
from locks_and_quorums.servers.postgres import PostgresCluster

pytestmark = pytest.mark.slow

SAVE = "UPDATE docs SET body = %s, version = version + 1 WHERE id = 1 AND version = 12"


@pytest.fixture(scope="module")
def server(postgres_program):
    with PostgresCluster() as cluster:
        yield cluster.leader


@pytest.fixture
def bob(server):
    with server.connect(autocommit=True) as connection:
        connection.execute(TABLES)
        yield connection


@pytest.mark.parametrize("level", LEVELS)
def test_a_commit_before_the_snapshot_gives_zero_rows_and_no_error(server, bob, level):
    bob.execute(f"BEGIN ISOLATION LEVEL {level}")
    server.ask(SAVE, "Ann")
    assert bob.execute(SAVE, ["Bob"]).rowcount == 0
    assert bob.execute("COMMIT").statusmessage == "COMMIT"


@pytest.mark.parametrize("level", ["REPEATABLE READ", "SERIALIZABLE"])
def test_a_commit_after_the_snapshot_is_a_serialization_failure(server, bob, level):
    bob.execute(f"BEGIN ISOLATION LEVEL {level}")
    bob.execute(SELECT)
    server.ask(SAVE, "Ann")
    assert bob.execute(SELECT).fetchone() == ("draft", 12)
    with pytest.raises(psycopg.errors.SerializationFailure):
        bob.execute(SAVE, ["Bob"])


def test_a_writer_that_leaves_the_version_alone_is_overwritten(server, bob):
    server.ask("UPDATE docs SET body = 'admin'")
    bob.execute(SAVE, ["Bob"])
    assert server.ask(SELECT) == "Bob"
