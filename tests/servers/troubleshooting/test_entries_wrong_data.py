"""The entries about wrong or duplicate data, and the stale cache."""

import re
import signal
import subprocess
import sys

import psycopg
import pytest
from listings import listing
from on_call import act, diagnose, findings, finds, result_of, rows, run
from redis import Redis
from runbook import PAGE, actions, bash, checks, confirm, inline, part, psql
from shops import TidyShop

from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.servers.incidents import console

pytestmark = pytest.mark.slow


def test_double_charge(shop):
    diagnose(shop, "double-charge")

    assert act(shop, "double-charge") == "2|35|{3,4}"
    shop.db1.ask("UPDATE charges SET refunded = true WHERE id = 4")
    assert not finds(shop, "double-charge")


def test_the_list_of_duplicates_never_has_an_orders_only_payment(shop):
    shop.grant_what_it_needs("double-charge")
    shop.db1.ask("""
        DELETE FROM charges;
        ALTER TABLE charges DROP CONSTRAINT charges_pkey, ALTER id TYPE text;
        INSERT INTO charges (id, order_id, status, captured, amount, created) VALUES
            ('ch_a', 1, 'failed', false, 35, '2026-01-01'),
            ('ch_b', 1, 'succeeded', true, 35, '2026-01-02'),
            -- The same row, from two exports that overlap.
            ('ch_c', 2, 'succeeded', true, 35, '2026-01-01'),
            ('ch_c', 2, 'succeeded', true, 35, '2026-01-01'),
            -- Two customers' charges without an order.
            ('ch_d', NULL, 'succeeded', true, 35, '2026-01-01'),
            ('ch_e', NULL, 'succeeded', true, 35, '2026-01-02'),
            -- A deposit and the rest.
            ('ch_f', 3, 'succeeded', true, 10, '2026-01-01'),
            ('ch_g', 3, 'succeeded', true, 25, '2026-01-02'),
            -- A real duplicate.
            ('ch_z', 4, 'succeeded', true, 35, '2026-01-01'),
            ('ch_y', 4, 'succeeded', true, 35, '2026-01-02')""")
    listed = {row["order_id"] for row in rows(confirm(shop, "double-charge")[0])}

    assert listed == {"", "3", "4"}
    assert act(shop, "double-charge") == "4|35|{ch_y,ch_z}"


@pytest.mark.parametrize(
    ("charges", "recorded"),
    [
        (["first", "retry"], ["retry"]),
        (["first", "retry", "third"], ["third"]),
        (["half_1", "half_2", "retry"], ["half_1", "retry"]),
        (["half_1", "half_2"], ["half_1", "half_2"]),
    ],
    ids=["timeout", "two timeouts", "split with a timeout", "split"],
)
def test_refunds_leave_an_order_with_the_charges_it_recorded(shop, charges, recorded):
    shop.grant_what_it_needs("double-charge")
    shop.db1.ask("ALTER TABLE charges ALTER id TYPE text")
    for charge in charges:
        shop.db1.ask("INSERT INTO charges (id, order_id) VALUES (%s, 2)", charge)
    total = 35 * len(recorded)

    _, amount, ids = act(shop, "double-charge").split("|")
    listed = ids.strip("{}").split(",")
    excess = len(listed) - total // int(amount)
    refunds = [charge for charge in listed if charge not in recorded][:excess]
    shop.db1.ask("UPDATE charges SET refunded = true WHERE id = ANY(%s)", refunds)

    kept = """SELECT array_agg(id ORDER BY id) FROM charges
              WHERE order_id = 2 AND NOT refunded"""
    assert shop.db1.ask(kept) == recorded


def test_oversold(shop):
    diagnose(shop, "oversold")
    shop.db1.ask("UPDATE products SET stock = -3 WHERE id = 1")
    act(shop, "oversold", ids="1")
    sell = "UPDATE products SET stock = stock - 1 WHERE id = 2"

    with pytest.raises(psycopg.errors.CheckViolation):
        shop.db1.ask(sell)
    cancel = "UPDATE products SET stock = stock + 1 WHERE id = 1 RETURNING stock"
    assert shop.db1.ask(cancel) == -2
    run(shop, inline("oversold", "ALTER TABLE"))
    assert shop.db1.ask(f"{sell} RETURNING stock") == -1


