"""Turn part of a running model into a value that is equal only if it acts the same.

A grader's fingerprint ignores the order of a dict, and which parts are one object.
Both can change what a model does next. Whatever isn't understood here is refused.
"""

import gc
import re
import sys
import types
from collections import OrderedDict, defaultdict, deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from contextlib import suppress
from contextvars import Context
from dataclasses import dataclass
from functools import lru_cache, partial
from itertools import count
from operator import attrgetter, itemgetter
from typing import Any, NoReturn

from locks_and_quorums.simulator.search.positions import hidden_positions
from locks_and_quorums.simulator.search.unknown import Unknown

from .. import tokens
from ..host import Host
from ..pauses.moments import Moment
from ..scheduler import Scheduler
from ..servers import Server
from ..times import Time
from . import CannotMerge
from .frames import parts_of
from .identities import refuse_identity_tests
from .libraries import BOOKKEEPING, is_library, trust
from .names import BACK_DOORS, names_in
from .sets import parts_of_set

# Those whose frames and bytecode it has been compared with the full search on.
PYTHONS = [(3, 14), (3, 15)]
WITH_CODE = (types.FunctionType, types.CoroutineType)
PLAIN = {int, str, bytes, type(None), types.CodeType}
ITERATORS = (enumerate, filter, map, reversed, zip, attrgetter, itemgetter)
HEAP_TYPE, IMMUTABLE_TYPE = 1 << 9, 1 << 8


@dataclass
class Global:
    """A global variable or a library's attribute, shared by all that name it."""

    owner: Any  # a function's globals, or else a module
    name: str


def identity(value: object) -> Hashable:
    """Return what tells an object from an equal one."""
    return (id(value.owner), value.name) if type(value) is Global else id(value)


class Walk:
    """Takes fingerprints, and notes each object in them that could be changed.

    An object in `common` stands for itself, by its number there.
    """

    def __init__(self, common: Mapping[Hashable, int], host: Host | None = None):
        self.common, self.host = common, host
        self.numbers: dict[Hashable, int] = {}
        self.objects: list[object] = []  # in the same order
        self.reached: set[int] = set()  # of `common`
        self.times = 0  # a bit for each unknown time

    def visit(self, value: Any) -> Hashable:
        """Return a value's fingerprint."""
        kind = type(value)
        if kind in PLAIN:
            return value  # type: ignore[no-any-return]
        if kind is tuple:
            return (tuple, *map(self.visit, value))
        key = identity(value)
        if key in self.common:
            self.reached.add(self.common[key])
            return "common", self.common[key]
        if key in self.numbers:
            return "again", self.numbers[key]
        if (constant := self._constant(value)) is not None:
            return constant
        if self.common and isinstance(value, Server | Global):
            raise CannotMerge("a server or a global turns up during the run")
        self.numbers[key] = len(self.objects)
        self.objects.append(value)
        return self.contents(value)

    def contents(self, value: object) -> Hashable:
        """Return the fingerprint of what an object holds now."""
        if isinstance(value, Scheduler) and not (
            self.host and value in self.host.schedulers
        ):
            raise CannotMerge("one machine's task is within another's reach")
        kind: type = type(value)
        is_named = kind is not Context and not isinstance(value, type)
        label = self.visit(kind) if is_named else None
        try:
            return ("object", label, *map(self.visit, _reader_of(kind)(value)))
        except CannotMerge as reason:
            if not reason.function and isinstance(value, WITH_CODE):
                path = [
                    each for each in value.__qualname__.split(".") if "<" not in each
                ]
                reason.function = ".".join(path[-2:])
            raise

    def _constant(self, value: Any) -> Hashable:
        """Return the fingerprint of something that can't itself change, or None."""
        kind: type = type(value)
        if kind in CONSTANTS:
            return (kind, *map(self.visit, CONSTANTS[kind](value)))
        if kind is Moment:
            self.times |= sum(1 << name for name, _ in value.terms)
            return "moment", value.terms, value.offset
        if kind is Host and value is self.host:
            return ("host",)
        if isinstance(value, type) or kind is types.FunctionType:
            if not _is_library_code(value):
                return None
            trust(value)
            return "library", value.__code__ if kind is types.FunctionType else value
        return self.contents(value) if _is_frozen(kind) else None


def _is_library_code(kind: Any) -> bool:
    if type(kind) is types.FunctionType:
        return not kind.__closure__ and is_library(_module_of(kind))
    # A class that `exec` or `make_dataclass` made may claim a library's module.
    module = sys.modules.get(kind.__module__)
    is_listed = _is_built_in(kind) or getattr(module, kind.__name__, None) is kind
    return is_library(kind.__module__) and is_listed and kind is not Server


