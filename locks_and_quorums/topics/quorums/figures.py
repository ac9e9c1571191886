"""The chapter's static figures: an outage, its repair, and reads that go wrong."""

from collections.abc import Mapping

from locks_and_quorums.figures.panels import Panels
from locks_and_quorums.figures.scenes import (
    Arrow,
    Cell,
    Diagram,
    Divider,
    Drawing,
    Group,
    Interval,
    Node,
    Note,
    Scene,
    diagram,
    interval_diagram,
    sequence_diagram,
)

Record = tuple[int, str]
OLD, NEW = (1, "old"), (2, "new")
MID_WRITE = {"r1": NEW, "r2": OLD, "r3": OLD}
BOB, CAL = ("r1", "r2"), ("r2", "r3")


def _read(stored: Mapping[str, Record], quorum: tuple[str, ...]) -> Record:
    return max(stored[name] for name in quorum)


def _replicas(stored: Mapping[str, Record], caption: str) -> Diagram:
    nodes = [
        Node(name, cells=[Cell(value, f"v{n}", "Ann" if value == "new" else "plain")])
        for name, (n, value) in stored.items()
    ]
    groups = [
        Group(f"Bob reads {_read(stored, BOB)[1]}", BOB, "Bob"),
        Group(f"Cal reads {_read(stored, CAL)[1]}", CAL, "Cal"),
    ]
    return diagram(Scene(nodes, groups=groups), caption)


def outage() -> Drawing:
    """Draw a write that misses a rebooting replica, and a read that includes it."""
    return sequence_diagram(
        ["Ann", "r1", "r2", "r3", "Bob"],
        [
            Note("r3", "down", "bad"),
            Arrow("Ann", "r1", "v2"),
            Arrow("Ann", "r2", "v2"),
            Arrow("Ann", "r3", "v2", lost=True),
            Note("Ann", "2 acks: done"),
            Note("r3", "back up"),
            Note("Bob", "asks all three"),
            Arrow("r3", "Bob", "v1", response=True),
            Arrow("r2", "Bob", "v2", response=True),
            Note("Bob", "returns v2", "good"),
        ],
        "r3 missed the write, but Bob's other response has it.",
    )


def catching_up() -> Panels:
    """Draw the three ways in which v2 can reach the replica that missed it."""
    ways: dict[str, list[Arrow | Note]] = {
        "Read repair: a read notices that r3 is stale.": [
            Arrow("r2", "Coordinator", "v2", response=True),
            Arrow("r3", "Coordinator", "v1", response=True),
            Arrow("Coordinator", "r3", "store v2", tone="good"),
        ],
        "Hinted handoff: the missed write is kept until r3 is back.": [
            Arrow("Coordinator", "r3", "store v2", lost=True),
            Note("Coordinator", "saves a hint"),
            Arrow("Coordinator", "r3", "store v2", tone="good"),
        ],
        "Anti-entropy: the replicas find the difference themselves.": [
            Arrow("r3", "r2", "my hashes"),
            Note("r2", "one range differs"),
            Arrow("r2", "r3", "store v2", tone="good"),
        ],
    }
    names = ["Coordinator", "r2", "r3"]
    return Panels(*(sequence_diagram(names, ways[each], each) for each in ways))


def sloppy_quorum() -> Diagram:
    """Draw a write that counts a fallback node, and a read that misses it."""
    stored = {"r1": OLD, "r2": OLD, "r3": NEW, "n4": NEW}
    nodes = [
        Node(
            name,
            cells=[Cell(value, f"v{n}", "Ann" if value == "new" else "plain")],
            badge="hint" if name == "n4" else "",
        )
        for name, (n, value) in stored.items()
    ]
    groups = [
        Group("Ann's write (W = 2)", ("r3", "n4"), "Ann"),
        Group(f"Bob reads {_read(stored, BOB)[1]} (R = 2)", BOB, "Bob"),
    ]
    return diagram(
        Scene(nodes, groups=groups),
        "Ann's write is complete, but the two quorums have no node in common.",
    )


def stale_read() -> Panels:
    """Show when Bob and Cal read, and which replicas respond to them."""
    return Panels(
        interval_diagram(
            [
                Interval("Ann", 0, 100, "writes new"),
                Interval("Bob", 10, 45, f"reads {_read(MID_WRITE, BOB)[1]}"),
                Interval("Cal", 55, 90, f"reads {_read(MID_WRITE, CAL)[1]}"),
            ],
            "Cal starts after Bob has finished, yet he gets the older price.",
        ),
        _replicas(
            MID_WRITE, "Ann's write has reached only r1, which Cal's quorum misses."
        ),
    )


def write_back() -> Drawing:
    """Show the same reads after Bob has written his result to his quorum."""
    stored = MID_WRITE | dict.fromkeys(BOB, _read(MID_WRITE, BOB))
    return _replicas(
        stored, "Bob copies v2 to r2 before he returns, so every later quorum has it."
    )


def skewed_clocks() -> Drawing:
    """Draw a later write that loses, because its writer's clock is behind."""
    return sequence_diagram(
        ["Ann", "Replicas", "Bob"],
        [
            Arrow("Ann", "Replicas", "write at 105"),
            Divider("2 seconds later"),
            Arrow("Bob", "Replicas", "write at 102"),
            Note("Replicas", "102 < 105: discard", "bad"),
            Arrow("Replicas", "Bob", "OK", response=True),
        ],
        "Bob's write looks older, so the replicas acknowledge it and discard it.",
    )
