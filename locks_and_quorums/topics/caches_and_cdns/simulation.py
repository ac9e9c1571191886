"""A slow cache fill outlasts an invalidation, until fills need a lease."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    WithDirections,
    simulation,
)

from .diagram import model
from .protocol import State

NAME = "cache-invalidation"


def _fills_after_the_delete(before: State, move: Move[State]) -> bool:
    stale = before.fetched != before.database
    return move.name == "fill" and stale and before.writer == "done"


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(leases=False),
            goal="Ann reads a price, and Bob changes it.",
            intro="Ann and Bob stand for two requests in your application. "
            "Readers fill the cache on a miss, and writers delete the "
            "cached value.",
            steps=[
                "get",
                "select",
                "fill",
                "get",
                "update",
                "delete",
                "get",
                "select",
                "fill",
            ],
            conclusion="The delete forced a miss, so the cache picked up the new "
            "price.",
        ),
        Challenge(
            model(leases=False),
            goal="Leave $20 in the cache after Bob has finished.",
            intro=WithDirections(
                "Ann fills the cache after a miss, and Bob deletes the cached price "
                "after he raises it to $25. [You choose the order of the steps. Tap a "
                "message to deliver it.]"
            ),
            hint="Delay Ann's SET.",
            conclusion="Everyone now gets the wrong price until the entry expires.",
            card=5,
            dead_ends={
                "update": "Ann hadn't queried the database yet, so she can only "
                "read the new price.",
                "fill": "Ann filled the cache before Bob's delete, which will "
                "remove the old price.",
            },
        ),
        Fix(
            model(leases=True),
            goal="Readers now need a lease to write to the cache. Try again.",
            intro="The cache hands out a token, called a lease, on a miss. "
            "A delete revokes it, "
            "and a SET without a valid lease is rejected.",
            hint="Let Ann read the database before Bob's update, and then deliver "
            "his DEL before her SET.",
            conclusion="A stale fill either arrives before the delete and is "
            "removed, or arrives after it and is rejected.",
            decisive=_fills_after_the_delete,
            bounds="three reads, one update and no lost messages",
        ),
    )
