"""On generated statements, the model agrees with PostgreSQL or says that it can't."""

import asyncio
from functools import partial

import asyncpg
import pytest
from comparisons import (
    AGREED,
    BOTH_REFUSE,
    NOT_MODELED,
    SHARES,
    Call,
    answer,
    assert_agreement,
    call,
    difference,
    in_the_model,
)
from generated_sql import ROWS, TABLE, lost_space, statement, transaction

from locks_and_quorums.designs import Postgres
from locks_and_quorums.designs.calls import Run
from locks_and_quorums.designs.orders import TWO_ORDERS
from locks_and_quorums.servers import PASSWORD

pytestmark = pytest.mark.slow

MODEL = Postgres(TABLE + ROWS)
RESET = f"ROLLBACK; DELETE FROM t; SELECT setval('t_id_seq', 1, false); {ROWS}"
ROWS_AND_SERIAL = [
    call("fetch", "SELECT * FROM t ORDER BY id"),
    call("fetchval", "INSERT INTO t (n) VALUES (77) RETURNING id"),
]


@pytest.fixture(scope="module")
def runner():
    with asyncio.Runner() as runner:
        yield runner


@pytest.fixture(scope="module")
def db(server, runner):
    db = runner.run(
        asyncpg.connect(
            host="127.0.0.1", port=server.port, user="postgres", password=PASSWORD
        )
    )
    runner.run(db.execute(f"SET synchronous_commit = off; {TABLE}"))
    yield db
    runner.run(db.close())


async def compare(db: asyncpg.Connection, calls: list[Call]) -> str:
    """Follow every state that fits the answers, as rows can come in any order."""
    await db.execute(RESET)
    states, client = [MODEL.start().state], MODEL.client(Run(), "db")
    calls = calls + ROWS_AND_SERIAL
    for at, sent in enumerate(calls, 1):
        theirs = await answer(db, sent)
        ends = [end for x in states for end in in_the_model(MODEL, x, client, sent)]
        states = [*dict.fromkeys(end.state for end in ends if end.result == theirs)]
        if not states:
            if any(end.assumes == TWO_ORDERS for end in ends):
                return NOT_MODELED
            return difference(ends[0].result, theirs, calls[:at])
    return AGREED


@pytest.mark.parametrize("share", SHARES)
@pytest.mark.parametrize(
    ("calls", "count", "least"),
    [(statement, 4000, 0.75), (transaction, 1000, 0.5)],
)
def test_generated_calls(runner, db, calls, count, least, share):
    runner.run(
        assert_agreement(partial(compare, db), calls, round(count * share), least)
    )


@pytest.mark.parametrize("share", SHARES)
def test_statements_that_have_lost_a_space(runner, db, share):
    # The model isn't sure of one that has another mistake too, or a new alias.
    count, bounds = round(1000 * share), {"least": 0.2, "most_unmodeled": 0.15}
    runner.run(assert_agreement(partial(compare, db), lost_space, count, **bounds))


@pytest.mark.parametrize(
    ("output", "verdict"),
    [
        ("CASE WHEN ok THEN 'x' WHEN n > 1 THEN 'y' ELSE key END", AGREED),
        ("CASE WHEN ok THEN 1 ELSE n::bigint END", AGREED),
        ("CASE WHEN ok THEN n ELSE 1::int::bigint END", AGREED),
        ("(CASE WHEN ok THEN n END)::text, 1::int::text", AGREED),
        ("CASE WHEN ok THEN 1 WHEN n > 1 THEN NULL END + 1", AGREED),
        ("CASE WHEN ok THEN NULL END + 1", BOTH_REFUSE),
        ("(-n + 9, key, 'a', NULL, (id, ok))", AGREED),
        ("(id, n) = (1, 1, 1)", BOTH_REFUSE),
        ("(id, n) > (1, 1)", NOT_MODELED),
        ("n * 2 - 1, n > 1 IS FALSE, ok::text", AGREED),
        ("(big + 3000000000)::int", AGREED),
    ],
)
def test_outputs_that_are_seldom_generated(runner, db, output, verdict):
    assert (
        runner.run(compare(db, [call("fetch", f"SELECT {output} FROM t")])) == verdict
    )
