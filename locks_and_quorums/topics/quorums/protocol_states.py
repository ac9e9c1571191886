"""A quorum register as a state machine, for searching any implementation of a read.

Ann writes once to three replicas, while Bob reads and then Cal does. Delivering a
request and receiving its response are one step.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, Literal, NamedTuple

from .async_read import REPLICAS, Call, Return, Round
from .protocol import NEW, OLD, Record, handle

READERS = ("Bob", "Cal")
W = 2

Command = Call | Return
Program = Callable[[tuple[Round, ...]], Command]  # what a read does after some rounds


class Event(NamedTuple):
    """One step. A `write` is one that no reader is waiting for."""

    kind: Literal["write", "start", "request", "crash"]
    client: str = ""
    replica: str = ""
    version: int = 0  # of the record being written, if any

    def __str__(self) -> str:
        return "-".join(str(field).lower() for field in self if field)


class Completed(NamedTuple):
    """A finished operation, and the replicas that responded to its last call."""

    client: str
    record: Record
    quorum: tuple[str, ...]
    wrote: bool


@dataclass(frozen=True)
class State:
    """The replicas, the writes in flight, and the most recently started read."""

    stored: tuple[Record, ...] = (OLD, OLD, OLD)
    in_flight: frozenset[tuple[str, str, Record]] = frozenset(
        ("Ann", replica, NEW) for replica in REPLICAS
    )
    acks: frozenset[str] = frozenset()  # of Ann's write
    crashed: str = ""
    reader: str = ""
    command: Call | None = None  # its current or last one
    rounds: tuple[Round, ...] = ()
    responses: Round = ()  # to the command
    results: tuple[Record, ...] = ()  # in the order of READERS
    prior: Completed | None = None  # the newest result from before this read started

    @property
    def reading(self) -> bool:
        """Whether a read is in progress."""
        return self.reader in READERS[len(self.results) :]

    @property
    def write_back(self) -> Record | None:
        """The record that the reader's command writes, if any."""
        message: Any = getattr(self.command, "message", ("read",))
        return message[1] if message[0] == "write" else None

    @property
    def outstanding(self) -> list[str]:
        """The replicas that the reader is still waiting for."""
        if not self.reading or self.command is None:
            return []
        return sorted(set(self.command.destinations) - dict(self.responses).keys())


def steps(
    state: State, programs: Mapping[str, Program], *, crashes: bool = False
) -> Iterator[tuple[Event, State]]:
    """Yield each possible event. With `crashes`, one replica may stop for good."""
    if len(state.results) == len(READERS):
        return
    for write in sorted(state.in_flight):
        client, replica, record = write
        if replica != state.crashed:
            after = replace(
                _deliver(state, replica, ("write", record)),
                in_flight=state.in_flight - {write},
                acks=state.acks | {replica} if client == "Ann" else state.acks,
            )
            yield Event("write", client, replica, record[0]), after
    reader = READERS[len(state.results)]
    if state.reading:
        yield from _read_steps(state, programs[reader])
    else:
        yield Event("start", reader), start_read(state, reader, programs[reader])
    if crashes and not state.crashed:
        for replica in REPLICAS:
            yield Event("crash", replica=replica), replace(state, crashed=replica)


def start_read(state: State, reader: str, program: Program) -> State:
    """Start a read, and note the completed operation that it must not fall behind."""
    prior = None
    if len(state.acks) >= W:
        prior = Completed("Ann", NEW, tuple(sorted(state.acks)), wrote=True)
    elif state.results:
        quorum = tuple(dict(state.responses))
        wrote = state.write_back is not None
        prior = Completed(state.reader, state.results[-1], quorum, wrote)
    return _advance(replace(state, reader=reader, prior=prior), program, ())


def _deliver(state: State, replica: str, message: Any) -> State:
    stored = tuple(
        handle(record, message) if name == replica else record
        for name, record in zip(REPLICAS, state.stored, strict=True)
    )
    return replace(state, stored=stored)


def request_to(state: State, replica: str) -> Event:
    """Return the event that delivers the reader's current request to a replica."""
    version = state.write_back[0] if state.write_back else 0
    return Event("request", state.reader, replica, version)


def _read_steps(state: State, program: Program) -> Iterator[tuple[Event, State]]:
    command = state.command
    assert command is not None
    for replica in state.outstanding:
        if replica == state.crashed:
            continue
        after = _deliver(state, replica, command.message)
        response = (replica, after.stored[REPLICAS.index(replica)])
        responses = tuple(sorted([*state.responses, response]))
        after = replace(after, responses=responses)
        if len(responses) == command.quorum:
            after = _end_round(after, program)
        yield request_to(state, replica), after


def _end_round(state: State, program: Program) -> State:
    """Stop waiting. Writes that could still change a replica stay in flight."""
    if record := state.write_back:
        late = {
            (state.reader, replica, record)
            for replica in state.outstanding
            if state.stored[REPLICAS.index(replica)] < record
        }
        state = replace(state, in_flight=state.in_flight | late)
    return _advance(state, program, (*state.rounds, state.responses))


def _advance(state: State, program: Program, rounds: tuple[Round, ...]) -> State:
    command = program(rounds)
    if isinstance(command, Return):
        return replace(state, rounds=(), results=(*state.results, command.record))
    return replace(state, rounds=rounds, command=command, responses=())


def is_stale(state: State) -> bool:
    """Return whether the read that just returned fell behind an earlier operation.

    With one writer and consecutive reads, nothing else can violate linearizability.
    """
    if state.reading or not state.results:
        return False
    return state.results[-1] < (state.prior.record if state.prior else OLD)


def is_blocked(state: State) -> bool:
    """Return whether the reader can only wait forever, for a crashed replica."""
    return state.outstanding == [state.crashed]
