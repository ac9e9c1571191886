"""The entries about exhausted connections and pools, hot shards, queues and retries."""

import re

import psycopg
import pytest
from on_call import (
    act,
    cause,
    check_with_less_access,
    diagnose,
    findings,
    finds,
    on_console,
    result_of,
    rows,
)
from runbook import actions, confirm, inline, messages, psql

from locks_and_quorums.servers import wait_until
from locks_and_quorums.servers.pgbouncer import POOL_SIZE

pytestmark = pytest.mark.slow

CONNECTIONS = "SELECT count(*) FROM pg_stat_activity WHERE usename = %s"


def test_too_many_connections(shop):
    name = "too-many-connections"
    cause(shop, name)
    assert findings(shop) == {name}
    with pytest.raises(psycopg.Error, match="remaining connection slots are reserved"):
        shop.db1.connect(user="app")

    for number in range(90, 94):  # one application instance stops
        shop.session(f"report-{number}").close()
    wait_until(lambda: shop.db1.ask(CONNECTIONS, "reports") <= 93, "four free slots")
    check_with_less_access(shop, name)
    in_transaction, leader = shop.session("report-0"), shop.session("report-1")
    in_transaction.execute("BEGIN; CREATE TEMPORARY TABLE unsaved AS SELECT 1")
    leader.execute("SELECT pg_advisory_lock(1)")
    bystander = shop.session("web-1")

    assert act(shop, name, role="'reports'", idle="'10 minutes'") == "0"
    assert int(act(shop, name, role="'reports'", idle="'0 seconds'")) > 85
    wait_until(lambda: shop.db1.ask(CONNECTIONS, "reports") == 2, "the sessions to end")
    assert "unsaved" in psql(shop, inline(name, "SELECT pid"), shop.operator)
    for survivor in (in_transaction, leader, bystander):
        assert survivor.execute("SELECT 1").fetchone() == (1,)
    assert findings(shop) == set()


def open_transactions(shop, count, role):
    """Return clients of the pooler that each hold one of its server connections."""
    login = {"user": role, "port": shop.pooler.port}
    clients = [shop.session(f"{role}-{number}", **login) for number in range(count)]
    for client in clients:
        client.execute("BEGIN; SELECT 1")
    return clients


def test_a_pooler_keeps_a_stopped_applications_slots_until_it_reconnects(shop, pooler):
    for client in open_transactions(shop, 3, "reports"):
        client.execute("COMMIT")
        client.close()
    pools = rows(on_console(shop, "too-many-connections", "SHOW POOLS"))
    (pool,) = (each for each in pools if each["user"] == "reports")

    assert int(pool["sv_idle"]) + int(pool["sv_used"]) == 3
    assert shop.db1.ask(CONNECTIONS, "reports") == 3
    on_console(shop, "too-many-connections", "RECONNECT")
    wait_until(lambda: not shop.db1.ask(CONNECTIONS, "reports"), "the slots to be free")


def test_pooler_exhausted(shop, pooler):
    name = "pooler-exhausted"
    diagnose(shop, name)
    shop.db1.ask("GRANT INSERT ON orders TO app")
    writer, leader = shop.session("checkout-0"), shop.session("checkout-1")
    writer.execute("INSERT INTO orders VALUES (3, 1)")
    leader.execute("SELECT pg_advisory_xact_lock(1)")
    elsewhere = shop.session("report", user="app", dbname="template1")
    (other_role,) = open_transactions(shop, 1, "reports")
    elsewhere.execute("BEGIN")
    leaking = {"database": f"'{writer.info.dbname}'", "role": "'app'"}

    assert act(shop, name, idle="'1 minute'", **leaking) == "0"
    assert act(shop, name, idle="'0 seconds'", **leaking) == str(POOL_SIZE - 2)
    for waiting in ("search-1", "search-2"):
        assert result_of(shop.session(waiting)).get_value(0, 0) == b"mug"
    assert "INSERT INTO orders" in psql(shop, inline(name, "SELECT pid"), shop.operator)
    for survivor in (writer, leader, elsewhere, other_role):
        assert survivor.execute("COMMIT").statusmessage == "COMMIT"
    assert findings(shop) == set()


