"""A failover during a partition sells one seat twice."""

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

NAME = "split-brain"


def _both_sides_have_tried(_before: State, move: Move[State]) -> bool:
    results = dict(move.state.results)
    return len(results) == 2 and results["Ann"] == "timed out"


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(majorities=False),
            goal="The leader sells the last seat, and then crashes.",
            intro="Ann and Bob want the same seat. The leader, n1, handles bookings, "
            "and its followers n2 and n3 keep replicas.",
            steps=["book-Ann", "crash", "timeout", "book-Bob"],
            conclusion="The failover worked, because n1 really had stopped and n2 had "
            "all of its data.",
        ),
        Challenge(
            model(majorities=False),
            goal="Sell the same seat to both Ann and Bob.",
            intro="Ann uses n1, and Bob will use n2 if it takes over. You can cause "
            "one fault.",
            hint="Stop n1's heartbeats without stopping n1.",
            conclusion="This is split brain. Healing the network won't help, because "
            "both customers already have a confirmation.",
            dead_ends={
                "crash": "A leader that has crashed sells nothing, and you get "
                "only one fault.",
                "book": "Ann's booking reached n2, so Bob can't get the seat.",
            },
        ),
        Fix(
            model(majorities=True),
            goal="Elections and writes now need a majority. Try again.",
            intro="The servers number their elections with terms. n1 won term 1.",
            hint="Isolate n1, elect n2, and let both clients try to book.",
            conclusion="An isolated n1 may still think it's the leader, but it can't "
            "confirm a booking without a second server.",
            decisive=_both_sides_have_tried,
            bounds="one fault at n1, one election and two clients",
        ),
    )
