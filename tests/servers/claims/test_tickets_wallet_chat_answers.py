"""Run three worked problems' answers, and payments that finish late, on PostgreSQL.

The published solutions run unchanged on the printed tables, through plain asyncpg.
The payment provider and the queue stay simulated.
"""

import asyncio
from dataclasses import replace
from types import SimpleNamespace

import asyncpg
import psycopg
import pytest
from listings import listing
from modeled_provider import AsyncProvider
from pasting import paste
from sql_sessions import rows

from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.designs import GIVES
from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.topics.design_chat import sending
from locks_and_quorums.topics.design_ticket_booking.scenarios import Shop
from locks_and_quorums.topics.design_wallet import transfers
from locks_and_quorums.topics.design_wallet.design import balances
from locks_and_quorums.topics.idempotency_and_queues import design as gift_cards

pytestmark = pytest.mark.slow


def version(name, title=None):
    """Return the names that an exercise's solution, or one of its cases, defines."""
    cases = {case.title: case.code for case in cases_of(name)}
    exec(cases[title] if title else open_task(name).solution, names := dict(GIVES))
    return SimpleNamespace(**names)


def can_end_with(real, design, ending):
    """Search for a schedule with this ending, and replay it on the real servers."""
    goal = {"it ends otherwise": lambda w: not ending(w)}
    return ending(real.replay(replace(design, always={}, eventually=goal).check()))


@pytest.fixture
def app(db):
    """An asyncpg connection to the test's database, and a way to run a handler."""
    info = db.info
    address = {"host": info.host, "port": info.port, "user": info.user}
    with asyncio.Runner() as runner:
        connection = runner.run(
            asyncpg.connect(**address, password=info.password, database=info.dbname)
        )
        yield SimpleNamespace(db=connection, run=runner.run)
        runner.run(connection.close())


def test_the_ticket_solution_runs_on_the_exercises_tables(db, app):
    paste(db, listing("ticket-tables"))
    db.execute("""INSERT INTO seats (id) VALUES ('A1'), ('A2');
        INSERT INTO orders VALUES ('ann', 'Ann', 'A1', 80), ('bob', 'Bob', 'A1', 80)""")
    code, cards = version("sell-a-seat"), AsyncProvider()
    expired_holds = SimpleNamespace(get=lambda key: asyncio.sleep(0))

    def pay(*attempt):
        return app.run(code.pay(expired_holds, app.db, cards, *attempt))

    assert pay("ann", "k1", "visa") == pay("bob", "k1", "amex") == "pending"
    assert app.run(code.seat_map(app.db)) == ["A1", "A2"]
    cards.settle("ch_Ann_1", "declined")
    assert pay("ann", "k1", "visa") == "declined"
    assert pay("ann", "k1", "other") == "conflict"
    assert pay("ann", "k2", "other") == "pending"
    cards.settle("ch_Ann_2", "authorized")
    cards.settle("ch_Bob_1", "authorized")
    assert pay("ann", "k2", "other") == pay("ann", "k2", "other") == "booked"
    assert pay("bob", "k1", "amex") == "taken"
    assert cards.statuses == ["declined", "succeeded", "canceled"]
    assert app.run(code.seat_map(app.db)) == ["A2"]


@pytest.mark.parametrize(
    ("title", "statuses"),
    [
        ("the starter", ["succeeded", "succeeded"]),
        ("charges, and refunds the loser", ["refunded", "succeeded"]),
    ],
)
def test_charging_first_takes_both_fans_money(real, title, statuses):
    design = Shop(version("sell-a-seat", title).pay).expiring_hold()

    assert can_end_with(
        real, design, lambda w: sorted(each["status"] for each in w.cards) == statuses
    )


def test_a_transfer_does_not_resell_a_seat_that_was_bought_by_card(real):
    design = Shop(version("sell-by-bank-transfer").pay, transfers=True).sold_by_card()

    assert design.check()
    assert len(real.sample(design, runs=1)) == 1


