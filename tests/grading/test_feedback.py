"""What a judge says: which rule was broken, how the run ended, what was tried."""

import re
from types import SimpleNamespace

import pytest
from bank_transfers import RULES, transfers

from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.answer import AnswerError
from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.grading.races import judge_race
from locks_and_quorums.topics.fencing_tokens import exercise as mend_the_fence


def mentions_in_order(text, facts):
    return re.search(".*".join(map(re.escape, facts)), text) is not None


def test_who_is_named_in_what_was_tried():
    said = judge_race(lambda: transfers(sorted), RULES).text

    assert mentions_in_order(said, [" interleavings", "Ann", "Bob", "Cal"]), said


@pytest.mark.slow
def test_a_check_by_value_is_right_and_gets_a_note():
    repairs = {c.title: c.code for c in cases_of("mend-the-fence") if c.passes}
    note = "ABA problem"

    noted = [
        title
        for title, source in repairs.items()
        if note in judge("mend-the-fence", source).text
    ]

    assert noted == ["compare and set by value", "the fence and the value"]


def test_a_counter_is_right_though_its_value_has_come_back():
    checks = (
        lambda file, token: True,
        lambda file, token, seen: file.value == seen.value,
    )
    race = mend_the_fence.race_of((1, 1, 1), checks, mend_the_fence.CAL_TAKES)

    run = mend_the_fence.replay(race, "011220")

    assert run.state.done == ["Bob", "Cal", "Ann"]
    assert not mend_the_fence.lost(run.state)


def test_what_is_done_before_the_first_step_is_refused():
    def hasty(bank):
        bank.locked.append("x")
        yield "commit"

    def race():
        bank = SimpleNamespace(locked=[])
        return bank, {"Ann": hasty(bank)}

    with pytest.raises(AnswerError, match="`locked` before its first `yield`"):
        judge_race(race, RULES)


@pytest.mark.parametrize(
    ("name", "right", "wrong"),
    [
        ("repair-a-claim", "fetchval(CLAIM, run)", "fetchval(CLAIM)"),
        ("repair-a-claim", "fetchval(CLAIM, run)", "fetchval(CLAIM, rum)"),
        ("repair-a-claim", "finish(db, run, lease, result)", "finish(db, run, result)"),
        # The course's webhook is the first to reach this line.
        ("sell-a-seat", "retrieve(id)\n    else", "retrieve(attempt['id'])\n    else"),
    ],
)
def test_an_error_in_a_wrapped_handler_has_the_learners_line(name, right, wrong):
    solution = open_task(name).solution
    line = solution[: solution.index(right)].count("\n") + 2

    assert judge(name, solution.replace(right, wrong)).text.startswith(f"Line {line}: ")
