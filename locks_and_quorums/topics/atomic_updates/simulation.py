"""A conditional UPDATE, a writer that doesn't use it, and a constraint."""

from dataclasses import replace

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)
from locks_and_quorums.topics.pessimistic_locking.diagram import model
from locks_and_quorums.topics.pessimistic_locking.protocol import (
    CHECK_FAILED,
    Database,
    Session,
    atomic_update,
    check_then_act,
)

NAME = "atomic-updates"
ANN = Session("Ann", atomic_update)
BOTH_ATOMIC = Database((("qty", 1),), (ANN, Session("Bob", atomic_update)))
ONE_LEGACY = Database((("qty", 1),), (ANN, Session("Bob", check_then_act)))


def _constraint_rejects(_before: Database, move: Move[Database]) -> bool:
    histories = (each.history for each in move.state.sessions)
    return any(result == CHECK_FAILED for each in histories for _, result in each)


def opener() -> Simulation:
    """Show the row lock at work, and what it can't protect against."""
    return simulation(
        NAME,
        Walkthrough(
            model(BOTH_ATOMIC),
            goal="Watch two UPDATEs compete for one item.",
            intro="Ann and Bob each open a transaction and send the same statement: "
            "decrement the stock, but only if it's above zero.",
            steps=["ann", "bob", "ann", "bob"],
            conclusion="The database queued the two UPDATEs, and the row count told "
            "each buyer the outcome.",
        ),
        Challenge(
            model(ONE_LEGACY),
            goal="Bob's UPDATE has no stock check. Can you oversell?",
            intro="One item is left, and Ann's UPDATE sells it only WHERE qty > 0. "
            "Bob's request goes to an old service that runs a SELECT, then an UPDATE "
            "with no stock check.",
            hint="Let Bob read the stock before Ann's purchase commits.",
            conclusion="Ann's WHERE clause guards only her own statement. One writer "
            "that skips the check is enough to oversell.",
            dead_ends={
                "ann": "Ann committed before Bob read the stock, so he'll see that "
                "it's sold out.",
                "bob": "Bob has taken the last item, so Ann's UPDATE will find no "
                "stock.",
            },
        ),
        Fix(
            model(replace(ONE_LEGACY, check_constraint=True)),
            goal="Try again, with a constraint on the table.",
            intro="Bob still uses the old service, but the table now has the "
            "constraint CHECK (qty >= 0).",
            hint="Let Bob read the stock before Ann's purchase commits.",
            conclusion="A constraint applies to every writer, including code that "
            "forgets the condition.",
            decisive=_constraint_rejects,
            bounds="two buyers and one item",
        ),
    )
