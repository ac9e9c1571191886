"""Run the core chapters' cases on PostgreSQL and Redis, and look up their keys."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from listings import listing
from pasting import paste
from questions import QUESTIONS, right_text, who
from sql_sessions import create, rows

from locks_and_quorums.servers.redis_nodes import RedisNodes

pytestmark = pytest.mark.weekly


@pytest.fixture
def redis(redis_program):
    with RedisNodes() as nodes, nodes[0].client(timeout=10) as client:
        yield client


def test_three_signups_check_and_insert(db):
    create(db, "users", "name text")
    free = {}
    for name in ("Ann", "Bob", "Ann", "Cal", "Bob", "Cal"):
        if name not in free:
            free[name] = not rows(db, "users")
        elif free[name]:
            db.execute("INSERT INTO users VALUES ('sam')")

    assert right_text("A1") == str(len(rows(db, "users")))


def test_a_report_reads_one_snapshot(server, db):
    create(db, "accounts", "id int, balance int", (1, 70), (2, 45))
    read = "SELECT balance FROM accounts WHERE id = %s"
    with server.connect() as report:
        report.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
        (first,) = report.execute(read, [1]).fetchone()
        db.execute("UPDATE accounts SET balance = CASE id WHEN 1 THEN 90 ELSE 25 END")
        (second,) = report.execute(read, [2]).fetchone()

    assert right_text("A1h") == str(first + second)


def test_a_script_writes_over_an_atomic_update(db):
    create(db, "cards", "balance int CHECK (balance >= 0)", (50,))
    ((seen,),) = rows(db, "cards")
    db.execute("UPDATE cards SET balance = balance - 40 WHERE balance >= 40")
    db.execute("UPDATE cards SET balance = %s", [seen + 15])

    assert right_text("A2h") == rf"\${rows(db, 'cards')[0][0]}"


def test_a_retried_purchase_takes_another_ticket(db):
    create(db, "tickets", "id int, qty int", (4, 3))
    update = QUESTIONS["A2"].code["text"]
    buyers = ("Ann", "Ann", "Bob", "Cal")

    assert right_text("A2") == who(
        [n for n in buyers if not db.execute(update).rowcount]
    )


def test_two_nights_of_emails(redis):
    monday = [not redis.exists("monday") for _ in range(3)]
    redis.set("monday", "sent")
    tuesday = [bool(redis.set("tuesday", "sent", nx=True)) for _ in range(3)]

    assert right_text("A3") == str(sum(monday + tuesday))


def test_a_release_in_two_commands(redis):
    redis.set("lock", "Ann", nx=True)
    matched = redis.get("lock") == "Ann"
    redis.expire("lock", 0)
    running = {"Cal": redis.set("lock", "Cal", nx=True)}
    if matched:
        redis.delete("lock")
    running["Bob"] = redis.set("lock", "Bob", nx=True)

    assert right_text("A3s") == who(sorted(filter(running.get, running)))


def test_nine_checkouts_for_two_tickets(server, db):
    (update,) = re.findall("`(UPDATE.*?)`", QUESTIONS["D5g"].stem)
    create(db, "items", "id int, qty int", (7, 2))
    with ThreadPoolExecutor(9) as threads:
        sold = threads.map(server.ask, [f"{update} RETURNING true"] * 9)

    assert right_text("D5g") == str(sum(map(bool, sold)))


def test_checkout_from_an_old_page_and_a_newer_one(db):
    create(db, "catalog", "item text, price int", ("kettle", 30))
    columns = "user_id int, key int, item text, amount int"
    create(db, "orders", f"{columns}, {listing('order-key')}")

    def buys(user, shown):
        order = {"user": user, "key": 1, "item": "kettle", "shown_price": shown}
        return paste(db, listing("checkout-price"), **order).rowcount

    pages = {"Ann": (1, 30), "Bob": (2, 35)}
    assert right_text("P27h") == who([name for name in pages if buys(*pages[name])])


def is_new(db, event):
    record = "INSERT INTO inbox VALUES (%s) ON CONFLICT DO NOTHING"
    return db.execute(record, [event]).rowcount == 1


def test_an_inbox_that_commits_before_the_work(db):
    create(db, "inbox", "event_id text PRIMARY KEY")
    points = {"Ann": 0, "Bob": 0}
    deliveries = [("Ann", True), ("Bob", False), ("Ann", False), ("Bob", False)]
    for name, crashes_in_between in deliveries:
        if is_new(db, name) and not crashes_in_between:
            points[name] += 10

    assert right_text("P20") == who([name for name in points if points[name] == 10])


def test_a_replay_passes_the_inbox(db):
    create(db, "inbox", "event_id text PRIMARY KEY")
    applied = [city for city in ("Rome", "Lima", "Oslo", "Rome") if is_new(db, city)]

    assert right_text("P28g") == applied[-1]


def test_a_crash_before_the_commit_recalls_only_an_outbox_row(server, db, redis):
    create(db, "outbox", "event text")
    with server.connect() as service:
        redis.rpush("broker", "Ann's")
        service.execute("INSERT INTO outbox VALUES (%s)", ["Bob's"])
        service.close()
    for (event,) in rows(db, "outbox"):
        redis.rpush("broker", event)

    assert right_text("P19") == who(redis.lrange("broker", 0, -1))
