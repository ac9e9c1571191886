"""Say how a table's rows differ from the saved ones."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from .steps import short, where_it_differs

Row = dict[str, Any]
MAX_ROWS = 3  # that one sentence describes
WHOLE_ROW = 120  # characters, beyond which a row is cut down to what changed
MAX_VALUE = 40  # characters, in such a row


def describe_rows(
    table: str, key: Sequence[str], lost: list[Row], gained: list[Row]
) -> Iterator[str]:
    """Yield sentences. A lost and a gained row with the same `key` are an update.

    >>> ann = {"id": 1, "bio": "Hello. " * 30, "points": 5}
    >>> list(describe_rows("users", ["id"], [ann], [ann | {"points": 4}]))
    ['In `users`, (id=1, points=5) became (id=1, points=4).']
    """
    if len(lost) == len(gained) == 1 and list(lost[0]) == list(key):
        key = []  # a table with one value, such as a counter
    olds, news, added = [], [], []
    waiting = defaultdict[str, list[Row]](list)
    for row in lost:
        waiting[_key_of(row, key)].append(row)
    for row in gained:
        if earlier := waiting[_key_of(row, key)]:
            olds.append(_row(earlier[0], key, row))
            news.append(_row(row, key, earlier.pop(0)))
        else:
            added.append(_row(row, key, {}))
    removed = [_row(row, key, {}) for rows in waiting.values() for row in rows]
    if olds:
        yield f"In `{table}`, {_listed(olds)} became {_listed(news)}."
    for verb, rows in ("lost", removed), ("gained", added):
        if rows:
            yield f"`{table}` {verb} {_listed(rows)}."


def _key_of(row: Row, key: Sequence[str]) -> str:
    return repr([row.get(column) for column in key])


def _row(row: Row, key: Sequence[str], other: Row) -> str:
    if max(len(_columns(row)), len(_columns(other))) <= WHOLE_ROW:
        return f"({_columns(row)})"
    texts = {name: repr(value) for name, value in row.items()}
    others = {name: repr(value) for name, value in other.items()}
    changed = [
        f"{name}={short(where_it_differs(text, others.get(name, '')), MAX_VALUE)}"
        for name, text in texts.items()
        if name in key or text != others.get(name)
    ]
    return f"({', '.join(changed)})"


def _columns(row: Row) -> str:
    return ", ".join(f"{name}={value!r}" for name, value in row.items())


def _listed(rows: list[str]) -> str:
    more = [f"{len(rows) - MAX_ROWS} more"] if rows[MAX_ROWS:] else []
    return " and ".join(rows[:MAX_ROWS] + more)
