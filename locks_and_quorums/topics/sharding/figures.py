"""The chapter's static figures. Hashed placements come from the protocol."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from locks_and_quorums.figures.panels import Panels
from locks_and_quorums.figures.scenes import Cell, Diagram, Link, Node, Scene, diagram
from locks_and_quorums.figures.scenes.scene import Tone, client_tone

from .model import CAPACITY, SECOND
from .protocol import salted_keys, shard_of

SHARDS = 3
CUSTOMERS = range(1, 10)
NEWEST = (7, 8, 9)
LARGEST = 2


def _shards(placed: Iterable[tuple[int, Cell]], caption: str) -> Diagram:
    """Draw a row of shards from (shard, cell) pairs."""
    cells: list[list[Cell]] = [[] for _ in range(SHARDS)]
    for shard, cell in placed:
        cells[shard].append(cell)
    nodes = [Node(f"Shard {n}", cells=own) for n, own in enumerate(cells)]
    return diagram(Scene(nodes), caption)


def _customer(number: int) -> Cell:
    if number == LARGEST:
        return Cell(f"{number} (huge)")
    return Cell(str(number), tone="Ann" if number in NEWEST else "plain")


def _directory() -> Diagram:
    """Draw a lookup table that gives the largest customer a shard of its own."""
    others = [n for n in CUSTOMERS if n != LARGEST]
    entries, shards = [], []
    for shard, own in enumerate([[LARGEST], others[::2], others[1::2]]):
        tone: Tone = "plain" if shard else "good"
        entries.append(Cell(", ".join(map(str, own)), f"shard {shard}", tone))
        cells = [replace(_customer(n), tone=tone) for n in own]
        shards.append(Node(f"Shard {shard}", row=1, cells=cells))
    lookup = Node("Lookup table", cells=entries)
    links = [Link(lookup.id, each.id, arrow=True) for each in shards]
    return diagram(
        Scene([lookup, *shards], links),
        "Directory: a lookup table lists each ID's shard, so 2 can have its own.",
    )


def strategies() -> Panels:
    """Place the same customers by range, by hash and by directory."""

    def placed(shards: Sequence[int], caption: str) -> Diagram:
        return _shards(zip(shards, map(_customer, CUSTOMERS), strict=True), caption)

    table = Node("One server", cells=[_customer(n) for n in CUSTOMERS])
    return Panels(
        diagram(
            Scene([table]),
            "Unsharded: customers 7, 8 and 9 are the newest, and 2 has the most data.",
        ),
        placed(
            [(n - 1) // SHARDS for n in CUSTOMERS],
            "Range: consecutive IDs stay together, so the newest share a shard.",
        ),
        placed(
            [shard_of(n, SHARDS) for n in CUSTOMERS],
            "Hash: a hash function scrambles each ID into a number, the same every "
            "time. That number % 3 scatters neighbors, including the newest.",
        ),
        _directory(),
    )


def salting(likes: int = 30_000, buckets: int = 6) -> Panels:
    """Show one post's likes per second, on one key and on several."""
    post, capacity = "post 6", CAPACITY * SECOND
    hot = Cell("post 6", f"{likes:,}/s", "bad" if likes > capacity else "plain")
    salted = [
        (shard_of(key, SHARDS), Cell(f"bucket {n}", f"{likes // buckets:,}/s"))
        for n, key in enumerate(salted_keys(post, buckets))
    ]
    return Panels(
        _shards(
            [(shard_of(post, SHARDS), hot)],
            f"One key overloads a shard that can take {capacity:,} writes a second.",
        ),
        _shards(salted, "Its buckets hash separately, so the shards share the load."),
    )


def co_location() -> Panels:
    """Place three customers' rows by their own IDs, and then by the customer's."""
    customers = {"Ann": 7, "Bob": 8, "Cal": 9}
    row_ids = {"order": (101, 102, 106), "payment": (502, 503, 506)}
    rows = [
        (row_id, Cell(name, table, client_tone(name)))
        for table, ids in row_ids.items()
        for name, row_id in zip(customers, ids, strict=True)
    ]
    return Panels(
        _shards(
            [(shard_of(row_id, SHARDS), cell) for row_id, cell in rows],
            "Sharded by their own IDs, an order and its payment are usually apart.",
        ),
        _shards(
            [(shard_of(customers[cell.text], SHARDS), cell) for _, cell in rows],
            "Sharded by customer, they join and commit on one server.",
        ),
    )
