"""Fencing tokens: storage rejects requests from an earlier holder of a lock.

Ann and then Bob acquire the lock, and each increments a counter with a read and a
write. Ann can pause until her lease expires. Each request is one atomic step.
"""

from collections.abc import Generator, Iterator
from dataclasses import dataclass, replace
from types import SimpleNamespace

FIRST_TOKEN = 33  # easy to tell apart from the values of the counter


def new_storage(value: int = 0, highest: int = 0) -> SimpleNamespace:
    """Return a counter, with its version and the highest token that it has seen."""
    return SimpleNamespace(value=value, version=0, highest=highest)


def check_token(storage: SimpleNamespace, token: int) -> bool:
    """Reject a stale token, and remember any other."""
    if token < storage.highest:
        return False
    storage.highest = token
    return True


def increment(
    storage: SimpleNamespace, token: int, check: str
) -> Generator[str, None, str]:
    """Read and then write, checking "nothing", "writes", "both" or the "version"."""
    yield "read"
    if check == "both" and not check_token(storage, token):
        return "rejected"
    seen, version = storage.value, storage.version
    yield "write"
    if check in ("writes", "both") and not check_token(storage, token):
        return "rejected"
    if check == "version" and storage.version != version:
        return "rejected"
    storage.value, storage.version = seen + 1, storage.version + 1
    return "OK"


@dataclass(frozen=True)
class Client:
    """A client's progress through one increment."""

    name: str
    phase: str = "acquire"  # then "read", "write", and "done" or "rejected"
    token: int = 0
    seen: int | None = None
    paused: bool = False


@dataclass(frozen=True)
class State:
    """The lock service, the storage and both clients."""

    ann: Client = Client("Ann")
    bob: Client = Client("Bob")
    holder: str = ""
    issued: int = FIRST_TOKEN - 1  # the lock service's latest token
    value: int = 0
    highest: int = 0

    def having(self, client: Client) -> State:
        """Return the state with one client updated."""
        if client.name == "Ann":
            return replace(self, ann=client)
        return replace(self, bob=client)


def request(state: State, client: Client, fence_reads: bool) -> State:
    """Run a client's read or write. After its write, it releases the lock."""
    storage = new_storage(state.value, state.highest)
    fenced = fence_reads or client.phase == "write"
    if fenced and not check_token(storage, client.token):
        client = replace(client, phase="rejected")
    elif client.seen is None:
        client = replace(client, phase="write", seen=storage.value)
    else:
        storage.value = client.seen + 1
        client = replace(client, phase="done")
        if state.holder == client.name:
            state = replace(state, holder="")
    state = state.having(replace(client, paused=False))
    return replace(state, value=storage.value, highest=storage.highest)


def steps(state: State, *, fence_reads: bool) -> Iterator[tuple[str, State]]:
    """Yield each possible event and the state after it."""
    for token, client in enumerate((state.ann, state.bob), FIRST_TOKEN):
        event = f"{client.phase}-{client.name}"
        if client.phase in ("read", "write"):
            yield event, request(state, client, fence_reads)
        elif not state.holder and token == state.issued + 1:
            after = state.having(replace(client, phase="read", token=token))
            yield event, replace(after, holder=client.name, issued=token)
    if state.holder == "Ann":
        yield (
            "pause-Ann",
            replace(state, holder="", ann=replace(state.ann, paused=True)),
        )


def lost_update(state: State) -> bool:
    """Return whether the counter is missing an acknowledged increment."""
    return state.value < [state.ann.phase, state.bob.phase].count("done")
