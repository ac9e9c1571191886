"""Restore what unittest's mocks and Django's outbox have recorded, between orders."""

import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import tee
from typing import Any
from unittest.mock import patch

RECORD = ("called", "call_count", "call_args", "await_count", "await_args")
LISTS = ("call_args_list", "mock_calls", "method_calls", "await_args_list")


class Mocks:
    """Saves each mock just before a run first calls it."""

    def __init__(self) -> None:
        self._undo = ExitStack()
        self._saved: set[int] = set()
        self._outbox = list(_outbox())

    @contextmanager
    def following(self) -> Iterator[None]:
        """Notice calls during a block, and leave the mocks as they were before it."""
        with ExitStack() as cleanup:
            cleanup.callback(self.restore)
            for name in "unittest.mock", "mock.mock":  # the second is its backport
                if module := sys.modules.get(name):
                    cleanup.enter_context(self._saving_before(module.CallableMixin))
            yield

    def restore(self) -> None:
        """Forget the calls and the emails since the last time."""
        self._undo.close()
        self._saved.clear()
        _outbox()[:] = self._outbox

    def _saving_before(self, callable_mock: Any) -> Any:
        original = callable_mock.__call__

        def call(mock: Any, /, *arguments: Any, **options: Any) -> Any:
            self._save(mock)
            return original(mock, *arguments, **options)

        return patch.object(callable_mock, "__call__", call)

    def _save(self, mock: Any) -> None:
        if mock is None or id(mock) in self._saved:
            return
        self._saved.add(id(mock))
        # A call is also recorded in each mock that this one is a part of.
        self._save(mock._mock_new_parent)
        for name in RECORD + LISTS:
            if hasattr(type(mock), name) or name in vars(mock):
                value = getattr(mock, name)
                self._undo.callback(setattr, mock, name, value)
                if name in LISTS:
                    self._undo.callback(value.__setitem__, slice(None), list(value))
        replies = mock.side_effect
        if hasattr(type(replies), "__next__") and not callable(replies):
            # An autospecced function's list is wrapped, in something without `iter`.
            mock.side_effect, unused = tee(getattr(replies, "obj", replies))
            self._undo.callback(setattr, mock, "side_effect", unused)


def _outbox() -> list[Any]:
    return getattr(sys.modules.get("django.core.mail"), "outbox", [])
