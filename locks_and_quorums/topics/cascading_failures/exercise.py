"""Make a site recover from a stall, at several loads and stall lengths."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from itertools import chain

from locks_and_quorums.figures.live import Replay
from locks_and_quorums.figures.seconds import Seconds
from locks_and_quorums.grading.answer import Answer, AnswerError
from locks_and_quorums.grading.clock import CLOCK
from locks_and_quorums.grading.task import Judged, Task

from .live import SIMULATION, Defenses
from .protocol import SECOND, Deadline, Policy, RetryBudget, Site
from .uptime import HOURS, Uptime

NAME = "survive-the-stall"
LOSE_EVERY = 50
QUERY_TICKS = 5
LARGE_BACKLOG = 5_000  # late responses, in all runs together
# All in seconds.
WARM_UP = 2  # an adaptive policy may fail requests at first
SETTLED = 5  # by then, a request has succeeded or failed
HEALTHY = 10  # how long every request has to succeed
RECOVERY_LIMIT = 120
EPOCH = 1_000  # some solutions treat a clock reading of 0 as "never"
LEAD_IN = 5  # charted before a stall
LAST_OF_STALL = 3  # where a replay starts
AFTERMATH = 5  # replayed if the site never recovers; each second adds to the page
# Requests per second, seconds before the first stall, and the lengths of the stalls.
RUNS = [
    (80, 12, (20, 5, 2, 10, 1, 14)),
    (80, 70, (20,)),
    (50, 12, (20, 3)),
    (30, 12, (20, 4)),
    (10, 12, (20,)),
]
BUSIEST, LONGEST_STALL = RUNS[0][0], RUNS[0][2][0]
HOOKS = "should_send", "on_result", "admit", "should_execute"
READY_MADE = (
    RetryBudget.should_send,
    Deadline.should_execute,
    Defenses.should_send,
    Defenses.admit,
    Defenses.should_execute,
)
TOO_LITTLE_TIME = (
    "Queries start just before their clients time out, and expire while they run. "
    f"Leave each one the {QUERY_TICKS * 1000 // SECOND} ms that it needs to finish."
)
BACKLOG = (
    "The database first has to work through its backlog, which only a deadline or a "
    "short queue on the server can discard."
)
CHECK_THE_CAP = "Check that your retry budget has a cap."
Recovery = tuple[int, Callable[[], Replay]]


def new_policy(answer: Answer) -> Policy:
    """Rerun the solution to reset its globals, and fill in any method it omits."""
    policy = Answer(answer.source, answer.asks)()
    target = policy if hasattr(policy, "__dict__") else type(policy)
    if not any(hasattr(policy, hook) for hook in HOOKS):
        names = ", ".join(f"`{hook}`" for hook in HOOKS)
        raise AnswerError(f"`Repair` has none of the methods that are called: {names}.")
    adapter = Policy()
    for hook in HOOKS:
        if not hasattr(policy, hook):
            setattr(target, hook, getattr(adapter, hook))
        method = getattr(policy, hook)
        if getattr(method, "__func__", None) in READY_MADE:
            raise AnswerError(f"Write `{hook}` yourself, instead of importing ours.")
        setattr(adapter, hook, method)
    return adapter


def replay(site: Site, load: int, begin: int, end: int, after: int) -> Replay:
    """Play the end of a stall and the `after` seconds that follow it."""
    first, last = begin - LEAD_IN, end + after
    responses = [second[:2] for second in site.history[first:last]]
    return SIMULATION.replay(
        (site.log or [])[first * SECOND : last * SECOND],
        f"This code in a {end - begin}-second stall, at {load} requests per second.",
        start=(end - LAST_OF_STALL - first) * SECOND,
        still=Seconds(responses, (LEAD_IN, end - first)),
    )


def refused_attempts(site: Site, begin: int, end: int) -> set[int | str]:
    """Return the attempt numbers that `should_send` refused between two seconds."""
    events = chain.from_iterable((site.log or [])[begin * SECOND : end * SECOND])
    refused = {event["attempt"] for event in events if event["kind"] == "gave up"}
    return refused - {site.max_attempts + 1}


def check_normal_operation(site: Site, load: int, seconds: int) -> Judged | None:
    """Fail a policy that loses requests while the database is healthy."""
    site.run(load, seconds)
    failed = sum(site.failed[WARM_UP:-SETTLED])
    if not failed:
        return None
    requests = load * (seconds - SETTLED - WARM_UP)
    reason = "The database has enough capacity, so none should be rejected."
    if failed <= requests / LOSE_EVERY:
        reason = f"One attempt in {LOSE_EVERY} is lost, so some retries are necessary."
    if 1 in refused_attempts(site, WARM_UP, seconds - SETTLED):
        reason = "`should_send` refuses first attempts while the database is healthy."
    return Judged(
        False,
        f"Before any stall, {failed} of {requests} requests fail at {load} requests "
        f"per second. {reason}",
        Seconds([second[:2] for second in site.history]),
    )


def check_stall(site: Site, load: int, length: int) -> Judged | Recovery:
    """Return the recovery time and a way to replay it, or a failing verdict."""
    begin = len(site.history)
    around_stall = partial(replay, site, load, begin, begin + length)
    site.run(load, length, stalled=True)
    site.run(load, HEALTHY + SETTLED)
    for seconds in range(RECOVERY_LIMIT + 1):
        if not any(site.failed[-HEALTHY - SETTLED : -SETTLED]):
            return seconds, partial(around_stall, seconds + HEALTHY)
        before = site.expired_mid_query
        last = site.run(load, 1)
    advice = f" {TOO_LITTLE_TIME}" if site.expired_mid_query > before else ""
    return Judged(
        False,
        f"Requests still fail {RECOVERY_LIMIT} seconds after the stall. In the last "
        f"second, clients sent {last.attempts} attempts, and the database served "
        f"{last.goodput} on time and {last.late} too late.{advice}",
        around_stall(AFTERMATH),
    )


def check_long_uptime(answer: Answer) -> Judged | None:
    """Fail a policy that can't survive a stall after some healthy hours."""
    site = Site(lose_every=LOSE_EVERY, log=[], query_ticks=QUERY_TICKS)
    uptime = Uptime()
    with CLOCK.following(lambda: EPOCH + uptime.now() + site.now / SECOND):
        site.policy = new_policy(answer)
        uptime.feed(site.policy, BUSIEST, answer.runtime.budget)
        if failure := check_normal_operation(site, BUSIEST, RUNS[0][1]):
            text = f"The site has been up for {HOURS} hours. {failure.text}"
            return replace(failure, text=text)
        begin = len(site.history)
        result = check_stall(site, BUSIEST, LONGEST_STALL)
    if not isinstance(result, Judged):
        return None
    retries = sum(max(0, each.attempts - BUSIEST) for each in site.history[begin:])
    text = f"After {HOURS} healthy hours, a stall caused {retries:,} retries."
    return replace(result, text=f"{text} {result.text} {CHECK_THE_CAP}")