def test_the_conditional_update_rejects_an_order_for_more_than_is_left(shop):
    shop.db1.ask("UPDATE products SET stock = 4")
    sell = f"UPDATE products SET stock = stock - 3 {inline('oversold', 'WHERE')}"
    sell = sell.replace(":id", "1").replace(":quantity", "3")
    ann, bob = shop.session("ann"), shop.session("bob")

    with ann.transaction():
        assert ann.execute(sell).rowcount == 1
        shop.block("bob", sell)

    assert result_of(bob).command_status == b"UPDATE 0"
    assert shop.db1.ask("SELECT array_agg(stock ORDER BY id) FROM products") == [1, 4]


def test_lost_update(shop):
    diagnose(shop, "lost-update")
    (row,) = rows(confirm(shop, "lost-update")[0])
    swapped = row | {"balance": row["ledger"], "ledger": row["balance"]}
    balance = "SELECT balance FROM accounts WHERE id = 1"

    assert act(shop, "lost-update", **row) == "UPDATE 1"
    assert not finds(shop, "lost-update")
    act(shop, "lost-update", **swapped)
    assert shop.db1.ask(balance) == 150

    shop.db1.ask("UPDATE accounts SET balance = balance + 5 WHERE id = 1")
    assert act(shop, "lost-update", **row) == "UPDATE 0"
    assert shop.db1.ask(balance) == 155


def test_a_balance_without_any_ledger_entry_is_found(shop):
    shop.db1.ask("INSERT INTO accounts VALUES (9, 40)")

    assert [row["id"] for row in rows(confirm(shop, "lost-update")[0])] == ["9"]


@pytest.mark.parametrize(
    ("name", "table"),
    [("oversold", "products"), ("lost-update", "ledger"), ("hot-key", "events")],
)
def test_the_entry_reveals_row_level_security(shop, name, table):
    shop.db1.ask(f"GRANT SELECT ON {table} TO reports")
    question = inline(name, "SELECT row_security_active")
    assert psql(shop, question, "reports") == "f"
    shop.db1.ask(f"ALTER TABLE {table} ENABLE ROW LEVEL SECURITY")

    assert psql(shop, f"SELECT count(*) FROM {table}", "reports") == "0"
    assert psql(shop, question, "reports") == "t"


def test_expired_lock(shop):
    shop.db1.ask("""INSERT INTO job_runs (job, worker, started)
                    VALUES ('reports', 'worker-3', now())""")
    diagnose(shop, "expired-lock")
    runs, lock = confirm(shop, "expired-lock")
    assert rows(runs)[0]["gap"] >= "00:00:01"
    assert lock.startswith('"worker-2"')
    key = "lock:invoices"

    assert act(shop, "expired-lock", LOCK=key) == "(integer) 1"
    assert 600 < shop.redis.ttl(key) <= 900
    shop.redis.expire(key, 6 * 3600)
    assert act(shop, "expired-lock", LOCK=key) == "(integer) 0"
    assert shop.redis.ttl(key) > 5 * 3600

    assert act(shop, "expired-lock", 1, LOCK=key, HOLDER="worker-1") == "(integer) 0"
    assert shop.redis.get(key) == "worker-2"
    assert act(shop, "expired-lock", 1, LOCK=key, HOLDER="worker-2") == "(integer) 1"
    assert shop.redis.get(key) is None


KILLED_JOB = """
import os, signal, sys
from redis import Redis

with Redis.from_url(sys.argv[1], password=sys.argv[2]).lock("lock:invoices"):
    os.kill(os.getpid(), signal.SIGKILL)
"""


