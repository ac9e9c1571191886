"""An isolated replica either serves a stale read or rejects it."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)

from .diagram import model
from .protocol import Store, always_serve, require_majority

NAME = "cap-theorem"


def _rejects_a_read(before: Store, move: Move[Store]) -> bool:
    return move.name == "read-n3" and len(before.sides) > 1


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(always_serve),
            goal="Ann lowers a price, and Bob reads it from another replica.",
            intro="Three replicas store the same price. Ann's nearest replica is n1, "
            "and Bob's is n3.",
            steps=["write-n1", "read-n3"],
            conclusion="On a healthy network, the store is both consistent (Bob sees "
            "the latest write) and available (every request succeeds).",
        ),
        Challenge(
            model(always_serve),
            title="Serve it",
            goal="This store serves every request. Make Bob read a stale price.",
            intro="You can partition the network once, and you decide when Ann writes "
            "and when Bob reads.",
            hint="Keep Ann's write from reaching n3.",
            conclusion="The store stayed available and gave up consistency. That "
            "choice is called AP, and it's often the right one for a product page.",
            card=6,
            dead_ends={
                "write": "Ann's only write reached n3, because nothing was in its way.",
                "read": "Bob used his only read before Ann's write.",
                "heal": "The replicas agree again, and you can partition the "
                "network only once.",
            },
        ),
        Fix(
            model(require_majority, isolated=True),
            title="Reject it",
            goal="Requests now need a majority. Can Bob still read a stale price?",
            intro="This store chooses consistency, which is called CP. n3 is already "
            "isolated, so see what that choice costs Bob.",
            hint="Let Ann write and Bob read before you heal the partition.",
            conclusion="Bob can't get a stale price, but while n3 is isolated, he "
            "gets no price at all. The store gives up availability.",
            decisive=_rejects_a_read,
            bounds="one write and one replica that can be isolated",
        ),
    )
