"""Give a policy some healthy hours, without simulating the site around it."""

import random
from copy import copy
from typing import Any

from locks_and_quorums.designs.fingerprints import shared_variables
from locks_and_quorums.grading.answer import UncheckedError
from locks_and_quorums.grading.limits import Budget
from locks_and_quorums.progress_line import PROGRESS

from .protocol import Policy

HOURS = 5  # in which the lowest rate of earning that passes saves enough for a storm
MINUTES = 60 * HOURS
LOSE_EVERY = 960  # rarely, which is when a budget saves the most
ALLOWANCE = 4  # times the solution's usual budget
COSTLY = 0.2 / MINUTES  # of that budget, in one minute
COMPARED = 1, 4  # the minutes in which the state is compared; later it may be large
TOO_SLOW = (
    f"It takes too long to run for {HOURS} healthy hours, so do less work in each "
    "call, for example by updating a count instead of going through a list."
)
# What each decision is asked for a first attempt at a healthy site.
HEALTHY_CALLS = {"should_send": (1,), "admit": (1, 0), "should_execute": (0.0,)}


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
        spent, usual = 0.0, policy
        for minute in range(MINUTES):
            if minute % 60 == 10:
                PROGRESS.get()(f"healthy hour {minute // 60 + 1} of {HOURS}")
            before = self._state(policy) if minute in COMPARED else None
            budget.reset()
            self._minute(policy, usual, load, 60 * minute)
            if (spent := spent + budget.share_spent) > ALLOWANCE:
                raise UncheckedError(TOO_SLOW)
            if before and before == self._state(policy):
                break
            if minute == COMPARED[0] and budget.share_spent > COSTLY:
                usual = self._without_mere_reads(policy)
        budget.reset()
        self.seconds = 60 * MINUTES

    def _minute(self, policy: Policy, usual: Policy, load: int, start: int) -> None:
        """Give `policy` the first request of each second, and `usual` the others."""
        for number in range(60 * load):
            self.seconds = start + number / load
            asked, attempt = usual if number % load else policy, 1
            if number % LOSE_EVERY == 0 and asked.should_send(1):
                asked.on_result(False)
                attempt = 2
            if asked.should_send(attempt):
                is_served = asked.admit(attempt, 0) and asked.should_execute(0.0)
                asked.on_result(bool(is_served))

    def _without_mere_reads(self, policy: Policy) -> Policy:
        """Leave out the decisions that say yes and change nothing, to save time."""
        quicker = copy(policy)
        for name, arguments in HEALTHY_CALLS.items():
            before = self._state(policy)
            if getattr(policy, name)(*arguments) and before == self._state(policy):
                delattr(quicker, name)
        return quicker

    def _state(self, policy: Policy) -> list[Any]:
        """Return all that the next minute's decisions can depend on."""
        own = [shared_variables(hook, exact=True) for hook in vars(policy).values()]
        return [own, self._reads, random.getstate()]
