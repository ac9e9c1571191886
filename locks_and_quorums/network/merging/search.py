"""Go depth first through the states of a system.

A machine's state and a step decide what the machine does, so each such pair is run
once, in a `Lesson`, and looked up from then on. The checks always get a real run.
"""

# The simulator has no annotations.
# mypy: allow-untyped-calls

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any, NoReturn

from locks_and_quorums.simulator.heartbeat import HEARTBEAT
from locks_and_quorums.simulator.interleavings.found import Question, Tally, Way
from locks_and_quorums.simulator.interleavings.printing import silenced

from ..interleaving import MOST_STEPS, Interleaving, ReadsTheClock, Setup
from ..running import SEARCHED
from ..world import ModelWorld
from . import CannotMerge
from .fingerprints import can_read_frames
from .libraries import trusting
from .machines import (
    UNREPEATABLE,
    Lesson,
    Lessons,
    Machine,
    StartAgain,
    State,
    Step,
    changes_nothing,
    is_ignored,
)

STEPS_PER_RUN = 300  # how much work a search may do for each run of its limit
LOOKUP_STEPS = 0.4  # what a known effect costs, in steps of a run
FIRST_REVIEW = 64  # states, after which it reviews its guesses. Then at twice as many


class OutOfBudget(BaseException):
    """Ends a search that has too many states."""


class Failed(BaseException):
    """Ends a search at its first failure."""


class Visible:
    """Stands in for the world in a check, with only what equal states agree on."""

    def __init__(self, world: ModelWorld, on_clock: Callable[[], None]) -> None:
        names = "servers", "results", "survivors", "waiting"
        vars(self).update({name: getattr(world, name) for name in names})
        vars(self).update(_world=world, _on_clock=on_clock)

    @property
    def now(self) -> Any:
        """The time, which tells states apart once a check has read it."""
        self._on_clock()
        return self._world.now

    def __getattr__(self, name: str) -> Any:
        raise CannotMerge(
            f"a check uses `world.{name}`, and not only `servers` and `results`"
        )

    def __setattr__(self, name: str, value: object) -> NoReturn:
        raise CannotMerge(f"a check sets `world.{name}`")

    def __repr__(self) -> str:
        return repr(self._world)


@trusting()
def merged(
    question: Question, setup: Setup, checks: tuple[object, ...], limit: int
) -> Tally:
    """Count one run for each way to end, and stop at the first failure.

    `checks` are the model's own functions. Raises `CannotMerge` if merging could hide
    a failure.
    """
    if not can_read_frames():
        raise CannotMerge("the search can't read the tasks of this version of Python")
    search = Search(question, setup, checks, limit)
    with silenced(replace(question, execution=search.begin)) as quiet:
        search.new_run = lambda: quiet.question.execution(setup)
        try:
            stop = search.finish()
        except Exception as error:
            stop = CannotMerge(f"comparing them raised {type(error).__name__}")
            _fails(question, setup)  # raises it again, if it's the model's own
        if search.tally.shortest is not None and not _fails(question, setup):
            stop = CannotMerge(UNREPEATABLE)
    if stop:
        raise stop
    return search.tally


def _fails(question: Question, setup: Setup) -> bool:
    """Judge the latest run again, as the full search would."""
    run = Interleaving(setup, setup.latest.schedule if setup.latest else "")
    if question.is_broken(run):
        return True
    if run.enabled():
        return False
    is_bad = bool(question.is_bad(run))
    Tally().count(question, run, ways=1, bad=is_bad)
    return is_bad


