"""A stalled database exhausts a thread pool, unless a bulkhead contains it."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)

from .diagram import State, model
from .protocol_bulkhead import Pool

NAME = "cascading-failure"


def _cal_arrives_under_load(before: State, move: Move[State]) -> bool:
    orders = len(before.attempts("Ann") + before.attempts("Bob"))
    # Three requests would have taken every thread without the bulkhead.
    return move.name == "request-Cal" and orders >= 3


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(Pool(), stalled=False),
            goal="Follow three requests through a healthy site.",
            intro="The web server has three threads, and each request holds one until "
            "it finishes. It calls two services, Orders and Catalog.",
            steps=["request-Ann", "request-Cal", "request-Bob", "respond", "respond"],
            conclusion="A small pool is enough as long as responses are fast.",
        ),
        Challenge(
            model(Pool(), stalled=True),
            goal="The database has stalled. Make Cal's catalog request fail.",
            intro="Only Ann and Bob need the database, and there are three threads. "
            "Cal has one request, so choose when to send it.",
            hint="Tie up all three threads first. Impatient users retry.",
            dead_ends={
                "request-Cal": "Cal's only request came while a thread was still free.",
            },
        ),
        Fix(
            model(Pool(orders_limit=2), stalled=True),
            goal="The Orders service is limited to two threads. "
            "Try to make Cal's request fail.",
            intro="This limit is called a bulkhead. The database is still stalled, so "
            "send the same requests and retries again.",
            hint="Send three requests from Ann and Bob before you send Cal's.",
            conclusion="The orders page is down, but the catalog stays up.",
            decisive=_cal_arrives_under_load,
            bounds="three users and up to two retries",
        ),
    )
