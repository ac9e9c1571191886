"""The simulation of multi-leader replication: latency, conflicts and home regions."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    WithDirections,
    simulation,
)

from .diagram_home_region import State, model

NAME = "local-writes"


def _settles_an_overlap(_before: State, move: Move[State]) -> bool:
    return move.state.overlapped and not move.state.cluster.in_flight


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model("America", promotion=True),
            goal="Compare one leader with two.",
            intro="Ann is in Europe and wants to change an order's quantity. The only "
            "leader is in America, and a round trip there takes 80 ms.",
            steps=[
                "write-ann-europe",
                "forward-ann-america",
                "replicate-ann-europe",
                "promote",
                "write-ann-europe",
                "replicate-ann-america",
            ],
            conclusion="A local leader cut Ann's wait from 81 ms to 1 ms. Her update "
            "still crossed the ocean, but only after she had her response.",
        ),
        Challenge(
            model(),
            goal="Make the two leaders diverge.",
            intro=WithDirections(
                "Ann and Bob both want to change the same order. [Send their updates, "
                "and tap the messages to deliver them.]"
            ),
            hint="Send both updates before either one replicates.",
            conclusion="This is a write conflict. Each leader applied its own update "
            "first, and then overwrote it with the other's.",
            dead_ends={
                "replicate": "This update replicated before the other was made, so "
                "both leaders apply them in the same order.",
            },
        ),
        Fix(
            model("Europe"),
            goal="The order now has a home region. Can the leaders still diverge?",
            intro="Every update to this order goes through Europe, while other orders "
            "can have their home in America. Watch how long each user waits.",
            hint="Send both updates before either one replicates, and follow Bob's.",
            conclusion="Europe sequences the updates for both regions. "
            "Ann's write is still fast, but Bob's takes 81 ms.",
            decisive=_settles_an_overlap,
            bounds="two updates and no failures",
        ),
    )
