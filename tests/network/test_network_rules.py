"""Each rule in the docstrings of servers, tasks and `run`."""

import asyncio
import inspect
from pathlib import Path

import pytest

from locks_and_quorums import network as net


class Store(net.Server):
    durable = ("disk",)

    def __init__(self, is_broken=False):
        self.name, self.is_broken = "store", is_broken
        self.disk, self.memory = [], []
        self.is_locked = False

    async def read(self):
        if self.is_broken:
            raise ValueError("broken")
        return self.disk

    async def replace(self, items):
        self.disk = items

    async def add(self, item, work=None):
        try:
            if work is not None:
                await net.sleep(work)
            self.disk.append(item)
        finally:
            self.memory.append(item)
        return "OK"

    async def do(self, function):
        return await function(self)


def play(client, **options):
    """Return what a client of one store returned, and the store."""
    store = Store()
    world = net.run({"Ann": client(store), "Store": store}, **options)
    return world.results.get("Ann"), store


async def add_slowly(store):
    return await store.add("x", work=10), net.now()


def test_the_reference_lists_every_name_and_option():
    path = Path(__file__).parents[2] / "book/simulation-reference.md"
    page = path.read_text("utf-8")
    code = " ".join(page.replace("```", "").split("`")[1::2])
    options = [
        f"{name}="
        for function in (net.run, net.sample, net.explore)
        for name, each in inspect.signature(function).parameters.items()
        if each.default is not each.empty
    ]

    assert [each for each in (*net.__all__, *options) if each not in code] == []


# Messages.


def test_arguments_are_copied_when_they_are_sent():
    async def client(store):
        items = [["a"]]
        net.send(store.replace(items))
        items[0].append("b")

    assert play(client)[1].disk == [["a"]]


def test_results_are_copied():
    async def client(store):
        (await store.read()).append("alone")
        (await net.quorum(1, [store.read()]))["Store"].append("in a quorum")

    assert play(client)[1].disk == []


@pytest.mark.parametrize("wrap", [lambda token: token, lambda token: {"a": [token]}])
def test_a_sentinel_whose_copy_would_equal_nothing_is_refused(wrap):
    async def sends(store):
        await store.add(wrap(object()))

    async def asks(store):
        async def answer(store):
            return wrap(object())

        await store.do(answer)

    for client in (sends, asks):
        with pytest.raises(net.ModelError, match=r"holds an `object\(\)`"):
            play(client)


def test_a_response_holds_the_state_at_the_time_it_was_sent():
    async def client(store):
        read, _ = await net.gather(store.read(), store.add("x"))
        return read

    assert play(client)[0] == []


def test_a_server_in_a_message_is_its_address():
    async def itself(store):
        return store

    async def client(store):
        return await (await store.do(itself)).add("x")

    assert play(client)[1].disk == ["x"]


def test_send_does_not_wait_and_gets_no_response():
    store = Store()

    async def client():
        net.send(store.add("x"))
        return net.now()

    world = net.run({"Ann": client(), "Store": store})

    assert (world.results["Ann"], store.disk, world.messages) == (0, ["x"], 1)


def test_a_call_to_itself_is_local():
    async def add(store):
        await store.add("x")
        return net.now()

    assert play(lambda store: store.do(add))[0] == 1


def test_only_a_servers_name_can_be_reached_from_outside():
    async def reads(store):
        return store.name

    async def writes(store):
        store.disk = []

    assert play(reads)[0] == "store"
    with pytest.raises(net.ModelError, match="`disk` is on another machine"):
        play(writes)


# Errors.


async def ignoring_errors(call):
    try:
        return await call
    except Exception as error:
        return repr(error)


def test_the_caller_gets_a_methods_error():
    async def refuse(store):
        raise KeyError("x")

    assert play(lambda store: ignoring_errors(store.do(refuse)))[0] == "KeyError('x')"


async def asserts(store):
    assert store.disk


async def asserts_in_a_task(store):
    await net.gather(asserts(store), return_exceptions=True)


async def has_a_typo(store):
    return store.dsik