def check_runs(answer: Answer) -> Judged:
    """Report the first failure, or else replay the slowest recovery."""
    recoveries, late = [], 0
    for load, before, stalls in RUNS:
        site = Site(lose_every=LOSE_EVERY, log=[], query_ticks=QUERY_TICKS)

        def clock(site: Site = site) -> float:
            return EPOCH + site.now / SECOND

        with CLOCK.following(clock):
            site.policy = new_policy(answer)
            if failure := check_normal_operation(site, load, before):
                return failure
            for length in stalls:
                result = check_stall(site, load, length)
                if isinstance(result, Judged):
                    return result
                recoveries.append(result)
        late += sum(second.late for second in site.history)
    if failure := check_long_uptime(answer):
        return failure
    seconds, figure = max(recoveries, key=lambda recovery: recovery[0])
    note = f" {BACKLOG}" if late > LARGE_BACKLOG else ""
    return Judged(
        True,
        f"The site recovered from all {len(recoveries)} stalls, and from one after "
        f"{HOURS} healthy hours. The replay shows the slowest of the "
        f"{len(recoveries)}, "
        f"which took {seconds or 'less than 1'} s.{note}",
        figure(),
    )


STARTER = """
class Repair:
    # Client side: limit retries.
    def should_send(self, attempt):
        return True

    def on_result(self, success):
        pass

    # Server side: shed load, or enforce a deadline.
    def admit(self, attempt, queue_length):
        return True

    def should_execute(self, queue_time):
        return True
"""

SOLUTION = """
class Repair:
    # Either half passes on its own.
    # Client side: a retry budget.
    tokens = 10

    def should_send(self, attempt):
        if attempt == 1:
            return True
        if self.tokens < 1:
            return False
        self.tokens -= 1
        return True

    def on_result(self, success):
        if success:
            self.tokens = min(10, self.tokens + 0.1)

    # Server side: leave enough time to finish.
    def should_execute(self, queue_time):
        return queue_time < 0.9
"""

TASK = Task(
    name=NAME,
    asks="Repair",
    starter=STARTER,
    judge=check_runs,
    searches=False,
    playable=False,
    hints=(
        "After the stall, the database runs queries whose clients have timed out. "
        "Either skip that work, or send less of it while requests are failing.",
        "Clients wait one second, which has to cover both the queue and the query. "
        "That gives you a limit for `queue_time` or `queue_length`. For a retry "
        "budget, earn tokens in `on_result` and spend them in `should_send`.",
    ),
    repairs={"a retry budget and a deadline": SOLUTION},
)
