"""The orders that runs left out and the events that they forced, in sentences."""

from .steps import Step, short

MAX_BATCHES = 3  # that are named

DEADLOCK = "error: deadlock detected"


class Shortcuts:
    """Keeps one example of each kind, so its size doesn't grow with the runs."""

    def __init__(self) -> None:
        self._omitted: dict[str, str] = {}
        self._forced: dict[str, str] = {}
        self._batches: dict[str, str] = {}
        self.timed_out = False
        self.bypassed = ""

    def held(self, caller: str, request: str) -> None:
        """Note that a caller was kept from going on."""
        self._omitted.setdefault(
            "held",
            f"{caller} kept repeating `{short(request, 80)}`, so Race held it back "
            "until another caller had acted, and didn't try the orders in which it "
            "leaves that loop first.",
        )

    def expired(self, caller: str, key: str) -> None:
        """Note an expiry that wasn't one of the faults."""
        self._forced.setdefault(
            "expired",
            f"Race made the key `{short(key, 80)}` expire, because {caller} kept "
            "polling it and no other caller could act.",
        )

    def gave_up(self, caller: str) -> None:
        """Note a lock wait that only the caller's own limit could end."""
        self.timed_out = True
        self._forced.setdefault(
            "gave up",
            f"Race let {caller}'s wait for a lock time out, because no caller could "
            "act.",
        )

    def took(self, step: Step) -> None:
        """Note what a step decided without a choice."""
        if step.batch:
            self._batches.setdefault(step.batch, f"`{short(step.batch, 80)}`")
        self.bypassed = self.bypassed or step.bypassed
        if step.answer == DEADLOCK:
            self._omitted["deadlock"] = (
                "A deadlock's victim was always the caller that closed it, but "
                "PostgreSQL may abort another."
            )

    def update(self, other: Shortcuts) -> None:
        """Add those of a later run."""
        self._omitted = other._omitted | self._omitted
        self._forced = other._forced | self._forced
        if len(self._batches) <= MAX_BATCHES:
            self._batches |= other._batches
        self.timed_out |= other.timed_out

    @property
    def forced(self) -> list[str]:
        """Return the events that a failure may depend on."""
        return list(self._forced.values())

    @property
    def sentences(self) -> list[str]:
        """Return all that a pass has to admit."""
        return [*self._omitted.values(), *self.forced, *filter(None, [self.undivided])]

    @property
    def undivided(self) -> str:
        """Return a sentence on the requests that held several steps, if any did."""
        names = list(self._batches.values())
        more = " and others" if len(names) > MAX_BATCHES else ""
        return (
            "Race couldn't divide a batch, a procedure or a statement and its commit "
            "into steps, so it can't see a race or a deadlock inside "
            f"{', '.join(names[:MAX_BATCHES])}{more}."
        ) * bool(names)