@pytest.mark.parametrize("method", [asserts, asserts_in_a_task, has_a_typo])
@pytest.mark.parametrize("through", [ignoring_errors, lambda r: net.quorum(0, [r])])
def test_a_failed_assert_or_a_typo_ends_the_run(method, through):
    with pytest.raises(AttributeError if method is has_a_typo else AssertionError):
        play(lambda store: through(store.do(method)))


@pytest.mark.parametrize("how", [net.run, net.explore])
def test_an_error_that_nothing_awaits_is_raised(how):
    async def fail():
        raise KeyError("lost")

    async def client():
        net.create_task(fail())

    with pytest.raises(KeyError, match="lost"):
        how(lambda: {"Ann": client()})


def quorum_of(count, broken):
    stores = {name: Store(name in broken) for name in "abc"}

    async def client():
        return list(await net.quorum(count, [s.read() for s in stores.values()]))

    return net.run({"Ann": client(), **stores}, slow={("b", "Ann"): 5}).results["Ann"]


def test_a_quorum_needs_enough_servers_without_errors():
    assert quorum_of(2, broken="a") == ["c", "b"]
    with pytest.raises(ValueError, match="broken"):
        quorum_of(2, broken="ab")
    with pytest.raises(net.ModelError, match="3 servers can't give 4"):
        quorum_of(4, broken="")


def test_the_rest_of_a_quorums_requests_still_arrive():
    near, far = Store(), Store()

    async def client():
        return await net.quorum(1, [near.add("x"), far.add("x")])

    parts = {"Ann": client(), "Near": near, "Far": far}
    world = net.run(parts, slow={("Ann", "Far"): 50})

    assert (world.results["Ann"], far.disk) == ({"Near": "OK"}, ["x"])


# Tasks. test_network_like_asyncio.py has the details.


def test_a_timeout_cancels_the_call_and_waits_for_its_cleanup():
    log = []

    async def work(store):
        try:
            await net.sleep(10)
            await store.add("went on")
        finally:
            log.append(await store.add("cleaned up"))

    async def client(store):
        with pytest.raises(TimeoutError):
            await net.wait_for(net.gather(work(store)), timeout=5)
        return [*log, net.now()]

    result, store = play(client)

    assert (result, store.disk) == (["OK", 7], ["cleaned up"])


def test_an_inner_timeout_does_not_swallow_an_outer_one():
    async def slow_to_stop():
        try:
            await net.sleep(100)
        finally:
            await net.sleep(100)

    async def client(store):
        inner = ignoring_errors(net.wait_for(slow_to_stop(), 1))
        return await ignoring_errors(net.wait_for(inner, 5))

    assert play(client)[0] == "TimeoutError('no response after 5')"


def test_a_cancelled_task_may_hold_calls_that_it_never_made():
    async def one_by_one(store):
        for call in [store.add("a"), store.add("b")]:
            await call

    async def client(store):
        net.create_task(net.wait_for(store.add("never"), 5)).cancel()
        return await ignoring_errors(net.wait_for(one_by_one(store), 1.5))

    assert play(client)[1].disk == ["a"]


def test_awaiting_a_cancelled_task_gets_advice():
    async def client(store):
        task = net.create_task(store.read())
        task.cancel()
        await task

    with pytest.raises(net.ModelError, match="`await task`: awaiting a cancelled"):
        play(client)


async def loops_over_a_gather(store):
    return all(net.gather(store.read()))


async def returns_a_gather(store):
    return net.gather(store.read())


@pytest.mark.parametrize("client", [loops_over_a_gather, returns_a_gather])
def test_a_gather_without_await_gets_advice(client):
    with pytest.raises(net.ModelError, match=r"net.gather.*Put `await` before"):
        play(client)


def test_a_gather_can_be_a_client_or_a_task():
    async def client(store):
        return await net.create_task(net.gather(store.add("a")))

    assert play(client)[0] == ["OK"]
    assert play(lambda s: net.gather(s.add("a"), s.read()))[0] == ["OK", ["a"]]


