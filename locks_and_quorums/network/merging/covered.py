"""Remember what has passed, and for which times, so that it's never tried again."""

from collections.abc import Hashable

from ..pauses.zones import Zone
from .machines import Clock


class Covered:
    """Each entry has the unknown times that were compared, and what was known of them.

    The other times made no difference. So an entry covers any zone that allows no more
    for those, whatever it says about the rest.
    """

    def __init__(self) -> None:
        self.entries: dict[Hashable, list[tuple[int, Clock]]] = {}
        self.looks = 0  # at an entry

    def find(self, key: Hashable, clock: Clock) -> int | None:
        """Return the bits of the compared times, if an entry covers a state."""
        is_zone = type(clock) is Zone
        for times, known in reversed(self.entries.get(key, ())):
            self.looks += 1
            if known.includes(clock.keeping(times)) if is_zone else known == clock:
                return times
        return None

    def add(self, key: Hashable, clock: Clock, times: int) -> None:
        """Note that a state has passed."""
        entries = self.entries.setdefault(key, [])
        if type(clock) is Zone:
            clock = clock.keeping(times)
            entries[:] = [
                x for x in entries if x[0] != times or not clock.includes(x[1])
            ]
        entries.append((times, clock))
