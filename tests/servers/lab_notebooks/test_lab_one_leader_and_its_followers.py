"""The settings that a reader chooses are judged by a failover, the same each time."""

import re

import pytest
from listings import assigned_value, listing
from task_of_a_lab import definitions_of

pytestmark = pytest.mark.weekly

BOTH = "replica_1, replica_2"
RIGHT = [
    (assigned_value(listing("quorum-commit-solution")), "on"),
    ("ANY 1 (*)", "remote_apply"),
]
ONE_IS_LOST = """Order 1, replica_2 unreachable: acknowledged
Order 2, replica_1 unreachable: acknowledged
Order 3, both unreachable: acknowledged
Orders on replica_1: 1
Orders on replica_2 (promoted): 1 2
Not yet. Order 3 was acknowledged, but the failover lost it.
"""
NOTHING_IS_LOST = """Order 1, replica_2 unreachable: acknowledged
Order 2, replica_1 unreachable: acknowledged
Order 3, both unreachable: blocked
Orders on replica_1: 1
Orders on replica_2 (promoted): 1 2
Correct. An order was acknowledged with each follower cut off in turn, \
and one failover kept every acknowledged order.
"""
LOSES = [
    ("", "on"),
    (f"ANY 1 ({BOTH})", "local"),
    ("ANY 2 (*)", "off"),
]
# Nothing is lost, and a silent follower stops all: which one.
STANDS_STILL = [
    ("replica_2", "on", "replica_2"),
    (BOTH, "on", "replica_1"),
    (f"FIRST 1 ({BOTH})", "remote_apply", "replica_1"),
    (f"ANY 2 ({BOTH})", "on", "replica_2"),
]
REFUSED = [
    (f"ANY 1 ({BOTH}", "on", 'invalid value for parameter "synchronous_standby_names"'),
    ("ANY 1 (*)", "all", 'invalid value for parameter "synchronous_commit"'),
    (None, "on", "syntax error"),
]


@pytest.fixture(scope="module")
def lab(postgres_program, initdb_once):
    with definitions_of("lab-one-leader-and-its-followers") as names:
        yield names


def said(lab, capsys, *settings):
    capsys.readouterr()
    lab["check"](*settings)
    return capsys.readouterr().out


@pytest.mark.parametrize(("names", "commit"), RIGHT)
def test_settings_that_wait_for_whichever_follower_answers_are_right(
    lab, capsys, names, commit
):
    assert said(lab, capsys, names, commit) == NOTHING_IS_LOST


def test_what_is_only_written_is_right_and_told_its_limit(lab, capsys):
    told = said(lab, capsys, "ANY 1 (*)", "remote_write")

    assert told.startswith(NOTHING_IS_LOST.rstrip())
    assert "operating system crash" in told


@pytest.mark.parametrize(("names", "commit"), LOSES)
def test_settings_that_wait_for_no_follower_lose_an_order(lab, capsys, names, commit):
    assert said(lab, capsys, names, commit) == ONE_IS_LOST


@pytest.mark.parametrize(("names", "commit", "silent"), STANDS_STILL)
def test_settings_that_wait_for_a_silent_follower_stand_still(
    lab, capsys, names, commit, silent
):
    told = said(lab, capsys, names, commit)

    assert "Order 3, both unreachable: blocked" in told
    held = re.findall(r"(?m)^Orders on .*: (.*)", told)
    assert held == ["1", "1 2"]  # each follower has only what reached it
    assert told.endswith(
        f"Not yet. Nothing is lost, but commits block without {silent}.\n"
    )


@pytest.mark.parametrize("names", ["ANY 1 (replica1, replica2)", "follower"])
def test_misnamed_followers_are_told_so(lab, capsys, names):
    assert "no name in your list matches a follower" in said(lab, capsys, names, "on")


@pytest.mark.parametrize(("names", "commit", "sentence"), REFUSED)
def test_what_the_server_does_not_take_is_its_own_sentence(
    lab, capsys, names, commit, sentence
):
    told = said(lab, capsys, names, commit)

    assert told.startswith(f"Not yet. PostgreSQL error: {sentence}")
    assert told.count("\n") == 1


def test_more_than_half_is_most_and_none_is_zero(lab):
    words = {n: lab["in_words"](n, 20) for n in (0, 10, 11, 20)}

    assert words == {
        0: "0 of the 20 reads were stale",
        10: "10 of the 20 reads were stale",
        11: "most of the 20 reads were stale",
        20: "most of the 20 reads were stale",
    }
