"""Notice a value that callers change, the invariant reads, and nothing resets.

It's usually the record of a fake, such as a list of the emails that were sent.
"""

import asyncio
import threading
from collections import deque
from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from enum import Enum
from functools import partial
from numbers import Number
from queue import Queue, SimpleQueue
from types import CodeType, FunctionType, MemberDescriptorType, MethodType
from typing import Any
from unittest.mock import NonCallableMock

from .places import is_the_readers
from .steps import Inconclusive

LEFT_OVER = (
    "The invariant reads `{0}`, which still has what the callers put there in an "
    "earlier order. Reset `{0}` in a function, and pass that as `setup`."
)
MAX_DEPTH = 6  # of attributes, items and calls, from the invariant
MAX_ITEMS = 50  # of one collection, after which only its length counts
PLAIN = Number, str, bytes, Enum, date, type(None)
EVENTS = threading.Event, asyncio.Event
QUEUES = Queue, SimpleQueue, asyncio.Queue
AN_OBJECT = object()  # which is only told from None, since a client may be replaced
COLLECTIONS = list, tuple, deque, dict, set

Values = dict[str, object]
Parts = Iterator[tuple[str, Any]]


class Leftovers:
    """Compares what an invariant refers to, at the start and the end of each run."""

    def __init__(self, invariant: object) -> None:
        self._invariant = invariant
        self._first: Values | None = None
        self._start: Values = {}
        self._written: Values = {}  # with the latest value that callers left
        self._kept: list[str] = []

    def begin_run(self) -> None:
        """See what `setup` has left."""
        self._start = _Walk().values_behind(self._invariant)
        self._first = self._start if self._first is None else self._first
        self._kept = [
            path
            for path, value in _changes(self._first, self._start).items()
            if path in self._written
            and _follows_from(value, self._written[path], self._first[path])
        ]

    def end_run(self) -> None:
        """See what the callers changed. The invariant may keep notes of its own."""
        self._written |= _changes(self._start, _Walk().values_behind(self._invariant))

    def require_none(self) -> None:
        """Raise Inconclusive if this run began with something of an earlier one."""
        if self._kept:
            path = min(sorted(self._kept), key=len)
            raise Inconclusive(LEFT_OVER.format(path.partition("._")[0]))


def _changes(old: Values, new: Values) -> Values:
    return {path: value for path, value in new.items() - old.items() if path in old}


def _follows_from(value: Any, written: Any, first: Any) -> bool:
    """Allow for a `setup` that adds to a record without emptying it."""
    are_counts = {type(value), type(written), type(first)} == {int}
    return bool(value == written or (are_counts and first < written < value))


def _summary(value: Any) -> object:
    kind = type(value)
    if issubclass(kind, COLLECTIONS):
        return len(value)
    if issubclass(kind, EVENTS):
        return value.is_set()
    if issubclass(kind, QUEUES):
        return value.qsize()
    if kind.__name__ == "LogCaptureFixture":  # pytest's `caplog`, which has no list
        return len(value.records)
    return value if issubclass(kind, PLAIN) and kind.__hash__ else AN_OBJECT


class _Walk:
    """Runs no property, and goes by `type`, since a lazy object would load itself."""

    def __init__(self) -> None:
        self._names: set[str] = set()  # that the code mentions
        self._globals: dict[str, Any] | None = None  # of the invariant's module

    def values_behind(self, function: object) -> Values:
        """Return the plain values and the lengths that a function can get at.

        >>> def check(sent):
        ...     return lambda replies: len(sent) == 1
        >>> values = _Walk().values_behind(check(["Hello"]))
        >>> values["sent"], values["sent[0]"]
        (1, 'Hello')
        """
        values: Values = {}
        seen: set[int] = set()
        level: list[tuple[str, Any]] = [("self", function)]
        for _ in range(MAX_DEPTH):
            reached, level = level, []
            for path, value in reached:
                summary = _summary(value)
                # A library's private object is set up on first use, as a pool is.
                if summary is not AN_OBJECT or "._" not in path:
                    values[path] = summary
                if summary is not value and id(value) not in seen:
                    seen.add(id(value))
                    level += self._parts(path, value)
        return values

    def _parts(self, path: str, value: Any) -> Parts:
        kind = type(value)
        if kind is FunctionType:
            yield from self._variables(value)
            yield from self._attributes(path, value)  # such as a spy's
        elif kind is MethodType:
            yield from [(path, value.__func__), (path, value.__self__)]
        elif kind is partial:
            yield from [(path, value.func), ("args", value.args)]
            yield from value.keywords.items()
        elif issubclass(kind, dict):
            yield from ((f"{path}[{k!r}]", v) for k, v in [*value.items()][:MAX_ITEMS])
        elif issubclass(kind, list | tuple | deque):
            yield from ((f"{path}[{n}]", v) for n, v in enumerate([*value][:MAX_ITEMS]))
        else:
            yield from self._attributes(path, value)

    def _variables(self, function: FunctionType) -> Parts:
        """Stay in the test's module, since the app's has pools and metrics."""
        if self._globals is None and is_the_readers(function):
            self._globals = function.__globals__
        if (module := function.__globals__) is not self._globals:
            return
        code, defaults = function.__code__, function.__defaults__ or ()
        self._names.update(names := list(_names_in(code)))
        yield from ((name, module[name]) for name in names if name in module)
        parameters = code.co_varnames[: code.co_argcount]
        yield from zip(parameters[::-1], defaults[::-1], strict=False)
        yield from (function.__kwdefaults__ or {}).items()
        for index, name in enumerate(code.co_freevars):
            with suppress(ValueError):  # it has no value yet
                yield name, (function.__closure__ or ())[index].cell_contents

    def _attributes(self, path: str, value: Any) -> Parts:
        """Follow those that the code names, and all of a mocking library's."""
        kind, attributes = type(value), dict[str, Any]()
        for owner in *kind.__mro__[::-1], value:
            with suppress(AttributeError):
                attributes |= object.__getattribute__(owner, "__dict__")
        for name in (self._names | {"__len__"}) & attributes.keys():
            self._names.update(_names_behind(attributes[name]))
        is_a_mock = "mock" in f"{kind.__module__}.{kind.__name__}".lower()
        if issubclass(kind, NonCallableMock):  # on which callers can set any attribute
            attributes, is_a_mock = dict.fromkeys(self._names) | attributes, False
        for name, member in attributes.items():
            if name in self._names or (is_a_mock and not name.startswith("__")):
                yield f"{path}.{name}", _in_its_slot(member, value)


def _in_its_slot(member: Any, owner: Any) -> Any:
    with suppress(AttributeError, TypeError):  # it's empty, or the owner is its class
        if type(member) is MemberDescriptorType:
            return member.__get__(owner)
    return member


def _names_behind(member: Any) -> Iterator[str]:
    """Look into the reader's methods, but only a library's properties and length."""
    method = member.fget if type(member) is property else member
    if type(method) is FunctionType and (
        method is not member or method.__name__ == "__len__" or is_the_readers(method)
    ):
        yield from _names_in(method.__code__)


def _names_in(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _names_in(constant)
