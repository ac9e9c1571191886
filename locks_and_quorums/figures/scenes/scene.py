"""What a diagram shows: nodes, the links between them, and messages in flight."""

from collections.abc import Sequence
from dataclasses import KW_ONLY, dataclass
from typing import TYPE_CHECKING, Literal

if TYPE_CHECKING:
    from .figures import Drawing

# The three clients keep their colors throughout the course.
Tone = Literal["plain", "Ann", "Bob", "Cal", "good", "bad", "wait"]


class SceneError(ValueError):
    """A scene or simulation can't be drawn as described."""


@dataclass(frozen=True)
class Action:
    """A button on a node or link. It is drawn only while its move is possible."""

    label: str
    move: str


@dataclass(frozen=True)
class Cell:
    """Something a node stores: a value, a column, a lock or a log entry."""

    text: str
    note: str = ""  # a second line, such as a version or a term
    tone: Tone = "plain"
    pending: bool = False  # drawn dashed and unfilled, as for an uncommitted entry


@dataclass(frozen=True)
class Statement:
    """A command that a session has sent, and its result."""

    text: str
    result: str = ""
    tone: Tone = "plain"  # of the result


@dataclass(frozen=True)
class Node:
    """A server, a client, or a SQL session with its transcript."""

    id: str
    kind: Literal["server", "client", "session"] = "server"
    _: KW_ONLY
    row: int = 0  # from the top; the nodes of a row are spread evenly, in order
    x: float | None = None  # overrides that: the center, from 0 (left) to 1 (right)
    badge: str = ""  # a role that should stand out, such as "leader"
    status: str = ""  # wraps; a newline forces a break
    cells: Sequence[Cell] = ()
    statements: Sequence[Statement] = ()
    timer: float | None = None  # the fraction of a lease or timeout that remains
    down: Literal["", "crashed", "paused"] = ""
    tone: Tone = "plain"  # highlights the node; say why in its badge or status
    actions: Sequence[Action] = ()


@dataclass(frozen=True)
class Link:
    """A connection. With an arrow and a label, it can show a response that arrived."""

    source: str
    target: str
    _: KW_ONLY
    label: str = ""
    arrow: bool = False
    cut: bool = False
    tone: Tone = "plain"
    action: Action | None = None


@dataclass(frozen=True)
class Message:
    """A message in flight, with the names of the moves that deliver and drop it."""

    source: str
    target: str
    label: str  # a newline forces a break
    _: KW_ONLY
    deliver: str = ""
    drop: str = ""
    response: bool = False  # outlined, where a request is filled
    tone: Tone = "plain"  # by default, the color of the client at either end


@dataclass(frozen=True)
class Group:
    """A highlighted set of nodes, such as a quorum. The legend shows its label."""

    label: str
    members: Sequence[str]
    tone: Tone = "plain"


@dataclass(frozen=True)
class Scene:
    """One state of a system, as the reader sees it.

    >>> Scene([Node("r1")], [Link("r1", "r2")])
    Traceback (most recent call last):
    locks_and_quorums.figures.scenes.scene.SceneError: \
unknown node 'r2'; the scene has r1
    """

    nodes: Sequence[Node]
    links: Sequence[Link] = ()
    messages: Sequence[Message] = ()
    groups: Sequence[Group] = ()
    legend: str = ""  # explains any notation, under the drawing
    illustration: Drawing | None = None  # above the nodes, such as a hash ring

    def __post_init__(self) -> None:
        # Checked on construction, so that the traceback points at the author's line.
        ids = [node.id for node in self.nodes]
        if not ids or len(set(ids)) < len(ids):
            raise SceneError(f"a scene needs nodes with distinct ids, but has {ids}")
        edges: list[Link | Message] = [*self.links, *self.messages]
        for edge in edges:
            self.require(edge.source, edge.target)
            if edge.source == edge.target:
                raise SceneError(f"can't draw an edge from {edge.source} to itself")
        for group in self.groups:
            self.require(*group.members)

    def require(self, *ids: str) -> None:
        """Raise SceneError unless the scene has all of these nodes."""
        known = [node.id for node in self.nodes]
        for each in ids:
            if each not in known:
                raise SceneError(
                    f"unknown node {each!r}; the scene has {', '.join(known)}"
                )


def client_tone(*ids: str) -> Tone:
    """Return the color of the first of the course's clients among some nodes."""
    clients: dict[str, Tone] = {"Ann": "Ann", "Bob": "Bob", "Cal": "Cal"}
    return next((clients[each] for each in ids if each in clients), "plain")
