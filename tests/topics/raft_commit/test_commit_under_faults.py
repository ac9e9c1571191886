"""Raft's log under loss, delay, doubled messages and restarts, message by message.

The chapter's steps are whole elections and copies. Here is the protocol beneath them,
written anew: requests and answers of their own, one entry at a time, and servers that
forget what is not on disk. What has to hold: no two servers call different entries
committed at the same place, and each new leader has all that is committed.
"""

import random
from itertools import permutations

import pytest
import whole_elections
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from whole_elections import end_of

from locks_and_quorums.grading import open_task
from locks_and_quorums.simulator import search

pytestmark = pytest.mark.slow

TASK = open_task("count-the-committed")


def function_of(source):
    """Return the function that an answer to the task defines."""
    names = {}
    exec(source, names)
    return names["committed"]


class Server:
    """One server; what is on its disk are its term, its vote and its log."""

    def __init__(self):
        self.term, self.voted_for, self.log = 0, None, ()
        self.restart()

    def restart(self):
        """Forget all that is not on disk."""
        self.role = "follower"
        self.votes, self.next, self.stored = set(), {}, {}

    def hear(self, term):
        """Take over a newer term."""
        if term > self.term:
            self.term, self.voted_for, self.role = term, None, "follower"


class Raft:
    """A cluster, the messages under way, and what was called committed."""

    committed = staticmethod(function_of(TASK.solution))

    def __init__(self, size, seed):
        self.chance = random.Random(seed)
        self.servers = [Server() for _ in range(size)]
        self.under_way = []
        self.kept = {}  # by place: the entry that was called committed
        self.cut = {0, 1}  # no message gets from one of these to the other
        self.fault = None

    def send(self, source, to, kind, *rest):
        self.under_way.append((kind, self.servers[source].term, source, to, *rest))

    def stand(self, one):
        server = self.servers[one]
        server.hear(server.term + 1)
        server.role, server.voted_for, server.votes = "candidate", one, {one}
        for other in range(len(self.servers)):
            if other != one:
                self.send(one, other, "ask", end_of(server.log))

    def write(self, one):
        server = self.servers[one]
        if server.role == "leader":
            server.log = (*server.log, (server.term, len(server.log)))
            server.stored[one] = len(server.log)

    def copy(self, one, to):
        server = self.servers[one]
        if server.role == "leader" and one != to:
            place = server.next[to]
            entries = server.log[place : place + 1]
            self.send(one, to, "append", place, server.log[:place][-1:], entries)

    def deliver(self, message):
        kind, term, source, to, *rest = message
        server = self.servers[to]
        server.hear(term)
        if term == server.term:
            getattr(self, f"on_{kind}")(server, source, to, *rest)

    def refuses(self, server, end):
        return end < end_of(server.log)

    def on_ask(self, server, source, to, end):
        if server.voted_for in (None, source) and not self.refuses(server, end):
            server.voted_for = source
            self.send(to, source, "vote")

    def on_vote(self, server, source, to):
        server.votes.add(source)
        if server.role == "candidate" and 2 * len(server.votes) > len(self.servers):
            server.role = "leader"
            server.next = dict.fromkeys(range(len(self.servers)), len(server.log))
            server.stored = {**dict.fromkeys(server.next, 0), to: len(server.log)}
            if any(server.log[p : p + 1] != (e,) for p, e in self.kept.items()):
                self.fault = "a new leader lacks a committed entry"

    def matches(self, server, place, before):
        return server.log[:place][-1:] == before and len(server.log) >= place

    def on_append(self, server, source, to, place, before, entries):
        if not self.matches(server, place, before):
            self.send(to, source, "lacks", place)
            return
        if entries and server.log[place : place + 1] != entries:
            server.log = server.log[:place] + entries
        self.send(to, source, "stored", place + len(entries))

    def on_lacks(self, server, source, to, place):
        if server.role == "leader":
            server.next[source] = max(0, min(server.next[source], place - 1))

    def on_stored(self, server, source, to, length):
        if server.role != "leader":
            return
        server.stored[source] = max(server.stored[source], length)
        server.next[source] = max(server.next[source], length)
        others = [n for name, n in server.stored.items() if name != to]
        terms = [term for term, _ in server.log]
        count = self.committed(terms, [len(server.log), *others], server.term)
        for place, entry in enumerate(server.log[:count]):
            if self.kept.setdefault(place, entry) != entry:
                self.fault = "two entries are committed at one place"

    def step(self):
        """Let something happen, by chance."""
        chance, one = self.chance.random(), self.chance.randrange(len(self.servers))
        if self.chance.random() < 0.01:
            self.cut = {*self.chance.sample(range(len(self.servers)), 2)}
        if chance < 0.03:
            self.stand(one)
        elif chance < 0.08:
            self.write(one)
        elif chance < 0.09:
            self.servers[one].restart()
        elif chance < 0.3:
            self.copy(one, self.chance.randrange(len(self.servers)))
        elif self.under_way:
            self.arrive()

    def arrive(self):
        """Let one of the messages arrive, whichever; some come twice, some never."""
        place = self.chance.randrange(len(self.under_way))
        message = self.under_way[place]
        if self.chance.random() < 0.9:  # else it comes once more
            del self.under_way[place]
        if {*message[2:4]} != self.cut and self.chance.random() < 0.9:
            self.deliver(message)

    def goes_on(self):
        """Say whether one who is elected without faults gets a new entry committed."""
        self.under_way.clear()
        newest = max(server.term for server in self.servers)
        logs = [end_of(server.log) for server in self.servers]
        leader = logs.index(max(logs))
        self.servers[leader].hear(newest)
        self.stand(leader)
        self.settle()
        self.write(leader)
        for _ in range(2 * len(self.servers[leader].log) + 2):
            for other in range(len(self.servers)):
                self.copy(leader, other)
            self.settle()
        return len(self.kept) == len(self.servers[leader].log) > 0

    def settle(self):
        while self.under_way:
            self.deliver(self.under_way.pop(0))


