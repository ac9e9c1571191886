"""Read a Redis key of any type, and say which of its parts changed."""

from collections.abc import Callable
from typing import Any, NamedTuple

from .redis_link import shown, text_of
from .steps import short, where_it_differs

MAX_PARTS = 6  # that are named


class Value(NamedTuple):
    """A key's type, and its fields, members or entries with what each holds."""

    kind: str
    parts: dict[bytes, Any]


def read(client: Any, key: bytes) -> Value:
    """Return a key's value. A string or a list is one part, and has no name."""
    readers: dict[str, Callable[[], dict[bytes, Any]]] = {
        "string": lambda: {b"": client.get(key)},
        "list": lambda: {b"": client.lrange(key, 0, -1)},
        "hash": lambda: client.hgetall(key),
        "set": lambda: dict.fromkeys(client.smembers(key)),
        "zset": lambda: dict(client.zrange(key, 0, -1, withscores=True)),
        "stream": lambda: dict.fromkeys(entry[0] for entry in client.xrange(key)),
    }
    kind = text_of(client.type(key))
    return Value(kind, readers.get(kind, dict)())


def difference(before: Value | None, now: Value) -> str:
    """Describe a changed value, as the rest of a sentence about its key.

    >>> queued = Value("hash", {b"status": b"queued", b"ttl": b"5", b"id": b"1"})
    >>> difference(queued, Value("hash", {b"status": b"failed", b"id": b"1"}))
    "holds a hash in which `status` went from 'queued' to 'failed' and `ttl` is gone"
    """
    old = before.parts if before and before.kind == now.kind else {}
    if now.kind in ("string", "list"):
        return f"holds {_shown(now.parts[b''], old.get(b''), 80)}"
    names = [name for name, _ in old.items() ^ now.parts.items()]
    # What was overwritten says more than what was added.
    names = sorted(set(names), key=lambda n: (n not in old, n not in now.parts, n))
    if not names:
        return f"holds a changed {now.kind}"
    changes = [_change(name, old, now.parts) for name in names[:MAX_PARTS]]
    if more := names[MAX_PARTS:]:
        changes.append(f"{short(', '.join(map(_named, more)), 200)} changed too")
    return f"holds a {now.kind} in which {' and '.join(changes)}"


def _change(name: bytes, old: dict[bytes, Any], new: dict[bytes, Any]) -> str:
    if name not in new:
        return f"{_named(name)} is gone"
    value = _shown(new[name], old.get(name), 40)
    if name in old:
        return f"{_named(name)} went from {_shown(old[name], new[name], 40)} to {value}"
    return f"{_named(name)} was added" + f" with {value}" * (new[name] is not None)


def _shown(value: Any, other: Any, length: int) -> str:
    text = shown(value)
    if len(text) > length:
        text = where_it_differs(text, shown(other))
    return short(text, length)


def _named(name: bytes) -> str:
    return f"`{short(text_of(name), 60)}`"
