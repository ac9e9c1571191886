"""An object that a caller leaves behind makes a check inconclusive, or is reset."""

import pytest
from racing import assert_fails, assert_inconclusive, assert_passes, one, stock

pytestmark = pytest.mark.slow

EXISTING = """
    CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
    CREATE FUNCTION price() RETURNS int LANGUAGE sql AS 'SELECT 1';
    CREATE TYPE mood AS ENUM ('ok')"""
PRICE = "CREATE OR REPLACE FUNCTION price() RETURNS int LANGUAGE sql AS 'SELECT {}'"
# What the message names, the change, and how `setup` undoes it.
CHANGES = [
    ("role `x`", "CREATE ROLE x", "DROP ROLE IF EXISTS x"),
    ("database `x`", "CREATE DATABASE x", "DROP DATABASE IF EXISTS x"),
    ("schema `x`", "CREATE SCHEMA x", "DROP SCHEMA IF EXISTS x"),
    (
        "extension `citext`",
        "CREATE EXTENSION citext",
        "DROP EXTENSION IF EXISTS citext",
    ),
    (
        "function `x()`",
        "CREATE FUNCTION x() RETURNS int LANGUAGE sql AS 'SELECT 1'",
        "DROP FUNCTION IF EXISTS x",
    ),
    ("function `price()`", PRICE.format(2), PRICE.format(1)),
    ("type `x`", "CREATE TYPE x AS ENUM ('a')", "DROP TYPE IF EXISTS x"),
    ("type `x`", "CREATE DOMAIN x AS int[]", "DROP DOMAIN IF EXISTS x"),
    ("`x`", "CREATE TYPE x AS (n int)", "DROP TYPE IF EXISTS x"),
    (
        "type `mood`",
        "ALTER TYPE mood ADD VALUE 'sad'",
        "DROP TYPE mood; CREATE TYPE mood AS ENUM ('ok')",
    ),
    (
        "trigger `x`",
        "CREATE TRIGGER x BEFORE UPDATE ON items FOR EACH ROW EXECUTE FUNCTION touch()",
        "DROP TRIGGER IF EXISTS x ON items",
    ),
    ("`items`", "ALTER TABLE items ADD x int", "ALTER TABLE items DROP IF EXISTS x"),
    (
        "constraint `x`",
        "ALTER TABLE items ADD CONSTRAINT x CHECK (qty >= 0)",
        "ALTER TABLE items DROP CONSTRAINT IF EXISTS x",
    ),
    ("policy `x`", "CREATE POLICY x ON items", "DROP POLICY IF EXISTS x ON items"),
    ("`items`", "GRANT SELECT ON items TO PUBLIC", "REVOKE ALL ON items FROM PUBLIC"),
]


@pytest.mark.parametrize(("named", "change", "undo"), CHANGES)
def test_a_leftover_object_is_named_unless_setup_resets_it(
    race, db, each, named, change, undo
):
    db.execute(EXISTING)
    callers = each(lambda c: c.execute(change).close(), stock)
    try:
        left = race.check(callers, lambda _: True)
        db.execute(undo)  # a check stays connected to each database that it finds
        reset = race.check(
            callers, lambda _: True, whole_batches=True, setup=lambda: db.execute(undo)
        )
    finally:
        db.execute(undo)

    assert left.ok is None
    assert f"{named} isn't as it was" in left.message
    assert_passes(reset)


@pytest.mark.parametrize("is_locked", [False, True])
def test_creating_a_role_if_it_is_missing(race, db, each, is_locked):
    def ensure_role(c):
        with c.transaction():
            if is_locked:
                c.execute("SELECT pg_advisory_xact_lock(1)")
            if one(c, "SELECT to_regrole('app') IS NULL"):
                c.execute("CREATE ROLE app")

    def drop():
        db.execute("DROP ROLE IF EXISTS app")

    callers = each(ensure_role, ensure_role)
    left = race.check(callers, lambda _: True)
    reset = race.check(callers, lambda _: True, setup=drop)
    drop()

    assert_inconclusive(left, "role `app`", "`setup`")
    assert reset.ok is is_locked


def test_a_temporary_tables_objects_are_no_leftovers(race, db, each):
    def scratch(c):
        c.execute("""CREATE TEMP TABLE IF NOT EXISTS seen (id int PRIMARY KEY);
            CREATE OR REPLACE TRIGGER x BEFORE UPDATE ON seen
            FOR EACH ROW EXECUTE FUNCTION touch()""")

    db.execute(EXISTING)

    assert_passes(
        race.check(each(scratch, scratch), lambda _: True, whole_batches=True)
    )


@pytest.mark.parametrize("body", ["RETURN {}", "BEGIN ATOMIC SELECT {}; END"])
def test_a_changed_sql_standard_body_is_noticed(race, db, each, body):
    define = f"CREATE OR REPLACE FUNCTION price() RETURNS int {body}"

    def reset():
        db.execute(f"DROP FUNCTION IF EXISTS price; {define.format(1)}")

    reset()
    callers = each(lambda c: c.execute(define.format(2)).close(), stock)

    assert_inconclusive(race.check(callers, lambda _: True), "`price()`", "Reset it")
    assert_passes(
        race.check(
            callers, lambda _: True, setup=reset, preemptions=0, whole_batches=True
        )
    )


KEYS = ["serial", "int GENERATED ALWAYS AS IDENTITY"]
SINK = "CREATE TABLE IF NOT EXISTS sink (id {} CONSTRAINT a_key PRIMARY KEY)"
INSERT = "INSERT INTO sink DEFAULT VALUES RETURNING id"


@pytest.mark.weekly
@pytest.mark.parametrize("key", KEYS)
def test_the_advice_about_a_new_table_finds_the_race_to_create_it(race, db, each, key):
    def create(c):
        with c.transaction():
            c.execute(SINK.format(key))

    def create_with_a_lock(c):
        with c.transaction():
            c.execute("SELECT pg_advisory_xact_lock(1)")
            c.execute(SINK.format(key))

    def drop():
        db.execute("DROP TABLE IF EXISTS sink")

    def check(caller, setup=None):
        callers = each(caller, caller)
        return race.check(callers, lambda _: True, setup=setup, preemptions=1)

    assert_inconclusive(check(create), "`sink`", "Drop it in `setup`", "checking again")
    assert_fails(check(create, drop))
    assert_passes(check(create_with_a_lock, drop))


@pytest.mark.parametrize("key", KEYS)
def test_setup_may_rebuild_a_table_with_a_sequence(race, db, each, key):
    def rebuild():
        db.execute(f"DROP TABLE IF EXISTS sink; {SINK.format(key)}")

    rebuild()
    db.execute(INSERT)
    result = race.check(
        each(*[lambda c: one(c, INSERT)] * 2),
        lambda replies: set(replies.values()) == {1, 2},
        setup=rebuild,
        preemptions=0,
    )

    assert_passes(result)
    assert one(db, INSERT) == 2


@pytest.mark.parametrize("holds", [True, False])
def test_setup_may_drop_a_table_that_no_caller_creates(race, db, each, holds):
    db.execute(SINK.format("serial"))
    result = race.check(
        each(stock, stock),
        lambda _: holds,
        setup=lambda: db.execute("DROP TABLE IF EXISTS sink"),
    )

    assert result.ok is holds, result
