"""Sticky routing gives monotonic reads, until a follower crashes."""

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
from .protocol import State, route

NAME = "sticky-sessions"


def _skips_a_stale_follower(before: State, move: Move[State]) -> bool:
    without_token = route(before, 0)
    return move.name == "read" and before.positions[without_token] < before.token


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(token=False),
            goal="Ann refreshes a comment thread.",
            intro="The leader has three new comments that its followers, f1 and "
            "f2, haven't applied yet. They're one log entry, at position 2. "
            "Ann's session is sticky, so her "
            "reads go to f1.",
            steps=["read", "replicate-f1", "read", "replicate-f2"],
            conclusion="Ann's first read was stale, but her view only moved forward.",
        ),
        Challenge(
            model(token=False),
            goal="Make Ann see 10 comments, and then 7.",
            intro=WithDirections(
                "Ann reads from f1 for as long as it's up. She can refresh three "
                "times, and you can crash one follower. [Tap a message to deliver it.]"
            ),
            hint="Let only f1 catch up, then force Ann onto f2.",
            conclusion="Three comments vanished, although nobody deleted them.",
            dead_ends={
                "crash-f1": "f1 crashed before Ann saw 10 comments there, and you "
                "get only one crash.",
                "crash-f2": "You get only one crash, so Ann stays on f1.",
                "replicate": "Ann can only move from f1 to f2, which has all 10 "
                "comments.",
                "read": "Ann has too few refreshes left.",
            },
        ),
        Fix(
            model(token=True),
            goal="Ann now carries a session token. Try again.",
            intro="The token is the highest log position she has seen. A server "
            "that's behind it can't serve her.",
            hint="Crash f1 after Ann has seen 10 comments, and let her read again "
            "before f2 catches up.",
            conclusion="The token goes wherever Ann does, so her reads are monotonic "
            "on any server.",
            decisive=_skips_a_stale_follower,
            bounds="three reads and one follower crash",
        ),
    )
