"""Run the core chapters' SQLAlchemy and Django, as printed, on PostgreSQL."""

import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
import sqlalchemy as sa
from listings import listing
from sql_sessions import create, rows
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import DeclarativeBase, Session

from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.servers.waiting import wait_until

pytestmark = pytest.mark.slow

WAITING = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
# Django's settings are global, so each of its buyers is a process.
DJANGO = """
import django
from django.conf import settings
from django.db import models, transaction

settings.configure(DATABASES={{"default": {{
    "ENGINE": "django.db.backends.postgresql", "NAME": "postgres", "USER": "postgres",
    "PASSWORD": "{password}", "HOST": "127.0.0.1", "PORT": {port}}}}})
django.setup()

class Product(models.Model):
    sku = models.TextField()
    class Meta:
        app_label, db_table = "shop", "products"

class Stock(models.Model):
    qty = models.IntegerField()
    product = models.ForeignKey(Product, models.CASCADE)
    class Meta:
        app_label, db_table = "shop", "stock"

{code}
print(int({call}))
"""


class Model(DeclarativeBase):
    pass


class Stock(Model):
    __tablename__ = "stock"
    id = sa.Column(sa.Integer, primary_key=True)
    qty = sa.Column(sa.Integer)


class Order(Model):
    __tablename__ = "orders"
    user_id = sa.Column(sa.Integer, primary_key=True)
    key = sa.Column(sa.Text, primary_key=True)


@pytest.fixture
def engine(server):
    engine = sa.create_engine("postgresql://", creator=server.connect)
    yield engine
    engine.dispose()


@pytest.fixture
def sales(server, db):
    """Have two buyers both wait for the last lamp's row, and count who got it."""
    create(db, "products", "id int, sku text", (1, "lamp"), (2, "desk"))
    columns = "id int PRIMARY KEY, qty int, product_id int"
    create(db, "stock", columns, (1, 1, 1), (2, 5, 2))

    def count(buy):
        with ThreadPoolExecutor(2) as threads, server.connect() as gate:
            gate.execute("SELECT FROM stock FOR UPDATE")
            buyers = [threads.submit(buy) for _ in ("Ann", "Bob")]
            wait_until(lambda: server.ask(WAITING) == 2, "both buyers", deadline=60)
        sold = sum(buyer.result() for buyer in buyers)
        assert sold != 1 or rows(db, "stock") == [(1, 0, 1), (2, 5, 2)]
        return sold

    return count


def in_sqlalchemy(engine, code, name, then_commit=False):
    exec(code, names := {"Stock": Stock})

    def buy():
        with Session(engine) as session:
            shown = session.get(Stock, 1)  # as a check for a 404 does
            assert shown.qty == 1
            sold = names[name](session, 1)
            if then_commit:
                session.commit()
            return sold

    return buy


def in_django(server, code, call):
    script = DJANGO.format(port=server.port, password=PASSWORD, code=code, call=call)
    return lambda: int(subprocess.check_output([sys.executable, "-c", script]))


@pytest.mark.parametrize(
    ("left_out", "sold"), [("", 1), ("populate_existing=True,", 2)]
)
def test_a_lock_in_sqlalchemy_has_to_refresh_the_object(engine, sales, left_out, sold):
    code = listing("lock-in-sqlalchemy").replace(left_out, "")

    assert sales(in_sqlalchemy(engine, code, "buy")) == sold


def test_a_lock_in_django_sells_the_last_item_once(server, sales):
    assert sales(in_django(server, listing("lock-in-django"), "buy(1)")) == 1


def test_an_update_in_sqlalchemy_sells_the_last_item_once(engine, sales):
    code = listing("update-in-sqlalchemy")

    assert sales(in_sqlalchemy(engine, code, "take_one", then_commit=True)) == 1


@pytest.mark.parametrize(("joins", "sold"), [(False, 1), (True, 2)])
def test_an_update_in_django_oversells_only_with_a_join(server, sales, joins, sold):
    code = listing("update-in-django")
    if joins:
        code = code.replace("id=item_id", listing("join-in-django"))

    assert sales(in_django(server, code, "transaction.atomic(take_one)(1)")) == sold


def test_sqlalchemy_tells_a_retry_by_its_key_and_not_by_its_row_count(db, engine):
    create(db, "orders", f"user_id int, key text, {listing('order-key')}")
    claim = insert(Order).on_conflict_do_nothing(index_elements=["user_id", "key"])
    plain, anns = (claim.values(user_id=1, key=key) for key in ("k0", "k1"))
    returning = eval(
        "anns" + listing("returning-in-sqlalchemy"), {"anns": anns, "Order": Order}
    )

    with Session(engine) as session:
        assert [session.execute(plain).rowcount for _ in range(2)] == [-1, -1]
        assert [session.scalar(returning) for _ in range(2)] == ["k1", None]


def test_a_session_that_commits_hands_its_advisory_lock_to_the_next(engine):
    try_lock = sa.text("SELECT pg_try_advisory_lock(42)")
    with Session(engine) as ann, Session(engine) as bob:
        assert ann.scalar(try_lock)
        ann.commit()
        assert bob.scalar(try_lock)
        bob.execute(sa.text("SELECT pg_advisory_unlock_all()"))

        ann.execute(sa.text(f"SELECT {listing('advisory-transaction-lock')}"))
        assert not bob.scalar(try_lock)
        ann.commit()
        assert bob.scalar(sa.text("SELECT pg_try_advisory_xact_lock(42)"))
