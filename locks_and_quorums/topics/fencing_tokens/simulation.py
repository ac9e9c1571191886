"""The simulation of the fencing chapter: a rejected write, then a lost update."""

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

NAME = "fencing-tokens"


def _ann_resumes_after_bobs_read(before: State, move: Move[State]) -> bool:
    return move.name in ("read-Ann", "write-Ann") and before.bob.phase == "write"


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(fence_reads=False),
            goal="Storage rejects a write with an old token.",
            intro="Ann and Bob each want to add 1 to a counter. Its lock is a lease, "
            "which expires after a timeout. Each time a client acquires it, the "
            "client gets a higher number, the fencing token.",
            steps=[
                "acquire-Ann",
                "read-Ann",
                "pause-Ann",
                "acquire-Bob",
                "read-Bob",
                "write-Bob",
                "write-Ann",
            ],
            conclusion="Bob's update is safe, and Ann knows that she has to retry.",
        ),
        Challenge(
            model(fence_reads=False),
            goal="Cause a lost update despite fencing.",
            intro="Ann and Bob each add 1 to a counter. Each new holder of the lock "
            "gets a higher token, and storage rejects a write if it has accepted one "
            "with a higher token. Get it to accept both increments, but end with the "
            "counter at 1.",
            hint="Storage doesn't learn about token 34 until Bob writes.",
            conclusion="Ann wrote between Bob's read and his write.",
            dead_ends={
                "write-Ann": "Ann wrote before Bob read, so he'll see her increment.",
                "write-Bob": "Storage has recorded Bob's token, so it will reject "
                "Ann's write.",
            },
        ),
        Fix(
            model(fence_reads=True),
            goal="Reads now carry a token too. Can you still lose an increment?",
            intro="Storage checks and records the token on every request.",
            hint="Try to fit Ann's write between Bob's read and his write.",
            conclusion="Once Bob has read, Ann can no longer write.",
            decisive=_ann_resumes_after_bobs_read,
            bounds="two increments and one pause",
        ),
    )
