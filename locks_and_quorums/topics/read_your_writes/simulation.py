"""Read-your-writes by a timer, and by log position."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)

from .diagram import model
from .protocol import (
    State,
    route_by_position,
    route_by_time,
)

NAME = "read-routing"


def _avoids_a_stale_follower(_before: State, move: Move[State]) -> bool:
    return move.name.startswith("read") and move.state.served_by == "leader"


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(route_by_time),
            goal="Ann changes her city from Oslo to Rome, then views it.",
            intro="Reads normally go to a follower, f1 or f2. But for ten seconds "
            "after Ann writes, the app sends her reads to the leader.",
            steps=["save", "read-f1", "apply-f1", "apply-f2", "wait", "read-f2"],
            conclusion="Ann saw her own write both times, even while the followers "
            "were behind.",
        ),
        Challenge(
            model(route_by_time),
            goal="Make Ann see Oslo after she has saved Rome.",
            intro="For ten seconds after Ann writes, the app sends her reads to the "
            "leader. You get two reads, and you pick the follower for each.",
            hint="The timer expires whether or not a follower has caught up.",
            conclusion="The ten-second rule works only while replication lag stays "
            "under ten seconds.",
            card=4,
            dead_ends={
                "read": "Ann has used both of her reads.",
                "apply": "Both followers have her write.",
            },
        ),
        Fix(
            model(route_by_position, State(written=2, applied=(1, 2))),
            goal="Ann's cookie now holds her write's log position. Try again.",
            intro="The app uses a follower only if it has reached that position. "
            "Ann has saved Rome, and only f2 has applied it. Read from each.",
            hint="Read from f1 while it's still behind, and then from f2.",
            conclusion="The app checks the follower's position, so no amount of "
            "lag can hide Ann's write.",
            decisive=_avoids_a_stale_follower,
            bounds="one lagging follower, two reads from one device, and no failover",
        ),
    )
