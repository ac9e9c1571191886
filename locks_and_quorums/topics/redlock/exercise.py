"""Write Redlock's acquire: count a majority, compute the validity, and clean up."""

from collections.abc import Iterator, Sequence
from functools import partial
from math import isfinite

from locks_and_quorums.grading.answer import Answer, AnswerError
from locks_and_quorums.grading.clock import CLOCK
from locks_and_quorums.grading.runtime import failing_run
from locks_and_quorums.grading.scene_sequence import failure
from locks_and_quorums.grading.searches import search
from locks_and_quorums.grading.task import Judged, Task

from .protocol import SERVERS, is_majority
from .servers import LATENCY, Cluster, Server, Setting

NAME = "acquire-a-redlock"
MAX_MARGIN = 0.05  # the share of the TTL that a solution may subtract for clock drift
TOLERANCE = 5  # milliseconds
# Only the first search tries every fault, which keeps the grader quick.
SEARCHES = (
    (Setting(), tuple(LATENCY)),
    (Setting("e90b", 30_000), ("delayed", "locked")),
    # Two pauses leave less time than any margin for clock drift.
    (Setting(ttl=8_004), ("delayed",)),
    (Setting(clock_step=3_000), ("delayed",)),
)


def attempt(answer: Answer, cluster: Cluster) -> float:
    """Run the solution, and return the validity that it reports."""
    servers = [Server(name, cluster) for name in SERVERS]
    with (
        CLOCK.following(lambda: cluster.now / 1000),
        CLOCK.stepping(lambda: cluster.wall_offset / 1000),
    ):
        result = answer(servers, cluster.setting.value, cluster.setting.ttl)
    if result is None:
        raise AnswerError(
            f"`acquire` (line {answer.line}) returned None, so a caller that tests "
            "`validity > 0` crashes. Return the number of milliseconds for which the "
            "lock is valid, or 0."
        )
    is_number = type(result) in (int, float) or result is False
    if not is_number or not isfinite(result):
        raise AnswerError(
            f"`acquire` (line {answer.line}) returned {result!r}. Return the number "
            "of milliseconds for which the lock is valid, or 0."
        )
    return float(result)


def problem(answer: Answer, cluster: Cluster) -> str:
    """Run one attempt, and explain what is wrong with it, if anything."""
    validity = attempt(answer, cluster)
    returned = f"`acquire` returned {validity:,.0f}"
    if validity < 0:
        return f"{returned}. When no validity is left, release the lock and return 0."
    if validity and not is_majority(cluster.held()):
        return (
            f"{returned}, but Ann's key is on only {len(cluster.held())} of 5 servers."
        )
    if validity and not is_majority(cluster.held(validity - TOLERANCE)):
        left = sorted(cluster.expiry.values())[-3] - cluster.now
        return f"{returned}, but Ann's majority expires in {left:,} ms."
    willing = [s for s, b in cluster.behaviors.items() if b in ("free", "delayed")]
    ttl = cluster.setting.ttl
    left = ttl - sum(LATENCY[each] for each in cluster.behaviors.values())
    if is_majority(willing) and validity < left - MAX_MARGIN * ttl - TOLERANCE:
        return f"{returned}, although a majority was available for {left:,} ms."
    if not validity and cluster.held():
        return (
            f"{returned}, but left Ann's key on {', '.join(cluster.held())}, where it "
            "blocks other clients until it expires."
        )
    return ""


def add_fault(
    faults: Sequence[str], behaviors: tuple[str, ...]
) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Change one healthy server, so that the search finds the simplest failure."""
    for n, behavior in enumerate(behaviors):
        for fault in faults if behavior == "free" else ():
            yield fault, (*behaviors[:n], fault, *behaviors[n + 1 :])


def is_correct(answer: Answer, setting: Setting, behaviors: Sequence[str]) -> bool:
    """Return whether an attempt meets every requirement."""
    return not problem(answer, Cluster(behaviors, setting))


def replay(answer: Answer, setting: Setting, behaviors: Sequence[str]) -> Judged:
    """Draw a failing attempt."""
    cluster = Cluster(behaviors, setting, draw=True)
    start = cluster.scene()
    with failing_run():
        text = problem(answer, cluster) or "`acquire` must not depend on earlier calls."
    if cluster.wall_offset:
        text += " Her wall clock was set back, so measure with `time.monotonic()`."
    elif setting != Setting():
        text += f" Here `value` is {setting.value!r} and `ttl` is {setting.ttl:,}."
    return failure(NAME, text, start, cluster.frames)


def grade(answer: Answer) -> Judged:
    """Try every combination of server behaviors, then other arguments and clocks."""
    healthy, cases = ("free",) * len(SERVERS), 0
    for setting, faults in SEARCHES:
        found = search(
            healthy, partial(add_fault, faults), partial(is_correct, answer, setting)
        )
        if not found.ok:
            return replay(answer, setting, found.path[-1][1] if found.path else healthy)
        cases += found.states
    return Judged(
        True,
        "Your code either holds a majority for as long as it reports, or cleans up. "
        f"The grader checked {cases:,} cases, with every combination of server "
        "behavior, three TTLs and a wall clock that jumps.",
    )


STARTER = """
import time

def acquire(servers, value, ttl):
    granted = 0
    for server in servers:
        try:
            granted += server.set_nx(value, ttl)
        except TimeoutError:
            continue
    return ttl if granted >= 3 else 0
"""

TASK = Task(
    name=NAME,
    asks="acquire",
    starter=STARTER,
    judge=grade,
    hints=(
        "The first key starts expiring as soon as it's set. Read `time.monotonic()` "
        "before and after the loop, and remember that it counts seconds.",
        "The attempt fails if there is no majority or no validity left. Either way, "
        "release on every server, because one that timed out may have set the key.",
    ),
    repairs={
        "subtract the elapsed time, and release everywhere": """
import time

def acquire(servers, value, ttl):
    start = time.monotonic()
    granted = 0
    for server in servers:
        try:
            granted += server.set_nx(value, ttl)
        except TimeoutError:
            continue
    elapsed = (time.monotonic() - start) * 1000
    validity = ttl - elapsed - ttl * 0.01
    if granted >= 3 and validity > 0:
        return validity
    for server in servers:
        server.release(value)
    return 0
""",
    },
)
