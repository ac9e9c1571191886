"""A step names the handler's line, although a test client runs that elsewhere."""

import sys
from contextlib import nullcontext

import psycopg
import pytest
from fastapi import FastAPI
from fastapi.testclient import TestClient
from racing import assert_fails, both, every_sale_counts

pytestmark = pytest.mark.slow

READ, WRITE = "SELECT qty FROM items WHERE id = 1", "UPDATE items SET qty = %s"


def shop(url, lines):
    app = FastAPI()

    def noted(sql):
        lines[sql.split()[0]] = sys._getframe(1).f_lineno
        return sql

    @app.post("/thread")
    def buy():
        with psycopg.connect(url, autocommit=True) as c:
            (qty,) = c.execute(noted(READ)).fetchone()
            c.execute(noted(WRITE), [qty - 1])

    @app.post("/blocking")
    async def buy_and_block_the_loop():
        buy()

    @app.post("/task")
    async def buy_async():
        async with await psycopg.AsyncConnection.connect(url, autocommit=True) as c:
            (qty,) = await (await c.execute(noted(READ))).fetchone()
            await c.execute(noted(WRITE), [qty - 1])

    return app


@pytest.mark.parametrize(
    ("path", "shares_a_loop"),
    [
        ("/thread", False),
        pytest.param("/thread", True, marks=pytest.mark.weekly),
        pytest.param("/blocking", False, marks=pytest.mark.weekly),
        pytest.param("/task", False, marks=pytest.mark.weekly),
        pytest.param("/task", True, marks=pytest.mark.weekly),
    ],
)
def test_each_step_names_the_handlers_line(race, db, path, shares_a_loop):
    lines = {}
    client = TestClient(shop(race.postgres_url, lines))

    with client if shares_a_loop else nullcontext():
        result = race.check(both(lambda: client.post(path)), every_sale_counts(db))

    assert_fails(result)
    steps = [step for step in result.events if step.text.split()[0] in lines]
    assert [step.text.split()[0] for step in steps[:2]] == ["SELECT", "SELECT"]
    assert [step.place for step in steps] == [
        f"test_race_fastapi.py line {lines[step.text.split()[0]]}" for step in steps
    ]
    assert len(steps) == 4
