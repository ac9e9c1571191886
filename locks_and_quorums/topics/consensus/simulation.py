"""A homemade election survives a crash, but a pause calls for terms and majorities."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)

from .diagram import State, model

NAME = "homemade-consensus"


def _old_leader_tries(before: State, move: Move[State]) -> bool:
    leaders = sum(each.leader for each in before.cluster.servers)
    return move.name == "book-Ann" and leaders == 2


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model("crash"),
            goal="Sell the last seat once, despite a crash.",
            intro="Only the leader takes bookings. Our homemade rule is that the "
            "reachable server with the lowest ID leads.",
            steps=["book-Ann", "crash", "timeout", "book-Bob"],
            conclusion="The rule passes its failover test.",
        ),
        Challenge(
            model("pause"),
            goal="Get the same seat confirmed for both Ann and Bob.",
            intro="n1 leads, and n2 takes over when it stops hearing from n1. You can "
            "pause n1 once. Ann is connected to n1, and Bob to n2.",
            hint="Have n2 sell the seat while n1 is paused.",
            dead_ends={
                "book": "Ann's booking reached n2, so Bob can't get the seat.",
                "resume": "n1 resumed before Bob booked, so the first booking will "
                "reach both leaders.",
            },
        ),
        Fix(
            model("pause", majorities=True),
            goal="Every decision needs a majority. Try to sell the seat twice.",
            intro="Each election now has a number, called a term. A majority has to "
            "accept each booking, and servers reject requests from older terms.",
            hint="Replace n1 while it's paused, then let it try Ann's booking.",
            conclusion="Two servers can still think they're the leader, but only one "
            "can get a majority.",
            decisive=_old_leader_tries,
            bounds="one pause and two bookings",
        ),
    )
