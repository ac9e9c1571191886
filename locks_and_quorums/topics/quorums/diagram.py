"""Ann writes to three replicas, while Bob and then Cal read from them."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial

from locks_and_quorums.figures.scenes import (
    Action,
    Cell,
    Group,
    Link,
    Message,
    Model,
    Move,
    Node,
    Scene,
)
from locks_and_quorums.figures.scenes.scene import client_tone

from .async_read import REPLICAS, Read, resume
from .protocol import NEW, OLD, Record, read
from .protocol_states import (
    READERS,
    Event,
    Program,
    State,
    W,
    is_blocked,
    is_stale,
    request_to,
    start_read,
    steps,
)


def _label(record: Record) -> str:
    return f"{record[1]} (v{record[0]})"


def _response(state: State, record: Record) -> str:
    return "ack" if state.write_back else _label(record)


def _quorums(state: State) -> list[Group]:
    """Return the quorum of the current read, after the one that it depends on."""

    def group(client: str, members: list[str], wrote: bool) -> Group:
        kind = "write" if wrote else "read"
        return Group(f"{client}'s {kind} quorum", members, client_tone(client))

    groups = []
    if prior := state.prior:
        groups = [group(prior.client, list(prior.quorum), prior.wrote)]
    elif len(state.acks) >= W and not state.reader:
        groups = [group("Ann", sorted(state.acks), True)]
    members = [] if state.reading else list(dict(state.responses))
    return [*groups, group(state.reader, members, state.write_back is not None)]


def _reader(state: State, name: str) -> Node:
    index, current = READERS.index(name), name == state.reader
    status = "reads after Bob" if index > len(state.results) else ""
    if index < len(state.results):
        status = f"got {_label(state.results[index])}"
    elif current and state.command:
        doing, unit = ("reading", "responses")
        if state.write_back:
            doing, unit = ("writing back", "acks")
        status = f"{doing}\n{len(state.responses)} of {state.command.quorum} {unit}"
    problem = "stale" if is_stale(state) else "blocked" if is_blocked(state) else ""
    return Node(
        name,
        "client",
        row=2,
        status=status,
        badge=problem if current else "",
        tone="bad" if current and problem else "plain",
        actions=[Action("Start read", str(Event("start", name)))],
    )


def _messages(state: State) -> Iterator[Message]:
    for client, replica, (version, _) in sorted(state.in_flight):
        event = Event("write", client, replica, version)
        yield Message(client, replica, f"write v{version}", deliver=str(event))
    for replica in state.outstanding:
        event = request_to(state, replica)
        label = f"write v{event.version}" if state.write_back else "read"
        yield Message(state.reader, replica, label, deliver=str(event))


def _write_back_links(state: State) -> list[Link]:
    """Show Bob's write-back again once Cal's read is over, since it is the reason."""
    prior = state.prior
    if state.reading or not prior or prior.client != "Bob" or not prior.wrote:
        return []
    return [
        Link("Bob", name, label="write-back", arrow=True, tone="Bob")
        for name in prior.quorum
    ]


def scene(state: State) -> Scene:
    """Draw the writer above the replicas, and the readers below them."""
    groups = _quorums(state)
    members = [name for group in groups for name in group.members]
    replicas = [
        Node(
            name,
            row=1,
            cells=[Cell(_label(record), tone="Ann" if record == NEW else "plain")],
            badge="overlap" if members.count(name) > 1 else "",
            down="crashed" if name == state.crashed else "",
        )
        for name, record in zip(REPLICAS, state.stored, strict=True)
    ]
    acks = len(state.acks)
    status = "write complete" if acks >= W else f"writing: {acks} of {W} acks"
    responses = [(name, "Ann", "ack") for name in sorted(state.acks)]
    responses += [
        (name, state.reader, _response(state, record))
        for name, record in state.responses
    ]
    return Scene(
        nodes=[
            Node("Ann", "client", status=status),
            *replicas,
            *(_reader(state, name) for name in READERS),
        ],
        links=[
            Link(name, client, label=label, arrow=True, tone=client_tone(client))
            for name, client, label in responses
        ]
        + _write_back_links(state),
        messages=list(_messages(state)),
        groups=groups,
    )


def _next_action(state: State) -> str:
    """Say what the reader has just done, after starting or finishing a round."""
    if not state.reading or state.command is None:
        return f"returns {_label(state.results[-1])}"
    names = state.outstanding
    targets = "all three replicas" if names == list(REPLICAS) else " and ".join(names)
    if state.write_back:
        return f"writes v{state.write_back[0]} back to {targets} before returning"
    needed = ("one response", "two responses", "all three")[state.command.quorum - 1]
    return f"sends a read to {targets} and waits for {needed}"


def _narrate_write(event: Event, before: State, after: State) -> str:
    if before.stored == after.stored:
        return f"{event.replica} has nothing to update, but acknowledges the write."
    return f"{event.replica} stores v{event.version} and acknowledges it."


def _narrate_request(event: Event, before: State, after: State) -> str:
    record = after.stored[REPLICAS.index(event.replica)]
    effect, unit = f"{event.replica} responds with {_label(record)}.", "response"
    if before.write_back:
        effect, unit = _narrate_write(event, before, after), "ack"
    if after.reading and after.responses:
        return f"{effect} {event.client} needs another {unit}, so he keeps waiting."
    others = {each for _, each in before.responses}
    chosen = after.write_back if after.reading else after.results[-1]
    reason = f"That's enough {unit}s"
    if others and not before.write_back and chosen == max(record, *others):
        agree = others == {record}
        reason = "The responses agree" if agree else "The higher version wins"
    return f"{effect} {reason}, so {event.client} {_next_action(after)}."


def narrate(event: Event, before: State, after: State) -> str:
    """Say what an event did."""
    match event.kind:
        case "crash":
            return f"{event.replica} crashes, which leaves two replicas to respond."
        case "start":
            return f"{event.client} {_next_action(after)}."
        case "request":
            return _narrate_request(event, before, after)
    if event.client != "Ann" or len(after.acks) > W:
        progress = f"{event.client} had already stopped waiting for it."
    elif len(after.acks) == W:
        progress = f"That makes W = {W} acks, so Ann's write is complete."
    else:
        progress = f"Ann needs W = {W} acks, so her write is still in progress."
    return f"{_narrate_write(event, before, after)} {progress}"


def violation(state: State) -> str | None:
    """Explain a stale read, or one that can never return."""
    if is_blocked(state):
        return f"{state.reader} waits forever for {state.crashed}, which has crashed."
    if not is_stale(state):
        return None
    earlier = f"the write of v{OLD[0]} had completed"
    if state.prior and state.prior.client == "Ann":
        earlier = f"Ann's write of v{NEW[0]} had completed"
    elif state.prior:
        earlier = f"{state.prior.client} had read v{state.prior.record[0]}"
    return f"{state.reader} read v{state.results[-1][0]} after {earlier}."


def _move(event: Event, before: State, after: State) -> Move[State]:
    exchange = []
    if event.kind in ("write", "request"):
        record = after.stored[REPLICAS.index(event.replica)]
        label = "ack" if event.kind == "write" else _response(before, record)
        exchange = [Message(event.replica, event.client, label, response=True)]
    return Move(str(event), after, narrate(event, before, after), exchange)


def model(programs: Mapping[str, Program], start: State) -> Model[State]:
    """Return the whole system, in which one replica may crash."""

    def moves(state: State) -> Iterator[Move[State]]:
        for event, after in steps(state, programs, crashes=True):
            yield _move(event, state, after)

    return Model(start, moves, scene, violation)


def programs_for(bobs_read: Read) -> dict[str, Program]:
    """Return both reads. Nobody reads after Cal, so his write-back is left out."""
    return {"Bob": partial(resume, bobs_read), "Cal": partial(resume, read)}


def game(bobs_read: Read, *opening: str) -> Model[State]:
    """Return the system after some opening moves, with no crashes.

    Bob reads again until he has seen the new value, and only then may Cal start. A
    write-back that Bob doesn't wait for is lost, which is the worst case for Cal.
    """
    programs = programs_for(bobs_read)

    def moves(state: State) -> Iterator[Move[State]]:
        for event, after in steps(state, programs):
            if event.kind == "start" and state.results == (OLD,):
                again = start_read(replace(state, results=()), "Bob", programs["Bob"])
                yield _move(Event("start", "Bob"), state, again)
            elif late := after.in_flight - state.in_flight:
                after = replace(after, in_flight=after.in_flight - late)
                move = _move(event, state, after)
                narration = f"{move.narration} Assume his last message is lost."
                yield replace(move, narration=narration)
            else:
                yield _move(event, state, after)

    whole = Model(State(), moves, scene, violation)
    return replace(whole, start=whole.replay(opening)[-1].state) if opening else whole
