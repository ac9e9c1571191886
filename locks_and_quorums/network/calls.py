"""Watch what a model calls, which finds a clock or a generator under any name."""

import os
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import get_ident
from types import CodeType, FrameType

from .loops import LIBRARY
from .running import RUNNING

COURSE = os.path.dirname(os.path.dirname(LIBRARY)) + os.sep
TOOLS = 3, 2, 5, 1, 0  # IDs for `sys.monitoring`, the one that nobody reserves first

# Takes the caller, the function and its first argument, and says whether to go on
# watching that call.
Lookout = Callable[[FrameType, object, object], object]


def _is_standard(frame: FrameType) -> bool:
    package = frame.f_globals.get("__name__", "").partition(".")[0]
    return package in sys.stdlib_module_names


def is_a_library(frame: FrameType) -> bool:
    """Say whether some code came with Python, the course or another package."""
    file = frame.f_code.co_filename
    return _is_standard(frame) or "site-packages" in file or file.startswith(COURSE)


def models_frame(frame: FrameType | None) -> FrameType | None:
    """Return the model's code that has led to a frame, or None if the course's has."""
    installed = None  # the model may itself be in a package
    while frame and not frame.f_code.co_filename.startswith(COURSE):
        if not is_a_library(frame):
            return frame
        installed = installed if _is_standard(frame) else frame
        frame = frame.f_back
    return installed if RUNNING.get() else None


@contextmanager
def on_each_call(look: Lookout) -> Iterator[None]:
    """Show this thread's calls to a function. Those that it dismisses cost nothing."""
    monitoring, thread = sys.monitoring, get_ident()

    def on_call(code: CodeType, offset: int, function: object, first: object) -> object:
        if code.co_filename.startswith(COURSE):
            return monitoring.DISABLE
        if get_ident() != thread or look(sys._getframe(1), function, first):
            return None
        return monitoring.DISABLE

    tool = next(each for each in TOOLS if not monitoring.get_tool(each))
    monitoring.use_tool_id(tool, __name__)
    try:
        monitoring.register_callback(tool, monitoring.events.CALL, on_call)
        monitoring.set_events(tool, monitoring.events.CALL)
        monitoring.restart_events()  # or what an earlier model dismissed stays unseen
        yield
    finally:
        monitoring.free_tool_id(tool)
