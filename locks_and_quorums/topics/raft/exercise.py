"""Exercise: write Raft's voting rule."""

import ast
from collections.abc import Iterator
from dataclasses import replace
from functools import cache, partial
from itertools import combinations_with_replacement, product

from locks_and_quorums.figures.scenes import counterexample
from locks_and_quorums.grading.answer import Answer, AnswerError, false_if_none
from locks_and_quorums.grading.searches import search
from locks_and_quorums.grading.task import Judged, Task

from . import protocol_coarse as raft_coarse
from .diagram_coarse import granted, model, objection
from .protocol import Entry, RequestVote, Server, VotingRule
from .protocol_coarse import State, bad_leader

NAME = "grant-a-vote"
STARTER = """\
def grant_vote(voter, request):
    return request.term == voter.term
"""
SOLUTION = """\
def grant_vote(voter, request):
    if request.term < voter.term:
        return False
    if voter.voted_for not in (None, request.candidate):
        return False
    theirs = (request.last_log_term, request.last_log_index)
    mine = (voter.last_log_term, voter.last_log_index)
    return theirs >= mine
"""


def single_requests(name: str) -> Iterator[State]:
    """Yield states in which `name` is about to ask n1 for a vote, simplest first."""
    logs = [
        tuple(
            Entry(term, f"{key}={term}") for key, term in zip("xy", terms, strict=False)
        )
        for length in range(3)
        for terms in combinations_with_replacement((1, 2, 3), length)
    ]
    start = State()
    votes = (None, "n2", "n3", "n1")
    for ahead, vote, mine, theirs in product((0, 1), votes, logs, logs):
        term = 1 + max((entry.term for entry in mine + theirs), default=0)
        voter = replace(start.server("n1"), term=term + ahead, voted_for=vote, log=mine)
        candidate = replace(start.server(name), term=term - 1, log=theirs)
        yield raft_coarse.time_out(start.updated(voter).updated(candidate), name)


def wrong_vote(state: State, name: str, rule: VotingRule) -> str | None:
    """Explain how n1's decision differs from Raft's, if it does."""
    event, _ = raft_coarse.request_vote(state, name, "n1", rule)
    if granted(event) == granted(raft_coarse.request_vote(state, name, "n1")[0]):
        return None
    voter, candidate = state.server("n1"), state.server(name)
    if granted(event):
        # Raft compares the logs again, but repeating a vote that was cast is safe.
        if (voter.term, voter.voted_for) == (candidate.term, name):
            return None
        return f"n1 should deny this vote, because {objection(voter, candidate)}."
    if voter.voted_for:
        return (
            f"n1 already voted for {name}, but the response was lost and {name} is "
            "retrying. n1 should grant the same vote again."
        )
    return (
        f"n1 should grant this vote: it hasn't voted in term {voter.term}, and "
        f"{name}'s log is at least as up to date as its own. Denying valid requests "
        "can leave the cluster without a leader."
    )


def reject_borrowed_rule(source: str) -> None:
    """Fail a solution that imports the chapter's implementation."""
    for node in ast.walk(ast.parse(source)):
        is_import = isinstance(node, ast.Import | ast.ImportFrom)
        if is_import and "raft" in ast.unparse(node):
            raise AnswerError("Write the rule yourself, instead of importing ours.")


def grade(answer: Answer) -> Judged:
    """Search elections for a safety violation, then check individual decisions."""
    reject_borrowed_rule(answer.source)

    @cache  # so that a counterexample replays the decisions that the search saw
    def rule(voter: Server, request: RequestVote) -> bool:
        decision = false_if_none(answer(voter, request))
        if decision not in (True, False):
            raise AnswerError(
                f"`grant_vote` returned {decision!r}. Return True or False."
            )
        return bool(decision)

    def failure(text: str, start: State, moves: list[str]) -> Judged:
        # The verdict states the violation, so the figure needn't repeat it.
        figure = counterexample(NAME, model(start, rule, lambda _: None), moves)
        return Judged(False, text, figure)

    steps = partial(raft_coarse.steps, rule=rule)
    for start in (
        raft_coarse.lagging_follower("x=1", "x=2"),
        raft_coarse.deposed_leader(),
    ):
        found = search(start, steps, lambda state: not bad_leader(state))
        if not found.ok:
            text = f"With this rule, {bad_leader(found.path[-1][1])}"
            return failure(text, start, [event.name for event, _ in found.path])
    requests = [(name, each) for name in ("n2", "n3") for each in single_requests(name)]
    for name, start in requests:
        if mistake := wrong_vote(start, name, rule):
            return failure(mistake, start, [f"vote-{name}-n1"])
    return Judged(
        True,
        "In every interleaving of two elections among three servers, no term had two "
        "leaders and each new leader had the committed writes. Your rule also makes "
        "a correct decision in all "
        f"{len(requests):,} combinations of terms, votes and logs that were checked.",
    )


TASK = Task(
    name=NAME,
    asks="grant_vote",
    starter=STARTER,
    judge=grade,
    hints=(
        "There are three reasons to deny a vote: the request's term, a vote that "
        "has already been cast, and the candidate's log. The starter checks the first.",
        "`voter.voted_for` must be None or this same candidate. Then compare the last "
        "log terms, and use the last indexes only to break a tie. Equal logs pass.",
    ),
    repairs={"term, vote and log": SOLUTION},
)
