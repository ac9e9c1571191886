"""Transactions, locks and deadlocks, shared by all the connections to one database."""

from datetime import datetime
from typing import Any, NamedTuple

from ..store import Op, Raised
from ..values import Record
from .sql_clock import START, TICK
from .sql_rows import UUIDS, Entry, Item, Key, Row
from .sql_values import Times

LOST = Raised(ConnectionError, "the connection was lost")


class Transaction(NamedTuple):
    """An explicit transaction."""

    status: str  # "open", "failed" or "lost"
    began: datetime = START


class Progress(NamedTuple):
    """A call that has begun. Unless it has a `blocker`, it can go on at any time."""

    times: Times
    number: int = 0  # of the statement, since `executemany` has several
    todo: tuple[tuple[Item, ...], ...] = ()  # in groups, within which any order goes
    rows: int = 0  # how many new rows an INSERT has made
    done: tuple[Record, ...] = ()
    blocker: int | None = None
    wants: str = ""  # the advisory lock that it waits for
    written: tuple[Key, ...] = ()  # by an upsert, which may change each row only once
    entries: tuple[Entry, ...] = ()  # held by the row that it has had to wait with


class Advisory(NamedTuple):
    """One hold on an advisory lock, which its owner can take several times."""

    key: str
    owner: int
    by_session: bool


class Commit(NamedTuple):
    """What a replica has after it has replayed a commit."""

    rows: tuple[tuple[Key, Row], ...]
    serials: tuple[tuple[tuple[str, str], int], ...]


class State(NamedTuple):
    """A frozen Server."""

    rows: tuple[tuple[Key, Row], ...] = ()
    serials: tuple[tuple[tuple[str, str], int], ...] = ()
    transactions: tuple[tuple[int, Transaction], ...] = ()
    calls: tuple[tuple[int, Progress], ...] = ()
    answers: tuple[tuple[int, Any], ...] = ()  # to calls that someone else has ended
    advisory: tuple[Advisory, ...] = ()
    log: tuple[Commit, ...] = ()  # from the replica's to the primary's
    replayed: int = 1  # the replica's log position
    clock: datetime = START
    readers: frozenset[tuple[int, Op]] = frozenset()  # of the clock, since a write


class Server:
    """A mutable copy of a State."""

    def __init__(self, state: State) -> None:
        self.rows, self.serials = dict(state.rows), dict(state.serials)
        self.transactions = dict(state.transactions)
        self.calls, self.answers = dict(state.calls), dict(state.answers)
        self.advisory, self.clock = list(state.advisory), state.clock
        self.log, self.replayed = state.log, state.replayed
        self.readers = state.readers

    def state(self) -> State:
        """Freeze."""
        return State(
            tuple(sorted(self.rows.items())),
            tuple(sorted(self.serials.items())),
            tuple(sorted(self.transactions.items())),
            tuple(sorted(self.calls.items())),
            tuple(sorted(self.answers.items())),
            tuple(sorted(self.advisory)),
            self.log,
            self.replayed,
            self.clock,
            self.readers,
        )

    def tick_after_read(self, connection: int, op: Op) -> None:
        """Let time pass, but not for a repeat, or a loop that polls would never end."""
        if (connection, op) not in self.readers:
            self.readers |= {(connection, op)}
            self.clock += TICK

    def tick_after_write(self) -> None:
        """Let time pass, so that later writes get later times."""
        self.clock += TICK
        self.readers = frozenset()

    def committed(self) -> Commit:
        """Return the data without any transaction's locks and writes."""
        rows = sorted(self.rows.items())
        return Commit(
            tuple((key, Row(row.committed)) for key, row in rows if row.committed),
            tuple(sorted(self.serials.items())),
        )

    def holds_locks(self, connection: int) -> bool:
        """Say whether the connection's transaction has anything to release."""
        return any(row.owner == connection for row in self.rows.values()) or any(
            each.owner == connection and not each.by_session for each in self.advisory
        )

    def cycle(self, connection: int) -> list[int]:
        """Return the deadlock that a waiting connection is part of, if any."""
        found = [connection]
        while (call := self.calls.get(found[-1])) and call.blocker is not None:
            if call.blocker == connection:
                return found
            found.append(call.blocker)
        return []

    def fail(self, connection: int, error: Exception) -> Raised:
        """Abort the connection's statement and transaction."""
        self.calls.pop(connection, None)
        self.release(connection, commit=False)
        if connection in self.transactions:
            self.transactions[connection] = Transaction("failed")
        return Raised(type(error), str(error))

    def release(self, connection: int, commit: bool) -> None:
        """End a transaction's writes and locks, and wake those who wait for it."""
        gone = set()
        for key, row in list(self.rows.items()):
            if row.owner == connection:
                self.rows[key] = Row(
                    row.seen_by(connection) if commit else row.committed
                )
                if self.rows[key].committed is None:
                    gone.add(key)
                    del self.rows[key]
        if commit and self.log and (new := self.committed()).rows != self.log[-1].rows:
            self.log += (new,)
        self.advisory = [
            each
            for each in self.advisory
            if each.by_session or each.owner != connection
        ]
        for other, call in self.calls.items():
            groups = (tuple(x for x in each if x.key not in gone) for each in call.todo)
            call = call._replace(todo=tuple(filter(None, groups)))
            if call.blocker == connection and not call.wants:
                call = call._replace(blocker=None)
            self.calls[other] = call
        self.wake_advisory()

    def wake_advisory(self) -> None:
        """Wake those who wait for an advisory lock that is free."""
        held = {each.key for each in self.advisory}
        for other, call in self.calls.items():
            if call.wants and call.wants not in held:
                self.calls[other] = call._replace(blocker=None, wants="")

    def drop(self, connection: int) -> None:
        """Roll back after the connection has broken."""
        self.calls.pop(connection, None)
        self.answers.pop(connection, None)
        self.transactions.pop(connection, None)
        self.advisory = [each for each in self.advisory if each.owner != connection]
        self.release(connection, commit=False)

    def rename(self, old: int, new: int) -> None:
        """Give another number to a connection, with all that it holds."""
        for key, row in self.rows.items():
            if row.owner == old:
                self.rows[key] = row._replace(owner=new)
        for other, call in self.calls.items():
            if call.blocker == old:
                self.calls[other] = call._replace(blocker=new)
        self.advisory = [
            each._replace(owner=new) if each.owner == old else each
            for each in self.advisory
        ]
        if old in self.calls:
            self.calls[new] = self.calls.pop(old)
        if old in self.transactions:
            self.transactions[new] = self.transactions.pop(old)

    def fail_over(self, reuse_serials: bool) -> None:
        """Promote the replica, which breaks every transaction in progress.

        A sequence logs some values ahead, so the replica may or may not know of them.
        """
        self.rows, self.log = dict(self.log[0].rows), self.log[:1]
        if reuse_serials:
            uuids = {UUIDS: self.serials[UUIDS]} if UUIDS in self.serials else {}
            self.serials = dict(self.log[0].serials) | uuids
        self.transactions = dict.fromkeys(self.transactions, Transaction("lost"))
        self.answers |= dict.fromkeys(self.calls, LOST)
        self.calls, self.advisory = {}, []
