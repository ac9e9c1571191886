"""A consistency level per operation, and why strong reads alone can oversell."""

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
from .protocol import Design, State, compare_and_set

NAME = "checkout-consistency"


def _rejects_a_late_write(before: State, move: Move[State]) -> bool:
    return move.name.startswith("write") and before.leader == 0


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(Design()),
            goal="Ann and Bob both want the last lamp in the shop.",
            intro="Product pages use eventually consistent reads from a nearby "
            "replica. Checkout uses strongly consistent reads from the leader.",
            steps=[
                "browse-0",
                "checkout-0",
                "write-0",
                "browse-1",
                "checkout-1",
                "replicate",
            ],
            conclusion="Browsing was fast, and only checkout paid for the trip to "
            "the leader.",
        ),
        Challenge(
            model(Design(), browsed=True),
            goal="Sell the last lamp twice, using only the leader.",
            intro=WithDirections(
                "Checkout reads the stock from the leader, then sends a write. [Tap a "
                "message to deliver it.]"
            ),
            hint="Let both buyers read before either write arrives.",
            conclusion="Neither read was stale, but the stock changed between one "
            "buyer's read and write.",
            dead_ends={
                "write": "This write arrived before the other buyer's read, which "
                "will find the lamp sold out.",
            },
        ),
        Fix(
            model(Design(compare_and_set, strong_read=False), browsed=True),
            goal="The write now checks the stock. Try to oversell again.",
            intro="To improve your chances, checkout now reads from the replica, "
            "which you can leave stale.",
            hint="Get both buyers to read a stock of 1, then deliver their writes.",
            conclusion="One leader checks and writes in a single step, so even a "
            "stale read can't oversell.",
            decisive=_rejects_a_late_write,
            bounds="two buyers, one lamp and no failures",
        ),
    )
