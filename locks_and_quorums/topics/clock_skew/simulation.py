"""Last write wins with accurate clocks, skewed clocks and hybrid logical clocks."""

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
from .protocol import State, hybrid_clock, wall_clock

NAME = "clock-skew"


def _overrides_a_slow_clock(before: State, move: Move[State]) -> bool:
    seen, _ = before.rows[1]
    return move.name == "off-east" and seen >= before.now


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(wall_clock, skew=0),
            goal="Ann turns her heater on, and then off again.",
            intro="Either server can accept a write, and stamps it with its own "
            "clock, in seconds. On both servers, the higher timestamp wins.",
            steps=["on-west", "replicate", "off-east", "replicate"],
            conclusion="The clocks agree, so the later write got the higher "
            "timestamp and won.",
        ),
        Challenge(
            model(wall_clock, skew=5),
            goal="Ann turns the heater on, then off. Make it stay on anyway.",
            intro=WithDirections(
                "Each server keeps the write with the highest timestamp, and West's "
                "clock is five seconds ahead. [Choose a server for each write, and tap "
                "a message to deliver it.]"
            ),
            hint="Give the first write the higher timestamp, and don't wait too long.",
            conclusion="Clock skew made the later write look older, and nobody got "
            "an error.",
            dead_ends={
                "on-east": "East's clock is the slower one, so any later write "
                "gets a higher timestamp.",
                "off-west": "One clock stamped both writes, so the later write wins.",
                "wait": "East's clock has passed the first write's timestamp.",
            },
        ),
        Fix(
            model(hybrid_clock, skew=5),
            goal="The servers now use hybrid logical clocks. Try again.",
            intro="West is still ahead, but each server now picks a timestamp "
            "higher than any it has seen.",
            hint="Turn the heater on via west and off via east, and watch east's "
            "timestamp.",
            conclusion="This works because Ann's first write had already replicated. "
            "In the exercise, you'll handle the case where it hasn't.",
            decisive=_overrides_a_slow_clock,
            bounds="two writes, the first replicated before the second begins",
        ),
    )
