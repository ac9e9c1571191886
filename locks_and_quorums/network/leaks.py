"""Notice state that survives from one run of a search or a sample to the next."""

import dis
import inspect
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from itertools import count
from typing import Any

from locks_and_quorums.simulator.naming import line_of

from .mentions import enclosed, mentions
from .slips import Slip

DATA = (int, float, str, tuple, list, set, dict, deque, type(None))
NOT_THE_MODELS = ("In", "Out")  # Jupyter's history


class Leftovers:
    """Compares the variables around a system at the start of each run."""

    def __init__(self, system: Callable[[], object]) -> None:
        self.function: Any = getattr(system, "func", system)  # of a partial
        self.first: dict[str, str] | None = None
        self.runs = 0

    def state(self) -> dict[str, str]:
        """Describe each variable that holds data."""
        return {name: repr(v) for name, v in self._variables() if isinstance(v, DATA)}

    def check(self, always: bool) -> None:
        """Raise if a variable differs from the first run's, naming a line that uses it.

        This costs as much as a run, so it looks only at runs 1, 2, 4, 8 and so on.
        """
        self.runs += 1
        if not always and self.runs.bit_count() > 1:
            return
        state = self.state()
        self.first = state if self.first is None else self.first
        for name in (each for each in state if state[each] != self.first.get(each)):
            short = name.rpartition(".")[2]
            if line := _use_of(short, (value for _, value in self._variables())):
                raise Slip(
                    f"{line}: `{short}` keeps its value from one run to the next. Set "
                    "it in a server's `__init__`, or create it in the function that "
                    "builds the system."
                )

    def _variables(self) -> Iterator[tuple[str, object]]:
        names = dict(getattr(self.function, "__globals__", {}))
        if inspect.isfunction(self.function):
            names |= enclosed(self.function)
        module = names.get("__name__")
        for name, value in names.items():
            if self._may_be_the_models(name):
                yield from _parts(name, value, module)

    def _may_be_the_models(self, name: str) -> bool:
        return not name.startswith("_") and name not in NOT_THE_MODELS


class SampleLeftovers(Leftovers):
    """Also watches counters, but not what only a measure or `latency` collects."""

    def __init__(self, system: Callable[[], object], code: list[object]) -> None:
        super().__init__(system)
        self.variables: set[str] = set()
        self.names: set[str] = set()  # also of attributes and parameters
        for line, _ in mentions([*code, self.function]):
            names = line.reads | line.writes
            self.names |= names
            self.variables |= names - {*line.code.co_varnames, *line.code.co_cellvars}

    def state(self) -> dict[str, str]:
        """Describe each variable that the model mentions."""
        state = {}
        for name, value in self._variables():
            owner, _, last = name.rpartition(".")
            is_mentioned = last in (self.names if owner else self.variables)
            if is_mentioned and isinstance(value, (*DATA, count)):
                state[name] = repr(value)
        return state

    def _may_be_the_models(self, name: str) -> bool:
        return name in self.variables or super()._may_be_the_models(name)


def _parts(name: str, value: Any, module: object) -> Iterator[tuple[str, object]]:
    """Yield a variable, and what is in it if it's one of the model's own things."""
    is_the_models = getattr(value, "__module__", None) == module
    if isinstance(value, (*DATA, count)) or is_the_models:
        yield name, value
    if is_the_models and inspect.isfunction(value):
        for parameter in inspect.signature(value).parameters.values():
            yield f"{name}.{parameter.name}", parameter.default
        for key, each in enclosed(value):
            yield f"{name}.{key}", each
    elif is_the_models:
        for key, each in getattr(value, "__dict__", {}).items():
            if not key.startswith("__"):
                yield f"{name}.{key}", each


def _use_of(name: str, values: Iterable[object]) -> str:
    """Return the first line of a function that mentions a name."""
    functions = [each for each in values if inspect.isfunction(each)]
    functions.sort(key=inspect.iscoroutinefunction, reverse=True)  # the likely ones
    for code in (each.__code__ for each in functions):
        for each in dis.get_instructions(code):
            names = each.argval if isinstance(each.argval, tuple) else (each.argval,)
            if name in names and each.positions and each.positions.lineno:
                return line_of(code.co_filename, each.positions.lineno)
    return ""