def test_an_exhausted_pooler_gives_the_errors_that_its_entry_quotes(shop, pooler):
    name, login = "pooler-exhausted", {"user": "app", "port": pooler.port}
    *_, timed_out, rejected = messages(name)
    open_transactions(shop, POOL_SIZE, "app")
    pooler.command("SET query_wait_timeout = '0.01'")
    assert timed_out in " ".join(psql(shop, "SELECT 1", **login).split())

    pooler.command(f"SET max_client_conn = {POOL_SIZE}")
    assert rejected in psql(shop, "SELECT 1", **login)
    assert "sv_active" in confirm(shop, name)[1]  # the console still answers


def test_idle_clients_that_fill_the_pooler_are_shown_and_can_be_given_room(
    shop, pooler
):
    name, login = "pooler-exhausted", {"user": "app", "port": pooler.port}
    limit = 4 * POOL_SIZE
    pooler.command(f"SET max_client_conn = {limit}")
    for number in range(limit):
        shop.session(f"idle-{number}", **login).execute("SELECT 1")
    assert messages(name)[-1] in psql(shop, "SELECT 1", **login)

    _, pools = confirm(shop, name)
    clients = re.findall(r"^cl_(?:active|waiting) +\| (\d+)", pools, re.M)
    assert not pooler.waiting()
    assert sum(map(int, clients)) >= limit
    assert pools.splitlines()[-1] == f"max_client_conn|{limit}"
    listed = rows(on_console(shop, name, "SHOW CLIENTS"))
    assert [each["addr"] for each in listed if each["user"] == "app"] == [
        "127.0.0.1"
    ] * limit

    pooler.command(inline(name, "SET max_client_conn").replace("N", str(2 * limit)))
    assert psql(shop, "SELECT 1", **login) == "1"


def test_a_long_transaction_that_keeps_querying_does_not_look_short(shop, pooler):
    name = "pooler-exhausted"
    shop.grant_what_it_needs(name)
    (client,) = open_transactions(shop, 1, "app")
    client.execute("SELECT pg_sleep(1)")

    (row,) = (it for it in rows(confirm(shop, name)[0]) if it["usename"] == "app")
    in_state, oldest = (
        float(row[column].rpartition(":")[2])
        for column in ("in_this_state", "oldest_transaction")
    )
    assert oldest - in_state >= 1
    listed = psql(shop, inline(name, "SELECT pid"), shop.operator)
    pid, started, _ = listed.split("|")
    shop.grant_what_it_needs("lock-queue")
    assert act(shop, "lock-queue", 1, pid=pid, xact_start=f"'{started}'") == "t"


def test_one_read_only_connection_can_hide_in_a_quiet_pool(shop, pooler):
    name, login = "read-only-transaction", {"user": "app", "port": pooler.port}
    clients = open_transactions(shop, POOL_SIZE, "app")
    clients[0].execute("SET default_transaction_read_only = on")

    def release_and_ask_every_connection():
        for client in clients:
            client.execute("COMMIT")
        checked = {rows(confirm(shop, name, **login)[0])[0]["read_only"] for _ in "abc"}
        for client in clients:
            client.execute("BEGIN")
        setting = "SHOW transaction_read_only"
        return checked, [client.execute(setting).fetchone()[0] for client in clients]

    checked, actual = release_and_ask_every_connection()
    assert (checked, actual.count("on")) == ({"off"}, 1)
    on_console(shop, name, "RECONNECT")
    assert "on" not in release_and_ask_every_connection()[1]


def test_hot_key(shop):
    diagnose(shop, "hot-key")
    act(shop, "hot-key", role="tenant_7")

    for number in range(2):
        shop.session(f"tenant-{number}", user="tenant_7")
    shop.session("other", user="app")
    with pytest.raises(psycopg.OperationalError, match="too many connections for role"):
        shop.db1.connect(user="tenant_7")
    undo = actions("hot-key")[0][1].replace("LIMIT 2", "LIMIT -1")
    assert psql(shop, undo, shop.operator, role="tenant_7") == "ALTER ROLE"
    shop.session("tenant-2", user="tenant_7")


