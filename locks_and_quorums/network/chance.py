"""Recognize a random draw, and stand in for the usual sources of random tokens."""

import os
import random
import secrets
import sys
import uuid
from base64 import urlsafe_b64encode
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import is_dataclass
from functools import partial
from operator import setitem
from random import Random
from types import BuiltinFunctionType, CellType, ModuleType
from typing import Any

from .calls import models_frame

SHARED: Random = random.random.__self__  # type: ignore[attr-defined]
Draw = Callable[..., Any]  # takes a `Random`, and the arguments of its source


def _bytes(rng: Random, nbytes: int | None = None) -> bytes:
    return rng.randbytes(32 if nbytes is None else nbytes)


def _urlsafe(rng: Random, nbytes: int | None = None) -> str:
    return urlsafe_b64encode(_bytes(rng, nbytes)).rstrip(b"=").decode()


# No seed decides these, so they draw from a generator that one does decide.
UNSEEDED: dict[tuple[ModuleType, str], Draw] = {
    (os, "urandom"): _bytes,
    (secrets, "token_bytes"): _bytes,
    (secrets, "token_hex"): lambda rng, nbytes=None: _bytes(rng, nbytes).hex(),
    (secrets, "token_urlsafe"): _urlsafe,
    (uuid, "uuid4"): lambda rng: uuid.UUID(int=rng.getrandbits(128), version=4),
}
SOURCES = UNSEEDED | {
    (random, name): getattr(Random, name)
    for name in ("getrandbits", "randint", "random", "randrange")
}
_ORIGINALS = {source: getattr(*source) for source in SOURCES}
_DRAWER: ContextVar[Callable[..., Any] | None] = ContextVar("drawer", default=None)


def _draw(source: tuple[ModuleType, str], *args: object, **options: object) -> Any:
    if (drawer := _DRAWER.get()) and models_frame(sys._getframe(2)):
        return drawer(SOURCES[source], *args, **options)
    return _ORIGINALS[source](*args, **options)


def _stand_in(index: int) -> Callable[..., Any]:
    # It holds only a number, so a search that merges states finds nothing to read.
    return lambda *args, **options: _draw(list(SOURCES)[index], *args, **options)


_STAND_INS = {source: _stand_in(index) for index, source in enumerate(SOURCES)}


@contextmanager
def drawing_with(
    drawer: Callable[..., Any],
    system: object,
    sources: dict[tuple[ModuleType, str], Draw] = SOURCES,
) -> Iterator[None]:
    """Have `drawer(draw, *args)` answer a model's calls, and leave `random` as it was.

    Everybody else, such as Jupyter's other threads, still gets the real function.
    """
    imported = getattr(getattr(system, "func", system), "__globals__", {})
    by_id = {id(_ORIGINALS[each]): each for each in sources}
    places = [(vars(module), name, (module, name)) for module, name in sources]
    places += [
        (imported, k, by_id[id(v)]) for k, v in imported.items() if id(v) in by_id
    ]
    swaps = [
        (partial(setitem, names, k), names[k], source) for names, k, source in places
    ]
    for cell in _cells_of_classes(imported):
        if source := by_id.get(id(cell.cell_contents)):
            put = partial(setattr, cell, "cell_contents")
            swaps.append((put, cell.cell_contents, source))
    state, token = random.getstate(), _DRAWER.set(drawer)
    try:
        for put, _, source in swaps:
            put(_STAND_INS[source])
        yield
    finally:
        for put, before, _ in swaps:
            put(before)
        _DRAWER.reset(token)
        random.setstate(state)


def _cells_of_classes(names: dict[str, Any]) -> Iterator[CellType]:
    """Yield the cells in which dataclasses keep each `default_factory`."""
    for kind in names.values():
        if isinstance(kind, type) and is_dataclass(kind):
            cells = getattr(kind.__init__, "__closure__", None) or ()
            yield from (each for each in cells if each != CellType())


def seeded(system: object) -> Any:
    """Let the `random` module's seed decide a model's UUIDs and other tokens too."""
    return drawing_with(lambda draw, *a, **k: draw(SHARED, *a, **k), system, UNSEEDED)


def generator_of(function: Any, first: object) -> object:
    """Return what a call draws from, given its first argument, or else None."""
    if type(function) is partial:
        return generator_of(function.func, next(iter(function.args), first))
    for owner in getattr(function, "__self__", None), first:
        kind = type(owner)
        if issubclass(kind, Random) or kind.__module__.startswith("numpy.random"):
            return owner
    # Such as `os.urandom` and PyTorch's `rand`, which belong to no object.
    is_built_in = type(function) is BuiltinFunctionType
    return function if is_built_in and "rand" in function.__name__.lower() else None
