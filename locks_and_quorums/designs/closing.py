"""Discard a handler that is suspended at a call, even if it resists being closed."""

import atexit
from contextlib import suppress
from inspect import iscoroutine
from typing import Any

from .errors import Rejected
from .tracing import Trace

MAX_CLEANUP_CALLS = 100
# Handlers with a bare `except` in a loop. Collecting one would close it again.
_UNCLOSABLE: list[Any] = []


def close(coroutine: Any) -> None:
    """Unwind a handler, dropping the calls that its `finally` blocks make."""
    if not _unwound(coroutine):
        _UNCLOSABLE.append(coroutine)


def _unwound(coroutine: Any) -> bool:
    for _ in range(MAX_CLEANUP_CALLS):
        # Closing the caller first would leave a helper that resists to the collector.
        helper = coroutine.cr_await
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
