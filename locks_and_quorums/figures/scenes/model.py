"""The state machine behind a simulation."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from .scene import Message, Scene, SceneError


@dataclass(frozen=True)
class Move[State]:
    """Something that can happen next, and the state it leads to."""

    name: str  # share links and saved runs use it, so it must outlive any rewording
    state: State
    narration: str  # what happened, and why
    # Messages that are both sent and received within the move. They are animated in
    # order; whatever the reader needs from them belongs in the next scene too.
    exchange: Sequence[Message] = ()


def _nothing(state: object) -> None:
    return None


@dataclass(frozen=True)
class Model[State]:
    """A system to play. States are never mutated, and a game's must be hashable."""

    start: State
    moves: Callable[[State], Iterable[Move[State]]]
    scene: Callable[[State], Scene]
    # Explains what has gone wrong in a state, if anything. A violation ends a game.
    violation: Callable[[State], str | None] = _nothing

    def moves_by_name(self, state: State) -> dict[str, Move[State]]:
        """Return the moves that are possible in a state."""
        moves: dict[str, Move[State]] = {}
        for move in self.moves(state):
            if not move.name or move.name in moves:
                raise SceneError(f"the move name {move.name!r} is empty or used twice")
            moves[move.name] = move
        return moves

    def replay(self, names: Iterable[str]) -> list[Move[State]]:
        """Make the named moves from the start, and return them."""
        state = self.start
        trace: list[Move[State]] = []
        for name in names:
            moves = self.moves_by_name(state)
            if name not in moves:
                raise SceneError(
                    f"move {len(trace) + 1}, {name!r}, isn't possible; "
                    f"the choices are {list(moves)}"
                )
            trace.append(moves[name])
            state = moves[name].state
        return trace
