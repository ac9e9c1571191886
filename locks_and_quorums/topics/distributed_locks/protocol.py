"""A lock with a time to live on one Redis server, with optional renewal.

Redis never fails, and commands arrive instantly. Clients can be slow, crash, or
optionally pause until their lease expires.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace

TTL, TICK, LONGEST_JOB = 30, 10, 40  # seconds


def set_nx(keys: dict[str, str], key: str, value: str) -> bool:
    """Set a key unless it exists. Redis runs this as one atomic command."""
    if keys.get(key) is not None:
        return False
    keys[key] = value
    return True


@dataclass(frozen=True)
class Client:
    """A client with one job to run under the lock."""

    name: str
    phase: str = "idle"  # or "rejected", "working", "paused", "done", "crashed"
    worked: int = 0  # seconds


@dataclass(frozen=True)
class State:
    """The lock as Redis sees it, and what each client is doing."""

    clients: tuple[Client, ...] = (Client("Ann"), Client("Bob"))
    holder: str = ""
    remaining: int = 0  # seconds
    writer: str = ""  # who last wrote the report, tracked only when clients can pause
    overwritten: bool = False  # that write was late, and replaced a newer one

    def having(self, client: Client) -> State:
        """Return the state with one client updated."""
        clients = (client if c.name == client.name else c for c in self.clients)
        return replace(self, clients=tuple(clients))

    def working(self) -> list[str]:
        """Return the clients that are in the critical section."""
        return [each.name for each in self.clients if each.phase == "working"]


def acquire(state: State, name: str) -> State:
    """Run SET with NX and a TTL, and start working if it succeeds."""
    if not set_nx({"lock": state.holder} if state.holder else {}, "lock", name):
        return state.having(Client(name, "rejected"))
    return replace(state.having(Client(name, "working")), holder=name, remaining=TTL)


def finish(state: State, name: str) -> State:
    """Finish a job, and release the lock if this client still holds it."""
    if state.holder == name:
        state = replace(state, holder="", remaining=0)
    return state.having(Client(name, "done"))


def tick(state: State, renewal: bool) -> State:
    """Advance the clock. An expiring lease doesn't stop its holder."""
    for client in state.clients:
        if client.phase == "working":
            state = state.having(replace(client, worked=client.worked + TICK))
    if renewal and state.holder in state.working():
        return replace(state, remaining=TTL)
    remaining = state.remaining - TICK
    return replace(state, remaining=remaining, holder=state.holder if remaining else "")


def steps(
    state: State, *, renewal: bool, pauses: bool = False
) -> Iterator[tuple[str, State]]:
    """Yield each possible event and the state after it."""
    for client in state.clients:
        name = client.name
        if client.phase in ("idle", "rejected"):
            after = acquire(state, name)
            if pauses and after.holder == name:
                after = replace(after, writer=name, overwritten=False)
            yield f"acquire-{name}", after
        elif client.phase == "working":
            yield f"finish-{name}", finish(state, name)
            yield f"crash-{name}", state.having(Client(name, "crashed"))
            if pauses and state.holder == name:
                # The renewal thread is frozen too, so the lease runs out.
                paused = state.having(replace(client, phase="paused"))
                yield f"pause-{name}", replace(paused, holder="", remaining=0)
        elif client.phase == "paused":
            resumed = Client(name, "working", client.worked + TTL)
            late = replace(state, writer=name, overwritten=state.writer != name)
            yield f"resume-{name}", late.having(resumed)
    if state.holder and all(each.worked < LONGEST_JOB for each in state.clients):
        yield "wait", tick(state, renewal)
