"""The simulation of write conflicts: last writer wins, then version vectors."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Simulation,
    Walkthrough,
    WithDirections,
    simulation,
)

from .diagram import model

NAME = "shared-cart"


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(),
            goal="Update one cart from two regions.",
            intro="Ann and Bob share a shopping cart. Each leader keeps the version "
            "with the latest timestamp, a rule called last writer wins.",
            steps=["add-europe", "merge-america", "add-america", "merge-europe"],
            conclusion="Nothing was lost, because America already had Ann's lamp "
            "when Bob added the desk.",
        ),
        Challenge(
            model(),
            goal="Make an item disappear from the cart in both regions.",
            intro=WithDirections(
                "Each region sends its whole cart, and the later cart replaces the "
                "earlier. The clocks are perfect and no message gets lost. [Choose "
                "when Ann and Bob write, and tap a message to deliver it.]"
            ),
            hint="Let both leaders accept a write before either one replicates.",
            conclusion="The writes were concurrent, so the later cart didn't contain "
            "the earlier item. Nobody got an error.",
            dead_ends={
                "merge": "This cart replicated before the other item was added, so "
                "the later cart has both.",
            },
        ),
        Fix(
            model(vectors=True),
            goal="Add both items concurrently, then deliver the messages.",
            intro="Each cart now has a version vector, which counts the writes it "
            "includes from each leader. When the vectors reveal a conflict, the "
            "leader takes the union of the two carts.",
            hint="Add both items first, then compare the two vectors.",
            conclusion="A cart is only replaced by one that includes its writes, "
            "so both items survive.",
            bounds="two concurrent additions",
        ),
    )
