"""Decide which heartbeat responses let a leader serve a linearizable read."""

from dataclasses import dataclass, replace
from itertools import combinations, pairwise, product
from typing import NamedTuple

from locks_and_quorums.figures.scenes import Message
from locks_and_quorums.grading.answer import AnswerError
from locks_and_quorums.grading.path_replay import failure
from locks_and_quorums.grading.searches import search
from locks_and_quorums.grading.task import Judged, Task

from .diagram import scene
from .protocol import NEW, OLD, State, has_majority

NAME = "know-that-you-lead"
OTHERS = ("n2", "n3")
# Moments: n1 asks, may hear at once, Bob reads, n1 asks anew, and hears the rest.
ASKED, EARLY, BEGAN, ASKED_ANEW, LATE = range(5)
CLOCKS = (  # when these are, in ms; a rule that types a time fails with one of them
    (10, 20, 30, 31, 40),
    (230, 231, 231, 260, 290),
)
SIZES = (3, 4, 5, 6, 7)


class Reply(NamedTuple):
    """What another server has answered to n1."""

    server: str
    accepted: bool  # does it still follow n1?
    sent_at: int  # when n1 sent the question
    received_at: int  # when the answer came


@dataclass(frozen=True)
class Cluster:
    """Three servers: n1 leads, and n2 may be elected in its place."""

    elected: bool = False  # n2, by itself and n3
    is_set: bool = False  # the new price, at n2, and Ann was told so
    began: bool = False  # Bob has asked n1
    sent: tuple = ()  # answers on their way: (server, does it follow, when asked)
    heard: tuple = ()  # those that have come: the same, and when


class Rule:
    """The reader's function; it must not remember."""

    def __init__(self, answer):
        self.answer = answer
        self.known = {}  # by arguments: what it said

    def allows(self, began, replies, members):
        """Say whether n1 may answer."""
        question = began, tuple(replies), members
        if question not in self.known:
            self.known[question] = self._asked(*question)
        return self.known[question]

    def ask_again(self):
        """Refuse a function that does not say the same to the same question."""
        for question, before in reversed(list(self.known.items())):
            if self._asked(*question) != before:
                raise AnswerError(
                    f"`may_answer`, from line {self.answer.line} on, gave different "
                    "results for the same arguments. It must not keep state between "
                    "calls."
                )

    def _asked(self, began, replies, members):
        said = self.answer(began, list(replies), members)
        if isinstance(said, str) or hasattr(said, "send"):
            raise AnswerError(
                f"`may_answer`, from line {self.answer.line} on, returned {said!r}; "
                "return True or False."
            )
        return bool(said)


def replies_of(now, clock):
    """Return what n1 has heard, as the reader's function gets it."""
    return [Reply(*each[:2], clock[each[2]], clock[each[3]]) for each in now.heard]


def steps(now):
    """Say what can happen next. Before there is a new price, no read is wrong."""
    if not now.elected:
        yield "n2 and n3: elect n2", replace(now, elected=True)
    elif not now.is_set:
        yield "Ann: set 20 at n2", replace(now, is_set=True)
    elif not now.began:
        yield "Bob: ask n1", replace(now, began=True)
    known = {(each[0], each[2]) for each in (*now.sent, *now.heard)}
    for server in OTHERS:
        for asked in (ASKED, ASKED_ANEW)[: 1 + now.began]:
            if (server, asked) not in known:
                said = "I do not follow you" if now.elected else "I follow you"
                sent = tuple(sorted((*now.sent, (server, not now.elected, asked))))
                yield f"{server}: say “{said}”", replace(now, sent=sent)
    for each in now.sent:
        sent = tuple(other for other in now.sent if other != each)
        heard = tuple(sorted((*now.heard, (*each, LATE if now.began else EARLY))))
        yield f"n1: hear {each[0]}", replace(now, sent=sent, heard=heard)


def judge_rule(answer):
    """Search for an old price, then try more servers, then ask whether n1 answers."""
    rule = Rule(answer)
    for clock in CLOCKS:

        def is_right(now, clock=clock):
            replies = replies_of(now, clock)
            return not (now.began and rule.allows(clock[BEGAN], replies, 3))

        found = search(Cluster(), steps, is_right)
        if not found.ok:
            rule.ask_again()
            return stale_read(found, clock)
        states = found.states  # the same by any clock
    cases = 0
    for clock, members in product(CLOCKS, SIZES):
        for replies, words in after_an_election(clock, members):
            cases += 1
            if rule.allows(clock[BEGAN], replies, members):
                return stale_in_cluster(replies, members, clock, words)
    waits = keeps_waiting(rule)
    rule.ask_again()
    if waits:
        return Judged(
            False, f"Your reads are safe, but they block unnecessarily: {waits}"
        )
    return Judged(
        True,
        "n1 never serves a stale price, and it responds after one round of "
        f"heartbeats while it has a majority. The grader checked all {states:,} "
        f"cases of three servers around one election, and {cases} more with up to "
        "seven servers.",
    )


