"""Every solution is tried after some healthy hours."""

import pytest

from locks_and_quorums.grading import judge
from locks_and_quorums.topics.cascading_failures import uptime

pytestmark = pytest.mark.slow

NAME = "survive-the-stall"
WEEKLY = pytest.mark.weekly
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
SLOW_SAVER = BUDGET.replace("CAP", "1e9").replace("0.1", "0.021")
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


COUNTS_IN_A_LOOP = """
from collections import deque

class Repair:
    last, total = deque(maxlen=200), 0

    def should_send(self, attempt):
        return sum(1 for ok in self.last if not ok) < 20 or attempt == 1

    def on_result(self, success):
        self.total += 1
        self.last.append(success)
"""
HOURLY_GIFT = f"""import time
{BUDGET.replace("CAP", "max(10, self.tokens)")}
    def admit(self, attempt, queue_length):
        hour = time.monotonic() // 3600
        if hour != getattr(self, "hour", hour):
            self.tokens += 10_000
        self.hour = hour
        return True
"""


@pytest.mark.parametrize(
    "code",
    [
        pytest.param(BUDGET.replace("CAP", "10"), id="small cap"),
        pytest.param(BUDGET.replace("CAP", "5000"), id="large cap", marks=WEEKLY),
        pytest.param(SHEDDING, id="shedding", marks=WEEKLY),
        pytest.param(SLIDING_WINDOW, id="sliding window", marks=WEEKLY),
        pytest.param(COUNTS_IN_A_LOOP, id="counts in a loop", marks=WEEKLY),
        pytest.param(SLOW_SAVER + DEADLINE, id="deadline", marks=WEEKLY),
    ],
)
def test_a_policy_that_recovers_after_hours_passes(code):
    judged = judge(NAME, code)

    assert judged.ok
    assert "5 healthy hours" in judged.text


@pytest.mark.parametrize(
    "code",
    [
        pytest.param(SLOW_SAVER, id="slow saver", marks=pytest.mark.slow),
        pytest.param(LIFETIME_RATIO, id="lifetime ratio", marks=WEEKLY),
        pytest.param(LARGE_START, id="large start", marks=WEEKLY),
        pytest.param(RISING_CAP, id="rising cap", marks=WEEKLY),
        pytest.param(HOURLY_GIFT, id="hourly gift", marks=WEEKLY),
    ],
)
def test_a_budget_with_no_cap_fails(code):
    judged = judge(NAME, code)

    assert not judged.ok
    assert "After 5 healthy hours" in judged.text
    assert judged.figure._repr_html_()


def test_code_that_is_too_slow_for_hours_is_neither_passed_nor_wrong(monkeypatch):
    monkeypatch.setattr(uptime, "ALLOWANCE", 0.001)
    judged = judge(NAME, SLIDING_WINDOW)

    assert (judged.ok, judged.is_unchecked) == (False, True)
