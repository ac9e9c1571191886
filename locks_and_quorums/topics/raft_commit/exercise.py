"""Compute a Raft leader's commit index."""

from collections.abc import Iterator
from functools import cache, partial
from typing import NamedTuple

from locks_and_quorums.figures.scenes import Cell, Link, Node, Scene
from locks_and_quorums.grading.answer import Answer, AnswerError
from locks_and_quorums.grading.scene_sequence import failure
from locks_and_quorums.grading.searches import search
from locks_and_quorums.grading.task import Judged, Task
from locks_and_quorums.topics.raft import protocol as raft

NAME = "count-the-committed"
MAX_WRITES = 2
# The leader's term, its log and n2's log. The last is a cluster's first leader.
LOGS = ((3, (1,), (2,)), (7, (2, 4), (2, 5)), (6, (4,), ()), (1, (1,), ()))
Terms = tuple[int, ...]  # a log, reduced to the term of each entry
Step = tuple[str, int]  # what happens, and to which server


class State(NamedTuple):
    """The logs while n1 leads, up to the next election. Servers count from 0."""

    term: int
    logs: tuple[Terms, ...]
    match: tuple[int, ...]
    committed: int = 0  # according to the reader's function
    leader: int = 0


def starts() -> Iterator[State]:
    """Yield clusters in which n2 may have a conflicting entry."""
    for size in (3, 4, 5):
        for term, log, rival in LOGS:
            shared = common(log, rival)
            logs = (log, rival, *[log[:shared]] * (size - 2))
            yield State(term, logs, (len(log), *[shared] * (size - 1)))


def common(one: Terms, other: Terms) -> int:
    """Return the length of two logs' common prefix."""
    length = 0
    while one[length : length + 1] == other[length : length + 1] != ():
        length += 1
    return length


@cache
def would_vote(voter: Terms, candidate: Terms) -> bool:
    """Apply Raft's election restriction."""
    first, second = (
        raft.Server("", (), log=tuple(raft.Entry(term, "") for term in log))
        for log in (voter, candidate)
    )
    return raft.up_to_date(first, raft.vote_request(second))


def call_text(log: Terms, match: tuple[int, ...], term: int) -> str:
    """Return a call as the reader would write it."""
    return f"committed({list(log)}, {list(match)}, {term})"


class Rule:
    """The reader's function, with its results validated and cached."""

    def __init__(self, answer: Answer) -> None:
        self.answer = answer
        self.results: dict[tuple[Terms, tuple[int, ...], int], int] = {}

    def __call__(self, state: State) -> int:
        arguments = state.logs[0], state.match, state.term
        if arguments not in self.results:
            self.results[arguments] = self._evaluate(*arguments)
        return self.results[arguments]

    def check_deterministic(self) -> None:
        for arguments, before in self.results.items():
            if (index := self._evaluate(*arguments)) != before:
                raise AnswerError(
                    "`committed` returns different results for the same arguments, "
                    f"{before} and {index}. Many leaders call it, so it can't keep "
                    "state between calls."
                )

    def _evaluate(self, log: Terms, match: tuple[int, ...], term: int) -> int:
        index = self.answer(list(log), list(match), term)
        if isinstance(index, bool) or index not in range(len(log) + 1):
            raise AnswerError(
                f"`{call_text(log, match, term)}` returned {index!r}; return the "
                f"number of committed entries, from 0 to {len(log)}."
            )
        return int(index)


def steps(rule: Rule, state: State) -> Iterator[tuple[Step, State]]:
    """Yield each write, replication of one entry, and election."""

    def store(server: int, log: Terms, index: int) -> State:
        logs, match = list(state.logs), list(state.match)
        logs[server], match[server] = log, index
        after = State(state.term, tuple(logs), tuple(match))
        return after._replace(committed=max(state.committed, rule(after)))

    if state.leader:
        return
    own, *others = state.logs
    if own.count(state.term) < MAX_WRITES:
        yield ("write", 0), store(0, (*own, state.term), len(own) + 1)
    for server, log in enumerate(others, 1):
        prefix = own[: common(own, log) + 1]
        if (after := store(server, prefix, len(prefix))) != state:
            yield ("append", server), after
        if 2 * sum(would_vote(voter, log) for voter in state.logs) > len(state.logs):
            yield ("elect", server), state._replace(leader=server)


