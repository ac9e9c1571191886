"""Give a policy some healthy hours, without simulating the site around it."""

import random
from typing import Any

from locks_and_quorums.designs.fingerprints import shared_variables
from locks_and_quorums.grading.answer import UncheckedError
from locks_and_quorums.grading.limits import Budget
from locks_and_quorums.progress_line import PROGRESS

from .protocol import Policy

HOURS = 8  # in which the lowest rate of earning that passes saves enough for a storm
MINUTES = 60 * HOURS
LOSE_EVERY = 960  # rarely, which is when a budget saves the most
ALLOWANCE = 4  # times the solution's usual budget
TOO_SLOW = (
    f"It takes too long to run for {HOURS} healthy hours, so do less work in each "
    "call, for example with a counter or a `deque` instead of a list that you rebuild."
)


class Uptime:
    """The clock of the healthy hours, which notices when the solution reads it."""

    def __init__(self) -> None:
        self.seconds = 0.0
        self._reads = 0

    def now(self) -> float:
        """Return the seconds so far."""
        self._reads += 1
        return self.seconds

    def feed(self, policy: Policy, load: int, budget: Budget) -> None:
        """Call the policy for every request, until more would change nothing."""
        spent = 0.0
        for minute in range(MINUTES):
            if minute % 60 == 10:
                PROGRESS.get()(f"healthy hour {minute // 60 + 1} of {HOURS}")
            # The state may grow, so it's compared less and less often.
            before = self._state(policy) if minute.bit_count() == 1 else None
            budget.reset()
            self._minute(policy, load, 60 * minute)
            if (spent := spent + budget.share_spent) > ALLOWANCE:
                raise UncheckedError(TOO_SLOW)
            if before and before == self._state(policy):
                break
        budget.reset()
        self.seconds = 60 * MINUTES

    def _minute(self, policy: Policy, load: int, start: int) -> None:
        send, admit = policy.should_send, policy.admit
        execute, report = policy.should_execute, policy.on_result
        for number in range(60 * load):
            self.seconds = start + number / load
            attempt = 1
            if number % LOSE_EVERY == 0 and send(1):
                report(False)
                attempt = 2
            if send(attempt):
                report(bool(admit(attempt, 0) and execute(0.0)))

    def _state(self, policy: Policy) -> list[Any]:
        """Return all that the next minute's decisions can depend on."""
        own = [shared_variables(hook, exact=True) for hook in vars(policy).values()]
        return [own, self._reads, random.getstate()]
