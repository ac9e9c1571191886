"""What a reader hears of a breaker: which call was treated wrongly, and why."""

import pytest

from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.lint import cases_of

TASK = open_task("finish-the-breaker")
CASES = {case.title: case.code for case in cases_of(TASK.name)}


@pytest.mark.parametrize(
    ("case", "decision", "reason", "steps"),
    [
        ("the starter", "allows", "still in flight", 6),
        ("open for good", "rejects", "cooldown is over", 5),
        ("open for 5 s", "allows", "another 1 s", 5),
        ("after two failures", "rejects", "count of 2", 3),
        ("old failures are forgotten", "allows", "another 10 s", 5),
        ("what ends late counts", "rejects", "cooldown is over", 8),
    ],
)
def test_a_wrong_decision_is_explained_and_replayed(case, decision, reason, steps):
    judged = judge(TASK.name, CASES[case])

    assert f"{decision} Ann's call" in judged.text
    assert reason in judged.text
    assert len(judged.figure.stages[0].stage.steps) == steps


STYLES = {
    "a function that is kept": """
class Breaker:
    def __init__(self):
        self.close()

    def close(self):
        self.failures, self.lets_through = 0, lambda now: True

    def allows(self, now):
        said = self.lets_through(now)
        if said and self.failures == 3:
            self.failures, self.lets_through = 2, lambda now: False
        return said

    def ended(self, ok, now):
        if self.failures == 3:
            return
        self.failures += 1
        if ok:
            self.close()
        elif self.failures == 3:
            self.lets_through = lambda later: later >= now + 10
""",
    "a generator": """
def machine():
    said, state, failures, since = None, "closed", 0, 0
    while True:
        asked, now = yield said
        if asked == "allows":
            said = state == "closed" or state == "open" and now >= since + 10
            state = "half-open" if said and state == "open" else state
        elif state != "open":
            failures = 0 if asked else failures + 1
            if state == "half-open" or failures == 3:
                state, since = "closed" if asked else "open", now

class Breaker:
    def __init__(self):
        self.machine = machine()
        next(self.machine)

    def allows(self, now):
        return self.machine.send(("allows", now))

    def ended(self, ok, now):
        self.machine.send((ok, now))
""",
}


@pytest.mark.slow
@pytest.mark.parametrize("style", STYLES)
def test_a_breaker_may_be_made_of_what_cannot_be_copied(style):
    judged = judge(TASK.name, STYLES[style])

    assert judged.ok, judged.text


@pytest.mark.parametrize("clock", ["time.monotonic()", "random.random()"])
def test_who_asks_another_clock_or_chance_is_told_so(clock):
    source = TASK.solution.replace("now >=", f"{clock} >=").replace(
        "= now", f"= {clock}"
    )

    judged = judge(TASK.name, f"import random\nimport time\n{source}")

    assert "take the time from `now`" in judged.text
