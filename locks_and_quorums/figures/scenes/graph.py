"""The states that a reader can reach, found by searching a model."""

from collections import deque
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from .model import Model, Move
from .scene import Action, Message, Scene, SceneError

# Every state is laid out in advance and sent with the page.
MAX_STATES = 2_000


class Transition(NamedTuple):
    """A move from one position to the position with index `target`."""

    name: str
    target: int
    narration: str
    exchange: Sequence[Message]
    decisive: bool = False  # completes the stage, although moves may be left
    dead_end: str = ""  # why this move puts the goal out of reach, if it does


@dataclass
class Position:
    """A state as the reader sees it."""

    scene: Scene
    transitions: list[Transition]
    violation: str = ""
    distance: int = -1  # moves to the nearest goal, or -1 if none can be reached


def explore[State](
    model: Model[State], decisive: Callable[[State, Move[State]], bool] | None = None
) -> list[Position]:
    """Return every reachable position, in breadth-first order."""
    states, index = [model.start], {model.start: 0}
    positions = []
    for state in states:
        violation = model.violation(state) or ""
        moves = {} if violation else model.moves_by_name(state)
        for move in moves.values():
            if move.state not in index:
                index[move.state] = len(states)
                states.append(move.state)
        if len(states) > MAX_STATES:
            raise SceneError(
                f"the search is inconclusive after {MAX_STATES:,} states; "
                "use a coarser model or a prepared starting state"
            )
        transitions = [
            Transition(
                name,
                index[move.state],
                move.narration,
                move.exchange,
                decisive is not None and decisive(state, move),
            )
            for name, move in moves.items()
        ]
        scene = with_controls(model.scene(state), {name: name for name in moves})
        positions.append(Position(scene, transitions, violation))
    return positions


def measure_distances(
    positions: Sequence[Position], goals: Collection[int], moves_left: int = 0
) -> None:
    """Set each position's distance by searching backward from the goals."""
    sources: list[list[int]] = [[] for _ in positions]
    for index, position in enumerate(positions):
        position.distance = -1
        for transition in position.transitions:
            sources[transition.target].append(index)
    queue = deque((goal, moves_left) for goal in goals)
    while queue:
        index, distance = queue.popleft()
        if positions[index].distance < 0:
            positions[index].distance = distance
            queue.extend((source, distance + 1) for source in sources[index])


def shortest_run(positions: Sequence[Position]) -> list[Transition]:
    """Return a shortest sequence of moves from the start to a goal."""
    run, here = [], positions[0]
    while here.distance > 0:
        run.append(
            next(
                each
                for each in here.transitions
                if positions[each.target].distance == here.distance - 1
            )
        )
        here = positions[run[-1].target]
    return run


def with_controls(scene: Scene, enabled: Mapping[str, str]) -> Scene:
    """Keep only the buttons of enabled moves, each mapped to its transition's name."""

    def kept(action: Action | None) -> Action | None:
        if action and action.move in enabled:
            return Action(action.label, enabled[action.move])
        return None

    return replace(
        scene,
        nodes=[
            replace(node, actions=tuple(filter(None, map(kept, node.actions))))
            for node in scene.nodes
        ],
        links=[replace(link, action=kept(link.action)) for link in scene.links],
        messages=[
            replace(
                each,
                deliver=enabled.get(each.deliver, ""),
                drop=enabled.get(each.drop, ""),
            )
            for each in scene.messages
        ],
    )
