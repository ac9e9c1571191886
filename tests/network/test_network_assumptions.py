"""By default, a search has the network that the course teaches."""

import re
from contextlib import suppress
from itertools import count

import pytest
from random_systems import merging

from locks_and_quorums import network as net
from locks_and_quorums import simulator
from locks_and_quorums.figures import picture


class Node(net.Server):
    durable = ("log",)

    def __init__(self, peer=None):
        self.peer, self.log, self.is_locked = peer, [], False

    async def add(self, entry=1):
        self.log.append(entry)
        return len(self.log)

    async def add_and_send(self):
        net.send(self.peer.add())
        return await self.add()

    async def add_and_call(self):
        await self.add()
        return await self.peer.add()

    async def add_in_the_background(self):
        net.create_task(helper(self.peer))
        return await self.add()

    async def lock(self):
        await net.wait_until(lambda: not self.is_locked)
        self.is_locked = True

    async def unlock(self):
        self.is_locked = False

    async def lock_peer(self):
        await self.peer.lock()


def nodes(*clients):
    def system():
        a = Node(b := Node())
        names = "Ann", "Bob"
        return {"a": a, "b": b} | {
            n: x(a, b) for n, x in zip(names, clients, strict=False)
        }

    return system


def differ(world):
    return world.servers["a"].log != world.servers["b"].log


def never(world):
    return False


@pytest.fixture(params=[net.explore, merging], ids=["one by one", "merged"])
def explore(request):
    return request.param


# Lost messages.


async def gives_up(a, b):
    await a.add()
    with suppress(TimeoutError):
        await net.wait_for(b.add(), 5)


async def helper(node):
    await node.add()


async def fires_and_forgets(a, b):
    await a.add()
    net.note(net.create_task(b.add()).done())


async def gathers(node):
    await net.gather(node.add())


async def has_its_own_tasks(a, b):
    await net.quorum(1, [net.create_task(each.add()) for each in (a, b)])


async def awaits_it_later(a, b):
    task = net.create_task(b.add())
    await net.quorum(1, [a.add(), task])
    await task


async def polls_it(a, b):
    tasks = [net.create_task(each.add()) for each in (a, b)]
    await net.wait_until(lambda: all(each.done() for each in tasks))


def test_a_task_that_is_waited_for_in_the_end_is_not_lost(explore):
    def b_missed_it(world):
        return not world.servers["b"].log

    assert explore(nodes(awaits_it_later), b_missed_it).ok
    assert explore(nodes(polls_it), b_missed_it).ok


@pytest.mark.parametrize(
    "client",
    [
        lambda a, b: a.add_and_send(),
        gives_up,
        lambda a, b: net.quorum(1, [a.add(), b.add()]),
        lambda a, b: net.quorum(1, [helper(a), helper(b)]),
        fires_and_forgets,
        has_its_own_tasks,
        lambda a, b: net.quorum(1, [gathers(a), gathers(b)]),
    ],
    ids=[
        "a send",
        "after a timeout",
        "a straggler",
        "a straggling helper",
        "a task",
        "its task",
        "its gather",
    ],
)
def test_a_message_that_nobody_waits_for_can_be_lost(explore, client):
    found = explore(nodes(client), differ)
    shown = picture(found, "They differ")._repr_html_()

    assert found.ok is False
    assert re.search(r"add\(\)( \(lost\)|, from \w+, is lost)", shown)
    assert "needs a lost message" in shown
    assert "reliable=True" in repr(found)
    assert differ(net.replay(nodes(client), found.shortest))
    assert explore(nodes(client), differ, reliable=True).ok


@pytest.mark.parametrize("method", ["add_and_call", "add_in_the_background"])
def test_an_awaited_request_is_lost_only_with_its_sender(explore, method):
    system = nodes(lambda a, b: getattr(a, method)())

    assert explore(system, differ).ok
    assert explore(system, differ, restart="a").ok is False
    assert explore(system, differ, restart="a", reliable=True).ok


def test_a_crashed_servers_response_can_be_lost(explore):
    def is_untold(world, results):
        return bool(world.servers["a"].log) and not results["Ann"]

    system = nodes(lambda a, b: a.add())

    assert explore(system, is_untold, restart="a").ok is False
    assert explore(system, is_untold, restart="a", reliable=True).ok
    shown = repr(picture(explore(system, never, restart="a"), passed="All is well."))
    assert "All is well." in shown
    assert "leaves a client without its response" in shown


def test_a_failure_that_needs_no_loss_is_shown_without_one(explore):
    async def client(a, b):
        net.send(a.add("sent"))
        with suppress(TimeoutError):
            await net.wait_for(a.add("called"), 5)
            return True
        await b.add()

    found = explore(nodes(client), lambda world: not world.results["Ann"])

    assert found.ok is False
    assert "lost" not in repr(found) + picture(found)._repr_html_()


