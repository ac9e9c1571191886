"""One pair of servers per file, emptied for each test.

`race` and `db` replace the fixtures of those names in the folder above.
"""

from contextlib import ExitStack, closing

import psycopg
import pytest
import redis

from locks_and_quorums.races import Race


@pytest.fixture(scope="module")
def race(postgres_program, redis_program):
    with Race(progress=False) as race:
        yield race


@pytest.fixture
def db(race):
    """A connection for test data and invariants, with one item in stock."""
    with psycopg.connect(race.postgres_url, autocommit=True) as connection:
        connection.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
        connection.execute("CREATE TABLE items (id int PRIMARY KEY, qty int)")
        connection.execute("INSERT INTO items VALUES (1, 5), (2, 5)")
        yield connection


@pytest.fixture
def cache(race):
    with redis.from_url(race.redis_url, decode_responses=True) as client:
        client.flushall()
        yield client


@pytest.fixture
def each(race, db):
    """Make callers that each pass a connection of their own to a function."""
    with ExitStack() as cleanup:

        def callers(*functions, autocommit=True):
            def bound(function):
                opened = psycopg.connect(race.postgres_url, autocommit=autocommit)
                cleanup.enter_context(closing(opened))
                return lambda: function(opened)

            return dict(zip(["Ann", "Bob", "Cal"], map(bound, functions), strict=False))

        yield callers
