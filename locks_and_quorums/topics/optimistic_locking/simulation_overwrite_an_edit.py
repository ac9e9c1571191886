"""The lost update that optimistic locking prevents."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Simulation,
    WithDirections,
    simulation,
)

from . import diagram_unchecked_edits as unchecked_edits

NAME = "overwrite-an-edit"


def opener() -> Simulation:
    """Return a game in which nothing stops one edit from overwriting another."""
    return simulation(
        NAME,
        Challenge(
            unchecked_edits.model(),
            title="Cause a lost update",
            goal="There's no version column. Make one save erase the other.",
            intro=WithDirections(
                "Each session reads the text, adds a name and writes it back. [You "
                "choose which one runs next.]"
            ),
            hint="Let both sessions read before either saves.",
            conclusion="Statement 4 was based on a read from before statement 3, so "
            "it overwrote that change.",
            dead_ends={
                "": "This session saved before the other read, so the second edit "
                "will include the first.",
            },
        ),
        caption="Statements are numbered in the order they run, and each one commits "
        "immediately.",
    )