def is_safe(state: State) -> bool:
    """Return whether the leader has every committed entry."""
    return common(state.logs[0], state.logs[state.leader]) >= state.committed


def scene(state: State) -> Scene:
    """Draw the logs, with the entries that the reader's function has committed."""
    nodes = []
    for server, log in enumerate(state.logs):
        committed = min(state.committed, common(state.logs[0], log))
        cells = [Cell(f"t{term}", tone="good") for term in log[:committed]]
        cells += [Cell(f"t{term}", pending=True) for term in log[committed:]]
        leads = server == state.leader
        nodes.append(
            Node(
                f"n{server + 1}",
                row=min(server, 1),
                badge="leader" if leads else "",
                status=f"term {state.term + bool(server)}" if leads else "",
                tone="bad" if leads and not is_safe(state) else "plain",
                cells=cells,
            )
        )
    links = [Link("n1", node.id) for node in nodes[1:]]
    legend = "t1 is an entry from term 1.\nSolid entries are those you have committed."
    return Scene(nodes, links, legend=legend)


def narrate(rule: Rule, step: Step, after: State) -> str:
    """Say what a step did, and what the reader's function returned."""
    kind, server = step
    if kind == "elect":
        return (
            f"n{server + 1} wins the next election, because its log is at least as up "
            "to date as the logs on a majority of the servers."
        )
    verb = "appends" if kind == "write" else "stores"
    call = call_text(after.logs[0], after.match, after.term)
    return (
        f"n{server + 1} {verb} entry {after.match[server]}, and {call} returns "
        f"{rule(after)}."
    )


def grade(answer: Answer) -> Judged:
    """Search for a lost entry, then for one that should have been committed."""
    rule, count = Rule(answer), 0
    for start in starts():
        found = search(start, partial(steps, rule), is_safe)
        if not found.ok:
            rule.check_deterministic()
            last = found.path[-1][1]
            text = (
                f"Your rule commits entry {last.committed}, but n{last.leader + 1} is "
                "then elected without it and can overwrite it."
            )
            trace = [(narrate(rule, *each), scene(each[1])) for each in found.path]
            return failure(NAME, text, scene(start), trace)
        count += found.states
    rule.check_deterministic()
    for (log, match, term), result in rule.results.items():
        index = raft.majority_index(list(match))
        if result < index and log[index - 1] == term:
            return Judged(
                False,
                f"Your rule is too cautious. `{call_text(log, match, term)}` returned "
                f"{result}, but entry {index} is from the current term and on a "
                "majority, so it's committed.",
            )
    return Judged(
        True,
        "Your rule commits everything that Raft would, "
        "and the next leader always has every committed "
        f"entry. The search covered {count:,} cases with three to five servers.",
    )


STARTER = """
def committed(log, match_index, term):
    majority = len(match_index) // 2 + 1
    count = 0
    for n in range(1, len(log) + 1):
        have = [s for s in match_index if s >= n]
        if len(have) >= majority:
            count = n
    return count
"""

SOLUTION = """
def committed(log, match_index, term):
    majority = len(match_index) // 2 + 1
    count = 0
    for n in range(1, len(log) + 1):
        have = [s for s in match_index if s >= n]
        if len(have) >= majority and log[n - 1] == term:
            count = n
    return count
"""

TASK = Task(
    name=NAME,
    asks="committed",
    starter=STARTER,
    judge=grade,
    hints=(
        "The starter never looks at `term`. Which entries can a leader commit by "
        "counting replicas, and which are committed indirectly?",
        "`log[n - 1]` is the term of entry n. Don't stop at an entry from an earlier "
        "term, because a later entry can still commit it.",
    ),
    repairs={"count replicas only for the current term": SOLUTION},
)
