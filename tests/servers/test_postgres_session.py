"""A session prints what the server did, and never hangs on another session's lock."""

import re

import pytest

from locks_and_quorums.servers.postgres_session import Session

pytestmark = pytest.mark.slow

LOCK = "SELECT pg_advisory_xact_lock({})"


def test_a_blocked_statement_returns_once_the_lock_is_released(server, capsys):
    server.ask("CREATE TABLE stock AS SELECT 5 AS qty")
    with Session(server, "ann") as ann, Session(server, "bob") as bob:
        ann("BEGIN; UPDATE stock SET qty = 4")
        capsys.readouterr()
        bob("SELECT qty FROM stock FOR UPDATE")
        with pytest.raises(RuntimeError, match="bob can't send"):
            bob("DELETE FROM stock")
        ann("COMMIT")
        bob.show_response()
        bob.show_response()

    assert capsys.readouterr().out.splitlines()[1:] == [
        "(waiting for a lock)",
        "(bob is still waiting)",
        "ann=# COMMIT;",
        "COMMIT",
        "(bob's statement returns)",
        "qty: 4",
    ]


@pytest.mark.parametrize(
    ("statement", "response"),
    [
        ("SELECT '5%' AS slow FROM pg_sleep(0.1)", ["slow: 5%"]),
        ("SELECT generate_series(1, 2) AS n", ["n: 1", "n: 2"]),
        ("SELECT 1 WHERE false", ["(0 rows)"]),
        ("BEGIN; SELECT 1 / 0", ["BEGIN", "ERROR 22012: division by zero"]),
        ("COMMIT", ["WARNING: there is no transaction in progress", "COMMIT"]),
    ],
)
def test_the_response_is_the_servers(server, capsys, statement, response):
    with Session(server, "ann") as ann:
        ann(statement)

    assert capsys.readouterr().out.splitlines() == [f"ann=# {statement};", *response]


@pytest.mark.parametrize("seconds", [1, pytest.param(3, marks=pytest.mark.weekly)])
def test_a_deadlock_is_shown(server, capsys, seconds):
    setting = f"deadlock_timeout = '{seconds}s'"
    with Session(server, "ann") as ann, Session(server, "bob") as bob:
        ann(f"SET {setting}; BEGIN; {LOCK.format(1)}")
        bob(f"SET {setting}; BEGIN; {LOCK.format(2)}")
        ann(LOCK.format(2))
        bob(LOCK.format(1))
        ann.show_response()  # and Bob's is shown when the block ends

    printed = capsys.readouterr().out
    assert re.findall(r"ERROR (\w+)", printed) == ["40P01"]
    assert "still waiting" not in printed


@pytest.mark.weekly
@pytest.mark.parametrize(
    ("setting", "error"),
    [
        ("lock_timeout = '500ms'", "55P03"),
        ("lock_timeout = '3s'", "55P03"),
        ("statement_timeout = '3s'", "57014"),
    ],
)
def test_a_timeout_is_shown(server, capsys, setting, error):
    with Session(server, "ann") as ann, Session(server, "bob") as bob:
        ann(f"BEGIN; {LOCK.format(1)}")
        bob(f"SET {setting}")
        bob(LOCK.format(1))
        bob.show_response()
        printed = capsys.readouterr().out

    assert f"ERROR {error}" in printed
    assert "still waiting" not in printed


def test_the_first_query_still_takes_the_snapshot(server, capsys):
    server.ask("CREATE TABLE price AS SELECT 1 AS n")
    with Session(server, "ann") as ann:
        ann("BEGIN; SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SET work_mem = 99")
        server.ask("UPDATE price SET n = 2")
        ann("SELECT n FROM price")

    assert capsys.readouterr().out.endswith("n: 2\n")


def test_copy_is_refused(server):
    with Session(server, "ann") as ann, pytest.raises(ValueError, match="COPY"):
        ann("COPY (SELECT 1) TO STDOUT")
