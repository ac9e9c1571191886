"""The entries about aborted transactions and queries that wait for locks."""

import psycopg
import pytest
from on_call import act, diagnose, findings, finds, on_console, result_of, rows, run
from runbook import (
    actions,
    application_code,
    checks,
    confirm,
    inline,
    psql,
    wait_events,
)

from locks_and_quorums.servers import wait_until
from locks_and_quorums.servers.incidents import console

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("name", "values", "balances"),
    [
        ("deadlock", {"payer": 2, "payee": 1, "amount": 10}, [100, 100]),
        ("serialization-failure", {"account": 1, "amount": 50}, [180, 100]),
    ],
)
def test_an_aborted_transaction_succeeds_when_all_of_it_is_retried(
    shop, name, values, balances
):
    diagnose(shop, name)
    with pytest.raises(psycopg.Error, match="current transaction is aborted"):
        shop.session("web-2").execute("SELECT 1")
    log = confirm(shop, name)[0]
    shop.session("web-2").execute("ROLLBACK")
    ((_, retry),) = application_code(name)
    run(shop, retry, shop.application, **values)

    assert "WHERE id = 1" in log
    assert "current transaction is aborted" not in log
    assert ("WHERE id = 2" in log) == (name == "deadlock")
    query = "SELECT array_agg(balance ORDER BY id) FROM accounts WHERE id <= 2"
    assert shop.db1.ask(query) == balances
    assert not finds(shop, "lost-update")


def test_deadlocks_are_counted_after_the_log_is_gone(shop):
    def count():
        counts = run(shop, inline("deadlock", "SELECT datname")).splitlines()
        return sum(int(line.split("|")[1]) for line in counts)

    before = count()
    diagnose(shop, "deadlock")
    shop.session("web-2").close()
    shop.db1.process.log.write_text("")

    assert not finds(shop, "deadlock")
    wait_until(lambda: count() == before + 1, "the statistics to be reported")


def queue(shop):
    return rows(confirm(shop, "lock-queue", user=shop.operator)[0])


CANCEL, TERMINATE, LIST_HOLDERS, END_HOLDER, LIST_INVALID = range(5)


def stop(shop, step, session):
    """Cancel or terminate a session, with the values from its row of the check."""
    values = {"pid": session["pid"], "xact_start": f"'{session['xact_start']}'"}
    return act(shop, "lock-queue", step, **values)


def test_lock_queue(shop):
    diagnose(shop, "lock-queue")
    reader, migration, query = queue(shop)
    assert migration["blocked_by"] == f"{{{reader['pid']}}}"
    assert query["blocked_by"] == f"{{{migration['pid']}}}"
    assert "ALTER TABLE users" in migration["query"]

    assert stop(shop, TERMINATE, migration) == ""
    assert stop(shop, CANCEL, migration) == "t"
    assert result_of(shop.session("web-1")).ntuples == 2
    assert b"canceling statement" in result_of(shop.session("deploy")).error_message


def test_an_idle_migration_is_terminated_because_canceling_does_nothing(shop):
    shop.grant_what_it_needs("lock-queue")
    shop.session("deploy").execute("BEGIN; ALTER TABLE users ADD note text")
    shop.block("web-1", "SELECT * FROM users")
    migration, _ = queue(shop)
    assert migration["state"] == "idle in transaction"

    assert stop(shop, CANCEL, migration) == ""
    assert stop(shop, TERMINATE, migration) == "t"
    users = result_of(shop.session("web-1"))
    assert (users.ntuples, users.nfields) == (2, 2)


def test_the_next_client_on_the_migrations_pooled_connection_is_spared(shop, pooler):
    shop.grant_what_it_needs("lock-queue")
    deploy, customer = (
        shop.session(name, port=pooler.port) for name in ("deploy", "customer")
    )
    deploy.execute("BEGIN; ALTER TABLE users ADD note text")
    shop.session("web-1", user=shop.application)  # a direct connection
    shop.block("web-1", "SELECT * FROM users")
    migration, _ = queue(shop)
    deploy.execute("COMMIT")
    customer.execute("BEGIN; INSERT INTO orders VALUES (3, 1)")
    (pid,) = customer.execute("SELECT pg_backend_pid()::text").fetchone()
    assert pid == migration["pid"]

    assert stop(shop, TERMINATE, migration) == ""
    result_of(shop.session("web-1"))
    shop.session("web-1").execute("BEGIN; LOCK users")
    shop.block("customer", "SELECT * FROM users")
    assert stop(shop, CANCEL, migration) == ""
    shop.session("web-1").execute("COMMIT")
    result_of(customer)
    customer.execute("COMMIT")
    assert shop.db1.ask("SELECT count(*) FROM orders WHERE id = 3") == 1