def test_a_crash_need_not_happen(explore):
    system = nodes(lambda a, b: a.lock())

    assert explore(system, lambda w: w.servers["a"].is_locked, restart="b").ok is False
    assert explore(system, lambda w: len(w.survivors()) == 2, crash="b").ok is False


# Late responses, and late starts.


def test_a_response_can_be_overtaken(explore):
    async def client(a, b):
        seen = []

        async def call():
            seen.append(await a.add())

        await net.gather(call(), call())
        return seen

    found = explore(nodes(client), lambda world: world.results["Ann"] == [2, 1])

    assert found.ok is False
    assert "1 (delayed)" in picture(found)._repr_html_()


def test_a_client_can_finish_after_one_that_was_served_later(explore):
    system = nodes(lambda a, b: a.add(), lambda a, b: a.add())

    def is_told_in_order(world, results):
        return results["Ann"] == 1 or results["Bob"] == 1 or not results["Ann"]

    assert explore(system, lambda w: list(w.results.values()) == [2, 1]).ok is False
    assert explore(system, invariant=is_told_in_order).ok is False


class Tally:
    inside = 0


SHARED = {
    "a list": ("seen = []", "seen.append(1)", "len(seen)"),
    "a global": ("seen = 0", "global seen; seen += 1", "seen"),
    "an attribute": ("seen = Tally()", "seen.inside += 1", "seen.inside"),
    "a class": ("Tally.inside = 0", "Tally.inside += 1", "Tally.inside"),
    "a counter": ("seen = count()", "next(seen)", "next(seen)"),
}


@pytest.mark.parametrize("kind", SHARED)
def test_clients_that_share_something_start_at_any_time(kind):
    reset, change, look = SHARED[kind]
    names = {"Tally": Tally, "count": count, "nodes": nodes}
    exec(
        f"async def first(a, b):\n    {change}\n"
        f"async def second(a, b):\n    return {look}\n"
        f"def system():\n    global seen\n    {reset}\n"
        "    return nodes(first, second)()",
        names,
    )
    found = net.explore(names["system"], outcome=lambda world: world.results["Bob"])

    assert found.outcomes.keys() == {0, 1}


def test_responses_that_change_nothing_add_no_interleavings():
    async def both(a, b):
        return await net.gather(a.add(), b.add())

    found = net.explore(
        nodes(both, both), lambda world, results: None in results.values()
    )

    assert (found.ok, found.schedules) == (True, 24)


# Deadlocks.


def in_order(*names):
    async def client(a, b):
        servers = [{"a": a, "b": b}[name] for name in names]
        for each in servers:
            await each.lock()
        for each in servers:
            await each.unlock()

    return client


@pytest.mark.parametrize(
    "options",
    [
        {"bad": never},
        {"invariant": lambda world: True},
        {"bad": lambda world: world.results["Ann"]},
        {"bad": never, "crash": ["a", "b"]},
    ],
)
def test_a_deadlock_fails_whatever_the_check(explore, options):
    system = nodes(in_order("a", "b"), in_order("b", "a"))
    found = explore(system, **options)
    shown = repr(picture(found, "Money is lost", passed="All is well."))

    assert found.ok is False
    assert "A client waits forever" in shown
    assert "Money is lost" not in shown
    assert net.replay(system, found.shortest).waiting() == ["Ann", "Bob"]


def test_waiting_only_for_a_crashed_machine_is_for_the_check_to_judge(explore):
    assert explore(nodes(lambda a, b: b.lock()), never, crash="b").ok
    assert explore(nodes(lambda a, b: a.lock_peer()), never, crash="b").ok
    both = nodes(lambda a, b: net.quorum(2, [a.add(), b.add()]))
    assert explore(both, never, crash="b").ok


def test_a_lock_that_a_crashed_client_keeps_is_a_deadlock(explore):
    system = nodes(in_order("a"), in_order("a"))

    assert explore(system, never).ok
    assert explore(system, never, crash="Ann").ok is False


# Checks.


def generators():
    return {}, {"Ann": (each for each in ["step"])}


@pytest.mark.parametrize("name", ["bad", "invariant"])
@pytest.mark.parametrize(
    "kind", [list, tuple, set, iter, lambda x: {"a": False}, lambda x: (y for y in x)]
)
def test_a_check_of_several_conditions_is_an_error(name, kind):
    check = {name: lambda world: kind([False])}

    with pytest.raises(net.ModelError, match=r"`all\(...\)` or `any"):
        net.explore(nodes(lambda a, b: a.add()), **check)
    with pytest.raises(TypeError, match=r"`all\(...\)` or `any"):
        simulator.explore(generators, **check)


def test_a_deadlock_among_generators_is_not_ok_either():
    def race():
        return {}, {"Ann": (each for each in [simulator.When("wait", bool)])}

    assert simulator.explore(race, bad=never).ok is False
