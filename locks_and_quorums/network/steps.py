"""The steps that a search places among a model's own messages and timers."""

# The simulator has no annotations.
# mypy: allow-untyped-calls

from dataclasses import dataclass

from .cluster.actions import Request
from .times import rounded
from .world import ModelWorld


@dataclass
class Failure:
    """A crash that the search places, with or without an immediate restart."""

    who: str
    restarts: bool

    def do(self, world: ModelWorld) -> None:
        """Crash, and perhaps restart."""
        world.take_down(self.who)
        if self.restarts:
            world.bring_back(self.who)

    def touches(self) -> tuple[str]:
        """Return the name of the one that fails."""
        return (self.who,)


@dataclass
class Delay:
    """A stretch of time in which nothing arrives, placed as a crash is."""

    length: float

    def do(self, world: ModelWorld) -> None:
        """Move every clock forward."""
        world.now = rounded(world.now + self.length)
        world.log("delay", "", self.length)

    def touches(self) -> tuple[str]:
        """Return no name, since it happens to everyone."""
        return ("",)


class End:
    """Ends a run in which nothing that is left has to happen.

    A lost message does what one does that is delayed until the end, so this one step
    stands for any number of losses.
    """

    def do(self, world: ModelWorld) -> None:
        """Lose the messages in flight, and leave out the crashes that are to come."""
        for entry in world.queue:
            if isinstance(entry[2], Request):
                world.lose(entry[2])
                world.has_losses |= entry[2].destination not in world.down
            world.cancel(entry)

    def touches(self) -> tuple[str]:
        """Return no name, since it happens to everyone."""
        return ("",)
