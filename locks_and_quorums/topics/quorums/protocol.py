"""A leaderless quorum register, with and without the write-back of ABD.

The defaults are for three replicas. Write-back makes the register linearizable only
if versions increase in the order of the writes, as they do with a single writer.
"""

from collections.abc import Sequence
from typing import Any

from .async_read import Replica, quorum

Record = tuple[int, Any]  # a version and a value

OLD: Record = (1, "old")
NEW: Record = (2, "new")


def handle(stored: Record, message: tuple[Any, ...]) -> Record:
    """Return the record that a replica keeps and responds with after a message."""
    if message[0] == "write":
        stored = max(stored, message[1])
    return stored


async def read(replicas: Sequence[Replica], r: int = 2) -> Record:
    """Return the newest record among the first `r` responses."""
    responses: dict[str, Record] = await quorum(r, [each.read() for each in replicas])
    return max(responses.values())


async def read_with_write_back(
    replicas: Sequence[Replica], r: int = 2, w: int = 2
) -> Record:
    """Read, and store the result on a write quorum before returning it."""
    record = await read(replicas, r)
    await quorum(w, [each.write(record) for each in replicas])
    return record
