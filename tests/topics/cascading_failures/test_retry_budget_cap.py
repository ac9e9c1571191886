"""A budget whose retries grow with uptime is tried after some healthy hours."""

import pytest

from locks_and_quorums.grading import judge

NAME = "survive-the-stall"
BUDGET = """
class Repair:
    tokens = 10

    def should_send(self, attempt):
        if attempt > 1:
            if self.tokens < 1:
                return False
            self.tokens -= 1
        return True

    def on_result(self, success):
        if success:
            self.tokens = min(CAP, self.tokens + 0.1)
"""
LARGE_START = BUDGET.replace("CAP", "1e9").replace("tokens = 10", "tokens = 1000")
RISING_CAP = f"""{BUDGET}
    served = 0

    def on_result(self, success):
        if success:
            self.served += 1
            self.tokens = min(1000 + self.served / 10, self.tokens + 0.5)
"""
DEADLINE = """
    def should_execute(self, queue_time):
        return queue_time < 0.9
"""
SHEDDING = """
class Repair:
    def admit(self, attempt, queue_length):
        return attempt == 1 or queue_length < 20
"""
LIFETIME_RATIO = """
class Repair:
    requests = retries = 0

    def should_send(self, attempt):
        if attempt == 1:
            self.requests += 1
        elif self.retries >= self.requests / 10 + 10:
            return False
        else:
            self.retries += 1
        return True
"""
SLIDING_WINDOW = """
import time
from collections import deque

class Repair:
    requests, retries = deque(), deque()

    def should_send(self, attempt):
        now = time.monotonic()
        for times in self.requests, self.retries:
            while times and times[0] < now - 120:
                times.popleft()
        if attempt > 1 and len(self.retries) >= len(self.requests) / 10 + 10:
            return False
        (self.retries if attempt > 1 else self.requests).append(now)
        return True
"""


@pytest.mark.parametrize(
    "code",
    [
        pytest.param(BUDGET.replace("CAP", "10"), id="small cap"),
        pytest.param(SHEDDING, id="shedding"),
        pytest.param(SLIDING_WINDOW, id="sliding window", marks=pytest.mark.slow),
    ],
)
def test_other_answers_need_no_long_run(code):
    judged = judge(NAME, code)

    assert judged.ok
    assert "hour" not in judged.text


@pytest.mark.weekly
@pytest.mark.parametrize(
    ("code", "passes", "hours"),
    [
        pytest.param(LIFETIME_RATIO, False, 2, id="lifetime ratio"),
        pytest.param(LARGE_START, False, 2, id="large start"),
        pytest.param(RISING_CAP, False, 1, id="rising cap"),
        pytest.param(BUDGET.replace("CAP", "5000"), True, 2, id="large cap"),
        pytest.param(BUDGET.replace("CAP", "1e9") + DEADLINE, True, 2, id="deadline"),
    ],
)
def test_the_long_run_decides(code, passes, hours):
    judged = judge(NAME, code)

    assert judged.ok == passes
    assert f"After {hours} healthy hour" in judged.text
    assert judged.figure._repr_html_()


def test_code_that_is_too_slow_for_hours_is_not_called_wrong(monkeypatch):
    monkeypatch.setattr("locks_and_quorums.grading.limits.MAX_TOTAL", 1_000_000)
    judged = judge(NAME, BUDGET.replace("CAP", "5000"))

    assert judged.ok
    assert "too slow to try it after hours" in judged.text
