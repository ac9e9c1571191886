"""Linearizable reads, a stale read from a deposed leader, and read index."""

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

NAME = "linearizable-reads"


def _deposed_leader_responds(before: State, move: Move[State]) -> bool:
    return move.name == "respond" and before.leader == "n2" and before.result is None


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(confirm=False),
            goal="Bob reads a price twice while Ann is changing it.",
            intro="Three Raft servers store the price, and n1 is their leader. "
            "Watch for the instant when the price changes.",
            steps=["write", "read", "respond", "commit", "read", "respond", "ack"],
            conclusion="The price changed at one instant during Ann's write, just "
            "as it would on a single server. That's linearizability.",
        ),
        Challenge(
            model(confirm=False),
            goal="Make Bob read $10 after Ann's write of $20 has finished.",
            intro=WithDirections(
                "Bob always reads from n1, and Ann writes to the newest leader. [Tap a "
                "button, or tap a message to deliver it.]"
            ),
            hint="Ann's write has to commit without n1.",
            conclusion="n1 didn't know that it had been replaced.",
            dead_ends={
                "write": "Ann's only write went to n1, so n1 has the new price "
                "once it's acknowledged.",
                "read": "Bob's last read began before Ann's write had finished.",
            },
        ),
        Fix(
            model(confirm=True),
            goal="n1 now confirms its leadership for each read. Try again.",
            intro="Before it responds, n1 needs a majority to acknowledge a new "
            "heartbeat. Raft calls this read index.",
            hint="Isolate n1 and elect n2, then see what happens to Bob's read.",
            conclusion="A deposed leader can't get a majority, so Bob gets either a "
            "valid price or an error.",
            decisive=_deposed_leader_responds,
            bounds="one write, two reads, and a partition before or after replication",
        ),
    )
