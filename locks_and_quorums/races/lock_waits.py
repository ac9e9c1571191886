"""Notice lock waits in PostgreSQL, and keep them from making a run unrepeatable.

Two things would depend on timing. The victim of a deadlock is whichever waiter checks
for it first, so a wait counts only once the server has logged that its check found
none. The statement that closes a cycle is then always the victim. And waiters that
wake together race each other, so each is stopped until the scheduler resumes it.
"""

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from locks_and_quorums.servers.postgres_server import PostgresServer

from .steps import own_work

WATCHING = "watch for lock waits"
SETTINGS = {"deadlock_timeout": "1ms", "log_lock_waits": "on"}


class LockWaits:
    """Watches one server's log and lock table."""

    def __init__(self, server: PostgresServer) -> None:
        server.set(**SETTINGS)
        self._log = server.process.log
        self._connection = server.connect(autocommit=True)

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()

    @own_work(WATCHING)
    def forget(self) -> None:
        """Empty the log, so that it shows only what happens next."""
        os.truncate(self._log, 0)

    @own_work(WATCHING)
    def has_begun(self, pid: int) -> bool:
        """Return whether a process has started to wait, and is in no deadlock."""
        return f"process {pid} still waiting".encode() in self._log.read_bytes()

    def is_blocked(self, pid: int) -> bool:
        """Return whether a process has yet to be granted its lock."""
        return self.finds("SELECT WHERE cardinality(pg_blocking_pids(%s)) > 0", pid)

    def finds(self, query: str, value: object) -> bool:
        """Return whether a query has any rows."""
        return bool(self._connection.execute(query, [value]).rowcount)

    def advisory(self) -> set[tuple[Any, ...]]:
        """Return the advisory locks that are held, each with its process first."""
        query = """SELECT pid, database, classid, objid, objsubid, mode FROM pg_locks
            WHERE locktype = 'advisory' AND granted"""
        return set(self._connection.execute(query))

    def readers(self) -> set[int]:
        """Return the processes whose open transaction has written nothing."""
        query = """SELECT pid FROM pg_stat_activity
            WHERE state = 'idle in transaction' AND backend_xid IS NULL"""
        return {pid for (pid,) in self._connection.execute(query)}

    @contextmanager
    def frozen(self, pid: int) -> Iterator[None]:
        """Keep a waiting process from continuing, even when it's granted the lock."""
        with own_work(WATCHING):
            os.kill(pid, signal.SIGSTOP)
        try:
            yield
        finally:
            self.forget()
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)
