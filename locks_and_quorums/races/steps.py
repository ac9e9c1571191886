"""What the proxy, the scheduler and the verdict know about a run."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from itertools import zip_longest

POSTGRES, REDIS = "PostgreSQL", "Redis"
FAULTS = ("crash", "lost_reply", "expiry")
START = "start"  # the kind of choice that runs a caller up to its first request
CONTEXT = 15  # characters that are shown before a difference


class Inconclusive(Exception):
    """The check can't reach a verdict. The message says why."""


class OwnFailure(Inconclusive):
    """Something failed that the application didn't ask for."""

    def __init__(self, work: str, reason: object) -> None:
        super().__init__(
            f"Race's own {work} failed ({reason}), so it can't judge the callers."
        )


@contextmanager
def own_work(work: str) -> Iterator[None]:
    """Keep an error of Race's from being taken for a client that has hung up."""
    try:
        yield
    except Exception as error:
        raise OwnFailure(work, error) from error


class Crashed(Exception):
    """The request comes from an attempt that has crashed, so it must have no effect."""


@dataclass(frozen=True)
class Request:
    """A round trip that waits for its turn."""

    server: str
    kind: str  # such as "UPDATE items": the same in every run, unlike the values
    text: str
    durable: bool = False  # its effect survives if the connection is lost
    keys: tuple[bytes, ...] = ()  # Redis arguments that may name a key
    database: int = 0
    waiter: int = 0  # the PostgreSQL process, if this continues after a lock wait


@dataclass
class Step:
    """A round trip, or without a server, something that happens to a caller."""

    caller: str
    text: str
    server: str = ""
    kind: str = ""
    answer: str = ""
    place: str = ""  # in the caller's code
    fault: str = ""
    wrote: bool = False
    waits: bool = False
    bypassed: str = ""  # a table whose row-level security didn't apply to it
    batch: str = ""  # its SQL, if other callers could really have acted in the middle

    @property
    def is_in_redis(self) -> bool:
        """Return whether it went to any of the Redis servers."""
        return self.server.startswith(REDIS)


@dataclass(frozen=True)
class Choice:
    """One way to continue a run. Two runs must offer equal choices to be comparable."""

    caller: str
    kind: str
    fault: str = ""
    preempts: bool = False  # it interrupts a caller that could have continued
    key: bytes = field(default=b"", compare=False)  # that expires; it may be random
    database: int = field(default=0, compare=False)  # of that key
    server: str = field(default="", compare=False)  # of that database

    def __str__(self) -> str:
        suffix = START if self.kind == START else self.fault
        return f"{self.caller}:{suffix}" if suffix else self.caller


def where_it_differs(text: str, other: str) -> str:
    """Leave out most of a long start that a text shares with another.

    >>> where_it_differs("0" * 50 + "1", "0" * 50 + "2")
    '…0000000000000001'
    """
    pairs = enumerate(zip_longest(text, other))
    shared = next((at for at, (one, two) in pairs if one != two), 0)
    return f"…{text[shared - CONTEXT :]}" if shared > 2 * CONTEXT else text


def short(text: str, length: int) -> str:
    """Cut a text to a length, and mark the cut."""
    return text if len(text) <= length else text[: length - 1] + "…"