class Search:
    """Goes depth first through the states, and starts again if it guessed wrong."""

    def __init__(
        self,
        question: Question,
        setup: Setup,
        checks: tuple[object, ...],
        limit: int,
    ) -> None:
        self.question, self.setup = question, setup
        self.lessons = Lessons(checks)
        self.lessons.is_timed = setup.is_delayed
        self.first_step, self.budget = setup.steps, limit * STEPS_PER_RUN
        self.new_run: Callable[[], Lesson] = self.begin
        self.run: Lesson | None = None
        self.checks_read_clock = False
        self.unmoved: dict[tuple[Machine, Step], bool] = {}
        self._reset()

    def _reset(self) -> None:
        self.tally, self.run = Tally(), None
        self.start: State | None = None
        self.way: list[Step] = []  # to the state at hand
        self.is_open: dict[State, bool] = {}  # whether a visited state is on the way
        self.judged: set[Hashable] = set()
        self.spent: dict[tuple[Machine, Step], bool] = {}

    def begin(self, *_: object) -> Lesson:
        """Build the system again."""
        self._keep_to_budget()
        return Lesson(self.setup, self.lessons)

    def finish(self) -> CannotMerge | None:
        """Search until no guess needs correcting, or return why that's unsafe."""
        while True:
            try:
                self._visit(self._real([]).state())
                self._review()
                self.new_run()  # which notices if the last check left something behind
            except ReadsTheClock:
                self.setup.is_delayed = self.lessons.is_timed = True
            except StartAgain:
                pass
            except OutOfBudget, Failed:
                self.tally.complete = False
                return None
            except CannotMerge as reason:
                return reason
            else:
                return None
            self._reset()

    def _visit(self, state: State) -> None:
        self._spend()
        self.is_open[state] = True
        machines, depth = state.machines, len(self.way)
        if depth > MOST_STEPS:
            self._real(self.way)  # raises, as it would in the full search
        if self.question.invariant:
            self._check(state)
        steps = dict.fromkeys(state.pending + state.responses)
        self.setup.steps += LOOKUP_STEPS * len(steps)
        for step in steps:
            if step in machines[step.target].early:
                continue
            self.way.append(step)
            after = self._without_spent(self._after(state, step))
            if (is_open := self.is_open.get(after)) is None:
                self._visit(after)
            elif is_open:
                raise CannotMerge("some run goes round in a circle")
            del self.way[depth:]
        if not steps:
            self._end(state)
        self.is_open[state] = False

    def _spend(self) -> None:
        HEARTBEAT.get()()
        self.tally.states += 1
        self._keep_to_budget()
        if self.tally.states >= FIRST_REVIEW and self.tally.states.bit_count() == 1:
            self._review()

    def _keep_to_budget(self) -> None:
        spent, progress = self.setup.steps - self.first_step, self.setup.progress
        if spent > self.budget:
            raise OutOfBudget
        if progress.is_due():
            used = f"{spent / self.budget:.0%} of the limit"
            progress.show(f"state {self.tally.states:,}, at {used}")

    def _real(self, way: list[Step]) -> Lesson:
        """Return a real run that has taken these steps."""
        run, self.run = self.run, None
        if not run or run.way != way[: len(run.way)]:
            run = self.new_run()
            self.start = self.start or run.state()
            if run.state() != self.start:
                raise CannotMerge(UNREPEATABLE)
        run.follow(way[len(run.way) :])
        self.run = run
        return run

    # Steps.

    def _after(self, state: State, step: Step) -> State:
        """Return the state after the way's last step, and run it only if it's new."""
        if after := self._look_up(state, step):
            return after
        after = self._real(self.way).state()
        if after != self._look_up(state, step):
            raise CannotMerge(UNREPEATABLE)
        return after

    def _look_up(self, state: State, step: Step) -> State | None:
        """Do what `Interleaving.advance` does, from known effects, or return None."""
        move = Move(state, step, self.lessons)
        if step.is_delay:
            return move.state() if move.tick() and move.settle() else None
        return move.state() if move.apply(step) and move.settle() else None

    # Requests that no longer matter.

    def _without_spent(self, state: State) -> State:
        """Deliver at once each request that nobody awaits and that can't matter."""
        machines, kept = state.machines, []
        for step in state.pending:
            if step.is_request and (
                step.key not in machines[step.source].awaited
                or machines[step.target].is_down
            ):
                pair = machines[step.target], step
                if pair not in self.spent:
                    self._try(state, step)
                    self.spent[pair] = self._is_spent(*pair)
                if self.spent[pair]:
                    self.way.append(step)
                    continue
            kept.append(step)
        if len(kept) == len(state.pending):
            return state
        return State(machines, tuple(kept), *state[2:])

    def _try(self, state: State, step: Step) -> None:
        """Learn a pending step's effect, which the search is bound to need."""
        machine = state.machines[step.target]
        if not self.lessons.effect(machine, step, state.common, state.now):
            self._real([*self.way, step])

    def _is_spent(self, machine: Machine, step: Step) -> bool:
        """Guess that a request changes no later state if it changes no known one."""
        lessons = self.lessons
        if machine.is_down:
            return True
        can_wake = step.key is not None and step.source in lessons.alert
        if can_wake or step.target in lessons.sharers:
            return False
        ahead, seen = [machine], {machine}
        for each in ahead:
            if not self._is_unmoved(each, step):
                return False
            ahead += [new for new in each.following if new not in seen]
            seen.update(each.following)
        return True

    def _is_unmoved(self, machine: Machine, step: Step) -> bool:
        if effect := machine.effects.get((step, None)):
            return changes_nothing(machine, step, effect)
        if machine.way is None:
            return False
        if (machine, step) not in self.unmoved:
            run = self._real(list(machine.way))
            is_unmoved = run.machines[step.target] is machine and run.is_unmoved_by(
                step
            )
            self.unmoved[machine, step] = is_unmoved
            self.run = run if is_unmoved else None
        return self.unmoved[machine, step]

    def _review(self) -> None:
        """Start again if a state has turned up that a spent request would change."""
        while True:
            known = sum(len(each.following) for each in self.lessons.machines.values())
            guesses = [pair for pair, is_spent in self.spent.items() if is_spent]
            if not all(self._is_spent(*pair) for pair in guesses):
                raise StartAgain
            if known == sum(len(x.following) for x in self.lessons.machines.values()):
                return

    # Checks.

    def _is_new(self, state: State, machines: Hashable) -> bool:
        now = state.now if self.checks_read_clock else None
        key, known = (machines, state.finished, state.common, now), len(self.judged)
        self.judged.add(key)
        return len(self.judged) > known

    def _check(self, state: State) -> None:
        if not self._is_new(state, tuple([each.view for each in state.machines])):
            return
        run = self._real(self.way)
        with self._in_view(run):
            is_broken = self.question.is_broken(run)
        if is_broken:
            self._fail(run)
        if not run.is_as_expected():
            raise CannotMerge("the invariant changes something, or remembers it")

    def _end(self, state: State) -> None:
        if not self._is_new(state, state.machines):
            return
        run = self._real(self.way)
        if run.state() != state or not run.is_as_expected():
            raise CannotMerge(UNREPEATABLE)
        self.run = None  # a check may change it
        with self._in_view(run):
            is_bad = self.question.is_bad(run)
            self.tally.count(self.question, run, ways=1, bad=is_bad)
        self.tally.every.append((run.schedule, is_bad))
        if is_bad:
            self._fail(run)

    def _fail(self, run: Lesson) -> NoReturn:
        self.tally.keep_shortest(Way(schedule=run.schedule))
        raise Failed

    @contextmanager
    def _in_view(self, run: Lesson) -> Iterator[None]:
        world = run.shared
        seen: Any = Visible(world, self._on_clock)
        run.shared, token = seen, SEARCHED.set(seen)
        try:
            yield
        finally:
            run.shared = world
            SEARCHED.reset(token)

    def _on_clock(self) -> None:
        if not self.checks_read_clock:
            self.checks_read_clock = self.lessons.is_timed = True
            raise StartAgain


