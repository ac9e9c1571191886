"""Draw how busy each shard is."""

from collections.abc import Sequence

from locks_and_quorums.figures.scenes import (
    Cell,
    Link,
    Node,
    Scene,
)


def utilization_scene(loads: Sequence[float]) -> Scene:
    """Draw the busiest, median and least loaded shard at peak throughput."""
    ranked = sorted(range(len(loads)), key=lambda shard: -loads[shard])
    roles = {ranked[len(ranked) // 2]: "median", ranked[-1]: "least loaded"}
    roles[ranked[0]] = "busiest"
    nodes, links = [Node("Router", "client", status=f"{len(loads)} shards")], []
    for shard in (each for each in ranked if each in roles):
        name, load = f"Shard {shard}", loads[shard]
        cell = Cell(
            f"load {load / max(loads):.0%}",
            tone="bad" if shard == ranked[0] else "plain",
        )
        nodes.append(Node(name, row=1, status=roles[shard], cells=[cell]))
        links.append(Link("Router", name, label=f"{load / sum(loads):.1%}", arrow=True))
    return Scene(nodes, links, legend="Arrows show each shard's share of the writes.")