class CountsEveryTerm(Raft):
    committed = staticmethod(function_of(TASK.starter))


class ComparesNoLogs(Raft):
    def refuses(self, server, end):
        return False


class MatchesNothing(Raft):
    def matches(self, server, place, before):
        return len(server.log) >= place


class LosesDisks(Raft):
    def step(self):
        if self.chance.random() < 0.01:
            self.chance.choice(self.servers).__init__()
        super().step()


SCHEDULES = {"size": st.sampled_from([3, 3, 4, 5]), "seed": st.integers(0, 10**6)}


def finds_no_fault(kind, examples, steps=1000):
    """Fail if one of so many schedules goes wrong; return the most that was kept."""
    kept = []

    @settings(max_examples=examples, phases=[Phase.generate])
    @given(**SCHEDULES)
    def goes_well(size, seed):
        raft = kind(size, seed)
        for _ in range(steps):
            raft.step()
            assert raft.fault is None
        kept.append(len(raft.kept))
        assert raft.goes_on()
        assert raft.fault is None

    goes_well()
    return kept


def test_what_is_committed_stays_whatever_is_late_lost_or_restarted():
    kept = finds_no_fault(Raft, 2_000)

    assert sum(each > 0 for each in kept) > 500  # many schedules commit something


@pytest.mark.parametrize(
    "kind", [CountsEveryTerm, ComparesNoLogs, MatchesNothing, LosesDisks]
)
def test_without_one_of_the_rules_it_does_not(kind):
    # Counting every term goes wrong in one schedule of a hundred.
    with pytest.raises(AssertionError):
        finds_no_fault(kind, 1_000)


def survives_four_terms(rule):
    """Search fully connected servers, with up to two entries in each log."""

    def moves(cluster):
        newest = max(server.term for server in cluster.servers)
        for one, other in permutations(range(3), 2):
            if newest < 4:
                yield "elect", whole_elections.elect(cluster, one, other)
            yield "append", whole_elections.copy(cluster, one, other, rule)
        for one, server in enumerate(cluster.servers):
            if len(server.log) < 2:
                yield "write", whole_elections.write(cluster, one, len(server.log))

    def complete(cluster):
        newest = max(cluster.servers, key=lambda server: (server.term, server.leads))
        return not newest.leads or set(cluster.committed) <= set(newest.log)

    empty = whole_elections.Cluster((whole_elections.Server(0),) * 3)
    return search(empty, moves, complete).ok


def test_a_term_that_follows_the_entrys_is_as_good_as_its_own():
    """So the grader is right to accept it."""

    def next_term(both, leader):
        return both if both[-1][0] >= leader.term - 1 else ()

    assert survives_four_terms(next_term)
    assert survives_four_terms(whole_elections.any_term) is False
