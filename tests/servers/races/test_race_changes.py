"""A failure shows what changed, however much stayed the same."""

import pytest

pytestmark = pytest.mark.slow

LONG = "repeat('x', 200)"


@pytest.mark.parametrize(
    ("statement", "said"),
    [
        ("UPDATE users SET points = 4", "(id=1, points=5) became (id=1, points=4)."),
        ("UPDATE users SET bio = bio || '!'", "xxx', id=1) became (bio=…xxx"),
        ("UPDATE users SET bio = bio || '!'", "xxx!', id=1)."),
        ("INSERT INTO users SELECT bio, 2, 77 FROM users", "…, id=2, points=77)."),
        ("DELETE FROM users", "`users` lost (bio='xxx"),
        ("UPDATE stock SET qty = 0", "In `stock`, (qty=1) became (qty=0)."),
    ],
)
def test_a_row_shows_its_key_and_what_changed(race, db, each, statement, said):
    db.execute("CREATE TABLE users (bio text, id int PRIMARY KEY, points int)")
    db.execute(f"INSERT INTO users VALUES ({LONG}, 1, 5)")
    db.execute("CREATE TABLE stock AS SELECT 1 AS qty")

    result = race.check(each(lambda c: c.execute(statement).rowcount), lambda _: False)

    assert said in result.summary


def test_a_long_value_in_redis_shows_where_it_changed(race, cache):
    def save(total):
        cart = f'{{"items": "{"x" * 200}", "total": {total}}}'
        return cache.set("cart", cart), cache.hset("carts", "ann", cart)

    save(4100)

    summary = race.check({"Ann": lambda: save(4111)}, lambda _: False).summary

    assert (summary.count("4111"), summary.count("4100")) == (2, 1)
