"""A transcript never shows a result that real psql couldn't give."""

import re
import shlex
import subprocess
from contextlib import suppress

import pytest

from locks_and_quorums.servers import PostgresCluster
from locks_and_quorums.servers.postgres_session import Session
from locks_and_quorums.servers.sql_console import psql, send, transcript
from locks_and_quorums.servers.terminal import connections

pytestmark = pytest.mark.slow

ADD = "INSERT INTO orders VALUES ({})".format
READ_ONLY = "SET default_transaction_read_only = on"
HELD = """
SELECT array(SELECT id::text FROM orders UNION SELECT gid FROM pg_prepared_xacts
             ORDER BY 1)"""
# Each is a list of calls, with the number of calls that the console accepts.
SEQUENCES = {
    "one call": ([["BEGIN", ADD(1), "COMMIT"], ["BEGIN", ADD(2), "ROLLBACK"]], 2),
    "a call for each": ([["BEGIN"], [ADD(1)], ["ROLLBACK"]], 0),
    "left open": ([[ADD(1)], ["BEGIN", ADD(2)]], 1),
    "left failed": ([["BEGIN", "SELECT 1 / 0"], [ADD(1)]], 0),
    "prepared": ([["BEGIN", ADD(1), "PREPARE TRANSACTION 'a;b'"], ["COMMIT"]], 2),
    "a forgotten SET": ([[READ_ONLY], [ADD(1)]], 0),
    "a SET that is used": ([[READ_ONLY, ADD(1)]], 1),
    "an error on the line": ([[ADD(1), "SELECT 1 / 0", ADD("length(E'\\';')")]], 1),
    "a notice": ([[f"DO $$BEGIN RAISE NOTICE 'hi'; {ADD(1)}; END$$"]], 1),
}
CONSOLES = {
    "psql": psql,
    "psql, on one line": lambda server, *sql: psql(server, "; ".join(sql)),
    "send": lambda server, *sql: send(server, "; ".join(sql)),
}


@pytest.fixture(scope="module")
def pg(postgres_program):
    with PostgresCluster() as cluster:
        cluster.reset("CREATE TABLE orders (id int)")
        yield cluster


def outcome(server, printed):
    """Return the complaints and what the server holds, and then empty it."""
    held = server.ask(HELD)
    if "a;b" in held:
        server.ask("ROLLBACK PREPARED 'a;b'")
    server.ask("DELETE FROM orders")
    return re.findall(r"(?m)^(ERROR|WARNING|NOTICE)", printed), held


@pytest.mark.parametrize("name", SEQUENCES)
def test_the_server_holds_what_it_would_after_real_psql(pg, capsys, name):
    calls, expected = SEQUENCES[name]
    lines = ["; ".join(call) for call in calls]
    real = subprocess.run(
        ["env", *shlex.split(connections(pg)[0].command), "--no-psqlrc"],
        input="".join(f"{line};\n" for line in lines),
        capture_output=True,
        text=True,
        check=True,
    )
    complaints, held = outcome(pg.leader, real.stderr)

    for console, play in CONSOLES.items():
        accepted = 0
        with suppress(RuntimeError):
            for call in calls:
                play(pg.leader, *call)
                accepted += 1
        ours = outcome(pg.leader, capsys.readouterr().out)
        assert (accepted, ours[1]) == (expected, held), console
        assert accepted < len(calls) or ours[0] == complaints, console

    with Session(pg.leader, "ann") as ann:
        for line in lines:
            ann(line)
    assert outcome(pg.leader, capsys.readouterr().out) == (complaints, held)


@pytest.mark.parametrize("run", [transcript, lambda server, sql: server.ask(sql)])
def test_a_call_that_prints_nothing_is_refused_too(pg, run):
    with pytest.raises(RuntimeError, match="in one call"):
        run(pg.leader, f"BEGIN; {ADD(1)}")
    with pytest.raises(RuntimeError, match="in the same call"):
        run(pg.leader, f"SELECT 1; {READ_ONLY}")

    assert pg.leader.ask(HELD) == []


@pytest.mark.parametrize(
    ("sql", "value"),
    [
        ("SET lock_timeout = 100; SHOW lock_timeout", "100ms"),
        ("BEGIN; SELECT 1; SELECT 2; COMMIT", 2),
        ("SELECT 1; SELECT id FROM orders", None),
    ],
)
def test_ask_returns_the_last_result_that_has_columns(pg, sql, value):
    assert pg.leader.ask(sql) == value


def test_values_and_an_errors_detail_read_as_in_real_psql(pg):
    values = "SELECT true, NULL, ARRAY[1.5], 'infinity'::date, '{\"a\": 1}'::jsonb"
    error = "DO $$BEGIN RAISE 'no' USING DETAIL = 'why', HINT = 'how'; END$$"
    command = ["env", *shlex.split(connections(pg)[0].command)]
    real = subprocess.run(
        [*command, "-XAt", "-F", " | ", "-c", values], capture_output=True, text=True
    )

    assert real.stdout.startswith("t |  | {1.5}")
    assert transcript(pg.leader, values).endswith(real.stdout.strip())
    assert transcript(pg.leader, error).endswith(": no\nDETAIL: why\nHINT: how")
    assert pg.leader.ask("SELECT true") is True


def test_send_says_that_it_waits_for_a_lock(pg, capsys):
    with pg.leader.connect() as holder:
        holder.execute("LOCK orders")
        write = send(pg.leader, "DELETE FROM orders")

    assert capsys.readouterr().out.endswith("(waiting for a lock)\n")
    assert write.answer() == "DELETE 0"


@pytest.mark.parametrize(
    ("statement", "lost"),
    [
        (f"{READ_ONLY}; SELECT 1", "settings"),
        ("SELECT pg_advisory_lock(1)", "advisory locks"),
        ("CREATE TEMP TABLE scratch ()", "temporary tables"),
    ],
)
def test_what_the_next_call_will_lack_is_noted(pg, statement, lost):
    assert transcript(pg.leader, statement).endswith(f"{lost})")
    assert transcript(pg.leader, "SHOW lock_timeout").endswith("300ms")


def test_a_dead_server_answers_in_the_transcript(pg, capsys):
    with Session(pg.leader, "ann") as ann:
        pg.leader.kill()
        try:
            ann("SELECT 1")
            lost = capsys.readouterr().out
            ann("SELECT 1")
            psql(pg.leader, "SELECT 1", "SELECT 2")
            write = send(pg.leader, ADD(1))
            with Session(pg.leader, "bob") as bob:
                bob("SELECT 1")
        finally:
            pg.leader.restart()

    assert "connection" in lost.lower()
    assert capsys.readouterr().out.splitlines()[1::2] == ["connection refused"] * 4
    assert write.answer() == "connection refused"
