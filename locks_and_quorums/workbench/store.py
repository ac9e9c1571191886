"""One service's data, replicated in three regions."""

from functools import lru_cache
from typing import NamedTuple

DUBLIN, VIRGINIA, TEXAS = range(3)

# Every value is the list of changes it reflects: cart items, buyers, charges.
Value = tuple[str, ...]


class Entry(NamedTuple):
    """A write that some replica accepted."""

    item: str
    # The value that the item was added to, if the write replaces the whole record.
    # Such writes conflict, and the last one wins. The others merge.
    base: Value | None
    keyed: bool


class Store(NamedTuple):
    """Logs and session tokens are sets of writes, as bits that index the history."""

    history: tuple[Entry, ...] = ()
    logs: tuple[int, ...] = (0, 0, 0)  # by region
    tokens: tuple[int, ...] = (0, 0)  # by client
    leaderless: bool = False  # Virginia has crashed, and Texas has yet to catch up

    def value(self, region: int) -> Value:
        """Return what a read in a region returns."""
        return _apply(self.history, self.logs[region])

    def has_key(self, region: int, item: str) -> bool:
        """Return whether a replica has seen the idempotency key for an item."""
        return any(
            entry.keyed and entry.item == item and self.logs[region] >> index & 1
            for index, entry in enumerate(self.history)
        )

    def is_behind(self, region: int, others: tuple[int, ...]) -> bool:
        """Return whether a replica lacks a write that one of the others has."""
        return any(self.logs[other] & ~self.logs[region] for other in others)

    def append(self, region: int, entry: Entry) -> Store:
        """Accept a write at one replica."""
        logs = _include(self.logs, region, 1 << len(self.history))
        return Store((*self.history, entry), logs, self.tokens, self.leaderless)

    def replicate(self, source: int, target: int) -> Store:
        """Give one replica all the writes that another has."""
        logs = _include(self.logs, target, self.logs[source])
        return Store(self.history, logs, self.tokens, self.leaderless)

    def advance_token(self, client: int, region: int) -> Store:
        """Move a client's session token up to a replica's position."""
        tokens = _include(self.tokens, client, self.logs[region])
        return Store(self.history, self.logs, tokens, self.leaderless)

    def fail_over(self, ack: str) -> Store:
        """Lose Virginia. A follower rolls back whatever its new leader lacks."""
        dublin, _, texas = self.logs
        if ack in ("leader", "majority-standby"):
            dublin &= texas
        # A session that waited for a lost write would never read again.
        tokens = tuple(token & (dublin | texas) for token in self.tokens)
        return Store(self.history, (dublin, 0, texas), tokens, ack == "majority")

    def catch_up(self) -> Store:
        """Finish a failover that waits for Texas to have every acknowledged write."""
        if not self.leaderless:
            return self
        # Each of those writes was on two replicas, so one of the survivors has it.
        return self.replicate(DUBLIN, TEXAS)._replace(leaderless=False)


def _include(sets: tuple[int, ...], index: int, writes: int) -> tuple[int, ...]:
    return (*sets[:index], sets[index] | writes, *sets[index + 1 :])


@lru_cache(maxsize=4096)
def _apply(history: tuple[Entry, ...], log: int) -> Value:
    value: Value = ()
    for index, entry in enumerate(history):
        if log >> index & 1:
            value = value if entry.base is None else entry.base
            if not (entry.keyed and entry.item in value):
                value = (*value, entry.item)
    return value
