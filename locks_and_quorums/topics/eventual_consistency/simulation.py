"""Replicas that converge, diverge, and are repaired by a merge and anti-entropy."""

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
from .protocol import State, merge, overwrite

NAME = "replica-convergence"


def _ignores_or_repairs(before: State, move: Move[State]) -> bool:
    is_ignored = move.name.startswith("deliver") and move.state.rows == before.rows
    return is_ignored or move.name.startswith("sync")


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(overwrite),
            goal="Ann moves the team party, and later Bob moves it again.",
            intro="Three replicas store the party's location. Each client writes to "
            "the nearest one, which forwards the update in the background.",
            steps=[
                "write-0-0",
                "deliver-0-1",
                "deliver-0-2",
                "write-1-1",
                "deliver-1-0",
                "deliver-1-2",
            ],
            conclusion="Neither client waited for replication, and the replicas "
            "converged once the writes stopped.",
        ),
        Challenge(
            model(overwrite),
            goal="Deliver every update, but leave the replicas disagreeing.",
            intro=WithDirections(
                "Each replica keeps whichever update arrived last. [Make the writes, "
                "and tap a message to deliver it.]"
            ),
            hint="Let Bob write while one of Ann's updates is still in flight.",
            conclusion="They applied the same writes in different orders, and "
            "waiting won't fix that.",
            dead_ends={
                "deliver": "Ann's update reached every replica first, so Bob's is "
                "the last everywhere.",
            },
        ),
        Walkthrough(
            model(merge, lossy=True),
            id="repair",
            title="Repair",
            goal="Lose a message, and see how the replicas recover.",
            intro="Each replica now keeps the write with the higher timestamp, so "
            "the arrival order doesn't matter. But an update can still get lost.",
            steps=[
                "write-0-0",
                "deliver-0-1",
                "deliver-0-2",
                "write-1-1",
                "deliver-1-0",
                "drop-1-2",
                "sync-1-2",
            ],
            conclusion="n3 served stale data until it compared rows with a peer.",
        ),
        Fix(
            model(merge, lossy=True),
            goal="The higher timestamp now wins. Reorder or drop updates.",
            intro=WithDirections(
                "Replicas also compare rows in the background. [If they differ once "
                "the network is idle, a Sync button appears.]"
            ),
            hint="Repeat your reordering, or drop one of Bob's updates and sync.",
            conclusion="Timestamps make the arrival order irrelevant, and "
            "anti-entropy makes up for lost messages.",
            decisive=_ignores_or_repairs,
            bounds="two writes, any number of lost messages, and syncs once the "
            "network is idle",
        ),
    )
