"""A consumer repeats or loses a message, until it records each one in an inbox."""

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

NAME = "consumer-offsets"


def _skips_a_duplicate(before: State, move: Move[State]) -> bool:
    return move.name.startswith("write") and before.applied == move.state.applied


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model("write first"),
            goal="Give Ann and Bob the loyalty points that they earned.",
            intro="A broker keeps messages in a log, and an offset is a position in "
            "it. Consumer A processes them, while B stands by.",
            steps=["poll-A", "write-A", "commit-A", "poll-A", "write-A", "commit-A"],
            conclusion="Each message took effect once, because nothing interrupted A.",
        ),
        Challenge(
            model("write first"),
            goal="Give a customer the same points twice.",
            intro=WithDirections(
                "A consumer adds the points and then commits its offset, which tells "
                "the broker that the message is done. If A crashes or is too slow, the "
                "broker hands its work to B. [You choose when that happens.]"
            ),
            hint="Interrupt A after it adds the points, but before it commits.",
            conclusion="The broker only knows what was committed, so it delivered "
            "the message again. This is at-least-once delivery.",
            dead_ends={
                "crash": "A crashed before it added this message's points, and you "
                "get only one fault.",
                "commit": "Both messages are committed, so neither is delivered again.",
            },
        ),
        Fix(
            model("inbox"),
            goal="The database now records each message's ID. Try for a duplicate.",
            intro="The transaction that adds the points also inserts the message's ID "
            "into a table called the inbox.",
            hint="Interrupt A before it commits, and let both consumers write.",
            conclusion="A message can still be delivered twice, but it takes effect "
            "once.",
            decisive=_skips_a_duplicate,
            bounds="two messages and one crash or timeout",
        ),
        Challenge(
            model("commit first"),
            id="commit-first",
            title="Commit first",
            goal="Consumers now commit first. Make a customer lose points.",
            intro="A consumer commits its offset, which tells the broker that the "
            "message is done, before it adds the points. That prevents duplicates, so "
            "see what it costs.",
            hint="Crash A between its two steps.",
            conclusion="This is at-most-once delivery. Swapping the steps only "
            "trades a duplicate for a loss.",
            dead_ends={
                "crash": "A crashed before it committed, so B gets the message, "
                "and you get only one fault.",
                "timeout": "A slow consumer still adds the points for what it "
                "commits, and you get only one fault.",
                "write": "Both customers have their points.",
            },
        ),
    )
