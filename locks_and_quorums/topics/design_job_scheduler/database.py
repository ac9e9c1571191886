"""The scheduler's table of runs, in a database whose clock the scenarios advance."""

from datetime import timedelta
from typing import Any

from locks_and_quorums.designs import Postgres
from locks_and_quorums.designs.errors import Rejected
from locks_and_quorums.designs.postgres.sql_clock import START
from locks_and_quorums.designs.postgres.sql_server import State
from locks_and_quorums.designs.postgres.sql_statements import Statement
from locks_and_quorums.designs.store import Op, Outcome
from locks_and_quorums.designs.values import thaw

RUNS = """
CREATE TABLE runs (
  id bigserial PRIMARY KEY,
  job_id bigint NOT NULL,
  scheduled_at timestamptz NOT NULL,
  available_at timestamptz NOT NULL,
  attempts int NOT NULL DEFAULT 0,
  status text NOT NULL
    DEFAULT 'pending' CHECK (status IN
      ('pending', 'done', 'dead')),
  result text,
  UNIQUE (job_id, scheduled_at));
"""
# Another job's runs are on their first attempt, as the scenarios' often are.
BYSTANDERS = {
    "db": """INSERT INTO runs VALUES
    (90, 52, '2024-12-31', '2024-12-31', 1, 'done', 'sent'),
    (91, 52, '2025-01-01', '2025-01-02', 1, 'pending', NULL);"""
}
SLEEP = "SELECT pg_sleep($1)"
SESSION_LOCKS = ("pg_advisory_lock", "pg_try_advisory_lock")


async def wait(db: Any, seconds: int) -> None:
    """Let time pass."""
    await db.execute(SLEEP, seconds)


def _seconds(op: Op) -> int:
    text, *args = thaw(op.args)
    return args[0] if text == SLEEP else 0


class Runs(Postgres):
    """Holds one job's runs. `due` maps each one's ID to the seconds until it's due.

    The `expiry` fault jumps to whichever deadline a solution has set, so it can't tell
    a lease of 30 seconds from one of a day. Here, only `wait` makes time pass.
    """

    def __init__(
        self, due: dict[int, int], attempts: dict[int, int] | None = None
    ) -> None:
        self.due = due
        times = {id: START + timedelta(seconds=each) for id, each in due.items()}
        used = dict.fromkeys(due, 0) | (attempts or {})
        rows = ", ".join(
            f"({id}, 41, '{at}', '{at}', {used[id]})" for id, at in times.items()
        )
        columns = "id, job_id, scheduled_at, available_at, attempts"
        schema = f"{RUNS}INSERT INTO runs ({columns}) VALUES {rows};"
        super().__init__(schema, ticks_on_reads=False)

    def _prepare(self, op: Op) -> tuple[Statement, ...]:
        statements = () if _seconds(op) else super()._prepare(op)
        if any(s.advisory and s.advisory[0] in SESSION_LOCKS for s in statements):
            # The model would release a forgotten one when the handler returns.
            raise Rejected(
                "connections are pooled, so a session's advisory lock can outlive "
                "this call. Use a lock that ends with its transaction."
            )
        return statements

    def apply(self, state: State, connection: int, op: Op) -> list[Outcome]:
        """Advance the clock, or run a statement."""
        if seconds := _seconds(op):
            later = state.clock + timedelta(seconds=seconds)
            return [Outcome(state._replace(clock=later))]
        return super().apply(state, connection, op)

    def describe(self, op: Op) -> str:
        """Return a call as it appears in a counterexample."""
        seconds = _seconds(op)
        return f"{seconds} seconds pass" if seconds else super().describe(op)
