"""The services that a checkout saga calls, for one order. Each call is atomic."""

from dataclasses import dataclass, replace


@dataclass(frozen=True)
class Ledger:
    """A service's reservations or charges, by idempotency key."""

    accepts: bool = True
    keys: tuple[str | None, ...] = ()
    undone: frozenset[str | None] = frozenset()

    @property
    def active(self) -> int:
        """The number of operations that haven't been compensated."""
        return sum(key not in self.undone for key in self.keys)

    def apply(self, key: str | None) -> Ledger:
        """Record an operation, unless it is rejected or repeats a key."""
        if not self.accepts or (key is not None and key in self.keys):
            return self
        return replace(self, keys=(*self.keys, key))

    def undo(self, key: str | None) -> Ledger:
        """Compensate an operation. Its key stays used, so a retry can't redo it."""
        if key is None or key not in self.keys:
            return self
        return replace(self, undone=self.undone | {key})


@dataclass(frozen=True)
class State:
    """Everything that survives a crash of the orchestrator."""

    inventory: Ledger = Ledger()
    payments: Ledger = Ledger()
    status: str = "pending"
    shipping: bool = False  # the event is in the outbox or has been published


def violation(state: State, *, stopped: bool) -> str:
    """Explain a broken invariant. `stopped` means the orchestrator isn't running."""
    lamps, charges = state.inventory.active, state.payments.active
    if charges > 1:
        return "Ann was charged twice."
    if lamps > 1:
        return "Two lamps are reserved for one order."
    if state.shipping and state.status != "confirmed":
        return "The warehouse will ship an order that isn't confirmed."
    if not stopped or state.status == "pending":
        return ""
    return _wrong_outcome(state)


def _wrong_outcome(state: State) -> str:
    lamps, charges = state.inventory.active, state.payments.active
    if state.status == "confirmed":
        if not (lamps and charges):
            return f"The order is confirmed without a {'charge' if lamps else 'lamp'}."
        lost = "The order will never ship: it's confirmed, so recovery won't rerun it."
        return "" if state.shipping else lost
    if lamps or charges:
        left = "its lamp is still reserved" if lamps else "Ann is still charged"
        return f"The order is canceled, but {left}."
    if state.inventory.accepts and state.payments.accepts:
        return "The order is canceled, although it could have succeeded."
    return ""