class Move:
    """One step and the responses that follow at once, worked out from known effects."""

    __slots__ = (
        "common",
        "dues",
        "finished",
        "lessons",
        "machines",
        "now",
        "pending",
        "responses",
    )

    def __init__(self, state: State, step: Step, lessons: Lessons) -> None:
        machines, pending, responses, self.finished, self.common, self.now, dues = state
        self.lessons, self.machines, self.dues = lessons, list(machines), dict(dues)
        self.pending, self.responses = list(pending), list(responses)
        (self.responses if step.is_response else self.pending).remove(step)
        if step.length is not None and lessons.is_timed:
            self.now = self.now + step.length if step.is_delay else self.dues.pop(step)

    def apply(self, step: Step) -> bool:
        """Change one machine, or return False if the effect isn't known."""
        machine = self.machines[step.target]
        effect = self.lessons.effect(machine, step, self.common, self.now)
        if effect is None:
            return False
        self.machines[step.target], added, cancelled, common, finishes = effect
        for each in cancelled:
            self.pending.remove(each)
            self.dues.pop(each, None)
        for each in added:
            (self.responses if each.is_response else self.pending).append(each)
            if each.length is not None and self.lessons.is_timed:
                self.dues[each] = self.now + each.length
        if common is not None:
            self.common = common
        if finishes:
            self.finished += (step.target,)
        return True

    def tick(self) -> bool:
        """Wake whatever waits for the clock."""
        alert = [index for index, each in enumerate(self.machines) if each.is_alert]
        older = self.responses[:]
        if not all(self.apply(self.lessons.tick(index)) for index in alert):
            return False
        stale = {
            x.target for x in older if x.key not in self.machines[x.target].awaited
        }
        if len(stale) > 1:  # a state doesn't say which of their responses came first
            raise CannotMerge("the delay makes several servers give up on a response")
        return True

    def settle(self) -> bool:
        """Deliver the responses that can't be late, oldest first."""
        index = 0
        while index < len(self.responses):
            step = self.responses[index]
            machine = self.machines[step.target]
            if not machine.is_client and step.key in machine.awaited:
                index += 1
                continue
            del self.responses[index]
            if not is_ignored(machine, step):
                index = 0
                if not self.apply(step):
                    return False
        return True

    def state(self) -> State:
        """Return the state that it has led to."""
        now, dues = self.now, self.dues
        self.pending.sort()
        self.responses.sort()
        return State(
            tuple(self.machines),
            tuple(self.pending),
            tuple(self.responses),
            self.finished,
            self.common,
            now,
            tuple([(x, max(dues[x], now)) for x in sorted(dues)]) if dues else (),
        )
