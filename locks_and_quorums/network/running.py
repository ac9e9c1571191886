"""Say whose code is running, and put back what a run has borrowed."""

import asyncio
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .host import Host
    from .world import ModelWorld

RUNNING: ContextVar[Host | None] = ContextVar("host", default=None)
SEARCHED: ContextVar[ModelWorld | None] = ContextVar("world", default=None)
# All threads share the warnings, stdout and the `random` module.
_ONE_AT_A_TIME = threading.RLock()


@contextmanager
def borrowing() -> Iterator[None]:
    """Restore what each step changes, since an interrupt can land in its `finally`."""
    with _ONE_AT_A_TIME:
        world, stdout = SEARCHED.get(), sys.stdout
        loop = asyncio._get_running_loop()
        try:
            yield
        finally:
            SEARCHED.set(world)
            sys.stdout = stdout
            asyncio._set_running_loop(loop)
