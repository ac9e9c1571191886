"""Two-phase commit is atomic, blocks without recovery, and needs all its rules."""

from functools import partial
from itertools import product

import pytest

from locks_and_quorums.grading import judge
from locks_and_quorums.simulator import search
from locks_and_quorums.topics.two_phase_commit.exercise import NAME, TASK
from locks_and_quorums.topics.two_phase_commit.protocol import (
    DECISIONS,
    Config,
    State,
    is_atomic,
    is_blocked,
    log_then_send,
    participant,
    steps,
)


def explore(config, safe=is_atomic):
    return search(
        State(), partial(steps, config=config), safe, outcome=lambda s: s.shards
    )


def test_it_commits_when_nothing_fails():
    assert set(explore(Config()).outcomes) == {("committed", "committed")}


@pytest.mark.parametrize("drops", [False, True])
@pytest.mark.parametrize("votes", list(product([True, False], repeat=2)))
def test_recovery_brings_both_shards_to_the_same_outcome(votes, drops):
    found = explore(
        Config(
            can_commit=votes,
            timeout=True,
            crash=True,
            crash_drops_messages=drops,
            recover=True,
        )
    )
    outcomes = {"aborted", "committed"} if all(votes) else {"aborted"}

    assert found.ok
    assert set(found.outcomes) == {(each, each) for each in outcomes}


@pytest.mark.parametrize("policy", [None, "wait"])
def test_a_permanent_crash_blocks_but_stays_atomic(policy):
    config = Config(crash=True, timeout=True, if_both_prepared=policy)

    assert explore(config).ok
    assert explore(config, lambda state: not is_blocked(state, config)).ok is False


@pytest.mark.parametrize(
    "mistake",
    [
        {"if_both_prepared": "commit"},
        {"if_both_prepared": "abort"},
        {"program": {each: log_then_send(each)[::-1] for each in DECISIONS}},
        {"recovery": {None: "commit", "abort": "abort"}, "can_commit": (True, False)},
    ],
)
def test_breaking_a_rule_breaks_atomicity(mistake):
    assert (
        explore(Config(timeout=True, crash=True, recover=True, **mistake)).ok is False
    )


@pytest.mark.parametrize("message", ["prepare", *DECISIONS])
@pytest.mark.parametrize("state", ["committed", "aborted"])
def test_an_outcome_is_final(state, message):
    assert participant(state, message) == state


@pytest.mark.parametrize(
    ("mistake", "needs_a_loss"),
    [("log done without acknowledgments", True), ("the starter", False)],
)
def test_the_feedback_and_replay_show_a_loss_if_it_matters(mistake, needs_a_loss):
    judged = judge(NAME, TASK.tricks[mistake])

    assert not judged.ok
    assert "in doubt" in judged.text
    assert ("loses a decision" in judged.text) == needs_a_loss
    assert ("in flight are lost" in judged.figure._repr_html_()) == needs_a_loss


def test_a_coordinator_may_log_that_it_sent_if_it_still_resends():
    assert judge(NAME, TASK.repairs["log that it was sent, and resend anyway"]).ok
