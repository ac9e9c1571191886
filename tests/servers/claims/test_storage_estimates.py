"""The sizes that the worked problems assume are close to what the servers need."""

import re

import nbformat
import pytest
from building import ROOT
from listings import listing
from pasting import paste
from redis import Redis

from locks_and_quorums.servers import PASSWORD

pytestmark = pytest.mark.weekly

COUNT = 5_000
EACH = f"FROM generate_series(1, {COUNT}) AS n, CAST(md5(n::text) AS uuid) AS key"
TABLES = """SELECT sum(pg_total_relation_size(oid)) FROM pg_class
    WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace"""
# The rows for one seat, transfer, message or post.
ROWS = {
    "ticket-booking": (
        ["tickets-answer-schema"],
        f"""INSERT INTO events VALUES (7, 'Jazz Night', 'Boston', now());
        INSERT INTO orders SELECT key || fan, 'fan' || n, 7, ARRAY['A' || n], 8000
            {EACH}, unnest('{{a,b}}'::text[]) AS fan;
        INSERT INTO payment_attempts SELECT id, md5(id), md5(fan), 'booked' FROM orders;
        INSERT INTO seats SELECT 7, 'A' || n, 8000, key || 'a', md5(key::text)
            {EACH};""",
    ),
    "wallet": (
        ["wallet-answer-schema", "wallet-ledger"],
        f"""INSERT INTO transfers SELECT n, key, n, 3000, 'accepted', 1, true {EACH};
        INSERT INTO inbox SELECT n || ':' || key {EACH};
        INSERT INTO ledger SELECT id, half, account, 3000 FROM inbox,
            unnest('{{debit,credit}}'::text[]) AS half,
            unnest('{{12345678,clearing}}'::text[]) AS account;""",
    ),
    "chat": (
        ["chat-answer-schema"],
        f"""INSERT INTO rooms VALUES (1, 0);
        INSERT INTO messages SELECT 1, n, 'user' || n, key, repeat('x', 100) {EACH};""",
    ),
    "news-feed": (
        ["feed-answer-schema"],
        f"INSERT INTO posts SELECT n, 'user' || n, repeat('x', 300) {EACH};",
    ),
}


def assumed(page, name):
    notebook = nbformat.read(ROOT / f"book/design-{page}.ipynb", as_version=4)
    code = "\n".join(cell.source for cell in notebook.cells)
    (size,) = re.findall(rf"^{name} = ([\d_]+)", code, re.M)
    return int(size)


@pytest.mark.parametrize("page", ROWS)
def test_rows_and_their_indexes(db, page):
    schemas, inserts = ROWS[page]
    for name in schemas:
        paste(db, listing(name))
    db.execute(inserts)

    size = int(db.execute(TABLES).fetchone()[0]) / COUNT
    assert size == pytest.approx(assumed(page, "bytes_each"), rel=0.2)


def test_a_follow_and_its_indexes(db):
    paste(db, listing("feed-answer-schema"))
    db.execute("""INSERT INTO follows
        SELECT 'user' || 10000000 + (n::bigint * 7919) % 9999991,
          'user' || 10000000 + n / 300
        FROM generate_series(1, 60000) AS n ORDER BY md5(n::text)""")

    (size,) = db.execute("SELECT pg_total_relation_size('follows') / 60000").fetchone()
    assert size == pytest.approx(assumed("news-feed", "follow_bytes"), rel=0.2)


@pytest.fixture
def redis(real):
    with Redis("127.0.0.1", real.ports[1], password=PASSWORD) as client:
        client.flushall()
        yield client


def is_close(measured, stated):
    """The pages give Redis 7.0's sizes, and Valkey 9 needs about a third less."""
    return 0.5 < measured / stated < 1.2


def test_an_entry_in_a_timeline(redis):
    posts = {2**60 + n: 1_700_000_000_000 + n for n in range(300)}
    redis.zadd("feed:12345678", posts)
    size = redis.memory_usage("feed:12345678", samples=0)

    assert is_close(size / len(posts), assumed("news-feed", "entry_bytes"))


def test_a_cached_post(redis):
    before = redis.info("memory")["used_memory"]
    for n in range(COUNT):
        redis.set(f"post:{2**60 + n}", "x" * 300, ex=7 * 86_400)
    size = redis.info("memory")["used_memory"] - before

    assert is_close(size / COUNT, assumed("news-feed", "bytes_each"))


def test_a_token_bucket(redis):
    take = redis.register_script(listing("limiter-token-bucket"))
    take(["bucket:warm-up"], [100])
    before = redis.info("memory")["used_memory"]
    for n in range(2 * COUNT):  # a second request leaves a fraction of a token
        take([f"bucket:{n % COUNT:032}"], [100])
    size = redis.info("memory")["used_memory"] - before

    assert is_close(size / COUNT, assumed("rate-limiter", "bucket_bytes"))
