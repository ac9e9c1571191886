"""A crash splits a dual write, until the event goes through an outbox."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)

from .diagram import model
from .protocol import State

NAME = "transactional-outbox"


def _publishes_after_the_crash(before: State, move: Move[State]) -> bool:
    return move.name == "publish" and before.service == "restarted"


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(outbox=False),
            goal="Save Ann's order, and tell the warehouse.",
            intro="The order service has two writes to make: a row in its "
            "database, and an event that a message broker delivers to the "
            "warehouse.",
            steps=["commit", "publish", "deliver"],
            conclusion="Both writes succeeded, so there's one order and one parcel.",
        ),
        Challenge(
            model(outbox=False),
            goal="Make the database and warehouse permanently disagree.",
            intro="Ann's checkout has to commit her order to the database and publish "
            "it to the warehouse. You can make the two writes in either order, and "
            "crash the service once. Ann doesn't retry.",
            hint="Crash between the two writes, then restart.",
            conclusion="This is the dual-write problem. Reversing the writes only "
            "changes which one is lost.",
            card=2,
            dead_ends={
                "crash": "The service crashed before either write, so neither side "
                "has the order.",
                "": "The service has made both writes.",
            },
        ),
        Fix(
            model(outbox=True),
            goal="The event is now saved with the order. Try again.",
            intro="The service commits the event to an outbox table, publishes "
            "it from there, and then marks it sent.",
            hint="Crash after the commit, or right after publishing.",
            conclusion="A committed order's event is published at least once, and "
            "the warehouse ignores duplicates.",
            decisive=_publishes_after_the_crash,
            bounds="one purchase and one crash",
        ),
        Walkthrough(
            model(outbox=True),
            id="duplicate",
            title="Duplicates",
            goal="See why an event can arrive twice.",
            intro="This time the service crashes after it publishes the event, "
            "but before it marks the outbox row sent.",
            steps=[
                "commit",
                "publish",
                "deliver",
                "crash",
                "restart",
                "publish",
                "mark",
                "deliver",
            ],
            conclusion="The event was delivered twice, but only one parcel shipped.",
        ),
    )