def _module_of(function: types.FunctionType) -> str:
    return str(function.__globals__.get("__name__", "__main__"))


def _module(module: types.ModuleType) -> tuple[str, str]:
    if not is_library(module.__name__):
        raise CannotMerge(
            f"the model uses the module `{module.__name__}` itself, and not names "
            "imported from it"
        )
    trust(module)
    return "module", module.__name__


def _refuse_a_module(module: types.ModuleType) -> NoReturn:
    """Refuse one that isn't named directly, since any of its attributes may be used."""
    _module(module)
    raise CannotMerge(f"the model passes the module `{module.__name__}` around")


def _built_in(function: Any) -> tuple[object, ...]:
    name, owner = function.__name__, function.__self__
    if not isinstance(owner, types.ModuleType):
        return name, owner
    if name in BACK_DOORS:
        raise CannotMerge(f"the model uses `{name}`")
    return name, _module(owner)


def _number(value: object) -> list[str]:
    if value != value:  # in a list, it's equal only to the very same object
        raise CannotMerge("the model holds a NaN")
    return [repr(value)]


CONSTANTS: dict[type, Callable[[Any], Iterable[object]]] = {
    **dict.fromkeys([bool, float, Time, complex, range], _number),
    **dict.fromkeys([staticmethod, classmethod], lambda each: [each.__func__]),
    **dict.fromkeys([types.BuiltinFunctionType, types.MethodWrapperType], _built_in),
    **dict.fromkeys(
        [
            types.GetSetDescriptorType,
            types.MemberDescriptorType,
            types.MethodDescriptorType,
            types.WrapperDescriptorType,
        ],
        lambda each: [each.__qualname__],
    ),
    **dict.fromkeys(tokens.KINDS, lambda each: [repr(each)]),
    frozenset: parts_of_set,
    property: attrgetter("fget", "fset", "fdel"),
    re.Pattern: attrgetter("pattern", "flags"),
    slice: attrgetter("start", "stop", "step"),
    types.MethodType: attrgetter("__func__", "__self__"),
    types.ModuleType: _refuse_a_module,
    types.TracebackType: lambda each: [],
}


@lru_cache(maxsize=256)
def _is_frozen(kind: type) -> bool:
    options = vars(kind).get("__dataclass_params__")
    is_record = issubclass(kind, tuple) and not _has_dict(kind)
    return is_record or bool(options and options.frozen and options.eq)


def _function(function: Any) -> Iterator[object]:
    code, is_trusted = function.__code__, is_library(_module_of(function))
    cells = dict(zip(code.co_freevars, function.__closure__ or (), strict=True))
    if is_trusted:  # a dataclass's `__repr__` has a set that is empty between calls
        cells.pop("repr_running", None)
    yield from (code, tuple(cells.values()), function.__defaults__)
    yield tuple((function.__kwdefaults__ or {}).items()), tuple(vars(function).items())
    if is_trusted:
        return
    names = names_in(code)
    refuse_identity_tests(function, names.compared)
    for name in names.variables:
        value = function.__globals__.get(name)
        if isinstance(value, types.ModuleType) and name in names.passed_on:
            _refuse_a_module(value)
        yield Global(function.__globals__, name)
        yield from _named_attributes(value, names.every, [])


def _named_attributes(
    owner: object, names: list[str], path: list[object]
) -> Iterator[Global]:
    """Yield what a function can reach through a module, such as `json.decoder`."""
    if isinstance(owner, types.ModuleType) and owner not in path:
        for name in (each for each in names if each in vars(owner)):
            yield Global(owner, name)
            yield from _named_attributes(vars(owner)[name], names, [*path, owner])


def _global(variable: Global) -> Iterator[object]:
    owner, name = variable.owner, variable.name
    variables = owner if isinstance(owner, dict) else vars(owner)
    yield name
    if name in variables:
        value = variables[name]
        yield _module(value) if isinstance(value, types.ModuleType) else value
    elif name in BACK_DOORS:
        raise CannotMerge(f"the model uses `{name}`")


def _class(kind: type) -> Iterator[object]:
    yield from (kind.__qualname__, type(kind), kind.__bases__)
    for name, value in vars(kind).items():
        if name == "__del__":
            raise CannotMerge("the model uses `__del__`")
        if name not in BOOKKEEPING:
            is_field = type(value).__name__ == "_tuplegetter"
            yield name, None if is_field else value


def _cell(cell: types.CellType) -> Iterator[object]:
    with suppress(ValueError):  # not assigned yet
        yield cell.cell_contents


def _suspended(call: Any) -> Iterable[object]:
    frame = call.cr_frame if type(call) is types.CoroutineType else call.gi_frame
    if frame is None:
        return ()
    positions = hidden_positions(call)
    if any(isinstance(each, Unknown) for each in positions):
        raise CannotMerge("this version of Python hides how far a loop has come")
    return *parts_of(call, frame), positions


