"""The arguments of a check, and the errors for wrong ones."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from typing import Any

from locks_and_quorums.servers.arguments import time_limit, whole_number

from .steps import FAULTS, POSTGRES, REDIS, START
from .workers import Function

Invariant = Callable[[dict[str, Any]], Any]


@dataclass(frozen=True)
class Options:
    """What to run, and how far to search. docs/races.md describes each field."""

    callers: Mapping[str, Function]
    invariant: Invariant
    _: KW_ONLY
    faults: Sequence[str] = ()
    max_faults: int = 1
    preemptions: int = 2
    setup: Function | None = None
    allow: type[BaseException] | tuple[type[BaseException], ...] = ()
    schedule: str | None = None
    whole_batches: bool = False
    limit: int = 10_000
    timeout: float = 10

    def __post_init__(self) -> None:
        self._check_callers()
        for name in ["invariant"] + ["setup"] * (self.setup is not None):
            if not callable(getattr(self, name)):
                raise TypeError(f"{name} must be a function, so leave out its ()")
        if isinstance(self.faults, str) or set(self.faults) - set(FAULTS):
            raise ValueError(f"faults must be a list of {FAULTS}, not {self.faults!r}")
        classes = self.allow if isinstance(self.allow, tuple) else (self.allow,)
        if not all(isinstance(each, type) for each in classes):
            raise TypeError("allow must be an exception class, or a tuple of them")
        whole_number("max_faults", self.max_faults)
        whole_number("preemptions", self.preemptions)
        whole_number("limit", self.limit, least=1)
        time_limit("timeout", self.timeout)
        self._check_schedule()

    def _check_callers(self) -> None:
        if not isinstance(self.callers, Mapping) or not self.callers:
            raise TypeError('callers must be a dict, such as {"Ann": buy, "Bob": buy}')
        for name, function in self.callers.items():
            fits = isinstance(name, str) and re.fullmatch(r"\S(.*\S)?", name)
            if not fits or set(name) & set(",:") or name in (POSTGRES, REDIS):
                raise ValueError(
                    f"{name!r} can't be a caller's name: use a word that isn't a "
                    "server's name, without commas or colons"
                )
            if not callable(function):
                raise TypeError(
                    f"{name} must be a function without arguments, such as "
                    f"`lambda: buy(7)`, not {type(function).__name__}"
                )

    def _check_schedule(self) -> None:
        if not isinstance(self.schedule, str | None):
            raise TypeError("schedule must be the text of a failed result's schedule")
        for entry in self.entries:
            name, _, fault = entry.partition(":")
            if name not in self.callers or fault.rstrip("0123456789") not in (
                "",
                START,
                *FAULTS,
            ):
                raise ValueError(
                    f"{entry!r} in the schedule isn't one of the callers "
                    f"({', '.join(self.callers)}), with or without a fault"
                )

    @property
    def entries(self) -> list[str]:
        """Return the steps of the saved schedule."""
        parts = [] if self.schedule is None else self.schedule.split(",")
        return [part.strip() for part in parts]

    @property
    def all_faults(self) -> list[str]:
        """Return the faults that may occur, which a saved schedule names by itself."""
        saved = [entry.partition(":")[2].rstrip("0123456789") for entry in self.entries]
        return [fault for fault in FAULTS if fault in (*self.faults, *saved)]

    @property
    def fault_budget(self) -> int:
        """Return how many faults one run may have."""
        return self.max_faults if self.all_faults else 0
