"""Follow the pages' advice about PgBouncer, however its users log in."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import psycopg
import pytest
from listings import listing
from runbook import actions, inline

from locks_and_quorums.servers import PASSWORD, wait_until
from locks_and_quorums.servers.pgbouncer import POOL_SIZE, PgBouncer

pytestmark = pytest.mark.slow

CONNECTIONS = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'tenant'"
ROLES = ("tenant", "other")


@pytest.fixture(scope="module")
def roles(server):
    for role in ROLES:
        server.ask(f"CREATE ROLE {role} LOGIN PASSWORD '{PASSWORD}'")


@pytest.fixture
def start(server, roles, pgbouncer_program):
    """Return a function that starts PgBouncer, and gives it and a way to log in."""
    with ExitStack() as stack:

        def start(*settings, listed=ROLES):
            users = "postgres", *listed
            pooler = stack.enter_context(PgBouncer(server.port, users))
            text = pooler.configuration.read_text()
            pooler.configuration.write_text("\n".join([text, *settings, ""]))
            pooler.restart()

            def connect(user):
                url = f"postgresql://{user}:{PASSWORD}@127.0.0.1:{pooler.port}/postgres"
                client = psycopg.connect(url, autocommit=True, connect_timeout=30)
                stack.callback(client.close)
                return client

            return pooler, connect

        yield start
    server.ask("ALTER ROLE tenant CONNECTION LIMIT -1")
    wait_until(lambda: not server.ask(CONNECTIONS), "the pool to close")


def begin(client):
    client.execute("BEGIN; SELECT 1")
    return client


@pytest.mark.weekly
@pytest.mark.parametrize("mode", ["transaction", "session"])
@pytest.mark.parametrize("login", ["auth_file", "auth_query"])
def test_a_capped_tenant_waits_while_the_others_carry_on(server, start, login, mode):
    if login == "auth_query":
        pooler, connect = start(
            f"pool_mode = {mode}", "auth_user = postgres", listed=()
        )
    else:
        pooler, connect = start(f"pool_mode = {mode}")
    cap = actions("hot-key")[0][1].replace(":role", "tenant")

    def use(count):
        for client in [begin(connect("tenant")) for _ in range(count)]:
            client.execute("COMMIT")
            client.close()

    use(4)
    bystander = begin(connect("other"))
    server.ask(cap)
    use(4)  # the cap alone throttles nothing
    pooler.command(inline("hot-key", "RECONNECT"))
    wait_until(lambda: not server.ask(CONNECTIONS), "the pool to close")

    held = [begin(connect("tenant")) for _ in range(2)]
    with ThreadPoolExecutor(1) as thread:
        third = thread.submit(lambda: begin(connect("tenant")))
        wait_until(lambda: "too many connections" in pooler.process.tail(), "the cap")
        assert (pooler.waiting(), server.ask(CONNECTIONS)) == (1, 2)
        assert bystander.execute("COMMIT").statusmessage == "COMMIT"
        for _ in range(3):
            begin(connect("other"))

        server.ask(cap.replace("LIMIT 2", "LIMIT -1"))
        held.append(third.result(timeout=30))
    assert [each.execute("SELECT 1").fetchone() for each in held] == [(1,)] * 3


def test_only_transaction_mode_serves_more_clients_than_the_pool_has(start):
    _, connect = start("pool_mode = transaction")
    for _ in range(POOL_SIZE * 3):
        assert connect("tenant").execute("SELECT 1").fetchone() == (1,)

    _, connect = start("pool_mode = session", "query_wait_timeout = 1")
    for _ in range(POOL_SIZE):
        connect("other").execute("SELECT 1")
    with pytest.raises(psycopg.Error, match="query_wait_timeout"):
        connect("other").execute("SELECT 1")


def test_a_poolers_timeout_ends_the_calls_to_a_frozen_server(server, start):
    _, connect = start(f"{listing('pgbouncer-query-timeout')} = 1")
    client = connect("tenant")
    client.execute("SELECT 1")

    server.pause()
    try:
        with pytest.raises(psycopg.Error, match=r"query.timeout"):
            client.execute("SELECT 1")
        # This one has to wait for a new connection to the server.
        with pytest.raises(psycopg.Error, match=r"query.timeout"):
            connect("tenant").execute("SELECT 1")
    finally:
        server.resume()
