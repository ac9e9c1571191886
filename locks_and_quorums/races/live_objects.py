"""Find clients that the app made before Race could see it."""

import asyncio
import gc
from importlib import import_module
from typing import Any


def instances_of(*classes: Any) -> list[Any]:
    """Return the objects of some classes."""
    # `isinstance` would make lazy proxies, such as Django's, load their targets.
    objects = gc.get_objects()
    kinds = {kind for kind in set(map(type, objects)) if issubclass(kind, classes)}
    return [each for each in objects if type(each) in kinds]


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
