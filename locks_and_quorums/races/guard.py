"""Keep guarded code from everything outside its process, except what is permitted.

A check runs its callers hundreds of times, and restores only Race's own servers.
"""

import shlex
import sys
import traceback
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import NoReturn

from .access import Access, by_address, spellings
from .already_open import open_elsewhere, still_in_use
from .interception import intercepting
from .lookout import looking_out
from .native_sockets import NativeSockets, open_connections
from .places import Stack, place_in
from .ports import is_starting_a_server

REFUSED = "Race refused an attempt to {action}{place}, so nothing was sent. {advice} "
STILL_OPEN = (
    "Your code could {action} through a connection that is already open, so Race ran "
    "nothing. Close it first. "
)
COMPILED = (
    "A client that isn't written in Python has connected to {name}, so Race stopped "
    "the check. It can't refuse such a connection beforehand, so a request may have "
    "been sent. {advice} "
)
PERMIT = "If it's safe on every run, call `race.permit({!r})` first."
IN_PYTEST = "If it's safe on every run, add `--race-permit={}` to pytest's command."
# These work for Python, the debugger or the test runner, and not for the app.
TOOLS: tuple[str, ...] = ("ctypes.util.", "platform.", "uuid.", "coverage.")
TOOLS += ("debugpy.", "pydevd.", "_pydevd_bundle.", "_pydev_bundle.", "ipykernel.")
TOOLS += ("IPython.core.history.", "pytest_rerunfailures.", "matplotlib.font_manager.")
_raised: list[Guard] = []


class Refused(RuntimeError):
    """Guarded code tried to reach something that isn't one of Race's servers."""


class Guard:
    """`refusals` has each message, since an app may hide the error."""

    def __init__(self) -> None:
        self.refusals: list[str] = []
        self.is_outside_a_test = self.saw_sqlite_in_memory = False
        self._permits: set[str] = set()
        self._sockets, self._sighting = NativeSockets(), ""

    def permit(self, *names: object) -> None:
        """Let guarded code reach these addresses, files and commands."""
        self._permits.update(*map(spellings, names))

    @contextmanager
    def temporary_permits(self) -> Iterator[None]:
        """Withdraw what is permitted during a block."""
        before = set(self._permits)
        try:
            yield
        finally:
            self._permits = before

    @contextmanager
    def raised(self) -> Iterator[None]:
        """Guard every thread during a block. A guard may be up already."""
        with ExitStack() as cleanup:
            is_first = not _raised
            _raised.append(self)
            cleanup.callback(_raised.remove, self)
            if is_first:
                self._refuse_to_run_beside(open_elsewhere())
                cleanup.enter_context(intercepting(_judge, _note_sqlite_in_memory))
            yield

    @contextmanager
    def checking(self) -> Iterator[None]:
        """Guard a check, in which compiled code's connections count too."""
        was_raised = bool(_raised)
        with self.raised():
            if was_raised:  # but a fixture's client may have connected since
                self._refuse_to_run_beside(still_in_use(open_connections))
            self._sockets, self._sighting = NativeSockets(), ""
            with looking_out(self.look):
                yield

    def look(self) -> str:
        """Return why a check has to stop, if compiled code has connected in it."""
        for found in filter(_is_forbidden_natively, self._sockets.connections()):
            problem = COMPILED.format(**found._asdict()) + _how_to_permit(found)
            self._sighting = self._sighting or problem
        return self._sighting

    def _refuse_to_run_beside(self, connections: list[Access]) -> None:
        for found in filter(_is_forbidden_natively, connections):
            problem = STILL_OPEN.format(action=found.action)
            self.refusals.append(problem + _how_to_permit(found))


def refuse(message: str) -> NoReturn:
    """Stop the code that is running, and fail whatever is guarded."""
    for guard in set(_raised):
        guard.refusals.append(message)
    raise Refused(message)


def _judge(tried: Access) -> None:
    if is_starting_a_server() or not _is_forbidden(tried):
        return
    stack = list(traceback.walk_stack(sys._getframe()))
    if not _comes_from_a_tool(stack):
        place = place_in(stack)
        problem = REFUSED.format(**tried._asdict(), place=place and f" ({place})")
        refuse(problem + _how_to_permit(tried))


def _is_forbidden(tried: Access) -> bool:
    return all(tried.names.isdisjoint(guard._permits) for guard in _raised)


def _is_forbidden_natively(found: Access) -> bool:
    return _is_forbidden(found) and not any(
        found.names & by_address(name) for guard in _raised for name in guard._permits
    )


def _comes_from_a_tool(stack: Stack) -> bool:
    """Go by the innermost code that isn't Race's or the standard library's."""
    for frame, _ in stack:
        module = f"{frame.f_globals.get('__name__')}."
        if module.startswith(TOOLS):
            return True
        is_standard = module.partition(".")[0] in sys.stdlib_module_names
        if not (is_standard or module.startswith(f"{__package__}.")):
            break
    return False


def _how_to_permit(tried: Access) -> str:
    if any(guard.is_outside_a_test for guard in _raised):
        return IN_PYTEST.format(shlex.quote(tried.name))
    return PERMIT.format(tried.name)


def _note_sqlite_in_memory() -> None:
    for guard in _raised:
        guard.saw_sqlite_in_memory = True
