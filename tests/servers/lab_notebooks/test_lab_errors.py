"""A mistake in a lab's code, even in the background, is raised, with no result."""

import gc
from asyncio import CancelledError
from typing import NamedTuple

import psycopg
import pytest
from redis.exceptions import ResponseError
from task_of_a_lab import definitions_of, source_of

from locks_and_quorums.recordings.transcripts import output_of

pytestmark = pytest.mark.weekly


class Mistake(NamedTuple):
    """An edit to a cell, and what the experiment must do afterward."""

    lab: str
    cell: str
    edit: tuple[str, str]
    experiment: str
    error: type[BaseException]
    result: str  # which it must not print


def on_a_retry(statement):
    return "if await get", f"if attempt: {statement}\n        if await get"


STALL, BREAKER = "lab-a-service-that-stalls", "lab-a-breaker-before-postgresql"
HANDLE, REQUEST = "0996d08d", "2899266e"
MISTAKES = {
    "a handler's typo": Mistake(
        STALL,
        HANDLE,
        (".query", ".run_query"),
        "transcript",
        AttributeError,
        "timed out",
    ),
    "a handler's own timeout": Mistake(
        STALL,
        "shedding-run",
        ('return "503 Service Unavailable"', "raise TimeoutError"),
        "shedding-run",
        TimeoutError,
        "succeeded",
    ),
    "jitter without its import": Mistake(
        STALL,
        REQUEST,
        on_a_retry("await asyncio.sleep(random.random())"),
        "retry-storm",
        NameError,
        "succeeded",
    ),
    "awaiting a canceled attempt": Mistake(
        STALL,
        REQUEST,
        on_a_retry("t = asyncio.create_task(get(server)); t.cancel(); await t"),
        "mixed-clients",
        CancelledError,
        "succeeded",
    ),
    "a query without await": Mistake(
        STALL,
        HANDLE,
        ("await server", "server"),
        "retry-storm",
        RuntimeError,
        "succeeded",
    ),
    "a backoff without await": Mistake(
        STALL,
        REQUEST,
        on_a_retry("asyncio.sleep(0.1)"),
        "retry-storm",
        RuntimeError,
        "succeeded",
    ),
    "a handler without await": Mistake(
        STALL,
        "shedding-run",
        ("await handle", "handle"),
        "shedding-run",
        RuntimeError,
        "succeeded",
    ),
    "a handler for an unknown server": Mistake(
        STALL,
        "shedding-run",
        ('{"queue limit"', '{"queue_limit"'),
        "shedding-run",
        ValueError,
        "succeeded",
    ),
    "a misspelled keyword that the breaker ignores": Mistake(
        BREAKER,
        "production-breaker",
        ('"Ann", ORDER', '"Ann", "SELEC 1"'),
        "production-breaker",
        psycopg.errors.SyntaxError,
        "breaker:",
    ),
    "a float for the TTL": Mistake(
        "lab-redlock-on-five-processes",
        "464f69a8",
        ("30_000", "30e3"),
        "without-fsync",
        ResponseError,
        "two holders",
    ),
    "a misspelled table": Mistake(
        BREAKER,
        "b46f858d",
        ("INTO orders", "INTO odrers"),
        "repeated-order",
        psycopg.errors.UndefinedTable,
        "breaker:",
    ),
    "a write without its price": Mistake(
        "lab-a-small-jepsen",
        "workload",
        ('"write", price', '"write"'),
        "five-runs",
        ValueError,
        "violations",
    ),
    "a worker's typo": Mistake(
        BREAKER,
        "frozen-database",
        ("connection.execute", "conn.execute"),
        "frozen-database",
        NameError,
        "Failures counted",
    ),
    "SQL that fails once the server resumes": Mistake(
        BREAKER,
        "frozen-database",
        ('cal.execute, "SELECT', 'cal.execute, "SELEC'),
        "frozen-database",
        psycopg.errors.SyntaxError,
        "after the server resumes",
    ),
    "a typo in the read timeout": Mistake(
        BREAKER,
        "deadline",
        ("timer.cancel", "timr.cancel"),
        "read-timeout",
        NameError,
        "Failures counted",
    ),
    "a typo that only a losing buyer reaches": Mistake(
        "lab-selling-the-last-item",
        "1fec189b",
        ('"try again"', "try_again"),
        "one-item",
        NameError,
        "Optimistic",
    ),
    "a request that nobody waits for": Mistake(
        "lab-registers-on-five-processes",
        "f6a2fd21",
        ('"write", record).first(w)', '"write", record[::-1])'),
        "stale-reads",
        ResponseError,
        "With write-back",
    ),
    "a typo in a client's last read": Mistake(
        "lab-a-small-jepsen",
        "workload",
        ('"read")\n    invoke', '"read")\n    invok'),
        "five-runs",
        NameError,
        "violations",
    ),
    "an unclosed quote for the old leader": Mistake(
        "lab-a-cluster-cut-in-two",
        "two-leaders",
        ("price 50", "'price 50"),
        "two-leaders",
        ValueError,
        "etcdctl",
    ),
}


@pytest.mark.usefixtures("postgres_program", "redis_program", "etcd_program")
@pytest.mark.parametrize("name", MISTAKES)
def test_a_mistake_is_raised_and_the_corrected_code_runs(name, capsys, caplog):
    lab, cell, (old, new), experiment, error, result = MISTAKES[name]
    assert source_of(lab, cell).count(old) == 1
    correct = {each: source_of(lab, each) for each in (cell, experiment)}
    mistaken = correct | {cell: correct[cell].replace(old, new)}

    with definitions_of(lab) as names:
        with pytest.raises(error):
            exec("\n".join(mistaken.values()), names)
        assert result not in capsys.readouterr().out

        exec("\n".join(correct.values()), names)

    assert capsys.readouterr().out.rstrip("\n") == output_of(lab, experiment)
    gc.collect()  # which logs any task whose error nobody retrieved
    assert "never retrieved" not in caplog.text


@pytest.mark.usefixtures("redis_program")
def test_an_unknown_fault_is_not_taken_for_a_pause():
    lab = "lab-redlock-on-five-processes"
    code = source_of(lab, "availability").replace('(down, "killed")', '(down, "kill")')

    with definitions_of(lab) as names, pytest.raises(ValueError, match="'kill'"):
        exec(code, names)
