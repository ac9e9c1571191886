"""A timeout detects a crash, and mistakes a failed link for one."""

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

NAME = "failure-detection"


def _probe_gets_through(before: State, move: Move[State]) -> bool:
    return "n3" in before.route and not move.state.route


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(),
            goal="Watch n1 detect that n2 has crashed.",
            intro=WithDirections(
                "n1 checks on n2 by pinging it regularly. [Press Next, or use the "
                "button in the diagram.]"
            ),
            steps=["ping", "deliver", "deliver", "crash", "ping", "deliver", "timeout"],
            conclusion="n1 is right, but its only evidence is a missing response.",
        ),
        Challenge(
            model(rounds=1),
            goal="Make n1 mark n2 as down while n2 is still running.",
            intro=WithDirections(
                "You can cause one fault before the next ping. [Tap a message to "
                "deliver it.]"
            ),
            hint="What else, besides a crash, would keep the ack from arriving?",
            conclusion="To n1, this network partition looks exactly like a crash.",
            dead_ends={
                "ping": "Nothing is in the ping's way, and a fault has to come before "
                "it.",
                "crash": "n2 really is down, so n1 will be right.",
                "cut": "The ping doesn't use that link, and you get only one fault.",
            },
        ),
        Fix(
            model(["n3"], rounds=1),
            goal="n1 now asks n3 for a second opinion. Try to fool it again.",
            intro="When a ping times out, n1 sends an indirect probe through n3 "
            "before it decides.",
            hint="Cut the link between n1 and n2, and follow the probe.",
            conclusion="One failed link can't block both routes, and a real crash is "
            "still detected. Two failed links could fool n1 again.",
            decisive=_probe_gets_through,
            bounds="one fault, one probe and no late messages",
        ),
    )
