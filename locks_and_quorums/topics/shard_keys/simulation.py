"""The simulation of secondary indexes: queries with and without the shard key."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    WithDirections,
    simulation,
)

from .diagram import State, model

NAME = "query-routing"


def _finds_the_order(before: State, move: Move[State]) -> bool:
    return before.query == "order" and bool(before.pending) and not move.state.pending


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(),
            goal="Keep each customer on one shard.",
            intro=WithDirections(
                "This store shards its profiles and orders by customer, which makes "
                "that column the shard key. [Press Next to run a query.]"
            ),
            steps=["ann", "shard-2", "bob", "shard-1"],
            conclusion="Each query used one shard and left the others free, so "
            "adding shards lets you serve more customers.",
        ),
        Challenge(
            model(),
            goal="Find a query that hits every shard.",
            intro=WithDirections(
                "[Choose a query, then tap its messages to deliver them.]"
            ),
            hint="Which query doesn't tell the router who the customer is?",
            conclusion="A query without the shard key becomes a scatter-gather, "
            "and it gets more expensive with every shard you add.",
        ),
        Fix(
            model(indexed=True),
            goal="There's now a global secondary index. Look up order #11 again.",
            intro="The dashed entries map each order ID to its customer. They're "
            "sharded by order ID, separately from the orders themselves.",
            hint="Run Order #11, and count the shards that respond.",
            conclusion="The lookup needs at most two shards, however many there "
            "are. In exchange, every new order also has to write an index entry.",
            decisive=_finds_the_order,
            bounds="these three queries and an up-to-date index",
        ),
    )
