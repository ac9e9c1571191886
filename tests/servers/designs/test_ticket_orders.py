"""Ticket booking's holds and sale, as printed, on real Redis and PostgreSQL."""

from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest
from listings import listing
from pasting import paste
from redis import Redis
from sql_sessions import counts

from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.servers.waiting import wait_until

pytestmark = pytest.mark.slow

SEATS = [f"A{n}" for n in range(1, 7)]
ANNS, BOBS = SEATS[:4], SEATS[2:]
SALE = listing("tickets-answer-sale")


@pytest.fixture
def stadium(db):
    """Two events with the same seats, and two overlapping orders for event 7."""
    paste(db, listing("tickets-answer-schema"))
    db.execute("""INSERT INTO events VALUES
        (7, 'Jazz Night', 'Boston', now()), (9, 'Jazz Night', 'Denver', now())""")
    db.execute(
        "INSERT INTO seats SELECT id, unnest(%s::text[]), 80 FROM events", [SEATS]
    )
    for order, seats in (("ann", ANNS), ("bob", BOBS)):
        db.execute("INSERT INTO orders VALUES (%s, 'Fan', 7, %s, 320)", [order, seats])


@pytest.fixture
def redis(real):
    with Redis(
        "127.0.0.1", real.ports[1], password=PASSWORD, decode_responses=True
    ) as client:
        client.flushall()
        yield client


def keys(seats, event=7):
    return [f"hold:{{{event}}}:{seat}" for seat in seats]


def hold(redis, order, seats, event=7):
    script = listing("tickets-answer-hold-all")
    return redis.eval(script, len(seats), *keys(seats, event), order)


def sell(db, order, seats, payment):
    sold = paste(db, SALE, event=7, order=order, seats=seats, payment=payment)
    return sorted(seat for (seat,) in sold)


def owners(db, event=7):
    query = "SELECT order_id FROM seats WHERE event = %s ORDER BY id"
    return [order for (order,) in db.execute(query, [event])]


def test_an_order_holds_all_of_its_seats_or_none(redis):
    assert hold(redis, "ann", ANNS) == 1
    assert hold(redis, "bob", BOBS) == hold(redis, "bob", BOBS[::-1]) == 0

    assert redis.mget(keys(SEATS)) == ["ann"] * 4 + [None] * 2
    assert all(590 < redis.ttl(key) <= 600 for key in keys(ANNS))
    assert hold(redis, "bob", BOBS, event=9) == 1


def test_a_retry_keeps_its_holds_without_extending_them(redis):
    hold(redis, "ann", ANNS)
    for key in keys(ANNS):
        redis.expire(key, 100)

    assert hold(redis, "ann", ANNS) == 1
    assert all(0 < redis.ttl(key) <= 100 for key in keys(ANNS))


def test_a_fan_whose_holds_expired_buys_none_of_an_order_that_lost_a_seat(
    db, redis, stadium
):
    hold(redis, "ann", ANNS)
    for key in keys(ANNS):
        redis.pexpire(key, 1)
    wait_until(lambda: not redis.exists(*keys(ANNS)), "Ann's holds to expire")

    assert hold(redis, "bob", BOBS) == 1
    assert hold(redis, "ann", ANNS) == 0
    assert sell(db, "bob", BOBS, "p2") == BOBS
    assert sell(db, "ann", ANNS, "p1") == []
    assert owners(db) == [None] * 2 + ["bob"] * 4


def test_seats_go_to_the_first_payment_and_its_retries(db, race, stadium):
    bobs = SALE.replace(":order", "'bob'").replace(":payment", "'p2'")
    bobs = bobs.replace(":seats", "'{A6,A5,A4,A3}'")
    ann = {"event": 7, "order": "ann", "seats": ANNS, "payment": "p1"}

    assert counts(race(SALE, bobs, **ann)) == [4, 0]
    assert counts(race(SALE, SALE, **ann)) == [4, 4]
    assert sell(db, "ann", ANNS, "p3") == []
    assert owners(db) == ["ann"] * 4 + [None] * 2
    assert owners(db, event=9) == [None] * 6


def test_a_retry_that_overlaps_its_original_gets_the_same_seats(race, stadium):
    ann = {"event": 7, "order": "ann", "seats": ANNS, "payment": "p1"}

    assert counts(race(SALE, SALE, **ann)) == [4, 4]


def test_simultaneous_sales_have_one_winner_and_no_deadlock(server, db, stadium):
    def pay(n):
        order, seats = ("ann", ANNS) if n % 2 else ("bob", BOBS[::-1])
        with server.connect(autocommit=True) as session:
            return len(sell(session, order, seats, f"p{n}"))

    with ThreadPoolExecutor(6) as threads:
        assert sorted(threads.map(pay, range(6))) == [0] * 5 + [4]
    assert owners(db).count(None) == 2


def test_a_sale_needs_a_payment_and_seats_that_exist(db, stadium):
    assert sell(db, "ann", ["A1", "Z9"], "p1") == []
    with pytest.raises(psycopg.errors.CheckViolation):
        sell(db, "ann", ANNS, None)

    assert owners(db) == [None] * 6


def test_a_hold_in_the_row_lasts_until_it_expires_or_the_seat_sells(db, race, stadium):
    paste(db, listing("tickets-answer-hold-columns"))
    take = listing("tickets-answer-hold")
    wait = "UPDATE seats SET held_until = held_until - %s * interval '1 minute'"

    def bob_gets_it_after(minutes):
        db.execute(wait, [minutes])
        return paste(db, take, order="bob", event=7, seat="A1").rowcount == 1

    bobs = take.replace(":order", "'bob'")
    assert counts(race(take, bobs, order="ann", event=7, seat="A1")) == [1, 0]
    assert not bob_gets_it_after(9)
    assert bob_gets_it_after(1)
    sell(db, "ann", ANNS, "p1")
    assert not bob_gets_it_after(11)
