"""What the runs of one search share: its options, and what they have found out."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from math import inf
from types import FrameType
from typing import TYPE_CHECKING

from locks_and_quorums.progress_line import Progress

from .chance import drawing_with
from .habits import RealClock, refuse_real_time
from .leaks import Leftovers
from .mentions import Line
from .pauses.timeline import Timeline
from .pauses.zones import Zone
from .sharing import shared_between
from .slips import Watch, watching
from .steps import Failure
from .tokens import CHANCE, Chance
from .world import ModelWorld, Parts, refuse_one_system, refuse_unknown

if TYPE_CHECKING:
    from .interleaving import Interleaving

ANY_LENGTH = inf  # as a `delay`
LONG_DELAY = 1_000_000  # longer than a lease, whether in seconds or milliseconds


class StartOver(BaseException):
    """Ends a search that has to vary more than it had thought."""

    is_silent = True


@dataclass
class Setup:
    """Builds a fresh world for each interleaving."""

    system: Callable[[], Parts]
    watch: Watch
    leftovers: Leftovers
    failures: list[Failure] = field(default_factory=list)
    delay: float = 0
    is_lossy: bool = True
    times: dict[int, float] = field(default_factory=dict)  # of a counterexample's steps
    is_drawn: bool = False
    is_late: bool = False  # whether this stage delays responses, and loses messages

    is_timed: bool = False  # whether the model or a check reads the clock
    could_be_late: bool = False  # whether a late stage would try anything new
    sees_clients: bool = False  # whether it matters when a client takes each step
    sees_finishing: bool = False  # whether a check can tell who finished first
    deep_look: str = ""  # what a check has used of the world, besides its state
    lost_track: str = ""  # where the model has done more with a time than compare it
    unjudged: str = ""  # what `bad` raised for a run in which a client never finished
    reads_results: bool = False
    may_share: bool = True
    lines: list[Line] | None = None  # of the model, once it has been read
    chance: Chance = field(default_factory=Chance)
    real_clock: RealClock = field(default_factory=RealClock)

    zone: Zone = field(default_factory=Zone)
    latest: Interleaving | None = None
    steps: float = 0  # the work of all runs so far, in typical steps
    progress: Progress = field(default_factory=Progress)

    def build(self) -> ModelWorld:
        """Return a world in which nothing has run."""
        self.close()  # only one is in use at a time
        self.chance.begin()
        world = ModelWorld(
            self.watch,
            is_drawn=self.is_drawn,
            may_restart=lambda name: Failure(name, True) in self.failures,
        )
        world.is_searched = True
        if self.is_timed and self.delay == ANY_LENGTH:
            world.timeline = Timeline(self.zone, self.lose_track)
        world.populate(self.system(), {})
        return world

    def close(self) -> None:
        """End the latest run."""
        if run := self.latest:
            if timeline := run.shared.timeline:  # a `finally` now runs in no run
                timeline.on_losing_track = str
            run.close()

    def inspect(self, world: ModelWorld) -> None:
        """Look for slips in a new world. Most show in the first one, if at all."""
        self.leftovers.check(always=self.is_drawn)
        if self.lines is None:
            names = (each.who for each in self.failures)
            refuse_unknown(world, names, "crash or restart")
            self.lines = refuse_real_time(world.code())
        if self.may_share:
            world.shared = shared_between(world.servers)
            self.may_share = bool(world.shared)

    def look(self, frame: FrameType, function: object, first: object) -> bool:
        """Notice a call that draws a random value, or reads the real clock."""
        is_clock = self.real_clock.notice(frame, function)
        return is_clock or self.chance.look(frame, function, first)

    def lose_track(self, where: str) -> None:
        """Note why pauses of every length can't be tried."""
        self.lost_track = self.lost_track or where

    def fix_the_delay(self) -> None:
        """Try one long pause instead, which can still find a failure."""
        self.delay = LONG_DELAY

    def see_clients(self) -> None:
        """Delay every client's start and responses from now on."""
        if not self.sees_clients:
            self.sees_clients = self.could_be_late = True
            if self.is_late:
                raise StartOver

    def keep_up_with(self, world: ModelWorld) -> None:
        """Start over if the latest step or check has used the clock in a new way."""
        if self.lost_track and self.delay == ANY_LENGTH:
            self.fix_the_delay()
            raise StartOver
        if world.reads_clock and not self.is_timed:
            self.is_timed = True
            raise StartOver


@contextmanager
def searching(system: Callable[[], Parts], call: str) -> Iterator[Setup]:
    """Yield a setup whose runs all draw the same random values."""
    with watching() as watch:
        refuse_one_system(system, call)
        setup = Setup(system, watch, Leftovers(system))
        token = CHANCE.set(setup.chance)
        try:
            with drawing_with(setup.chance.draw, system):
                yield setup
        finally:
            setup.close()
            CHANCE.reset(token)
