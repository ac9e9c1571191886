"""Designs in which a write stops halfway, for the model and for real servers."""

from locks_and_quorums.designs import Design, Postgres, PostgresError, request

SCHEMA = """
    CREATE TABLE users (id int PRIMARY KEY, email text UNIQUE, phone text UNIQUE);
    CREATE TABLE payments (key text PRIMARY KEY, bill int UNIQUE, note text, paid bool);
    CREATE INDEX ON payments (key) WHERE paid;
    CREATE TABLE events (id serial PRIMARY KEY, qty int);
    INSERT INTO users VALUES (1, 'old', 'old');"""
ADD = "INSERT INTO users VALUES "
TAKES_THE_EMAIL = ADD + "(2, 'taken', NULL)"
CHANGES_EMAIL = "UPDATE users SET email = 'taken' WHERE id = 1"
# Ann's statement waits for Bob's email, and then he sends one that may wait for hers.
HALF_WRITTEN = [
    (ADD + "(3, 'taken', 'p')", ADD + "(3, NULL, NULL)", True),
    (ADD + "(3, 'taken', 'p')", ADD + "(3, NULL, NULL) ON CONFLICT DO NOTHING", True),
    (ADD + "(3, 'taken', 'p')", ADD + "(4, NULL, 'p')", False),  # a later index
    (
        ADD + "(3, 'taken', 'p') ON CONFLICT (id) DO NOTHING",
        ADD + "(3, 'e', 'q')",
        True,
    ),
    (ADD + "(3, 'taken', 'p') ON CONFLICT DO NOTHING", ADD + "(3, 'e', 'q')", False),
    (CHANGES_EMAIL, ADD + "(4, 'old', NULL)", True),
    (CHANGES_EMAIL, ADD + "(4, NULL, 'old')", True),
    (CHANGES_EMAIL, ADD + "(4, 'e', 'q')", False),
]


async def in_a_transaction(db, statements):
    try:
        async with db.transaction():
            for each in statements:
                await db.execute(each)
    except PostgresError as error:
        return type(error).__name__


async def add_event(db):
    await db.execute("INSERT INTO events (qty) VALUES (1)")


def crossing(waits, meets, condition=lambda w: True):
    clients = {
        "Ann": request(in_a_transaction, [waits]),
        "Bob": request(in_a_transaction, [TAKES_THE_EMAIL, meets]),
    }
    stores = {"db": Postgres(SCHEMA)}
    return Design(stores, clients, faults=[], eventually={"it holds": condition})


def paying(change, condition=lambda w: True):
    claim = "INSERT INTO payments VALUES ('k', 1) ON CONFLICT (key) DO NOTHING"
    pay = request(in_a_transaction, [claim, f"UPDATE payments SET {change}"])
    stores, clients = {"db": Postgres(SCHEMA)}, {"Ann": pay, "Bob": pay}
    return Design(stores, clients, faults=[], eventually={"it holds": condition})


def numbering(faults, condition=lambda w: True):
    stores, clients = {"db": Postgres(SCHEMA)}, {"Ann": request(add_event)}
    return Design(stores, clients, faults=faults, eventually={"it holds": condition})
