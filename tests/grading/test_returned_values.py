"""A message about what a solution returned shows the value."""

import re

import pytest

from locks_and_quorums.grading import judge, open_task

pytestmark = pytest.mark.slow


def message_for(name, function, body):
    code = f"{open_task(name).solution}\ncalls = []\ndef {function}(*args):\n    {body}"
    judged = judge(name, code)
    assert not judged.ok
    return judged.text


@pytest.mark.parametrize(
    ("name", "function", "value"),
    [
        ("never-go-backward", "read", None),
        ("never-go-backward", "read", 4711),
        ("reject-stale-fills", "fill", 4711),
        ("reject-stale-fills", "invalidate", (1, "free")),
        ("grant-a-vote", "grant_vote", "granted"),
    ],
)
def test_a_value_of_the_wrong_kind_is_shown(name, function, value):
    assert f"returned {value!r}" in message_for(name, function, f"return {value!r}")


@pytest.mark.parametrize(
    ("name", "function", "first", "later", "shown"),
    [
        ("count-the-committed", "committed", 1, 0, "1 and 0"),
        ("route-the-writes", "leader_for", "Asia", "Europe", "'Asia' and 'Europe'"),
        ("when-to-acknowledge", "promote", "f1", "f2", "'f1' and 'f2'"),
    ],
)
def test_two_results_of_one_call_are_both_shown(name, function, first, later, shown):
    body = f"calls.append(1); return {first!r} if len(calls) == 1 else {later!r}"

    assert shown in message_for(name, function, body)


def test_two_timestamps_of_one_call_are_both_shown():
    body = "calls.append(1); t = max(args) + 1 + len(calls) / 1e6; return t, t"

    text = message_for("let-the-last-tap-win", "stamp", body)

    assert re.search(r"same arguments, [\d.]+ and [\d.]+", text), text
