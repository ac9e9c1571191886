"""Requests that failed during an outage, reviewed as the page says or just resubmitted.

The application and the payment provider are stand-ins.
"""

import shutil

import pytest
from modeled_provider import Provider
from on_call import act, cause, finds, run
from runbook import application_code, data_directory, part

from locks_and_quorums.servers.postgres_server import PostgresServer
from locks_and_quorums.servers.processes import free_ports

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "name",
    [
        "stalled-queue",
        "double-charge",
        "deadlock",
        "serialization-failure",
        "lossy-failover",
        "read-only-transaction",
        "redis-readonly",
    ],
)
def test_an_entry_that_leaves_work_undone_links_to_the_advice(name):
    finish = part(name, "To finish", "Lasting fix")

    assert "(#troubleshooting-failed-requests)" in finish


def pay_unless_charged(provider):
    """Return the ID of the charge that Ann's order should record."""
    for charge in provider.state:
        if charge.status in ("succeeded", "pending"):
            return charge.id
    return pay(provider)


def pay(provider):
    return provider.charge("Ann", 35, idempotency_key="order-2")["id"]


@pytest.mark.parametrize("pending", [(), ("Ann",)], ids=["successful", "pending"])
@pytest.mark.parametrize("first_key", [None, "random", "order-2"])
def test_a_waiting_order_may_have_paid_under_another_key_or_an_expired_one(
    pending, first_key
):
    provider = Provider(pending)
    timed_out = provider.charge("Ann", 35, idempotency_key=first_key)["id"]
    if first_key == "order-2":
        provider.forget_keys()

    assert pay_unless_charged(provider) == timed_out
    assert pay(provider) != timed_out


@pytest.mark.parametrize("shared", ["tidy"], indirect=True)
@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("deadlock", {"payer": 2, "payee": 1, "amount": 35}),
        ("serialization-failure", {"account": 1, "amount": 35}),
    ],
)
def test_only_the_step_that_was_rolled_back_is_redone(shop, name, values):
    charge = "INSERT INTO charges (order_id) VALUES (2)"
    ((_, credit),) = application_code(name)
    evidence = {
        charge: "SELECT count(*) FROM charges WHERE order_id = 2",
        credit: "SELECT count(*) FROM ledger WHERE amount = 35",
    }
    shop.session("web-2").execute(charge)
    cause(shop, name)  # aborts that session's next transaction
    shop.session("web-2").execute("ROLLBACK")

    for step, is_done in evidence.items():
        if not shop.db1.ask(is_done):
            run(shop, step, **values)
    assert [shop.db1.ask(count) for count in evidence.values()] == [1, 1]

    run(shop, charge)  # as resubmitting the whole request would
    assert finds(shop, "double-charge")


BUY = """WITH sold AS (UPDATE products SET stock = stock - 1
                       WHERE id = %s AND stock >= 1 RETURNING id)
         INSERT INTO orders (product_id) SELECT id FROM sold"""


def start_a_second_copy(shop, saved):
    folder = shop.postgres.directory / "recovered"
    shutil.copytree(saved, folder / "data")
    for path in (folder, *folder.rglob("*")):
        shutil.chown(path, saved.stat().st_uid)
    programs = shop.db1.process.command[0].parent
    return PostgresServer(shop.postgres, programs, folder.name, *free_ports(1))


@pytest.mark.weekly
@pytest.mark.parametrize("fresh", ["tidy"], indirect=True)
def test_a_lost_order_is_placed_again_only_if_its_stock_was_not_resold(fresh):
    old, new = fresh.db1, fresh.db2
    old.ask("""TRUNCATE orders; UPDATE products SET stock = 1;
               ALTER TABLE orders ALTER id TYPE text,
                 ALTER id SET DEFAULT gen_random_uuid()""")
    fresh.catch_up()
    new.cut()
    for product in (1, 2):
        old.ask(BUY, product)
    old.kill()
    new.promote()
    new.ask(BUY, 1)
    sold = "SELECT array_agg(product_id ORDER BY product_id) FROM orders"

    assert act(fresh, "lossy-failover", OLD_PGDATA=data_directory(old)) == ""
    copy = start_a_second_copy(fresh, data_directory(old).with_suffix(".saved"))
    for product in copy.ask(sold):
        new.ask(BUY, product)
    assert new.ask(sold) == [1, 2]

    # Reinserting the other row sells its item twice, and nothing notices.
    resold = copy.ask("SELECT id FROM orders WHERE product_id = 1")
    new.ask("INSERT INTO orders VALUES (%s, 1)", resold)
    assert new.ask(sold) == [1, 1, 2]
    assert not finds(fresh, "oversold", port=new.port)
