"""The simulation of a regional outage, with and without synchronous replication."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    WithDirections,
    simulation,
)

from .diagram import model
from .protocol import State

NAME = "regional-outage"


def _loses_anns_region(before: State, move: Move[State]) -> bool:
    has_written = any(write.client == "Ann" for write in before.accepted)
    return move.name == "lose-europe" and has_written


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Challenge(
            model(),
            goal="Lose a write that has already been acknowledged.",
            intro=WithDirections(
                "[Send a write, tap messages to deliver them, and choose when Europe "
                "fails.]"
            ),
            hint="How many regions have Ann's write when she gets her response?",
            conclusion="With asynchronous replication, a region's most recent "
            "writes exist only in that region.",
            dead_ends={
                "lose": "Europe failed before it had accepted Ann's write.",
                "replicate": "America has Ann's write too, so it survives the loss of "
                "Europe.",
            },
        ),
        Fix(
            model(synchronous=True),
            goal="Leaders now wait for a second region. Can you still lose a write?",
            intro="Replication is now synchronous. Send Ann's write, and take out "
            "Europe before or after it's acknowledged.",
            hint="Look at what America has by the time Ann gets her response.",
            conclusion="No acknowledged write is lost. But writes now take 81 ms, "
            "and you'd need a third region to keep accepting them after an outage.",
            decisive=_loses_anns_region,
            bounds="two writes and the loss of Europe once it has stored one",
        ),
    )
