"""Run a solution's handlers as on servers whose hashes of strings differ."""

import ast
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from typing import Any

from locks_and_quorums.designs.errors import Rejected
from locks_and_quorums.designs.replay import on_other_servers
from locks_and_quorums.designs.values import freeze

from .answer import Answer, parse
from .runtime import salted_hash

# A hash that picks one of two shards agrees on two servers half of the time.
OTHER_SERVERS = 7


@contextmanager
def comparing_hashes(answer: Answer) -> Iterator[None]:
    """Make the checks in this block reject a call or reply that depends on `hash`."""
    if not _uses_hash(answer):
        yield
        return
    first, *others = _globals_by_server(answer)
    switches = [partial(_replacing, answer.names, each) for each in others]
    with _replacing(answer.names, first), on_other_servers(switches):
        yield


def _uses_hash(answer: Answer) -> bool:
    return "hash" not in answer.names and any(
        isinstance(node, ast.Name) and node.id == "hash"
        for node in ast.walk(parse(answer.source))
    )


def _globals_by_server(answer: Answer) -> list[dict[str, Any]]:
    """Return each server's `hash`, and the constants that were computed with it."""
    loads = [answer.on_server(number).names for number in range(1 + OTHER_SERVERS)]
    again = answer.on_server(0).names  # what differs here, such as a UUID, is no hash
    constants = [
        name
        for name, value in loads[0].items()
        if _is_plain(value)
        and value == again.get(name)
        and any(value != names.get(name) for names in loads)
    ]
    return [
        {"hash": _hash_on(number)} | {name: names.get(name) for name in constants}
        for number, names in enumerate(loads)
    ]


def _is_plain(value: object) -> bool:
    try:
        freeze(value)
    except Rejected, RecursionError:
        return False
    return True


def _hash_on(server: int) -> Callable[[object], int]:
    salted, depth = salted_hash(server), 0

    def own_hash(value: object) -> int:
        nonlocal depth
        # A set or a dict is asking, and may have been filled on another server.
        if not depth and sys._getframe(1).f_code.co_name == "__hash__":
            return hash(value)
        depth += 1
        try:
            return salted(value)
        finally:
            depth -= 1

    return own_hash


@contextmanager
def _replacing(names: dict[str, Any], values: Mapping[str, Any]) -> Iterator[None]:
    before = {name: names[name] for name in values if name in names}
    names.update(values)
    try:
        yield
    finally:
        for name in values:
            del names[name]
        names.update(before)
