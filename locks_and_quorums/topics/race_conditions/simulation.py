"""Two buyers race for the last item."""

from collections.abc import Callable

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Model,
    Simulation,
    Walkthrough,
    WithDirections,
    simulation,
)
from locks_and_quorums.topics.pessimistic_locking.diagram import model
from locks_and_quorums.topics.pessimistic_locking.protocol import (
    Database,
    Session,
    Transaction,
    atomic_update,
    check_then_act,
)

NAME = "race-condition"


def _shop(program: Callable[[], Transaction]) -> Model[Database]:
    sessions = Session("Ann", program), Session("Bob", program)
    return model(Database((("qty", 1),), sessions, autocommit=True))


def opener() -> Simulation:
    """Run the checkouts one at a time, interleave them, then make them atomic."""
    return simulation(
        NAME,
        Walkthrough(
            _shop(check_then_act),
            goal="Watch two checkouts run one at a time.",
            intro="One item is left, and Ann and Bob both want it. Each checkout "
            "reads the stock, then decrements it if there's any left.",
            steps=["ann", "ann", "bob"],
            conclusion="One item, one sale. The code works as long as each request "
            "finishes before the next one starts.",
        ),
        Challenge(
            _shop(check_then_act),
            goal="Sell the last item twice.",
            intro=WithDirections(
                "Each checkout reads the stock with SELECT, and sells with UPDATE if "
                "it saw one left. [You choose whose statement reaches the database "
                "next.]"
            ),
            hint="Let both buyers check the stock before either one changes it.",
            conclusion="Both checks passed, but the second buyer acted on a result "
            "that was out of date. That's a check-then-act race condition.",
            card=1,
            dead_ends={
                "": "This UPDATE ran before the other buyer's SELECT, which sees "
                "that the item is sold out.",
            },
        ),
        Fix(
            _shop(atomic_update),
            goal="Try again, with the check inside the UPDATE.",
            intro="Each checkout is now a single statement, which decrements the "
            "stock only WHERE qty > 0.",
            conclusion="There's no gap between the check and the write, so the "
            "second buyer sees the first one's purchase.",
            bounds="two buyers and one item",
        ),
    )