def _server(server: Server) -> Iterable[object]:
    """Return what other machines can see of it. The rest belongs to its host."""
    if server.__host__ is None:
        raise CannotMerge(f"a {type(server).__name__} isn't part of the system")
    return server.__host__.name, dict(attributes(server)).get("name")


def _scheduler(scheduler: Scheduler) -> Iterable[object]:
    return tuple(scheduler.tasks), tuple(scheduler.ready), tuple(scheduler.parked)


def _iterator(value: Any) -> Iterator[object]:
    """Return what is left of it, and what it reads, which may change meanwhile."""
    yield value.__reduce__()
    yield from (x for x in gc.get_referents(value) if isinstance(x, dict | set))


def attributes(value: object) -> list[tuple[str, object]]:
    """Return an object's own attributes, without running any of its code."""
    kind: type = type(value)
    found: list[tuple[str, object]] = []
    if _has_dict(kind):
        found += object.__getattribute__(value, "__dict__").items()
    for name, slot in _slots(kind):
        with suppress(AttributeError):
            found.append((name, slot.__get__(value)))
    return found


@lru_cache(maxsize=256)
def _has_dict(kind: type) -> bool:
    return any("__dict__" in vars(base) for base in kind.__mro__)


@lru_cache(maxsize=256)
def _slots(kind: type) -> list[tuple[str, Any]]:
    return [
        (name, each)
        for base in kind.__mro__
        if "__slots__" in vars(base) and base is not Server
        for name, each in vars(base).items()
        if isinstance(each, types.MemberDescriptorType)
    ]


Reader = Callable[[Any], Iterable[object]]
READERS: dict[type, Reader] = {
    Global: _global,
    Scheduler: _scheduler,
    Context: lambda each: (),  # a model that has a `ContextVar` is declined for that
    count: lambda each: [repr(each)],
    types.CellType: _cell,
    types.CoroutineType: _suspended,
    types.FunctionType: _function,
    types.GeneratorType: _suspended,
    **dict.fromkeys(ITERATORS, _iterator),
    **dict.fromkeys(map(type, [{}.keys(), {}.values(), {}.items()]), gc.get_referents),
}
BASES: dict[type, Reader] = {  # what an instance has besides its attributes
    **dict.fromkeys([object, types.SimpleNamespace], lambda each: ()),
    bytearray: lambda each: [bytes(each)],
    defaultdict: lambda each: [each.default_factory, *dict.items(each)],
    deque: lambda each: [each.maxlen, *deque.__iter__(each)],
    dict: dict.items,
    int: lambda each: [int.__repr__(each)],
    list: list.__iter__,
    OrderedDict: OrderedDict.items,
    partial: attrgetter("func", "args", "keywords"),
    set: parts_of_set,
    str: lambda each: [str.__repr__(each)],
    tuple: tuple.__iter__,
    BaseException: attrgetter("args", "__cause__", "__context__"),
}


@lru_cache(maxsize=256)
def _reader_of(kind: type) -> Reader:
    """Return a function that lists the parts of a type's objects."""
    if kind in READERS:
        return READERS[kind]
    if issubclass(kind, type | Server):
        return _class if issubclass(kind, type) else _server
    if kind.__module__ == "builtins" and kind.__name__.endswith("iterator"):
        return _iterator
    base = next(each for each in kind.__mro__ if each in BASES or _is_built_in(each))
    base = BaseException if issubclass(base, BaseException) else base
    if base not in BASES or issubclass(kind, Host):
        raise CannotMerge(f"the model holds a `{kind.__name__}`, which can't be read")
    inherited = BASES[base]
    return lambda value: (tuple(inherited(value)), *attributes(value))


def _is_built_in(kind: type) -> bool:
    return kind.__flags__ & (HEAP_TYPE | IMMUTABLE_TYPE) != HEAP_TYPE


def can_read_frames() -> bool:
    """Check that this Python shows a loop's position and a half-built value."""
    if sys.implementation.name != "cpython" or sys.version_info[:2] not in PYTHONS:
        return False

    def loops() -> Iterator[None]:
        for _ in range(2):
            for _ in [0, 0].copy():
                for _ in (0, 0):
                    yield

    def pair(one: int, other: int, is_first: bool) -> Any:
        return (one if is_first else other), (yield), one, other

    call = loops()
    prints = [Walk({}).visit(call) for _ in call]
    for call in pair(1, 2, True), pair(1, 2, False):
        next(call)
        prints.append(Walk({}).visit(call))
    return len(set(prints)) == len(prints)
