"""Draw regions as shaded bands, each with its own client and database server."""

from collections.abc import Sequence
from dataclasses import replace

from locks_and_quorums.figures.scenes import Group, Link, Message, Node, Scene
from locks_and_quorums.figures.scenes.scene import client_tone


def regional_scene(
    regions: Sequence[tuple[Node, Node]],
    links: Sequence[Link] = (),
    messages: Sequence[Message] = (),
    legend: str = "",
) -> Scene:
    """Stack (client, server) pairs. Each server is named after its region."""
    nodes, members = [], []
    for row, (client, server) in enumerate(regions):
        nodes += [replace(client, row=row, x=0.17), replace(server, row=row, x=0.76)]
        if not server.down:
            members += [client.id, server.id]
    # One group gives every row the same outline. Dashes would suggest a crash.
    groups = [Group("Each band is a region", members)]
    return Scene(nodes, links, messages, groups, legend)


def client_link(client: str, server: str, acknowledged: bool) -> Link:
    """Return a client's connection, showing the response once it has arrived."""
    if acknowledged:
        return Link(server, client, label="ok", arrow=True, tone=client_tone(client))
    return Link(client, server)
