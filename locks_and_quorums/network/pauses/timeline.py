"""The unknown times of one run, and the answers that its comparisons have had."""

import sys
from collections.abc import Callable
from traceback import walk_stack
from typing import Any

from locks_and_quorums.simulator.naming import line_of

from ..calls import models_frame
from .moments import Moment
from .zones import NOW, ZERO, Bound, Zone

FIRST_FLIP = 0x100  # in a schedule, a character from here on picks the other answer
MOST_BRANCHES = 5_000  # of one check


def flip(fork: int) -> str:
    """Return what stands for the less usual answer at one of a step's forks."""
    return chr(FIRST_FLIP + fork)


class Timeline:
    """Answers one step's comparisons as its flips say, and keeps them consistent."""

    def __init__(self, zone: Zone, on_losing_track: Callable[[str], object]) -> None:
        self.zone = self.witness = zone
        self.on_losing_track = on_losing_track
        self.compared = 0  # a bit for each time that a check has compared
        self.begin(ZERO)

    def begin(self, name: int, flips: str = "") -> None:
        """Start a step, whose time gets this name if anything needs it."""
        self.name, self.flips, self.forks = name, flips, 0
        self.asked: list[tuple[Bound, bool]] = []

    def instant(self) -> Any:
        """Return the time of this step."""
        if self.name not in self.zone.names:
            self.zone = self.zone.with_time(self.name)
        return Moment(self, ((self.name, 1),)) if self.name else 0

    def holds(self, bound: Bound) -> bool:
        """Decide a comparison. If it could go either way, that's a fork."""
        if not {bound.later, bound.earlier}.issubset(self.zone.names):
            self.lose_track()  # it's from another run
            return False
        if (bound.earlier if bound.most < 0 else bound.later) == ZERO:
            return bound.most >= 0  # no time is negative
        options = self.zone.answers(bound)
        is_fork = len(options) > 1
        answer, self.zone = options[is_fork and flip(self.forks) in self.flips]
        self.forks += is_fork
        self.asked.append((bound, answer))
        return answer

    def passing(self, due: Any) -> Bound | None:
        """Return what holds once a timer has rung."""
        if type(due) is int and due <= 0:  # as for a start
            return None
        bound = (due - Moment(self, ((NOW, 1),))).bound(or_zero=True)
        if bound is None:
            self.lose_track()
        return bound  # type: ignore[no-any-return]

    def other_flips(self) -> list[str]:
        """Return a flip for each fork that this step met after its last one."""
        first = ord(self.flips[-1]) - FIRST_FLIP + 1 if self.flips else 0
        return [flip(fork) for fork in range(first, self.forks)]

    def is_possible(self, name: int, check: Callable[[], bool]) -> bool:
        """Say whether a check is true for some times, which `witness` then holds."""
        zone, ahead = self.zone, [""]
        try:
            for flips in ahead:
                self.zone = zone
                self.begin(name, flips)
                is_true = check()
                for bound, _ in self.asked:
                    self.compared |= bound.times()
                if is_true:
                    self.witness = self.zone
                    return True
                ahead += [flips + each for each in self.other_flips()]
                if len(ahead) > MOST_BRANCHES:
                    self.on_losing_track("a check compares too many times")
                    break
            return False
        finally:
            self.zone = zone

    def lose_track(self) -> None:
        """Report the line that has done something else than add or compare times."""
        for frame, _ in walk_stack(sys._getframe()):
            if frame.f_code.co_qualname == "Judge.count_outcomes":
                break  # which hashes what `outcome` has returned
            if model := models_frame(frame):
                self.on_losing_track(line_of(model.f_code.co_filename, model.f_lineno))
                return
        self.on_losing_track("`outcome` returns one")