@pytest.mark.weekly
def test_a_late_job_runs_again_once_a_dead_runs_lock_is_freed(shop):
    key = "lock:invoices"
    next_run = shop.redis.lock(key, blocking=False)
    job = [sys.executable, "-c", KILLED_JOB, shop.redis_url(), PASSWORD]
    assert subprocess.run(job, timeout=60, check=False).returncode == -signal.SIGKILL
    assert not next_run.acquire()

    route = r'If a job is late.*"([\w ]+)" under .*?#symptom-([\w-]+)'
    label, name = re.search(route, PAGE.read_text("utf-8")).groups()
    advice = part(name, label, "It could also be")
    shop.grant_what_it_needs(name)
    overlaps, lock = confirm(shop, name, user=shop.operator, port=shop.port_for(name))
    value, _, ttl = lock.split()
    assert (rows(overlaps), ttl) == ([], "-1")
    assert ttl in re.findall(r"-\d+", advice)

    (release,) = (code for _, code in actions(name) if code in advice)
    noted = {"LOCK": key, "HOLDER": value.strip('"')}
    assert bash(shop, release, **noted) == "(integer) 1"
    assert next_run.acquire()
    # Pasting it a second time must not let a third run in beside that one.
    assert bash(shop, release, **noted) == "(integer) 0"
    assert next_run.owned()


def test_redelivery(shop):
    def pending():
        return shop.redis.xpending_range("orders", "mailers", "2-0", "2-0", 1)

    diagnose(shop, "redelivery")
    assert confirm(shop, "redelivery")[0].startswith("2-0\tmailer-2")
    assert shop.db1.ask("SELECT count(*) FROM emails") == 2

    assert '"order"' in act(shop, "redelivery", MESSAGE="2-0")
    assert pending() == []
    act(shop, "redelivery", 1, MESSAGE="2-0", CONSUMER="mailer-3")
    assert pending()[0]["consumer"] == "mailer-3"


def test_stale_cache(shop):
    diagnose(shop, "stale-cache")
    act(shop, "stale-cache", KEY="price:1")

    assert shop.redis.keys() == ["orders"]
    assert findings(shop) == set()


@pytest.mark.parametrize(("source", "cached"), [("db1", 25), ("db2", 20)])
def test_a_lease_keeps_the_cache_fresh_only_if_it_refills_from_the_primary(
    shop, source, cached
):
    redis = Redis.from_url(shop.redis_url(), password=PASSWORD)
    exec(listing("redis-cache-lease"), names := {"r": redis})
    shop.db2.pause_replay()

    def query_page(item):
        return b"%d" % getattr(shop, source).ask(
            "SELECT price FROM products WHERE id = 1"
        )

    def slow_query(item):
        page = query_page(item)
        shop.db1.ask("UPDATE products SET price = 25 WHERE id = 1")
        redis.delete(item)
        names["query_page"] = query_page
        names["get_page"](item)
        return page

    with redis:
        names["query_page"] = slow_query
        assert int(names["get_page"]("lamp")) == 20
        assert int(redis.getdel("lamp")) == cached


def test_a_lagging_replica_does_not_pass_for_the_primary(shop):
    query = checks("stale-cache")[0][1]

    assert rows(console.sql(shop, query, "db2"))[0]["replica"] == "t"


@pytest.mark.parametrize(
    ("name", "reply"),
    [("expired-lock", "(nil)"), ("stale-cache", "(nil)"), ("redelivery", "NOGROUP")],
)
def test_the_entry_explains_the_reply_of_a_wrong_redis_database(shared, name, reply):
    command = checks(name)[-1][1]
    elsewhere = shared.redis_url().rpartition("/")[0] + "/5"
    wrong_user = f"redis://nobody:wrong@127.0.0.1:{shared.redis_nodes[0].port}/1"

    assert reply in bash(shared, command, REDIS_URL=elsewhere)
    assert f"`{reply}`" in part(name, "Confirm", "First action")
    assert inline(name, "AUTH") in bash(shared, command, REDIS_URL=wrong_user)


@pytest.mark.parametrize("without_postgres", [TidyShop], indirect=True)
def test_after_a_failed_login_redis_cli_reads_database_0(without_postgres):
    shop, name = without_postgres, "stale-cache"
    shop.redis.config_set("requirepass", "")  # as many a cache is left
    mistyped = f"redis://shop:wrong@127.0.0.1:{shop.redis_nodes[0].port}/1"
    output = bash(shop, checks(name)[1][1], REDIS_URL=mistyped)

    assert output.index(inline(name, "AUTH")) < output.index('"20"')
