"""Deliver chat messages as the page says, through lost pushes and a failover.

The tables, the sync and `send` are the published ones. The page gives the phone's rule
for a push in words, which `Phone` follows.
"""

import asyncio
from itertools import permutations

import pytest
from listings import listing
from pasting import paste
from psycopg.rows import namedtuple_row
from sql_sessions import workers

from locks_and_quorums.grading import open_task
from locks_and_quorums.servers import PostgresCluster, wait_until

pytestmark = pytest.mark.weekly

SENT = [("Ann", "k1", "Lunch?"), ("Bob", "k1", "yes"), ("Cal", "k7", "yes")]


class Phone:
    """Bob's phone. `lag` is how many of the newest messages its replica lacks."""

    def __init__(self, synced, lag):
        self.synced, self.lag = synced, lag
        self.cursor, self.shown, self.responses = 0, [], []

    def ask(self):
        rows = self.synced[self.cursor]
        self.responses.append([row for row in rows if row.seq <= len(SENT) - self.lag])

    def receive_response(self):
        for row in self.responses.pop(0) if self.responses else ():
            if row.seq > self.cursor:
                self.show(row)

    def receive_push(self, row):
        if row.seq == self.cursor + 1:
            self.show(row)
        elif row.seq > self.cursor:
            self.ask()

    receive_check_mark = receive_push

    def show(self, row):
        self.shown.append((row.sender, row.key, row.body))
        self.cursor = row.seq


class CountsItsCheckMark(Phone):
    """Takes its cursor to be the highest number that it has received."""

    def receive_check_mark(self, row):
        if row.seq > self.cursor:
            self.show(row)


@pytest.fixture
def synced(db):
    """Send each message twice at once, and return the sync's rows for each cursor."""
    paste(db, listing("chat-answer-schema"))
    db.execute("INSERT INTO rooms VALUES (7, 0)")
    exec(open_task("send-once-in-order").solution, names := {})

    async def send_all():
        async with workers(db, 2) as connections:
            for message in SENT:
                await asyncio.gather(
                    *(names["send"](each, 7, *message) for each in connections)
                )

    asyncio.run(send_all())
    db.row_factory = namedtuple_row
    sync = listing("chat-sync")
    return [paste(db, sync, room=7, cursor=n).fetchall() for n in range(len(SENT) + 1)]


def screens(kind, synced):
    """Return what Bob ends up seeing, whichever events come, and in whichever order."""
    first, his_own, last = synced[0]
    events = [
        *(("receive_push", row) for row in (first, his_own, last)),
        ("receive_check_mark", his_own),
        ("ask",),
        ("receive_response",),
        ("receive_response",),
    ]
    orders = (o for n in range(len(events) + 1) for o in permutations(events, n))
    found = set()
    for order in orders:
        for lag in range(len(SENT)):
            phone = kind(synced, lag)
            for method, *arguments in order:
                getattr(phone, method)(*arguments)
            phone.lag = 0
            phone.ask()  # on the timer
            while phone.responses:
                phone.receive_response()
            found.add(tuple(phone.shown))
    return found


def test_a_phone_shows_every_message_once_and_in_order(synced):
    assert screens(Phone, synced) == {tuple(SENT)}


def test_last_seq_counts_each_message_but_not_its_retry(db, synced):
    assert db.execute("SELECT last_seq FROM rooms").fetchall() == [(len(SENT),)]


def test_counting_a_check_mark_skips_the_message_before_it(synced):
    assert tuple(SENT[1:]) in screens(CountsItsCheckMark, synced)


def test_pushes_that_arrive_in_order_need_no_query(synced):
    phone = Phone(synced, lag=0)

    for row in synced[0]:
        phone.receive_push(row)

    assert (phone.shown, phone.responses) == (SENT, [])


def follow(server, upstream):
    server.set(primary_conninfo=f"{upstream.address} application_name={server.name}")
    streams = """SELECT count(*) FROM pg_stat_replication
        WHERE application_name = %s AND state = 'streaming'"""
    wait_until(lambda: upstream.ask(streams, server.name), "streaming", deadline=60)


@pytest.mark.parametrize("is_moved", [True, False])
def test_a_promoted_standbys_replica_is_safe_only_once_it_moves(
    postgres_program, is_moved
):
    with PostgresCluster(replicas=3) as cluster:
        promoted, standby, replica = cluster.replicas
        follow(replica, promoted)
        cluster.leader.ask(listing("chat-answer-schema"))
        cluster.leader.ask("INSERT INTO rooms VALUES (7, 0)")
        for server in cluster.replicas:
            server.wait_for_replay()
        cluster.leader.kill()
        promoted.promote()
        promoted.set(synchronous_standby_names=standby.name)
        follow(standby, promoted)
        if is_moved:
            follow(replica, standby)

        def bob_syncs():
            with replica.connect() as session:
                return paste(session, listing("chat-sync"), room=7, cursor=0).fetchall()

        standby.kill()
        commit = promoted.send("INSERT INTO messages VALUES (7, 1, 'Ann', 'k1', 'Hi')")
        assert commit.waits()

        if is_moved:
            followers = "SELECT count(*) FROM pg_stat_replication"
            wait_until(lambda: not promoted.ask(followers), "nobody to follow it")
            assert bob_syncs() == []
            standby.restart()
            assert commit.answer(deadline=60) == "INSERT 0 1"
        wait_until(bob_syncs, "Bob to get the message", deadline=60)
        # Without a check mark, another failover could give its number to a new message.
        assert bool(commit.told) == is_moved
