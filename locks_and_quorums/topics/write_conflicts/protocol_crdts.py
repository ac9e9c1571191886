"""State-based CRDTs, and a network to test their merge functions on.

A leader broadcasts its whole state after each update. That message can arrive at any
time, repeatedly or never.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from .protocol import increment, merge_vectors


class PNCounter(NamedTuple):
    """Each leader's increments and decrements, as two grow-only counters."""

    added: tuple[int, ...]
    removed: tuple[int, ...]

    def value(self) -> int:
        """Return the total, as far as this replica knows."""
        return sum(self.added) - sum(self.removed)

    def sell(self, leader: int, *, escrow: bool) -> PNCounter:
        """Take a unit if one is left: of the leader's own share, with escrow."""
        share = self.added[leader] - self.removed[leader]
        if (share if escrow else self.value()) <= 0:
            return self
        return PNCounter(self.added, increment(self.removed, leader))

    def merge(self, other: PNCounter) -> PNCounter:
        """Combine two replicas."""
        return PNCounter(*map(merge_vectors, self, other, strict=False))


class ORSet(NamedTuple):
    """An observed-remove set of items, each addition with a unique tag."""

    added: frozenset[tuple[str, str]] = frozenset()
    removed: frozenset[tuple[str, str]] = frozenset()

    def items(self) -> list[str]:
        """Return the items with an addition that hasn't been removed."""
        return sorted({item for item, _ in self.added - self.removed})

    def add(self, item: str, tag: str) -> ORSet:
        """Add an item under a tag that has never been used."""
        return ORSet(self.added | {(item, tag)}, self.removed)

    def remove(self, item: str) -> ORSet:
        """Remove the additions of an item that this replica has seen."""
        observed = {each for each in self.added if each[0] == item}
        return ORSet(self.added, self.removed | observed)

    def merge(self, other: ORSet) -> ORSet:
        """Combine two replicas."""
        return ORSet(self.added | other.added, self.removed | other.removed)


@dataclass(frozen=True)
class Replicas[Row]:
    """Each leader's row, and a bit for every update that has reached that leader."""

    rows: tuple[Row, ...]
    seen: tuple[int, ...]
    sent: tuple[tuple[int, Row, int], ...] = ()  # sender, row, and its updates

    def store(self, leader: int, row: Row, updates: int) -> Replicas[Row]:
        """Return the state in which a leader has a new row and more updates."""
        rows, seen = list(self.rows), list(self.seen)
        rows[leader], seen[leader] = row, seen[leader] | updates
        return Replicas(tuple(rows), tuple(seen), self.sent)


def steps[Row](
    state: Replicas[Row],
    update: Callable[[Row, int], Row],
    merge: Callable[[Row, Row, int], Row],
    max_updates: int,
) -> Iterator[tuple[tuple[int, int | None], Replicas[Row]]]:
    """Yield (leader, None) for an update, and (leader, message) for a merge."""
    for leader, mine in enumerate(state.rows):
        if len(state.sent) < max_updates:
            row = update(mine, leader)
            after = state.store(leader, row, 1 << len(state.sent))
            sent = (*state.sent, (leader, row, after.seen[leader]))
            yield (leader, None), replace(after, sent=sent)
        for message, (sender, theirs, updates) in enumerate(state.sent):
            if sender != leader:
                row = merge(mine, theirs, leader)
                if row != mine or updates & ~state.seen[leader]:
                    yield (leader, message), state.store(leader, row, updates)
