"""How often optimistic writers retry when they compete for one row.

This model adds time to `optimistic_locking` and leaves out the row lock: statements
are instantaneous and commit at once. Only the work between read and write takes time.
"""

from collections.abc import Sequence
from heapq import heappop, heappush
from random import Random

WRITE, READ = range(2)  # a read sees a write that happens at the same instant
TRIALS = 200


def count_retries(arrivals: Sequence[int], work: int, jitter: Random | None) -> int:
    """Return the number of failed attempts until every writer has succeeded once.

    Times are in microseconds. Without `jitter`, a writer retries immediately. With it,
    a writer that has failed n times first waits for up to `work * 2**n`.
    """
    events = sorted((time, READ, writer) for writer, time in enumerate(arrivals))
    version = 0
    seen, failures = [0] * len(arrivals), [0] * len(arrivals)
    while events:
        now, event, writer = heappop(events)
        if event == READ:
            seen[writer] = version
            heappush(events, (now + work, WRITE, writer))
        elif seen[writer] == version:
            version += 1
        else:
            failures[writer] += 1
            delay = int(jitter.random() * work * 2 ** failures[writer]) if jitter else 0
            heappush(events, (now + delay, READ, writer))
    return sum(failures)


def retries_per_write(
    writers: int, *, work_ms: int = 10, window_ms: int = 0, backoff: bool = False
) -> float:
    """Return the mean for writers that arrive at random times within a window.

    >>> retries_per_write(10)
    4.5
    """
    if writers < 1 or work_ms <= 0 or window_ms < 0:
        raise ValueError("writers and work_ms must be positive, and window_ms >= 0")
    rng, total = Random(0), 0
    for _ in range(TRIALS):
        arrivals = [int(rng.random() * window_ms * 1000) for _ in range(writers)]
        total += count_retries(arrivals, work_ms * 1000, rng if backoff else None)
    return total / (TRIALS * writers)
