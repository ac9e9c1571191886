"""A replicated price, and the policies that decide who serves it during a partition.

Requests run one at a time, and each reaches every node on its side of the partition.
Linearizability therefore means that a read returns the last acknowledged write.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

Record = tuple[int, int]  # version, price
Side = tuple[str, ...]
Policy = Callable[[str, Side], bool]


def read(replicas: dict[str, Record], reachable: Side) -> Record:
    """Return the newest reachable record."""
    return max(replicas[node] for node in reachable)


def write(replicas: dict[str, Record], reachable: Side, price: int) -> None:
    """Store a new version on every reachable replica."""
    version, _ = read(replicas, reachable)
    for node in reachable:
        replicas[node] = (version + 1, price)


def always_serve(request: str, reachable: Side) -> bool:
    """Choose availability."""
    return True


def require_majority(request: str, reachable: Side) -> bool:
    """Choose consistency, in a cluster of three."""
    return len(reachable) >= 2


def single_leader(request: str, reachable: Side) -> bool:
    """Send writes through n1, and serve reads anywhere."""
    return request == "read" or "n1" in reachable


def splits(nodes: Sequence[str]) -> Iterator[tuple[Side, ...]]:
    """Yield every way to divide nodes into groups, including a single group."""
    if not nodes:
        yield ()
        return
    for sides in splits(nodes[1:]):
        for index, side in enumerate(sides):
            yield ((nodes[0], *side), *sides[:index], *sides[index + 1 :])
        yield ((nodes[0],), *sides)


@dataclass(frozen=True)
class Store:
    """The replicas, the network, and the results that clients have received."""

    sides: tuple[Side, ...]
    replicas: tuple[tuple[str, Record], ...]
    latest: int = 100  # the last acknowledged price
    seen: int | None = None  # the result of the read that ends a run
    served: frozenset[tuple[str, str]] = frozenset()  # (request, node)
    rejected: frozenset[tuple[str, str]] = frozenset()
    healed: bool = False
    rejected_earlier: bool = False  # the game remembers this after a heal

    @classmethod
    def new(cls, *sides: Side) -> Store:
        """Return a store in which every replica has the initial price."""
        return cls(sides, tuple((node, (1, 100)) for side in sides for node in side))

    def reachable(self, node: str) -> Side:
        """Return a node's side of the partition."""
        return next(side for side in self.sides if node in side)


def handle(store: Store, policy: Policy, request: str, node: str) -> Store:
    """Send a request to a node. Each write lowers the latest price by 10."""
    reachable, replicas = store.reachable(node), dict(store.replicas)
    if not policy(request, reachable):
        return replace(store, rejected=store.rejected | {(request, node)})
    store = replace(store, served=store.served | {(request, node)})
    if request == "read":
        return replace(store, seen=read(replicas, reachable)[1])
    price = store.latest - 10
    write(replicas, reachable, price)
    return replace(store, replicas=tuple(replicas.items()), latest=price)


def heal(store: Store) -> Store:
    """Reconnect the nodes, which all adopt the highest record."""
    replicas = dict(store.replicas)
    newest = max(replicas.values())
    return replace(
        store,
        sides=(tuple(sorted(replicas)),),
        replicas=tuple((node, newest) for node in replicas),
        rejected=frozenset(),
        healed=True,
    )


def steps(
    store: Store, policy: Policy, requests: Sequence[tuple[str, str]]
) -> Iterator[tuple[str, Store]]:
    """Yield each event. A rejected request can be retried once the network heals."""
    if store.seen is not None:
        return
    for request in requests:
        if request not in store.served | store.rejected:
            yield "-".join(request), handle(store, policy, *request)
    if len(store.sides) > 1:
        yield "heal", heal(store)


def is_consistent(store: Store) -> bool:
    """Return False if the read missed the last acknowledged write."""
    return store.seen in (None, store.latest)
