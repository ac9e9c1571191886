"""The simulation of two-phase commit: a commit, a blocked one, and a failover."""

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

from .diagram import model
from .protocol import Config, State

NAME = "coordinator-crash"


def _standby_ends_the_doubt(before: State, move: Move[State]) -> bool:
    is_resolved = "prepared" in before.shards and "prepared" not in move.state.shards
    return before.phase == "recovered" and is_resolved


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(Config()),
            goal="Commit one order on two shards.",
            intro="A checkout has added an order on shard 1 and reduced the stock "
            "on shard 2, but hasn't committed. In phase 1, the coordinator asks "
            "both shards to prepare.",
            steps=[
                "deliver-prepare-1",
                "deliver-yes-1",
                "deliver-prepare-2",
                "deliver-yes-2",
                Step(
                    ["log"],
                    "The coordinator writes its decision to disk. This is the commit "
                    "point: from now on, the transaction has to commit on both shards.",
                ),
                Step(
                    ["send-commit-1", "send-commit-2"],
                    "In phase 2, the coordinator sends the decision to both shards.",
                ),
                "deliver-commit-1",
                "deliver-commit-2",
            ],
            conclusion="Neither shard committed until both had promised "
            "that they could.",
        ),
        Challenge(
            model(Config(crash=True, crash_drops_messages=True)),
            goal="Leave both shards stuck with their rows locked.",
            intro=WithDirections(
                "A shard that has voted yes must keep its lock until the coordinator "
                "tells it the outcome. One that hasn't voted can still roll back. [Tap "
                "messages to deliver them, and choose when the coordinator crashes.]"
            ),
            hint="Let both shards vote, but don't let either receive the decision.",
            conclusion="Nobody can buy this item until the coordinator is back. "
            "That's why two-phase commit is called a blocking protocol.",
            dead_ends={
                "crash": "A shard that hasn't voted can roll back and unlock its "
                "row by itself.",
                "deliver-commit": "That shard has the decision, and has unlocked its "
                "row.",
            },
        ),
        Fix(
            model(
                Config(crash=True, crash_drops_messages=True, recover=True),
                standby=True,
            ),
            goal="The log is now replicated. Crash the coordinator again.",
            intro="A standby can take over and finish the transaction. Try one crash "
            "before the log is written, and another one after.",
            hint="Let a shard vote, crash the coordinator, and let the standby take "
            "over.",
            conclusion="A crash now blocks the shards only until the failover. Real "
            "systems use consensus to make sure that only one coordinator can decide.",
            decisive=_standby_ends_the_doubt,
            bounds="one crash, assuming that log writes replicate atomically",
        ),
    )
