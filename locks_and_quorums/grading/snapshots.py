"""Copy and compare the state that a solution keeps, whatever it is made of.

Things that aren't data (locks, loggers, type hints, code) are shared, not copied.
"""

import pickle
from collections.abc import Hashable, Iterator, Mapping
from copy import deepcopy
from enum import Enum
from io import BytesIO
from types import BuiltinFunctionType, FunctionType, ModuleType
from typing import Any

from .runtime import MODULE

_ATOMS = (type(None), bool, int, float, complex, str, bytes)
_CODE = (FunctionType, BuiltinFunctionType, ModuleType)
# Nothing runs concurrently and logs are output, so these hold no state that matters.
_STATELESS = ("_thread", "threading", "logging", "typing", "__future__")


def fingerprint(value: object) -> Hashable:
    """Return a hashable value that is equal for equal data.

    >>> fingerprint({"west": 1, "east": [0]}) == fingerprint({"east": [0], "west": 1})
    True
    """
    return _Walk().visit(value)


def snapshot[T](value: T, into: Mapping[str, Any] | None = None) -> T:
    """Return a deep copy.

    ``into`` is the namespace of another copy of the solution. Objects then become
    instances of its classes, as if they had been sent to that process.
    """
    walk = _Walk()
    walk.visit(value)
    memo = {key: _counterpart(each, into or {}) for key, each in walk.shared.items()}
    if all(memo[key] is each for key, each in walk.shared.items()):
        return deepcopy(value, memo)
    return _sent(value, memo)


def _sent[T](value: T, shared: dict[int, Any]) -> T:
    """Copy by pickling. Since Python 3.14, `deepcopy` ignores a class in its memo."""

    class Sender(pickle.Pickler):
        def persistent_id(self, part: object) -> int | None:
            if isinstance(part, (type, *_CODE)):  # pickle would look them up by name
                shared.setdefault(id(part), part)
            return id(part) if id(part) in shared else None

    class Receiver(pickle.Unpickler):
        def persistent_load(self, key: int) -> Any:
            return shared[key]

    message = BytesIO()
    Sender(message).dump(value)
    copy: T = Receiver(BytesIO(message.getvalue())).load()
    return copy


def _counterpart(value: Any, names: Mapping[str, Any]) -> Any:
    if isinstance(value, Enum):
        return _counterpart(type(value), names)(value.value)
    if not isinstance(value, type) or value.__module__ != MODULE:
        return value
    outer, *inner = value.__qualname__.split(".")
    found = names.get(outer)
    for name in inner:
        found = getattr(found, name, None)
    return found if isinstance(found, type) else value


class _Walk:
    """Computes a fingerprint, and collects the objects that must not be copied."""

    def __init__(self) -> None:
        self.shared: dict[int, object] = {}
        self._ancestors: list[int] = []

    def visit(self, value: object) -> Hashable:
        if type(value) in _ATOMS:
            return type(value), value
        if id(value) in self._ancestors:
            return "cycle", self._ancestors.index(id(value))
        self._ancestors.append(id(value))
        contents = self._contents(value)
        self._ancestors.pop()
        if contents is None:
            self.shared[id(value)] = value
            contents = _identity(value)
        self.shared[id(type(value))] = type(value)
        return type(value).__qualname__, contents

    def _contents(self, value: object) -> Hashable:
        """Return the fingerprint of a value's parts, or None if it isn't data."""
        if isinstance(value, dict | set | frozenset | list | tuple):
            items = map(self.visit, value.items() if isinstance(value, dict) else value)
            ordered = isinstance(value, list | tuple)
            attributes = self.visit(getattr(value, "__dict__", None))
            return tuple(items) if ordered else frozenset(items), attributes
        kind = type(value)
        if kind is object or kind.__module__ in _STATELESS:
            return None
        if isinstance(value, (type, Enum, *_CODE)):
            return None
        try:
            parts = value.__reduce_ex__(4)
        except TypeError, NotImplementedError:
            return None
        return self.visit(
            [list(p) if isinstance(p, Iterator) else p for p in parts[1:]]
        )


def _identity(value: object) -> Hashable:
    if isinstance(value, type):
        return value.__module__, value.__qualname__
    if isinstance(value, Enum):
        return value.name
    if isinstance(value, FunctionType) and not (
        value.__closure__ or value.__defaults__
    ):
        return value.__code__
    return None if type(value).__module__ in _STATELESS else id(value)
