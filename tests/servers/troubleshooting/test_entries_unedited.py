"""On a healthy system, no check raises an alarm, and no pasted block does harm."""

import re

import pytest
from on_call import findings
from runbook import (
    actions,
    application_code,
    checks,
    entries,
    host_for,
    psql,
)

from locks_and_quorums.servers.incidents import console

pytestmark = pytest.mark.slow

SETTINGS = """SELECT (SELECT array_agg(setting) FROM pg_file_settings),
                     (SELECT array_agg(slot_name) FROM pg_replication_slots),
                     (SELECT array_agg(gid) FROM pg_prepared_xacts),
                     (SELECT array_agg(rolconnlimit ORDER BY oid) FROM pg_roles)"""


def test_every_check_is_quiet_on_a_healthy_shop(shop):
    shop.redis.xadd("orders", {"order": 9})
    shop.redis.xreadgroup("mailers", "mailer-1", {"orders": ">"})
    shop.session("report").execute("BEGIN; SELECT * FROM orders")
    shop.catch_up()

    assert findings(shop) == set()


def test_every_sql_check_is_read_only(shop):
    for name in entries():
        for language, query in checks(name):
            if language == "sql":
                assert "ERROR" not in console.sql(shop, f"BEGIN READ ONLY; {query}")


def state(shop):
    dump = console.shell(shop, f"pg_dump -d '{shop.db1.address}'", "db1")
    assert "COPY public.accounts" in dump
    etcd = shop.etcd.client(1, timeout=10)
    return {
        "tables": re.sub(r"\\(un)?restrict \w+", "", dump),  # a random key
        "settings": psql(shop, SETTINGS),
        "keys": {key: shop.redis.dump(key) for key in shop.redis.scan_iter()},
        "lock": shop.redis.ttl("lock:invoices") <= 600,
        "history": etcd.call("kv/range", key="AA==", range_end="AA==", revision=2)[
            "kvs"
        ],
    }


def test_pasting_every_block_unedited_changes_nothing(
    shop, etcd_program, etcdctl_program, pgbouncer_program
):
    """Every name on the page exists here, and the superuser pastes into a terminal."""
    shop.db1.ask("UPDATE accounts SET balance = 70 WHERE id = 1")
    shop.db1.ask("SELECT pg_create_physical_replication_slot('db2')")
    shop.db1.ask("BEGIN; DELETE FROM emails; PREPARE TRANSACTION 'order-3'")
    shop.redis.set("lock:invoices", "worker-2", ex=600)
    shop.redis.xadd("orders", {"order": 2}, id="2-0")
    shop.redis.xreadgroup("mailers", "mailer-1", {"orders": ">"})
    shop.etcd.client(1, timeout=10).put("checkout", "off")
    bystander = shop.session("report", user="reports")
    before = state(shop)

    for name in entries():
        for language, code in checks(name) + actions(name) + application_code(name):
            if language == "sql":
                psql(shop, code)
            elif language == "bash":
                # Unlike a script, an interactive shell goes on after an unset variable.
                console.execute(
                    shop,
                    ["bash", "--norc", "-i"],
                    host_for(code),
                    typed=f"unset HISTFILE{console.CLIENTS}{code}\n",
                    detached=True,
                )

    assert state(shop) == before
    assert bystander.execute("SELECT 1").fetchone() == (1,)
    shop.db1.ask("SELECT pg_drop_replication_slot('db2')")
