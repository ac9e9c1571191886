"""The simulation of the quorums chapter: overlap, a stale read, and write-back."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Step,
    Walkthrough,
    WithDirections,
    simulation,
)

from .diagram import game, model, programs_for
from .protocol import read, read_with_write_back
from .protocol_states import State, W

NAME = "quorum-reads"


def _cal_relies_on_bob(before: State, move: Move[State]) -> bool:
    is_done = before.reader == "Cal" and len(move.state.results) > len(before.results)
    return is_done and len(before.acks) < W


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(programs_for(read), State()),
            goal="Send to three replicas, wait for two.",
            intro=WithDirections(
                "Ann sends a new value, version 2 (v2), to all N = 3 replicas. [Press "
                "Next, or tap her message to r1 to deliver it.]"
            ),
            steps=[
                "write-ann-r1-2",
                Step(
                    ["write-ann-r2-2"],
                    "Two acks are enough (W = 2), so the write is complete. The "
                    "replicas that Ann waited for are called her write quorum.",
                ),
                Step(
                    ["start-bob"],
                    "Bob can't know that r3 is behind. He sends a read to all three "
                    "replicas, and will use the first R = 2 responses: "
                    "his read quorum.",
                ),
                "request-bob-r3",
                Step(
                    ["request-bob-r2"],
                    "r2 is in both quorums, so it has Ann's write. Bob returns the "
                    "higher version, new (v2), without waiting for r1.",
                ),
                "crash-r2",
                "start-cal",
                Step(
                    ["request-cal-r3", "request-cal-r1"],
                    "This time the quorums overlap at r1, so Cal gets new (v2) too.",
                ),
            ],
            conclusion="Because W + R > N (2 + 2 > 3), "
            "a read can't miss a completed write.",
        ),
        Challenge(
            game(read),
            goal="Make Cal read the old value after Bob has read the new one.",
            intro=WithDirections(
                "A write needs two of the three replicas, and a read takes the newer "
                "of two responses. [Tap a message to deliver it.] Cal can start once "
                "Bob has seen the new value."
            ),
            hint="Let Ann's write reach only one replica. Have Bob read from it, "
            "and keep Cal away from it.",
            conclusion="The reads overlapped only at a replica that didn't have "
            "Ann's write yet.",
            card=8,
            dead_ends={
                "write": "Ann's write is on so many replicas that Cal's quorum has "
                "to include it.",
                "request-cal": "Cal has heard from a replica that has the new value.",
            },
        ),
        Fix(
            game(read_with_write_back, "write-ann-r1-2"),
            goal="Bob now writes back what he reads. Can Cal still get the old value?",
            intro="Ann's write has reached only r1. This time, Bob has to store his "
            "result on two replicas before he returns it.",
            hint="Hold back Ann's messages, and let Bob read from r1.",
            conclusion="Bob wrote v2 back to a quorum, so Cal can't miss it.",
            decisive=_cal_relies_on_bob,
            bounds="one writer and two readers, from this starting point",
        ),
    )
