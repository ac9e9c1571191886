"""The counterexamples of exercises on races and row locks."""

from functools import partial

from bank_transfers import RULES, transfers

from locks_and_quorums.figures.sql import RowView
from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.races import judge_race
from locks_and_quorums.grading.sql_replay import sql_counterexample
from locks_and_quorums.topics.race_conditions import exercise as find_the_rule


def starter_ending(name):
    judged = judge(name, open_task(name).starter)
    return judged.text, judged.figure.stages[0].positions[-1]


def test_the_replay_ends_with_the_reported_violation():
    text, last = starter_ending("find-the-rule")
    assert last.violation
    assert text.lower().endswith(last.violation.lower())


def test_a_deadlock_is_drawn_with_each_lock_held_and_awaited():
    replay = partial(
        sql_counterexample,
        "transfers",
        rows=lambda bank: [RowView("100", name=row) for row in "xyz"],
        locked=lambda bank: bank.locked,
    )
    judged = judge_race(transfers, RULES, replay=replay)
    last = judged.figure.stages[0].positions[-1]

    assert judged.text.lower().endswith(last.violation.lower())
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
