"""Transactions and row locks, as PostgreSQL runs them at READ COMMITTED.

A row holds one integer. Plain reads see committed values and never wait. Writes and
locking reads wait for the row's lock, which is held until the transaction ends. Shared
locks, inserts and deadlock detection are left out, so a deadlock just stays stuck.
"""

from collections.abc import Callable, Generator
from dataclasses import dataclass, replace

Values = tuple[tuple[str, int], ...]
CHECK_FAILED = -1  # in place of a row count


@dataclass(frozen=True)
class Select:
    """Reads a row. The result is its value."""

    row: str
    for_update: bool = False


@dataclass(frozen=True)
class Decrement:
    """UPDATE ... SET value = value - 1. The result is the row count."""

    row: str
    if_positive: bool = False  # adds WHERE value > 0


@dataclass(frozen=True)
class Commit:
    """Ends the transaction, after any last writes to rows that it has locked."""

    writes: Values = ()


@dataclass(frozen=True)
class Rollback:
    """Ends the transaction and discards its writes."""


Command = Select | Decrement | Commit | Rollback
Transaction = Generator[Command, int]


@dataclass(frozen=True)
class Session:
    """A client: its program, and how far it has run."""

    name: str
    program: Callable[[], Transaction]
    history: tuple[tuple[Command, int], ...] = ()
    locks: tuple[str, ...] = ()
    uncommitted: Values = ()
    waits_for: str = ""  # a row

    @property
    def next_command(self) -> Command | None:
        """The command that the program sends next, or is blocked on."""
        transaction = self.program()
        try:
            command = next(transaction)
            for _, result in self.history:
                command = transaction.send(result)
        except StopIteration:
            return None
        return command


@dataclass(frozen=True)
class Database:
    """The committed rows and every session."""

    rows: Values
    sessions: tuple[Session, ...]
    autocommit: bool = False
    check_constraint: bool = False  # CHECK (value >= 0)

    def holder(self, row: str) -> str:
        """Return the name of the session that has locked a row, if any."""
        return next((each.name for each in self.sessions if row in each.locks), "")

    def ready(self) -> list[Session]:
        """Return the sessions that can send a command."""
        return [s for s in self.sessions if s.next_command and not s.waits_for]

    @property
    def deadlocked(self) -> bool:
        """Whether some sessions are waiting and none can move."""
        return not self.ready() and any(each.waits_for for each in self.sessions)

    def step(self, session: Session) -> Database:
        """Run a session's next command, then resume any commands that it unblocks."""
        after = self._execute(session)
        for other in after.sessions:
            if other.waits_for and not after.holder(other.waits_for):
                return after.step(other)
        return after

    def _with(self, session: Session) -> Database:
        sessions = (session if s.name == session.name else s for s in self.sessions)
        return replace(self, sessions=tuple(sessions))

    def _access(
        self, session: Session, command: Select | Decrement
    ) -> tuple[Session, int]:
        row = command.row
        result = value = dict(self.rows + session.uncommitted)[row]
        if isinstance(command, Select):
            needs_lock = command.for_update
        else:  # evaluated again after a wait, on the newly committed value
            result = int(value > 0 or not command.if_positive)
            # An UPDATE that waited keeps the lock even if it no longer matches.
            needs_lock = bool(result or session.waits_for)
        if needs_lock and row not in session.locks:
            if self.holder(row):
                return replace(session, waits_for=row), 0
            session = replace(session, locks=(*session.locks, row), waits_for="")
        if isinstance(command, Select) or not result:
            return session, result
        if self.check_constraint and value < 1:  # an error aborts the transaction
            return replace(session, locks=(), uncommitted=()), CHECK_FAILED
        return replace(session, uncommitted=(*session.uncommitted, (row, value - 1))), 1

    def _execute(self, session: Session) -> Database:
        command = session.next_command
        assert command is not None
        result = 0
        if isinstance(command, Select | Decrement):
            session, result = self._access(session, command)
            if session.waits_for:
                return self._with(session)
        rows = dict(self.rows)
        if isinstance(command, Commit):
            rows.update(session.uncommitted + command.writes)
        elif self.autocommit:
            rows.update(session.uncommitted)
        if self.autocommit or isinstance(command, Commit | Rollback):
            session = replace(session, locks=(), uncommitted=())
        history = (*session.history, (command, result))
        session = replace(session, history=history)
        return replace(self._with(session), rows=tuple(rows.items()))


def check_then_act(for_update: bool = False) -> Transaction:
    """Buy an item by reading the stock and then decrementing it."""
    stock = yield Select("qty", for_update)
    sold = stock > 0 and (yield Decrement("qty")) == 1
    yield Commit() if sold else Rollback()


def atomic_update() -> Transaction:
    """Buy an item with one statement that both checks and decrements."""
    row_count = yield Decrement("qty", if_positive=True)
    yield Commit() if row_count == 1 else Rollback()


def transfer(source: str, target: str, amount: int, ordered: bool) -> Transaction:
    """Lock two accounts, optionally in sorted order, and move money between them."""
    balance = {}
    for row in sorted([source, target]) if ordered else [source, target]:
        balance[row] = yield Select(row, for_update=True)
    yield Commit(
        ((source, balance[source] - amount), (target, balance[target] + amount))
    )
