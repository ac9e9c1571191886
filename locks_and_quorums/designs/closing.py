"""Discard a handler that is suspended at a call, even if it resists being closed."""

import atexit
import gc
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from inspect import isasyncgen, iscoroutine
from typing import Any

from .errors import Rejected
from .fingerprints import GENERATOR_STEPS
from .tracing import Trace

MAX_CLEANUP_CALLS = 100
# Handlers with a bare `except` in a loop. Collecting one would close it again.
_UNCLOSABLE: list[Any] = []


@contextmanager
def discarding(coroutine: Any) -> Iterator[None]:
    """Unwind a handler after this block, dropping the calls that its cleanup makes."""
    hooks = sys.get_asyncgen_hooks()
    sys.set_asyncgen_hooks(firstiter=None, finalizer=_abandon)
    try:
        yield
    finally:
        sys.set_asyncgen_hooks(*hooks)
        if not _unwound(coroutine):
            _UNCLOSABLE.append(coroutine)


def _abandon(generator: Any) -> None:
    """Skip an asynchronous generator's cleanup, at whose `await` Python complains."""


def _helper(coroutine: Any) -> Any:
    """Return what a coroutine awaits, looking through asynchronous generators."""
    awaited = coroutine.cr_await
    while type(awaited).__name__ in GENERATOR_STEPS:
        awaited = next(filter(isasyncgen, gc.get_referents(awaited))).ag_await
    return awaited


def _unwound(coroutine: Any) -> bool:
    for _ in range(MAX_CLEANUP_CALLS):
        # Closing the caller first would leave a helper that resists to the collector.
        helper = _helper(coroutine)
        if iscoroutine(helper) and not _unwound(helper):
            return False
        with suppress(Exception, Rejected), Trace().following():
            coroutine.close()
        if coroutine.cr_frame is None:
            return True
    return False


@atexit.register
def _outlive_python() -> None:
    """Leak the handlers, which would otherwise retry forever as Python shuts down."""
    if _UNCLOSABLE:
        import ctypes  # the only way to keep a reference past the end of every module

        ctypes.pythonapi.Py_IncRef(ctypes.py_object(_UNCLOSABLE))
