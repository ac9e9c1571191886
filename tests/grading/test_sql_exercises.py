"""The counterexamples and remarks of the exercises on races and row locks."""

import pytest

from locks_and_quorums.compat.exercises import order_the_locks
from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.topics.race_conditions import exercise as find_the_rule


def starter_ending(name):
    judged = judge(name, open_task(name).starter)
    return judged.text, judged.figure.stages[0].positions[-1]


@pytest.mark.parametrize("name", ["find-the-rule", "two-units-once", "order-the-locks"])
def test_the_replay_ends_with_the_reported_violation(name):
    text, last = starter_ending(name)
    assert last.violation
    assert text.lower().endswith(last.violation.lower())


def test_a_deadlock_is_drawn_with_each_lock_held_and_awaited():
    _, last = starter_ending("order-the-locks")
    assert [link.label for link in last.scene.links] == [
        f"holds row {held}\nwaits for row {wanted}"
        for held, wanted in ("xy", "yz", "zx")
    ]


def test_three_of_the_five_shops_have_a_race():
    racy = [
        any(find_the_rule.is_broken(end) for _, end in shop.ends())
        for shop in find_the_rule.SHOPS
    ]
    assert racy == [True, True, True, False, False]


@pytest.mark.slow
def test_only_unusual_solutions_get_a_remark():
    texts = {
        case.title: judge("order-the-locks", case.code).text
        for case in cases_of("order-the-locks")
        if case.passes
    }

    def remarked(remark):
        return [title for title, text in texts.items() if remark in text]

    assert remarked(order_the_locks.ALL_IN_A_ROW) == ["one lock for the bank"]
    assert remarked(order_the_locks.MOVED_OTHERWISE) == ["additions in one step"]
