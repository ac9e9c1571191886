"""Find the values in memory that a function can get at, without running it."""

import asyncio
import re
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
from typing import Any, NamedTuple
from unittest.mock import NonCallableMock

from .places import is_the_readers

OF_A_TEST = re.compile("test|helper|fake|mock|stub")  # in a module's name
MAX_DEPTH = 6  # of attributes, items and calls, from the invariant
MAX_ITEMS = 50  # of one collection, after which only its length counts
PLAIN = Number, str, bytes, Enum, date, type(None)
EVENTS = threading.Event, asyncio.Event
QUEUES = Queue, SimpleQueue, asyncio.Queue
COLLECTIONS = list, tuple, deque, dict, set

Values = dict[str, object]
Parts = Iterator[tuple[str, Any]]


class Identity(NamedTuple):
    """Stands for an object without keeping it, and so its connection, alive."""

    id: int


def _summary(value: Any) -> object:
    kind = type(value)
    if issubclass(kind, COLLECTIONS):
        return len(value)
    if issubclass(kind, EVENTS):
        return value.is_set()
    if issubclass(kind, QUEUES):
        return value.qsize()
    if kind.__name__ == "LogCaptureFixture":  # pytest's `caplog`, which has no list
        return len(value.text)
    return value if issubclass(kind, PLAIN) and kind.__hash__ else Identity(id(value))


class Walk:
    """Runs no property, and goes by `type`, since a lazy object would load itself."""

    def __init__(self) -> None:
        self._names: set[str] = set()  # that the code mentions
        self._globals: dict[str, Any] | None = None  # of the invariant's module
        self.holders: dict[str, object] = {}  # the object in which each value is

    def values_behind(self, function: object) -> Values:
        """Return the plain values and the lengths that a function can get at.

        >>> def check(sent):
        ...     return lambda replies: len(sent) == 1
        >>> values = Walk().values_behind(check(["Hello"]))
        >>> values["sent"], values["sent[0]"]
        (1, 'Hello')
        """
        values: Values = {}
        seen: set[int] = set()
        level: list[tuple[str, Any, object]] = [("self", function, None)]
        for _ in range(MAX_DEPTH):
            reached, level = level, []
            for path, value, holder in reached:
                summary = _summary(value)
                # A library's private object is its own business, as a pool is.
                if not (isinstance(summary, Identity) and "._" in path):
                    is_plain = summary is value or isinstance(summary, Identity)
                    values[path] = summary
                    self.holders[path] = holder if is_plain else value
                if summary is not value and id(value) not in seen:
                    seen.add(id(value))
                    # A notebook's cell defines its functions anew each time.
                    owner = value.__globals__ if type(value) is FunctionType else value
                    level += ((*part, owner) for part in self._parts(path, value))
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
        """Stay in the tests' modules, since the app's has pools and metrics."""
        if not is_the_readers(function):
            return
        module = function.__globals__
        self._globals = module if self._globals is None else self._globals
        if module is not self._globals and not OF_A_TEST.search(
            str(function.__module__)
        ):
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
                is_exposed = type(attributes.get(name[1:])) is property
                shown = name.removeprefix("_") if is_exposed else name
                if type(member) is not property:
                    yield f"{path}.{shown}", _in_its_slot(member, value)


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
