"""Redis servers in which a scenario, and not only the `expiry` fault, rules time."""

from collections.abc import Iterator
from math import inf
from typing import Any

from locks_and_quorums.designs import Redis
from locks_and_quorums.designs.redis_commands import Commands
from locks_and_quorums.designs.redis_store import State
from locks_and_quorums.designs.store import Change, Op, Outcome
from locks_and_quorums.designs.values import freeze, thaw

TIME_PASSES = "time passes, and every key with a TTL expires"


async def wait(redis: Any, seconds: float = inf) -> None:
    """Let time pass; by default, until every time to live has run out."""
    await redis.exists(TIME_PASSES, seconds)


def _seconds(op: Op) -> float:
    args = thaw(op.args)
    return args[1] if TIME_PASSES in args else 0


def count_down(keys: Commands, seconds: float) -> None:
    """Shorten every time to live, and delete the keys that have none left."""
    for name, ttl_ms in [*keys.ttl_ms.items()]:
        keys.pexpire(name, int(max(0, ttl_ms - 1000 * seconds)))


class ClockedRedis(Redis):
    """Counts each time to live down at a `wait`."""

    def apply(self, state: State, connection: int, op: Op) -> list[Outcome]:
        """Advance the clock, or run a command."""
        if not (seconds := _seconds(op)):
            return super().apply(state, connection, op)
        count_down(keys := self._keys(state), seconds)
        return [Outcome(self._written(state, keys), freeze(0))]

    def describe(self, op: Op) -> str:
        """Return a call as it appears in a counterexample."""
        if not (seconds := _seconds(op)):
            return super().describe(op)
        return TIME_PASSES if seconds == inf else f"{seconds:,} seconds pass"


class PunctualRedis(Redis):
    """One client's lease never expires, so only a handler can take it away."""

    def __init__(self, key: str, value: str, others: dict[str, str]) -> None:
        super().__init__(others, expiring=others)
        self._key, self._value = key, value

    def changes(self, state: State) -> Iterator[Change]:
        """Let any key expire, except while it holds that lease."""
        kept = self._key if self.view(state).get(self._key) == self._value else None
        return (each for each in super().changes(state) if each.key != kept)
