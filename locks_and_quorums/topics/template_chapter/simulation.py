"""A stale read from a lagging replica, and a version token that prevents it."""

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

NAME = "replication-lag"


def _releases_a_waiting_read(before: State, move: Move[State]) -> bool:
    return before.waiting and not move.state.waiting


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(token=False),
            goal="Ann changes her profile photo, then reloads the page.",
            intro=WithDirections(
                "Writes go to the primary database, and reads go to a replica that "
                "copies it. [Press Next, or tap the message to deliver it.]"
            ),
            steps=["write", "replicate", "ack", "reload", "read", "response"],
            conclusion="That worked because replication was faster than Ann.",
        ),
        Challenge(
            model(token=False),
            goal="Make Ann see her old photo after she has saved the new one.",
            intro=WithDirections(
                "You are the network, so you decide which message arrives first. [Tap "
                "a message to deliver it.]"
            ),
            hint="Delay replication until Ann has reloaded.",
            conclusion="No server failed: replication lag was enough.",
            dead_ends={
                "replicate": "The replica caught up before Ann's read reached it.",
            },
        ),
        Fix(
            model(token=True),
            goal="Reads now carry the version that Ann wrote. Try the same trick.",
            intro="The acknowledgment tells Ann the version of her write, and the "
            "replica won't respond to her with anything older.",
            hint="Hold back the replicate message for as long as you can.",
            conclusion="Ann may have to wait, but she always sees her own change. "
            "This guarantee is called read-your-writes consistency.",
            decisive=_releases_a_waiting_read,
            bounds="one write, one read and no failures",
        ),
    )
