"""Show each order only its own calls to unittest's mocks, and its own Django emails.

The other orders' are set aside. They come back when the check ends, or a later
`assert_not_called` would pass, and are set aside again for the next check.
"""

import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import tee
from typing import Any
from unittest.mock import patch
from weakref import ref

MAIL = "django.core.mail"
LISTS = ("call_args_list", "mock_calls", "method_calls", "await_args_list", "outbox")


class Record:
    """The lists of a mock or of Django's module, and what runs have added to them."""

    def __init__(self, owner: Any) -> None:
        self.owner = ref(owner)
        self._before: dict[str, list[Any]] = {}
        self._aside: dict[str, list[Any]] = {}

    def save(self) -> None:
        """Note what each order starts with."""
        self._before = {name: list(items) for name, items in self._lists()}

    def restore(self) -> None:
        """Set aside what was added since."""
        for name, items in self._lists():
            before = self._before.get(name, [])
            self._aside.setdefault(name, []).extend(_split(items, before)[1])
            items[:] = before
        self._count()

    def put_back(self) -> None:
        """Add what every run recorded."""
        for name, items in self._lists():
            items += self._aside.get(name, ())
        self._count()

    def take_out(self) -> None:
        """Undo that, as far as the test hasn't reset it in the meantime."""
        for name, items in self._lists():
            self._aside[name], items[:] = _split(items, self._aside.get(name, []))
        self._count()

    def _lists(self) -> Iterator[tuple[str, list[Any]]]:
        owner: Any = self.owner()
        # A mock would make up an attribute that it lacks.
        has = {*dir(type(owner)), *getattr(owner, "__dict__", ())}
        found = ((name, getattr(owner, name)) for name in LISTS if name in has)
        return ((name, items) for name, items in found if isinstance(items, list))

    def _count(self) -> None:
        owner: Any = self.owner()
        for name, items in self._lists():
            if name.endswith("_args_list"):
                verb = name.removesuffix("_args_list")
                setattr(owner, f"{verb}_count", len(items))
                setattr(owner, f"{verb}_args", items[-1] if items else None)
                if verb == "call":
                    owner.called = bool(items)


_records: dict[
    int, Record
] = {}  # by their owner's `id`, since hashing a mock is a call


class Mocks:
    """Saves each mock just before a run first calls it."""

    def __init__(self) -> None:
        self._undo = ExitStack()
        self._saved: set[int] = set()

    @contextmanager
    def following(self) -> Iterator[None]:
        """Notice the calls during a check."""
        for key, record in list(_records.items()):
            if record.owner() is None:
                del _records[key]
            else:
                record.take_out()
        try:
            with ExitStack() as cleanup:
                cleanup.callback(self._undo.close)
                for name in "unittest.mock", "mock.mock":  # the second is its backport
                    if module := sys.modules.get(name):
                        cleanup.enter_context(self._saving_before(module.CallableMixin))
                self._save_outbox()
                yield
        finally:
            for record in list(_records.values()):
                record.put_back()

    def restore(self) -> None:
        """Set aside the calls and the emails since the last time."""
        self._undo.close()
        self._saved.clear()
        self._save_outbox()

    def _save_outbox(self) -> None:
        def restore() -> None:  # a run may be the first to import it
            if mail := sys.modules.get(MAIL):
                _record_of(mail).restore()

        if mail := sys.modules.get(MAIL):
            _record_of(mail).save()
        self._undo.callback(restore)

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
        (record := _record_of(mock)).save()
        self._undo.callback(lambda _: record.restore(), mock)  # which keeps it alive
        replies = mock.side_effect
        if hasattr(type(replies), "__next__") and not callable(replies):
            # An autospecced function's list is wrapped, in something without `iter`.
            mock.side_effect, unused = tee(getattr(replies, "obj", replies))
            self._undo.callback(setattr, mock, "side_effect", unused)


def _record_of(owner: Any) -> Record:
    if id(owner) not in _records or _records[id(owner)].owner() is not owner:
        _records[id(owner)] = Record(owner)
    return _records[id(owner)]


def _split(items: list[Any], known: list[Any]) -> tuple[list[Any], list[Any]]:
    """Return the items that are known and the others. Equal calls are different."""
    ids = set(map(id, known))
    return [i for i in items if id(i) in ids], [i for i in items if id(i) not in ids]
