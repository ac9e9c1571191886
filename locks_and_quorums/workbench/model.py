"""Everything that can happen next: requests, replication and faults."""

from collections.abc import Iterator
from typing import NamedTuple

from .design import FAILOVER, LAG, MAJORITIES, PARTITION, RETRIES
from .state import Client, Event, Operation, Request, State
from .store import DUBLIN, Entry, Store, Value

Steps = Iterator[tuple[Event, State]]


class System(NamedTuple):
    """Some services with their settings, and the clients that use them."""

    services: tuple[str, ...]
    reads: tuple[str, ...]
    acks: tuple[str, ...]
    clients: tuple[str, ...]
    programs: tuple[tuple[Operation, ...], ...]

    @property
    def start(self) -> State:
        """The state before any request."""
        return State((Store(),) * len(self.services), (Client(),) * len(self.clients))

    def results(self, state: State) -> dict[str, Value]:
        """Return the results of the finished operations, by name."""
        return {
            operation.name: result
            for program, client in zip(self.programs, state.clients, strict=True)
            for operation, result in zip(program, client.results, strict=False)
        }

    def steps(self, state: State) -> Steps:
        """Yield each possible event, with the state that it leads to."""
        for client, program in enumerate(self.programs):
            done = len(state.clients[client].results)
            if done < len(program):
                yield from self._requests(state, client, program[done])
        late = state.delayed
        if late and late.region in self._writable(state, late.client, late.operation):
            for event, after in self._execute(state, late):
                yield event._replace(kind="late"), after._replace(delayed=None)
        yield from self._replication(state)
        yield from self._faults(state)

    def _requests(self, state: State, client: int, operation: Operation) -> Steps:
        results, base = self.results(state), state.clients[client].base
        if (
            (operation.after and operation.after not in results)
            or (operation.only_if and not results.get(operation.only_if))
            or results.get(operation.unless)
        ):
            return
        if operation.copies:
            event = Event("copy", Request(client, operation, state.leader))
            yield event, state.finish(client, results[operation.copies])
        elif not operation.item or (operation.reads_first and base is None):
            for region in self._readable(state, client, operation):
                yield self._read(state, Request(client, operation, region))
        else:
            for region in self._writable(state, client, operation):
                yield from self._write(state, Request(client, operation, region, base))

    def _readable(self, state: State, client: int, operation: Operation) -> list[int]:
        index = self.services.index(operation.service)
        store, regions = state.stores[index], state.reachable(client)
        if operation.at_leader or self.reads[index] == "leader":
            can_serve = state.leader in regions and not store.leaderless
            return [state.leader] if can_serve else []
        return [
            each for each in regions if not store.tokens[client] & ~store.logs[each]
        ]

    def _writable(self, state: State, client: int, operation: Operation) -> list[int]:
        ack = self.acks[self.services.index(operation.service)]
        regions = state.reachable(client)
        if ack in MAJORITIES and len(regions) < 2:
            return []
        accepting = (DUBLIN, state.leader) if ack == "any" else (state.leader,)
        return [each for each in regions if each in accepting]

    def _read(self, state: State, request: Request) -> tuple[Event, State]:
        client, operation, region, _ = request
        index = self.services.index(operation.service)
        store = state.stores[index]
        # Only a stale read counts as lag. Writes at two leaders race even when
        # replication is healthy, because it can't be instantaneous.
        if store.is_behind(region, state.reachable(client)):
            state = state.with_fault(LAG)
        value = store.value(region)
        if self.reads[index] in ("monotonic", "session"):
            state = state.with_store(index, store.advance_token(client, region))
        if not operation.item:
            return Event("read", request), state.finish(client, value)
        found = operation.mode == "check" and operation.item in value
        if outcome := "duplicate" if found else _reason_to_skip(store, request):
            after = self._respond(state, request, outcome)
            return Event("read", request, outcome), after
        prepared = Client(state.clients[client].results, value)
        return Event("read", request), state.with_client(client, prepared)

    def _write(self, state: State, request: Request) -> Steps:
        # A timeout looks the same whether the response or the request is missing.
        timeouts = [(Event("delay", request), state._replace(delayed=request))]
        for event, after in self._execute(state, request):
            yield event, self._respond(after, request, event.outcome)
            timeouts.insert(-1, (event._replace(kind="lost"), after))
        if not state.faults & RETRIES:
            for event, each in timeouts:
                yield event, self._respond(each, request, "timeout").with_fault(RETRIES)

    def _execute(self, state: State, request: Request) -> Steps:
        client, operation, region, base = request
        index = self.services.index(operation.service)
        store = state.stores[index]
        if outcome := _reason_to_skip(store, request):
            yield Event("write", request, outcome), state
            return
        value = store.value(region)
        bases = {"overwrite": base, "cas": base, "atomic": value, "set": ()}
        entry = Entry(operation.item, bases.get(operation.mode), operation.keyed)
        store = store.append(region, entry)
        if self.acks[index] not in MAJORITIES:
            yield Event("write", request, "applied"), state.with_store(index, store)
            return
        # Either follower can complete the majority. The nearer one comes first.
        for follower in sorted(set(state.reachable(client)) - {region}, reverse=True):
            after = state.with_store(index, store.replicate(region, follower))
            yield Event("write", request, "applied", follower=follower), after

    def _respond(self, state: State, request: Request, outcome: str) -> State:
        client, operation, region, _ = request
        if outcome in ("conflict", "timeout"):  # the operation starts over
            return state.with_client(client, Client(state.clients[client].results))
        if outcome == "rejected":
            return state.finish(client, ())
        index = self.services.index(operation.service)
        if self.reads[index] in ("read-your-writes", "session"):
            store = state.stores[index].advance_token(client, region)
            state = state.with_store(index, store)
        return state.finish(client, (operation.item,))

    def _replication(self, state: State) -> Steps:
        leader, *followers = state.reachable(1)
        for index, store in enumerate(state.stores):
            for follower in followers:
                for source, target in ((leader, follower), (follower, leader)):
                    if store.logs[source] & ~store.logs[target]:
                        after = state.with_store(index, store.replicate(source, target))
                        yield Event("replicate", route=(index, source, target)), after

    def _faults(self, state: State) -> Steps:
        if not state.faults & FAILOVER:
            stores = tuple(map(Store.fail_over, state.stores, self.acks, strict=False))
            if not state.partitioned:
                stores = tuple(map(Store.catch_up, stores))
            yield Event("failover"), state._replace(stores=stores).with_fault(FAILOVER)
        if state.partitioned:
            stores = tuple(map(Store.catch_up, state.stores))
            yield Event("heal"), state._replace(stores=stores, partitioned=False)
        elif not state.faults & PARTITION:
            after = state._replace(partitioned=True)
            yield Event("partition"), after.with_fault(PARTITION)


def _reason_to_skip(store: Store, request: Request) -> str:
    """Return why a write shouldn't go ahead, or nothing if it should."""
    _, operation, region, base = request
    value = store.value(region)
    if store.has_key(region, operation.item):
        return "duplicate"
    if base is None:
        return "rejected" if operation.exclusive and value else ""
    return "conflict" if operation.mode == "cas" and value != base else ""