def after_an_election(clock, members):
    """Yield what n1 may have heard when n2 leads, with the case in words.

    A majority has elected n2. The others still follow n1, and may answer several times.
    """
    names = [f"n{number}" for number in range(2, members + 1)]
    voters = members // 2 + 1
    left, gone = names[voters:], names[:voters]
    old = [Reply(name, True, clock[ASKED], clock[LATE]) for name in names]
    for times, with_old, say_no in product((1, 2, 4), (False, True), (False, True)):
        anew = [
            Reply(name, True, clock[ASKED_ANEW] + again, clock[LATE] + again)
            for again in range(times)
            for name in left
        ]
        refusals = [
            Reply(name, False, clock[ASKED_ANEW], clock[LATE])
            for name in gone
            if say_no
        ]
        words = (
            f"{voters} of {members} servers have elected n2, which acknowledged "
            f"Ann's write. Only {' and '.join(['n1', *left])} can still support n1."
        )
        yield (old if with_old else []) + anew + refusals, words


def keeps_waiting(rule):
    """Say where n1 leads, hears a majority, and does not answer; else None."""
    for clock, members in product(CLOCKS, SIZES):
        names = [f"n{number}" for number in range(2, members + 1)]
        old = [Reply(name, True, clock[ASKED], clock[EARLY]) for name in names]
        overtaken = [each._replace(received_at=clock[LATE] + 1) for each in old]
        for size in (n for n in range(members) if has_majority(names[:n], members)):
            for some in combinations(names, size):
                anew = [
                    Reply(name, True, clock[ASKED_ANEW], clock[LATE]) for name in some
                ]
                for replies in (anew, old + anew, anew + overtaken):
                    if not rule.allows(clock[BEGAN], replies, members):
                        return (
                            f"in a cluster of {members}, {' and '.join(some)} "
                            "acknowledged heartbeats sent after Bob's read arrived. "
                            "That's a majority with n1, yet n1 keeps waiting."
                        )
    return None


def reply_message(server, follows, sent):
    """Draw a response to the heartbeat that n1 sent at some time."""
    return Message(
        server, "n1", f"{'yes' if follows else 'no'} ({sent} ms)", response=True
    )


def draw(now, clock, served=False):
    """Draw the cluster, with the heartbeat responses in flight."""
    state = State(
        leader="n2" if now.elected else "n1",
        committed=NEW if now.is_set else OLD,
        write="done" if now.is_set else "idle",
        read="confirming" if now.began and not served else "idle",
        reads=int(now.began),
        oldest_allowed=NEW,
        result=OLD if served else None,
    )
    messages = [reply_message(name, yes, clock[sent]) for name, yes, sent in now.sent]
    return replace(
        scene(state),
        messages=messages,
        legend="In parentheses: when n1 sent the heartbeat",
    )


def narrate(before, after, clock):
    """Say what changed in one step."""
    for name, follows, sent in set(after.sent) - set(before.sent):
        verb = "acknowledges" if follows else "rejects"
        return f"{name} {verb} the heartbeat that n1 sent at {clock[sent]} ms."
    for name, _, _, received in set(after.heard) - set(before.heard):
        return f"{name}'s response reaches n1 at {clock[received]} ms."
    if after.began:
        return f"Bob's read reaches n1 at {clock[BEGAN]} ms."
    if after.is_set:
        return f"n2 commits Ann's write of ${NEW} and acknowledges it."
    return "n2 and n3 elect n2, without n1 knowing."


STALE = f"Bob read ${OLD} after Ann's write of ${NEW} was acknowledged."
SERVED = f"Your function returns True, so n1 serves ${OLD}."


def stale_read(found, clock):
    """Replay the shortest interleaving that ends in a stale read."""
    states = [Cluster(), *(state for _, state in found.path)]
    frames = [(narrate(a, b, clock), draw(b, clock)) for a, b in pairwise(states)]
    frames.append((SERVED, draw(states[-1], clock, served=True)))
    why = "No follower had confirmed n1's leadership."
    if any(follows for _, follows, *_ in states[-1].heard):
        why = "n1 relied on a response that was sent before the election."
    return failure(NAME, f"{STALE} {why}", draw(Cluster(), clock), frames)


def stale_in_cluster(replies, members, clock, situation):
    """List the responses that were mistaken for a majority."""
    responses = [
        f"{each.server} {'acknowledges' if each.accepted else 'rejects'} "
        f"the heartbeat sent at {each.sent_at} ms."
        for each in replies
    ]
    events = situation, f"Bob's read arrives at {clock[BEGAN]} ms.", *responses, SERVED
    return Judged(False, f"With {members} servers, {STALE}", steps=events)


STARTER = """
def may_answer(read_at, responses, members):
    yes = [r for r in responses if r.accepted]
    return 2 * (len(yes) + 1) > members
"""

SOLUTION = """
def may_answer(read_at, responses, members):
    followers = {
        r.server for r in responses
        if r.accepted and r.sent_at > read_at
    }
    return 2 * (len(followers) + 1) > members
"""

TASK = Task(
    name=NAME,
    asks="may_answer",
    starter=STARTER,
    judge=judge_rule,
    hints=(
        "A response can be delayed while an election takes place. Which of its two "
        "times proves that the follower sent it after the read arrived?",
        "Count only positive responses to heartbeats sent after `read_at`, and "
        "count each server once.",
    ),
    repairs={"count servers that acknowledged a new heartbeat": SOLUTION},
)
