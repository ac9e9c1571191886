"""The stages of a simulation: see it work, break it, and try the fix."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from itertools import islice
from typing import ClassVar

from .graph import Position, Transition, explore, measure_distances, with_controls
from .model import Model, Move
from .scene import SceneError

NO_WAY_LEFT = "No order of the moves that are left leads there."


@dataclass(frozen=True)
class Stage[State](ABC):
    """One tab of a simulation."""

    kind: ClassVar[str]
    model: Model[State]
    _: KW_ONLY
    goal: str  # stays above the diagram
    intro: str  # the narration before the first move
    id: str  # used in share links and saved progress
    title: str
    conclusion: str = ""  # shown when the stage is complete
    hint: str = ""  # the idea, offered along with the next move

    @abstractmethod
    def positions(self) -> list[Position]:
        """Return everything the reader can reach, starting position first."""

    def coverage(self) -> str:
        """Return what the search established, if the stage makes such a claim."""
        return ""


@dataclass(frozen=True)
class Step:
    """One press of Next, which makes one or more moves."""

    moves: Sequence[str]
    narration: str = ""  # replaces the narration of the moves


@dataclass(frozen=True, kw_only=True)
class Walkthrough[State](Stage[State]):
    """A narrated replay of one trace. The model is not searched."""

    kind = "walkthrough"
    steps: Sequence[str | Step]
    id: str = "work"
    title: str = "See it work"
    listed: bool = False  # its steps stay in view

    def positions(self) -> list[Position]:
        steps = [Step([each]) if isinstance(each, str) else each for each in self.steps]
        if not all(step.moves for step in steps):
            raise SceneError("every step of a walkthrough needs at least one move")
        trace = iter(self.model.replay(name for step in steps for name in step.moves))
        state, positions = self.model.start, []
        for target, step in enumerate(steps, 1):
            moves = list(islice(trace, len(step.moves)))
            name = "+".join(step.moves)
            narration = step.narration or " ".join(move.narration for move in moves)
            exchange = [message for move in moves for message in move.exchange]
            scene = with_controls(
                self.model.scene(state), dict.fromkeys(step.moves, name)
            )
            positions.append(
                Position(scene, [Transition(name, target, narration, exchange)])
            )
            state = moves[-1].state
        last = with_controls(self.model.scene(state), {})
        positions.append(Position(last, [], self.model.violation(state) or ""))
        measure_distances(positions, [len(steps)])
        return positions


@dataclass(frozen=True, kw_only=True)
class Challenge[State](Stage[State]):
    """A game that the reader wins by reaching a violation."""

    kind = "challenge"
    id: str = "break"
    title: str = "Break it"
    card: int | None = None  # its place among the landing page's cards
    # Why a move puts the goal out of reach, by the start of its name. The first that
    # matches is used.
    dead_ends: Mapping[str, str] = field(default_factory=dict)

    def positions(self) -> list[Position]:
        positions = explore(self.model)
        measure_distances(
            positions, [index for index, each in enumerate(positions) if each.violation]
        )
        if positions[0].distance < 1:
            raise SceneError(f"{self.title}: no sequence of moves leads to a violation")
        for position in positions:
            position.transitions = [
                move._replace(dead_end=self._reason(move.name))
                if position.distance > 0 > positions[move.target].distance
                else move
                for move in position.transitions
            ]
        return positions

    def _reason(self, move: str) -> str:
        reasons = (
            why for start, why in self.dead_ends.items() if move.startswith(start)
        )
        return next(reasons, NO_WAY_LEFT)


@dataclass(frozen=True, kw_only=True)
class Fix[State](Stage[State]):
    """The same game on a corrected protocol. The search must find no violation."""

    kind = "fix"
    bounds: str  # completes "We checked every order of events with"
    id: str = "fix"
    title: str = "Try the fix"
    # Whether a move from a state puts the fix to the test, which earns the verdict.
    # If every run does, leave it out, and the verdict comes when no moves are left.
    decisive: Callable[[State, Move[State]], bool] | None = None

    def positions(self) -> list[Position]:
        positions = explore(self.model, self.decisive)
        tests = [
            index
            for index, position in enumerate(positions)
            if any(move.decisive for move in position.transitions)
        ]
        if self.decisive and not tests:
            raise SceneError(f"{self.title}: no reachable move is decisive")
        for position in positions:
            if position.violation:
                raise SceneError(f"the fix doesn't hold: {position.violation}")
        measure_distances(
            positions,
            [index for index, each in enumerate(positions) if not each.transitions],
        )
        if any(position.distance < 0 for position in positions):
            raise SceneError(f"{self.title}: some runs can never end; bound the model")
        if tests:
            measure_distances(positions, tests, moves_left=1)
        return positions

    def coverage(self) -> str:
        return f"We checked every order of events with {self.bounds}."
