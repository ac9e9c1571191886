"""The operations that clients run, and the states and events of the model."""

from typing import NamedTuple

from .design import FAILOVER
from .store import DUBLIN, TEXAS, VIRGINIA, Store, Value


class Operation(NamedTuple):
    """A read, or a write if it has an item."""

    name: str
    service: str
    item: str = ""
    mode: str = ""  # overwrite, cas, atomic, merge, insert, check or set
    keyed: bool = False
    exclusive: bool = False  # rejected if the value already has an item
    at_leader: bool = False  # regardless of the service's read level
    copies: str = ""  # takes another operation's result instead of reading
    after: str = ""  # waits for that operation to finish
    only_if: str = ""  # runs only once that operation has returned something
    unless: str = ""  # doesn't run if that operation returned something

    @property
    def reads_first(self) -> bool:
        """Whether this write takes a read and then a separate write request."""
        return self.mode in ("overwrite", "cas", "check")


class Client(NamedTuple):
    """A client's progress through its operations."""

    # A write's result is its item if it was acknowledged, and empty if rejected.
    results: tuple[Value, ...] = ()
    base: Value | None = None  # what it read in preparation for its next write


class Request(NamedTuple):
    """An operation on its way to a replica."""

    client: int
    operation: Operation
    region: int
    base: Value | None = None


class Event(NamedTuple):
    """One step of a run."""

    kind: str
    request: Request | None = None
    outcome: str = ""  # applied, duplicate, rejected or conflict
    route: tuple[int, ...] = ()  # of replication: the store, source and target
    follower: int | None = None  # the replica that completed a write's majority


class State(NamedTuple):
    """Client 0 is in Europe, and client 1 is in the US."""

    stores: tuple[Store, ...]
    clients: tuple[Client, ...]
    faults: int = 0  # those that the run has needed so far
    partitioned: bool = False
    delayed: Request | None = None

    @property
    def leader(self) -> int:
        """The region that leads every store."""
        return TEXAS if self.faults & FAILOVER else VIRGINIA

    def reachable(self, client: int) -> tuple[int, ...]:
        """Return the regions that a client can reach, nearest first."""
        us = (TEXAS,) if self.faults & FAILOVER else (VIRGINIA, TEXAS)
        if self.partitioned:
            return us if client else (DUBLIN,)
        return (*us, DUBLIN) if client else (DUBLIN, *us)

    def with_store(self, index: int, store: Store) -> State:
        """Return the state with one store replaced."""
        stores = (*self.stores[:index], store, *self.stores[index + 1 :])
        return State(stores, *self[1:])

    def with_client(self, index: int, client: Client) -> State:
        """Return the state with one client replaced."""
        clients = (*self.clients[:index], client, *self.clients[index + 1 :])
        return State(self.stores, clients, *self[2:])

    def with_fault(self, fault: int) -> State:
        """Return the state, noting that the run needed a fault."""
        return State(self.stores, self.clients, self.faults | fault, *self[3:])

    def finish(self, client: int, result: Value) -> State:
        """Return the state after a client's current operation has returned."""
        return self.with_client(client, Client((*self.clients[client].results, result)))