def test_an_idle_holder_of_an_advisory_lock_is_ended_only_while_it_has_it(shop):
    name, holder = "lock-queue", shop.session("deploy-1", user=shop.application)
    shop.grant_what_it_needs(name)
    holder.execute("SELECT pg_advisory_lock(72707369123456)")  # more than 32 bits
    shop.block("deploy-2", "SELECT pg_advisory_lock(72707369123456)")
    blocker, _ = queue(shop)
    pid, key, state = act(shop, name, LIST_HOLDERS).split("|")[:3]
    assert (pid, state) == (blocker["pid"], blocker["state"]) == (pid, "idle")

    assert act(shop, name, END_HOLDER, pid=pid, key=1) == ""
    holder.execute("BEGIN")
    assert act(shop, name, END_HOLDER, pid=pid, key=key) == ""
    holder.execute("COMMIT")
    assert act(shop, name, END_HOLDER, pid=pid, key=key) == "t"
    assert result_of(shop.session("deploy-2")).ntuples == 1


@pytest.mark.weekly
def test_a_pile_behind_an_advisory_lock_leads_to_its_holder(shop):
    shop.grant_what_it_needs("retry-storm")
    lock = "SELECT pg_advisory_xact_lock(42)"
    shop.session("report").execute(f"BEGIN; {lock}")
    requests = [f"web-{number}" for number in range(12)]
    for request in requests:
        shop.session(request, user=shop.application)  # more than the pooler admits
        shop.block(request, f"{lock}; UPDATE accounts SET balance = balance + 1")

    (pile,) = rows(confirm(shop, "retry-storm", user=shop.operator)[0])
    assert (pile["wait_event"], pile["count"]) == ("advisory", "12")
    assert wait_events()[pile["wait_event"]] == "lock-queue"
    assert findings(shop) == {"lock-queue"}

    shop.grant_what_it_needs("lock-queue")
    (holder,) = (row for row in queue(shop) if row["blocked_by"] == "{}")
    assert holder["state"] == "idle in transaction"
    assert stop(shop, TERMINATE, holder) == "t"

    balance = "SELECT balance FROM accounts WHERE id = 1"
    wait_until(lambda: shop.db1.ask(balance) == 112, "all the requests to commit")
    assert queue(shop) == []


def test_an_advisory_lock_that_outlives_its_pooled_client_is_freed_safely(shop, pooler):
    with shop.connect("deploy-1", port=pooler.port) as deploy:
        deploy.execute("SELECT pg_advisory_lock(1000)")
    customer = shop.session("customer", port=pooler.port)
    customer.execute("BEGIN; INSERT INTO orders VALUES (3, 1)")
    holder = "SELECT pid = pg_backend_pid() FROM pg_locks WHERE locktype = 'advisory'"
    assert customer.execute(holder).fetchall() == [(True,)]

    on_console(shop, "lock-queue", "RECONNECT")
    customer.execute("COMMIT")
    wait_until(lambda: shop.db1.ask(holder) is None, "the lock to be released")
    assert shop.db1.ask("SELECT count(*) FROM orders WHERE id = 3") == 1


def test_a_canceled_index_build_leaves_an_index_that_the_entry_finds(shop):
    shop.grant_what_it_needs("lock-queue")
    shop.session("web-1").execute("BEGIN; UPDATE users SET name = 'Cal' WHERE id = 1")
    shop.block("deploy", "CREATE INDEX CONCURRENTLY by_name ON users (name)")
    stop(shop, CANCEL, queue(shop)[1])
    result_of(shop.session("deploy"))
    shop.session("web-1").execute("COMMIT")
    # Another index is being built one partition at a time, and must not be listed.
    shop.db1.ask("""CREATE INDEX by_tenant ON ONLY events (tenant);
                    CREATE INDEX by_tenant_0 ON shard_0 (tenant);
                    ALTER INDEX by_tenant ATTACH PARTITION by_tenant_0""")
    assert shop.db1.ask("SELECT count(*) FROM pg_index WHERE NOT indisvalid") == 2

    assert act(shop, "lock-queue", LIST_INVALID) == "by_name"
    run(shop, inline("lock-queue", "DROP INDEX") + " by_name", shop.application)
    assert act(shop, "lock-queue", LIST_INVALID) == ""


def test_prepared_transaction(shop):
    name = "prepared-transaction"
    diagnose(shop, name, also=["lock-queue"])
    assert "{0}" in confirm(shop, "lock-queue")[0]
    (row,) = rows(confirm(shop, name)[0])
    gid = f"'{row['gid']}'"
    shop.catch_up()
    assert rows(console.sql(shop, checks(name)[0][1], "db2")) == []
    assert "permission denied" in psql(shop, actions(name)[0][1], "reports", gid=gid)
    act(shop, name, user=row["owner"], gid=gid)

    assert result_of(shop.session("web-1")).command_status == b"UPDATE 0"
    assert findings(shop) == set()