def reshard(shop, count):
    shop.db1.ask("DROP TABLE shard_0, shard_1, shard_2, shard_3")
    shop.db1.ask(
        ";".join(
            f"""CREATE TABLE shard_{number} PARTITION OF events
                FOR VALUES WITH (MODULUS {count}, REMAINDER {number})"""
            for number in range(count)
        )
    )


def test_a_tenant_with_under_a_fifth_of_the_writes_can_be_hot(shop):
    reshard(shop, 32)
    shop.db1.ask("""INSERT INTO events SELECT generate_series(1, 8200);
                    INSERT INTO events SELECT 7 FROM generate_series(1, 1800)""")

    assert finds(shop, "hot-key")
    assert rows(confirm(shop, "hot-key")[0])[0]["tenant"] == "7"


def test_a_few_equal_tenants_are_not_hot(shop):
    shop.db1.ask("""DELETE FROM events WHERE tenant NOT IN (
                      SELECT min(tenant) FROM events GROUP BY tableoid)""")

    assert [row["percent"] for row in rows(confirm(shop, "hot-key")[0])] == ["100"] * 4
    assert not finds(shop, "hot-key")


def test_parking_takes_only_the_culprits_and_does_not_wait_for_a_worker(shop):
    shop.grant_what_it_needs("stalled-queue")
    shop.db1.ask("""INSERT INTO jobs (queue, kind, state) VALUES
        ('default', 'export', 'waiting'), ('default', 'export', 'waiting'),
        ('default', 'export', 'done'), ('default', 'publish', 'waiting'),
        ('mail', 'export', 'waiting')""")
    shop.session("worker").execute("BEGIN; SELECT FROM jobs WHERE id = 2 FOR UPDATE")

    act(shop, "stalled-queue", queue="'default'", culprits="id = 1 OR kind = 'export'")
    parked = "SELECT array_agg(id) FROM jobs WHERE queue ~ 'parked'"
    assert shop.db1.ask(parked) == [1]


ABANDONED = {"role": "'app'", "pattern": "'%SELECT search(%'", "timeout": "'0 seconds'"}


def test_retry_storm(shop):
    diagnose(shop, "retry-storm")
    assert "SELECT search('mug')" in confirm(shop, "retry-storm")[0]
    with pytest.raises(psycopg.OperationalError, match="too many connections for role"):
        shop.db1.connect(user="app")

    assert act(shop, "retry-storm", **ABANDONED | {"timeout": "'1 hour'"}) == "0"
    assert act(shop, "retry-storm", **ABANDONED) == "12"
    wait_until(lambda: not shop.db1.ask(CONNECTIONS, "app"), "the sessions to end")
    search = shop.session("web-1", user="app").execute("SELECT search('mug')")
    assert search.fetchone() == ("mug",)


def test_a_read_is_not_canceled_if_its_transaction_has_written(shop):
    shop.grant_what_it_needs("retry-storm")
    shop.db1.ask("GRANT INSERT ON orders TO app; UPDATE search_delay SET seconds = 600")
    reader, writer = (shop.session(name, user="app") for name in ("web-1", "web-2"))
    writer.execute("BEGIN; INSERT INTO orders VALUES (3, 1)")
    for session in (reader, writer):
        shop.send(session, "SELECT search('mug')")
        shop.wait_for_event(session, "PgSleep")

    assert act(shop, "retry-storm", **ABANDONED) == "1"
    assert b"canceling statement" in result_of(reader).error_message
    shop.wait_for_event(writer, "PgSleep")


def test_a_parked_job_is_not_moved_back_while_it_is_running(shop):
    name = "stalled-queue"
    exports = {"queue": "'default'", "culprits": "kind = 'export'"}
    shop.grant_what_it_needs(name)
    shop.db1.ask("""INSERT INTO jobs (kind, state)
        VALUES ('export', 'running'), ('export', 'waiting')""")

    assert act(shop, name, **exports) == "UPDATE 2"
    assert act(shop, name, 1, **exports) == "UPDATE 1"
    assert shop.db1.ask("SELECT state FROM jobs WHERE queue = 'default'") == "waiting"
