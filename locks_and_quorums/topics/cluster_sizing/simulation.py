"""Two crashes stop a cluster of four, but not a cluster of five."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)

from .diagram import model, servers
from .protocol import Cluster

NAME = "cluster-sizing"


def _writes_after_two_crashes(before: Cluster, move: Move[Cluster]) -> bool:
    return move.name == "write" and len(before.failed) == 2


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(servers(3)),
            goal="Three servers keep accepting writes after a crash.",
            intro="A write commits once more than half of the servers acknowledge "
            "(ack) it. We leave out the leader, which would collect the acks for Ann.",
            steps=["write", "fail-n3", "write"],
            conclusion="Three servers tolerate one failure. A second crash would "
            "block writes.",
        ),
        Challenge(
            model(servers(4), failures=4),
            goal="Now there are four servers. Crash enough of them to block a write.",
            intro="It takes two crashes to stop a three-server cluster. Try a write "
            "after each crash to see whether this one does better.",
            hint="Half of the servers isn't a majority.",
            conclusion="Two crashes are still enough, because the fourth server "
            "raised the majority from two to three.",
        ),
        Fix(
            model(servers(5), failures=2),
            goal="Now there are five servers. Crash any two, and then write.",
            intro="The fifth server doesn't raise the majority, which is still three.",
            hint="Crash two servers, and count the acks.",
            conclusion="Any two crashes leave three servers, so five is the smallest "
            "cluster that tolerates two failures.",
            decisive=_writes_after_two_crashes,
            bounds="five servers and two crashes",
        ),
    )
