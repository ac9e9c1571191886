"""The model of row locks has the same interleavings as a recorded PostgreSQL."""

from functools import partial

import pytest
from all_recordings import load

from locks_and_quorums.topics.pessimistic_locking.protocol import (
    Database,
    Session,
    atomic_update,
    check_then_act,
)
from locks_and_quorums.topics.pessimistic_locking.simulation import bank


def shop(ann, bob):
    return Database((("qty", 1),), (Session("Ann", ann), Session("Bob", bob)))


def ends(database):
    following = [database.step(session) for session in database.ready()]
    return [end for each in following for end in ends(each)] or [database]


LOCKING = partial(check_then_act, for_update=True)
MODELS = {
    "check-then-take": shop(check_then_act, check_then_act),
    "one-reads-first": shop(check_then_act, atomic_update),
    "conditional-update": shop(atomic_update, atomic_update),
    "for-update-then-update": shop(LOCKING, LOCKING),
    "two-rows-deadlock": bank(ordered=False),
    "two-rows-one-order": bank(ordered=True),
}


@pytest.mark.parametrize("name", MODELS)
def test_the_model_fails_as_often_as_postgresql(name):
    failed = [end.deadlocked or end.rows[0][1] < 0 for end in ends(MODELS[name])]
    assert (sum(failed), len(failed)) == (load(name).broken, load(name).schedules)


def test_ordered_transfers_both_take_effect():
    assert {end.rows for end in ends(bank(ordered=True))} == {(("X", 120), ("Y", 80))}
