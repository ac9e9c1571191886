"""Deliver a request at once if it does the same, and nothing, whenever it arrives."""

from collections.abc import Callable

from .lessons import Lesson
from .machines import Effect, Machine, StartAgain, State, Step, Turn, changes_nothing
from .moves import Move, Moves


class Spent:
    """Guesses that a request changes no later state if it changes no known one.

    If its sender still waits, the response must be the same in all of them too. That
    response can be late instead.
    """

    def __init__(
        self, moves: Moves, real: Callable[[list[Turn], bool], Lesson]
    ) -> None:
        self.moves, self.lessons, self.real = moves, moves.lessons, real
        self.guesses: dict[tuple[Machine, Step, bool], bool] = {}
        self.reviewed = 0, 0  # effects and guesses
        self.responses: dict[tuple[Machine, Step], tuple[Step, ...] | None] = {}

    def delivered(self, state: State, way: list[Turn]) -> State:
        """Return a state without its spent requests, which are added to the way."""
        for index, box in enumerate(state.boxes):
            for step in box.requests:
                is_awaited = step.key in state.boxes[step.source].machine.awaited
                case = box.machine, step, is_awaited
                if (is_spent := self.guesses.get(case)) is False:
                    continue
                own = state.boxes[index]
                _, _, effect = next(self.moves.outcomes(state, (), own, step))
                if is_spent is None:
                    is_spent = self.guesses[case] = self._is_spent(*case)
                if is_spent:
                    way.append((step, ""))
                    move = Move(((step, ""),), own.after(step), effect)
                    state = self.moves.after(state, move)
        return state

    def review(self) -> None:
        """Start again if a state has turned up in which a spent request matters."""
        while self.reviewed != (now := (self.lessons.effects, len(self.guesses))):
            self.reviewed = now
            guesses = [case for case, is_spent in self.guesses.items() if is_spent]
            if not all(self._is_spent(*case) for case in guesses):
                raise StartAgain

    def _is_spent(self, machine: Machine, step: Step, is_awaited: bool) -> bool:
        if machine.is_down:
            return True
        may_crash = is_awaited and step.target in self.moves.failing
        if may_crash or step.target in self.lessons.sharers:
            return False
        ahead, seen, first = [machine], {machine}, self._response(machine, step)
        for each in ahead:
            response = self._response(each, step)
            if response is None or (is_awaited and response != first):
                return False
            ahead += [new for new in each.following if new not in seen]
            seen.update(each.following)
        return True

    def _response(self, machine: Machine, step: Step) -> tuple[Step, ...] | None:
        """Return what a request sends back, unless it does more than that."""
        if isinstance(effect := machine.effects.get((step, None)), Effect):
            return effect.added if changes_nothing(machine, step, effect) else None
        if machine.way is None:
            return None
        if (machine, step) not in self.responses:
            run = self.real(list(machine.way), False)
            is_there = run.machines[step.target] is machine
            response = run.response_if_unmoved(step) if is_there else None
            self.responses[machine, step] = response
        return self.responses[machine, step]
