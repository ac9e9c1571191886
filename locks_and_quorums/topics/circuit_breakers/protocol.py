"""A circuit breaker that is closed, open or half-open. Times are in seconds.

It counts consecutive failures and allows one trial call. Every call must finish in less
than the cooldown, so a result that arrives while half-open belongs to the trial.
"""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Literal

COOLDOWN = 10
Phase = Literal["closed", "open", "half-open"]


@dataclass(frozen=True)
class Circuit:
    """A breaker's state. Each event returns a new one."""

    threshold: int = 3
    failures: int = 0
    open_until: float = 0
    trial_in_flight: bool = False
    cooldown: float = field(default=COOLDOWN, repr=False)

    def phase(self, now: float) -> Phase:
        """Return which of the three states the breaker is in."""
        if self.failures < self.threshold:
            return "closed"
        return "open" if now < self.open_until else "half-open"

    def allows(self, now: float) -> bool:
        """Return whether a call may start."""
        return self.phase(now) != "open" and not self.trial_in_flight

    def started(self, now: float) -> Circuit:
        """Record the start of a call that was allowed."""
        return replace(self, trial_in_flight=self.phase(now) == "half-open")

    def ended(self, ok: bool, now: float) -> Circuit:
        """Record a call's result."""
        if self.phase(now) == "open":
            return self  # the call started before the breaker opened
        failures = 0 if ok else self.failures + 1
        until = 0 if failures < self.threshold else now + self.cooldown
        return replace(self, failures=failures, open_until=until, trial_in_flight=False)


class CircuitBreaker:
    """The mutable object that an application keeps for each dependency."""

    def __init__(self, threshold: int) -> None:
        self.circuit = Circuit(threshold)
        self._last_started: float = 0

    def allows(self, now: float) -> bool:
        """Return whether to make a call. If so, the caller should report its result."""
        if now >= self._last_started + self.circuit.cooldown:
            # A trial that was canceled never reports back, so stop waiting for it.
            self.circuit = replace(self.circuit, trial_in_flight=False)
        if allowed := self.circuit.allows(now):
            self.circuit = self.circuit.started(now)
            self._last_started = now
        return allowed

    def ended(self, ok: bool, now: float) -> None:
        """Record a call's result."""
        self.circuit = self.circuit.ended(ok, now)


def protected_call(
    breaker: CircuitBreaker,
    fetch: Callable[[], str],
    fallback: Callable[[], str],
    clock: Callable[[], float],
) -> str:
    """Call a dependency, and use the fallback if the call is rejected or fails."""
    if not breaker.allows(clock()):
        return fallback()
    try:
        result = fetch()
    except Exception:
        breaker.ended(ok=False, now=clock())
        return fallback()
    breaker.ended(ok=True, now=clock())
    return result
