"""Keep JupyterLab's debugger, pydevd, out of the course's processes and tracing."""

import sys
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from typing import Any


def undebugged_children() -> AbstractContextManager[None]:
    """Start Python as asked. pydevd would have it wait for a debugger of its own."""
    pydevd = sys.modules.get("pydevd")
    return getattr(pydevd, "skip_subprocess_arg_patch", nullcontext)()


def set_trace(tracer: Callable[..., Any] | None) -> None:
    """Call `sys.settrace`, without pydevd's warning. Put its tracer back later."""
    holder = getattr(sys.modules.get("pydevd_tracing"), "TracingFunctionHolder", None)
    (getattr(holder, "_original_tracing", None) or sys.settrace)(tracer)
