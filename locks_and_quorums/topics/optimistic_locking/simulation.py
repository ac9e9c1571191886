"""The simulation and figures of the chapter on optimistic locking."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Diagram,
    Fix,
    Move,
    Simulation,
    Statement,
    Walkthrough,
    WithDirections,
    diagram,
    simulation,
)
from locks_and_quorums.figures.sql import (
    RowView,
    SessionView,
    sql_scene,
    write_statement,
)

from .diagram import model
from .protocol import State

NAME = "optimistic-locking"
CONFLICT = ["ann-select", "bob-select", "ann-update", "ann-commit", "bob-update"]


def _commits_a_retry(_before: State, move: Move[State]) -> bool:
    sent = ([each.command for each in s.history] for s in move.state.sessions)
    return any("ROLLBACK" in each and "COMMIT" in each for each in sent)


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(),
            goal="Ann and Bob each add their name to the same document.",
            intro="The document is a row with a version number. A save succeeds "
            "only if that number hasn't changed.",
            steps=[*CONFLICT, "bob-rollback", "bob-select", "bob-update", "bob-commit"],
            conclusion="Both edits are saved, at the cost of one retry.",
        ),
        Challenge(
            model(checks_row_count=False),
            goal="This app ignores the row count. Make it lose an edit.",
            intro=WithDirections(
                "Each save is an UPDATE that matches only the version that it read, "
                "but the app commits even if no row matched. [You choose which session "
                "runs next.]"
            ),
            hint="Let both sessions read before either commits.",
            conclusion="The only sign of the conflict was “0 rows”, and the app "
            "never checked it.",
            dead_ends={
                "": "This session committed before the other read, so the second "
                "edit will include the first.",
            },
        ),
        Fix(
            model(),
            goal="The app now retries if no row was updated. Try to lose an edit.",
            intro="Run the statements in the order that lost an edit before, or "
            "have both sessions run UPDATE before either commits.",
            hint="Let both sessions read before either commits.",
            conclusion="Only one UPDATE can succeed per version, and the loser of a "
            "conflict starts over.",
            decisive=_commits_a_retry,
            bounds="two sessions and one edit each",
        ),
        caption="A model of PostgreSQL at READ COMMITTED, its default isolation level. "
        "Each attempt runs in its own transaction.",
    )


def lock_wait() -> Diagram:
    """Return the moment at which both sessions have sent their UPDATE."""
    system = model()
    trace = system.replay(["ann-select", "bob-select", "ann-update", "bob-update"])
    return diagram(
        system.scene(trace[-1].state),
        "Bob's UPDATE waits for Ann's row lock. After she commits, the version is "
        "13, so his WHERE clause no longer matches and he updates nothing.",
    )


def write_skew() -> Diagram:
    """Return two doctors who both passed a version check on their own row."""
    names = ("Ann", "Bob")
    sessions = [
        SessionView(
            name,
            [
                Statement(f"{turn}. SELECT both", "2 on call"),
                write_statement(f"{turn + 2}. UPDATE {name}\nWHERE version = 1", 1),
            ],
        )
        for turn, name in enumerate(names, 1)
    ]
    rows = [RowView(f"{name}: off call", "version 1 → 2", tone="bad") for name in names]
    return diagram(
        sql_scene(sessions, rows, table="doctors: nobody is on call"),
        "Both doctors read (1, 2) before either writes (3, 4). They update different "
        "rows, so each still finds version 1.",
    )
