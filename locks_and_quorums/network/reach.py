"""Notice that something a client can reach has changed, as a shared history does.

From then on, it matters when a client starts, and when each response gets to it.
"""

import gc
import sys
from collections import deque
from collections.abc import Iterable
from enum import Enum
from functools import lru_cache, partial
from operator import is_
from types import (
    CellType,
    CodeType,
    CoroutineType,
    FunctionType,
    MethodType,
    ModuleType,
    SimpleNamespace,
)
from typing import Any

from .cluster.values import UNCHANGING
from .loops import LIBRARY
from .servers import Server

FIXED = (tuple, frozenset, MethodType, partial, property, classmethod, staticmethod)
HOLDERS = (list, dict, set, deque, CellType, SimpleNamespace)
# Packages whose objects carry nothing from one client to another.
INERT = {"datetime", "decimal", "fractions", "logging", "re", "typing", "uuid"}


class Reach:
    """Every object that some calls can reach, and what it refers to at first."""

    def __init__(self, calls: Iterable[object]) -> None:
        self.holders: list[object] = []
        self.is_opaque = False  # whether one hides its state, as an iterator does
        ahead, seen = list(calls), set()
        for value in ahead:
            if type(value) not in UNCHANGING and id(value) not in seen:
                seen.add(id(value))
                ahead += self._parts(value)
        self.first = gc.get_referents(*self.holders)

    def has_changed(self) -> bool:
        """Say whether any of them may differ by now."""
        latest, first = gc.get_referents(*self.holders), self.first
        is_same = len(latest) == len(first) and all(
            map(is_, latest, first, strict=True)
        )
        return self.is_opaque or not is_same

    def _parts(self, value: Any) -> Iterable[object]:
        kind = type(value)
        if issubclass(kind, (Server, Enum, bytes, range)) or kind is object:
            return ()
        if kind is CoroutineType:
            functions = (x for x in gc.get_referents(value) if type(x) is FunctionType)
            # An installed model's own globals aren't followed, so it gets no shortcut.
            self.is_opaque |= "site-packages" in value.cr_code.co_filename.removeprefix(
                LIBRARY
            )
            return [*functions, *(value.cr_frame.f_locals.values())]
        if issubclass(kind, (FunctionType, type, ModuleType)):
            return self._of_code(value)
        if issubclass(kind, HOLDERS) or not _is_a_library(kind.__module__):
            self.holders.append(value)
        elif not issubclass(kind, FIXED):
            is_method = callable(value) or hasattr(kind, "__get__")
            if is_method or kind.__module__.partition(".")[0] in INERT:
                return [getattr(value, "__self__", None)]
            self.is_opaque = True
            return ()
        return gc.get_referents(value)

    def _of_code(self, value: Any) -> Iterable[object]:
        is_module = isinstance(value, ModuleType)
        if _is_a_library(value.__name__ if is_module else value.__module__):
            # A decorator's, such as `contextmanager`, holds the model's function.
            return [getattr(value, "__wrapped__", None)]
        if type(value) is not FunctionType:
            names = vars(value) if is_module else gc.get_referents(vars(value))[0]
            self.holders.append(names)
            own = [x for k, x in names.items() if callable(x) or k[:2] != "__"]
            return [*own, *getattr(value, "__bases__", ())]
        module = value.__globals__
        if not any(each is module for each in self.holders):
            self.holders.append(module)
        named = [module.get(name) for name in _names_in(value.__code__)]
        defaults = value.__defaults__, value.__kwdefaults__
        return [*named, *defaults, value.__closure__, vars(value)]


@lru_cache(maxsize=256)
def _is_a_library(module: str | None) -> bool:
    package = (module or "").partition(".")[0]
    is_installed = "site-packages" in str(
        getattr(sys.modules.get(package), "__file__", "")
    )
    return is_installed or package in (*sys.stdlib_module_names, "locks_and_quorums")


@lru_cache(maxsize=256)
def _names_in(code: CodeType) -> frozenset[str]:
    inner = (_names_in(each) for each in code.co_consts if type(each) is CodeType)
    return frozenset(code.co_names).union(*inner)
