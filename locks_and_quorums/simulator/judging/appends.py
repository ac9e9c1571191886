"""Join appends that can only have happened one after the other.

Each append makes a new string, so searching through n of them takes n² time and memory.
"""

from collections import defaultdict
from collections.abc import Hashable
from itertools import groupby
from math import inf

from .history import Operation


class JoinedAppends:
    """One key's operations, sorted by call, with each such run as a single append.

    >>> run = [Operation("ann", "append", ("k", "ab"[n]), None, n, n) for n in (0, 1)]
    >>> joined = JoinedAppends(run)
    >>> [each.args for each in joined.operations]
    [('k', 'ab')]
    >>> joined.expand(joined.operations) == run
    True
    """

    def __init__(self, operations: list[Operation]) -> None:
        self.operations: list[Operation] = []
        self._runs: dict[int, list[Operation]] = {}
        gaps = [*_gaps_before(operations), True]

        def is_alone(index: int) -> bool:
            """Say whether it's a completed append that overlaps nothing."""
            each = operations[index]
            is_append = each.name == "append" and isinstance(each.args[1], str)
            return is_append and each.ret is not None and all(gaps[index : index + 2])

        for is_run, indexes in groupby(range(len(operations)), is_alone):
            run = [operations[index] for index in indexes]
            if is_run:
                text = "".join(each.args[1] for each in run)
                joined = run[0]._replace(args=(run[0].args[0], text))
                self._runs[id(joined)], run = run, [joined]
            self.operations += run

    def expand(self, order: list[Operation]) -> list[Operation]:
        """Return an order of the original operations."""
        return [each for op in order for each in self._runs.get(id(op), [op])]


def _gaps_before(operations: list[Operation]) -> list[bool]:
    """Say for each operation whether all earlier ones must take effect before it."""
    clients: defaultdict[int | None, set[Hashable]] = defaultdict(set)
    for each in operations:
        clients[each.call].add(each.client)
        clients[each.ret].add(each.client)
    gaps, latest = [], -inf
    for each in operations:
        # Equal times count as overlapping, except within one client.
        is_own_tie = latest == each.call and len(clients[each.call]) == 1
        gaps.append(latest < each.call or is_own_tie)
        latest = max(latest, inf if each.ret is None else each.ret)
    return gaps
