"""A design's state, and the events that lead from one state to the next."""

from typing import Any, NamedTuple

from .attempts import Attempt
from .lasting_faults import LastingFault
from .replay import Point


class State(NamedTuple):
    """Everything that decides what can happen next."""

    stores: tuple[int, ...]
    running: tuple[tuple[int, Point], ...]  # by the attempt's number
    replies: tuple[tuple[Any, ...], ...]  # for each client
    faults_left: int
    down: str = ""
    spent: float = 0  # by the request in progress, when latency is measured
    lasting: LastingFault | None = None  # last, because the search slices it off


class Event(NamedTuple):
    """One line of a counterexample.

    `kind` is call, reply, error (an uncaught network error), mistake, change (in a
    store), outage, recovery, or a fault's name. A narration also has the kind raise.
    A call's `value` is its answer, or one of the stand-ins in store.py. A crash's
    is whether it aborts a write that was running outside a transaction.
    """

    kind: str
    attempt: Attempt | None = None
    point: Point | None = None
    store: str = ""
    value: Any = None
    times: int = 1  # a narration tells a run of lost retries once


Step = tuple[tuple[Event, ...], State]
Ending = tuple[tuple[Event, ...], State, Any]  # of a call, with the handler's answer


def spend_fault(state: State) -> State:
    """Count one fault toward `max_faults`."""
    return state._replace(faults_left=state.faults_left - 1)


def with_store(state: State, at: int, new: int) -> State:
    """Replace one store's part of a state."""
    if new == state.stores[at]:
        return state
    return State((*state.stores[:at], new, *state.stores[at + 1 :]), *state[1:])
