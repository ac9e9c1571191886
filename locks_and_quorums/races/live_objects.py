"""Find clients that the app made before Race could see it."""

import asyncio
import gc
import os
import stat
from collections.abc import Iterator
from functools import partial
from importlib import import_module
from typing import Any

# In a `partial`, a test's fake file system doesn't find these.
_list, _status = partial(os.listdir, "/dev/fd"), partial(os.fstat)


def instances_of(*classes: Any) -> list[Any]:
    """Return the objects of some classes."""
    # `isinstance` would make lazy proxies, such as Django's, load their targets.
    objects = gc.get_objects()
    kinds = {kind for kind in set(map(type, objects)) if issubclass(kind, classes)}
    return [each for each in objects if type(each) in kinds]


def descriptors(kind: int) -> Iterator[tuple[int, int]]:
    """Yield the open files of a kind, such as sockets, each with its inode."""
    for number in map(int, _list()):
        try:
            status = _status(number)
        except OSError:  # it has been closed since
            continue
        if stat.S_IFMT(status.st_mode) == kind:
            yield number, status.st_ino


def optional(module: str) -> Any:
    """Return a module that only some projects install, or None."""
    try:
        return import_module(module)
    except ImportError:
        return None


def is_running(loop: asyncio.AbstractEventLoop) -> bool:
    """Return whether this code was called from an event loop."""
    try:
        return asyncio.get_running_loop() is loop
    except RuntimeError:
        return False
