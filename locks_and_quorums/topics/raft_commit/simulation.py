"""An entry from an earlier term is overwritten, although a majority stored it."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Walkthrough,
    simulation,
)
from locks_and_quorums.topics.raft.protocol_coarse import State

from .diagram import model
from .protocol import Experiment, naive_commit_index, start

NAME = "raft-commit-rule"
FAILOVERS = [
    "write-n1",
    "vote-n2-n3",
    "write-n2",
    "append-n1-n3",
    "vote-n1-n3",
    "append-n2-n3",
]


def after_failovers(*moves: str) -> State:
    """Return the state in which the games begin, after any further moves."""
    return model(start(), Experiment()).replay([*FAILOVERS, *moves])[-1].state


def _n2_runs_after_the_commit(before: State, move: Move[State]) -> bool:
    return move.name == "vote-n2-n3" and bool(before.committed)


def opener() -> Simulation:
    """Return the simulation."""
    normal = model(start(), Experiment())
    return simulation(
        NAME,
        Walkthrough(
            normal,
            goal="Commit a write, and see what protects it.",
            intro="n1 won the first election, so it's the leader for term 1. "
            "It can't reach n2, but n1 and n3 still make a majority.",
            steps=["write-n1", "append-n1-n3", "vote-n2-n3"],
            conclusion="n2 can't become the leader without x=1, so the write is safe.",
        ),
        Walkthrough(
            normal,
            id="failovers",
            title="Two failovers",
            goal="Interrupt two leaders before they replicate.",
            intro="We start over. This time, n2 will time out before Ann's write "
            "reaches n3.",
            steps=FAILOVERS,
            conclusion="Two uncommitted entries now compete for index 1.",
        ),
        Challenge(
            model(after_failovers(), Experiment(naive_commit_index, no_ops=False)),
            goal="Get x=1 committed, then overwrite it.",
            intro="n1 is the leader for term 3. Here, leaders commit any entry that "
            "a majority has stored, even an old one like x=1. Voters compare logs "
            "by the term of the last entry first.",
            hint="Replicate x=1 first. Then compare the last terms on n2 and n3.",
            dead_ends={
                "vote": "n2 won the election before x=1 was committed, so n1 can "
                "no longer commit it.",
            },
        ),
        Fix(
            model(after_failovers("write-n1"), Experiment()),
            goal="Only an entry from the current term can trigger a commit. Try again.",
            intro="Replicating x=1 is no longer enough. To commit it, n1 has appended "
            "a no-op, an empty entry from its own term, and has to replicate that too.",
            hint="Let n1's no-op reach n3, and then try n2's election.",
            conclusion="x=1 can be overwritten only while it's still uncommitted.",
            decisive=_n2_runs_after_the_commit,
            bounds="one more term and one no-op per leader",
        ),
    )