def test_the_wallet_solution_runs_on_the_answers_tables(db, app):
    paste(db, listing("wallet-answer-schema"))
    db.execute("INSERT INTO accounts VALUES (0, 100), (1, 0)")
    code, shards, queue = version("move-money-once"), [app.db] * 2, asyncio.Queue()
    credits = SimpleNamespace(send=queue.put)

    def transfer(key, amount):
        return app.run(code.transfer(shards, credits, key, 0, 1, amount))

    assert transfer("k", 70) == transfer("k", 70) == "accepted"
    assert (transfer("k", 5), transfer("j", 31)) == ("mismatch", "declined")
    with pytest.raises(asyncpg.CheckViolationError):
        transfer("negative", -5)
    with pytest.raises(psycopg.errors.CheckViolation):
        db.execute("UPDATE accounts SET balance = balance - 31 WHERE id = 0")
    assert queue.qsize() == 2
    while not queue.empty():
        app.run(code.credit(shards, queue.get_nowait()))
    assert rows(db, "accounts") == [(0, 30), (1, 70)]


def test_a_transfer_is_pending_until_the_recipients_inbox_has_it(db, app):
    paste(db, listing("wallet-answer-schema"))
    db.execute("INSERT INTO accounts VALUES (0, 100), (1, 0)")
    code, shards, queue = version("move-money-once"), [app.db] * 2, asyncio.Queue()
    app.run(code.transfer(shards, SimpleNamespace(send=queue.put), "k", 0, 1, 30))
    senders_row = rows(db, "transfers")
    assert rows(db, "inbox") == []

    app.run(code.credit(shards, queue.get_nowait()))

    assert (rows(db, "transfers"), rows(db, "inbox")) == (senders_row, [("0:k",)])


def test_the_ledger_takes_each_half_of_a_transfer_once(db):
    paste(db, listing("wallet-ledger"))
    move = """INSERT INTO ledger VALUES
        ('0:k', %(half)s, %(source)s, -30), ('0:k', %(half)s, %(target)s, 30)"""
    in_flight = "SELECT sum(amount) FROM ledger WHERE account = 'clearing'"
    debit = {"half": "debit", "source": "0", "target": "clearing"}
    credit = {"half": "credit", "source": "clearing", "target": "1"}

    # Both accounts are on this shard, so the halves' clearing entries mustn't collide.
    for half, left in ((debit, 30), (credit, 0)):
        db.execute(move, half)
        with pytest.raises(psycopg.errors.UniqueViolation):
            db.execute(move, half)
        assert db.execute(in_flight).fetchone() == (left,)


@pytest.mark.parametrize(
    ("scenario", "account", "balance"),
    [(0, 2, 100 - 70 - 60), (4, 11, 80 - 30 - 30), (1, 18, 3 + 45 + 45)],
    ids=["overdrawn", "debited twice", "credited twice"],
)
def test_an_unrecorded_transfer_gets_a_balance_wrong(real, scenario, account, balance):
    code = version("move-money-once", "the starter")
    design = transfers.scenarios(code.transfer, code.credit)[scenario]

    assert can_end_with(real, design, lambda w: balances(*w.shards)[account] == balance)


def test_a_transfer_that_needs_both_shards_fails_while_one_is_down():
    needs_both = open_task("move-money-once").solution.replace(
        "    db = shards[source % 2]\n",
        "    db = shards[source % 2]\n"
        "    await shards[target % 2].execute(ADD, target, 0)\n",
    )

    result = judge("move-money-once", needs_both)

    assert not result.ok
    assert "must answer during this outage" in result.text


