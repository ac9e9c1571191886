"""Generated programs do the same things, in the same order, here and under asyncio."""

import asyncio
import random
import sys
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from types import SimpleNamespace

import pytest

from locks_and_quorums import network as net

LEAVES = ["log", "sleep", "sleep", "yield", "fail", "cancel", "join", "look"]
BRANCHES = ["task", "task", "gather", "gather", "wait_for", "wait_for", "try", "try"]


def generate(seed):
    """Return a tree of steps. No timers tie, since each has its own power of two."""
    rng, numbers = random.Random(seed), count()
    lengths = [2**power for power in rng.sample(range(22), 22)]

    def block(depth):
        return [step(depth) for _ in range(rng.randint(1, 3))]

    def step(depth):
        kind = rng.choice(LEAVES + BRANCHES * depth)
        length = lengths.pop() if kind in ("sleep", "wait_for") and lengths else 0
        blocks = [block(depth - 1) for _ in range(2 * (kind in BRANCHES))]
        return kind, next(numbers), length, rng.randrange(6), blocks

    return [step(2), step(2), step(1), step(1)]


class Program:
    def __init__(self, lib):
        self.lib, self.log, self.tasks = lib, [], []

    async def main(self, steps):
        for each in steps:
            await self.record(self.block([each]))
        for task in self.tasks:
            await self.record(task)
        await self.lib.sleep(2**23)  # for what a failed gather left running
        for task in self.tasks:
            await self.record(task)

    async def record(self, awaitable):
        try:
            self.note(await awaitable)
        except (ValueError, TimeoutError, asyncio.CancelledError) as error:
            self.note(error)

    def note(self, what):
        self.log.append((self.lib.now(), self.plain(what)))

    def plain(self, what):
        if isinstance(what, list):
            return [self.plain(each) for each in what]
        if isinstance(what, TimeoutError | asyncio.CancelledError):
            return type(what).__name__
        return repr(what)

    async def block(self, steps, older=None):
        # A task may touch only older ones, so that none waits for itself.
        older = len(self.tasks) if older is None else older
        for kind, number, length, choice, blocks in steps:
            self.note((kind, number))
            step = SimpleNamespace(length=length, choice=choice, older=older)
            step.number, step.blocks = number, blocks
            step.task = self.tasks[choice % older] if older else None
            await getattr(self, f"do_{kind}")(step)
        return steps[0][1]

    async def do_log(self, step):
        pass

    async def do_sleep(self, step):
        self.note(await self.lib.sleep(step.length, step.number))

    async def do_yield(self, step):
        await self.lib.sleep(-(step.choice % 2))

    async def do_fail(self, step):
        raise ValueError(step.number)

    async def do_cancel(self, step):
        self.note(step.task and step.task.cancel())

    async def do_join(self, step):
        self.note(step.task and await step.task)

    async def do_look(self, step):
        self.note(step.task and (step.task.done(), step.task.cancelled()))

    async def do_task(self, step):
        self.tasks.append(self.lib.create_task(self.block(step.blocks[0], step.older)))

    async def do_gather(self, step):
        calls = [self.block(each, step.older) for each in step.blocks]
        gathering = self.lib.gather(*calls, return_exceptions=step.choice % 2 == 0)
        if step.choice > 3:  # the calls start before the await
            self.tasks.append(self.lib.create_task(self.record(gathering)))
            await self.lib.sleep(0)
        self.note(await gathering)

    async def do_wait_for(self, step):
        timeout = {0: None, 1: 0}.get(step.choice, step.length)
        if step.choice == 2 and step.task:
            call = step.task
        else:
            call = self.block(step.blocks[0], step.older)
        self.note(await self.lib.wait_for(call, timeout))

    async def do_try(self, step):
        caught = [(), (), Exception, Exception, TimeoutError, asyncio.CancelledError]
        try:
            await self.block(step.blocks[0], step.older)
        except caught[step.choice] as error:
            self.note(error)
        finally:
            if not isinstance(sys.exception(), GeneratorExit):
                await self.block(step.blocks[1], step.older)


class InstantLoop(asyncio.SelectorEventLoop):
    """asyncio's own loop, with a clock that skips to the next timer."""

    def __init__(self):
        super().__init__()
        self.seconds = 0
        self._selector.select = self.skip
        self.set_exception_handler(lambda loop, context: None)

    def time(self):
        return self.seconds

    def skip(self, timeout):
        self.seconds += timeout
        return []


def under_asyncio(steps):
    with asyncio.Runner(loop_factory=InstantLoop) as runner:
        lib = SimpleNamespace(**vars(asyncio), now=runner.get_loop().time)
        program = Program(lib)
        runner.run(program.main(steps))
        return list(program.log)


class Machine(net.Server):
    def __init__(self, call):
        self._calls = [call]

    async def main(self):
        await self._calls.pop()


def compare(seed):
    steps = generate(seed)
    expected = under_asyncio(steps)
    for host in (lambda call: call, Machine):
        program = Program(net)
        net.run({"Ann": host(program.main(steps))})

        assert program.log == expected, f"seed {seed}"


@pytest.mark.parametrize("seed", range(20))
def test_a_few_programs(seed):
    compare(seed)


@pytest.mark.weekly
def test_many_programs():
    # After a browser test, Playwright's event loop occupies the main thread.
    with ThreadPoolExecutor(1) as thread:
        list(thread.map(compare, range(20, 5_000)))