def test_wait_until_admits_one_waiter_at_a_time_and_the_oldest_first():
    async def hold(store):
        await net.wait_until(lambda: not store.is_locked)
        store.is_locked = True
        await net.sleep(10)
        store.is_locked = False
        return net.now()

    async def client(store):
        return await net.gather(*[store.do(hold) for _ in range(3)])

    assert play(client)[0] == [11, 21, 31]


def test_a_loop_on_one_line_is_stopped(monkeypatch):
    monkeypatch.setattr("locks_and_quorums.network.slips.MOST_ROUNDS", 50)
    names = {}
    exec("async def client(store):\n    while True: pass", names)

    with pytest.raises(net.ModelError, match="never lets anything else run"):
        play(names["client"])


def test_a_request_outside_a_run_says_how_to_run_it():
    async def cell():
        await Store().read()

    with pytest.raises(net.ModelError, match=r"Store\(\).read.*in a client.*`run\("):
        asyncio.run(cell())


def test_a_task_in_init_is_told_to_use_main():
    class Eager(net.Server):
        def __init__(self):
            net.now()

    with pytest.raises(net.ModelError, match="async def main"):
        Eager()


# Time and faults.


def test_a_slow_link_is_slow_in_one_direction():
    options = {"latency": 2, "slow": {("Ann", "Store"): 30}, "start_at": {"Ann": 100}}

    assert play(add_slowly, **options)[0] == ("OK", 142)


def test_until_stops_a_run_early():
    result, store = play(add_slowly, until=5)

    assert (result, store.disk, store.memory) == (None, [], [])


@pytest.mark.parametrize("restart", [None, 6])
def test_a_crash_drops_unfinished_work_without_running_finally(restart):
    async def wait_for_disk(store):
        try:
            await net.wait_until(lambda: store.disk)
            store.disk.append("went on")
        finally:
            store.disk.append("cleaned up")

    async def client(store):
        net.send(store.do(wait_for_disk))
        net.send(store.add("slept", work=10))
        await net.sleep(20)
        await store.add("later")

    _, store = play(client, faults=[net.Crash("Store", at=5, restart=restart)])

    assert store.disk == (["later"] if restart else [])


def test_a_crashed_client_stops_but_its_request_arrives():
    store = Store()
    parts = {"Ann": add_slowly(store), "Store": store}
    world = net.run(parts, faults=[net.Crash("Ann", at=0.5)])

    assert (world.results, world.waiting(), store.disk) == ({}, [], ["x"])


def test_main_runs_again_after_a_restart_with_only_durable_state():
    class Starter(Store):
        async def main(self):
            await self.add(net.now())

    server = Starter()
    net.run({"S": server}, start_at={"S": 2}, faults=[net.Crash("S", at=5, restart=8)])

    assert (server.disk, server.memory) == ([2, 8], [8])


def test_a_response_from_before_a_restart_is_ignored():
    class Caller(Store):
        async def main(self):
            self.disk.append(await self.peer.do(clock))

    async def clock(store):
        return net.now()

    caller = Caller()
    caller.peer = Store()
    crash = net.Crash("A", at=2, restart=3)
    net.run({"A": caller, "B": caller.peer}, slow={("B", "A"): 9}, faults=[crash])

    assert caller.disk == [4]


@pytest.mark.parametrize(
    ("fault", "result", "disk"),
    [
        (net.Pause("Store", at=5, duration=50), ("OK", 56), ["x"]),
        (net.Pause("Ann", at=5, duration=50), ("OK", 55), ["x"]),
        (net.ClockJump("Ann", at=5, by=100), ("OK", 112), ["x"]),
        (net.ClockJump("Store", at=5, by=100), ("OK", 12), ["x"]),
        (net.Cut("Store", "Ann", one_way=True), None, ["x"]),
        (net.Cut("Store", "Ann"), None, []),
        (net.Partition({"Ann"}, {"Store"}), None, []),
    ],
)
def test_each_fault(fault, result, disk):
    returned, store = play(add_slowly, faults=[fault])

    assert (returned, store.disk) == (result, disk)