@pytest.mark.parametrize(("status", "balance"), [("succeeded", 50), ("declined", 0)])
def test_a_settled_top_up_is_not_charged_again(db, app, status, balance):
    paste(db, listing("wallet-schema") + listing("top-up-schema"))
    db.execute("INSERT INTO accounts VALUES (0, 0)")
    code, cards = version("top-up-by-webhook"), AsyncProvider()

    def top_up():
        app.run(code.top_up(app.db, cards, "k", "Ann", 0, 50))

    top_up()
    top_up()
    assert (cards.statuses, rows(db, "accounts")) == (["pending"], [(0, 0)])
    event = cards.settle("ch_Ann_1", status)
    app.run(code.on_result(app.db, event))
    app.run(code.on_result(app.db, event))
    cards.forget_keys()
    top_up()

    assert (cards.statuses, rows(db, "accounts")) == ([status], [(0, balance)])


@pytest.mark.parametrize("status", ["succeeded", "declined"])
def test_a_pending_gift_card_is_finished_once_by_a_retry(db, app, status):
    db.execute(gift_cards.SCHEMA)
    code, cards = version("sell-a-gift-card-once"), AsyncProvider()

    def buy():
        return app.run(code.buy(app.db, cards, "Ann", "k", "Cal", 25))

    assert buy() == buy() == "pending"
    assert rows(db, "gift_cards") == []
    cards.settle("ch_Ann_1", status)
    replies = [buy(), buy()]

    issued = [row[0] for row in rows(db, "gift_cards")]
    assert len(issued) == (status == "succeeded")
    assert replies == (issued or ["declined"]) * 2
    assert cards.statuses == [status]


@pytest.fixture
def room(db):
    paste(db, listing("chat-answer-schema"))
    db.execute("INSERT INTO rooms VALUES (7, 0)")


def test_the_chat_solution_runs_on_the_answers_tables(db, app, room):
    send = version("send-once-in-order").send
    messages = [("Ann", "Hi"), ("Ann", "Hi"), ("Ann", "Bye"), ("Bob", "Yo")]

    replies = [app.run(send(app.db, 7, name, "k", body)) for name, body in messages]

    assert replies == [1, 1, None, 2]
    synced = paste(db, listing("chat-sync"), room=7, cursor=1)
    assert synced.fetchall() == [(2, "Bob", "k", "Yo")]
    for duplicate in ("7, 2, 'Cal', 'j'", "7, 3, 'Ann', 'k'"):
        with pytest.raises(psycopg.errors.UniqueViolation):
            db.execute(f"INSERT INTO messages VALUES ({duplicate}, 'Hi')")


def test_a_member_joins_an_existing_room_once_with_nothing_read(db, room):
    join = "INSERT INTO members (room, member) VALUES (%s, 'Bob')"

    db.execute(join, [7])

    assert rows(db, "members") == [(7, "Bob", 0)]
    with pytest.raises(psycopg.errors.UniqueViolation):
        db.execute(join, [7])
    with pytest.raises(psycopg.errors.ForeignKeyViolation):
        db.execute(join, [8])


@pytest.mark.parametrize(
    "number", ["nextval('ids')", "extract(epoch FROM clock_timestamp()) * 1e6"]
)
def test_a_cursor_skips_a_message_that_was_numbered_before_its_commit(
    server, db, room, number
):
    db.execute("CREATE SEQUENCE ids; ALTER TABLE messages ALTER seq TYPE bigint")
    send = f"INSERT INTO messages VALUES (7, {number}, %s, 'k', %s)"

    def sync(cursor):
        return paste(db, listing("chat-sync"), room=7, cursor=cursor).fetchall()

    with server.connect() as ann:
        ann.execute(send, ["Ann", "First"])
        db.execute(send, ["Bob", "Second"])
        ((cursor, *_, body),) = sync(0)
        ann.commit()

    assert (body, sync(cursor)) == ("Second", [])
    assert [body for *_, body in sync(0)] == ["First", "Second"]


def test_one_lock_makes_a_send_wait_for_another_room(real):
    code = version("send-once-in-order", "orders all rooms with one lock")
    failure = sending.scenarios(code.send)[1].check()

    real.replay(failure)

    assert failure.requirement == "a send never waits for another room"
