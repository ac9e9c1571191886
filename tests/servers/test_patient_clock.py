"""A busy machine does not make a client lose patience."""

import asyncio
import gc
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from locks_and_quorums.servers import run_patiently

pytestmark = pytest.mark.slow


async def rest_beside_a_busy_machine(seconds):
    """Rest, while nothing of this thread can run for half a second."""
    asyncio.get_running_loop().call_soon(time.sleep, 0.5)
    async with asyncio.timeout(0.2):
        await asyncio.sleep(seconds)
    return "rested"


def test_a_busy_moment_is_no_timeout():
    assert run_patiently(rest_beside_a_busy_machine(0.1)) == "rested"


def test_a_rest_that_is_too_long_is_one():
    with pytest.raises(TimeoutError):
        run_patiently(rest_beside_a_busy_machine(0.3))


def test_by_the_usual_clock_the_busy_moment_counts():
    # Playwright, used by other tests, keeps an event loop running in this thread.
    with ThreadPoolExecutor() as thread, pytest.raises(TimeoutError):
        thread.submit(asyncio.run, rest_beside_a_busy_machine(0.1)).result()


def test_what_was_begun_ends_too():
    ended = []

    async def go_on():
        try:
            await asyncio.sleep(1_000)
        finally:
            ended.append(True)

    async def begin():
        task = asyncio.create_task(go_on())
        await asyncio.sleep(0.01)
        return task.done()

    assert run_patiently(begin()) is False
    assert ended == [True]


@pytest.mark.parametrize("rest", [0, 5], ids=["as it ends", "while it waits"])
def test_an_error_that_asyncio_would_log_is_raised(rest, capsys):
    async def work():
        asyncio.get_running_loop().call_soon(lambda: 1 / 0)
        if rest:
            await asyncio.sleep(rest)
            print("went on")

    with pytest.raises(ZeroDivisionError):
        run_patiently(work())

    assert not capsys.readouterr().out


@pytest.mark.filterwarnings("ignore")
@pytest.mark.parametrize("rest", [0, 5], ids=["as it ends", "while it waits"])
def test_a_missing_await_is_raised_with_its_line(rest, capsys):
    async def work():
        asyncio.sleep(42)
        if rest:
            await asyncio.sleep(rest)
            print("went on")

    with pytest.raises(RuntimeError, match=r"(?s)`await`.*asyncio.sleep\(42\)"):
        run_patiently(work())

    assert not capsys.readouterr().out


@pytest.mark.weekly
def test_a_missing_await_in_a_reference_cycle_is_raised():
    async def work():
        cycle = [asyncio.sleep(0)]
        cycle.append(cycle)

    with pytest.raises(RuntimeError, match="`await`"):
        run_patiently(work())


@pytest.mark.weekly
def test_an_error_that_prevents_an_await_is_raised_itself():
    async def work():
        await asyncio.gather(asyncio.sleep(0), asyncio.sleep(1 / 0))

    with pytest.raises(ZeroDivisionError):
        run_patiently(work())


@pytest.mark.weekly
def test_a_coroutine_that_was_forgotten_earlier_only_warns(recwarn):
    from_a_cell = [asyncio.sleep(0)]

    async def forget():
        cycle = [asyncio.sleep(0)]
        cycle.append(cycle)
        return cycle

    async def work():
        from_a_cell.clear()
        gc.collect()
        return await asyncio.sleep(0.01, "rested")

    run_patiently(forget())

    assert run_patiently(work()) == "rested"
    assert sum("'sleep'" in str(each.message) for each in recwarn) == 2


INTERRUPTED = """
import asyncio, threading
from locks_and_quorums.servers import run_patiently

async def work():
    try:
        await asyncio.sleep(0.5)
        signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)
        await asyncio.sleep(10)
        print("finished")
    finally:
        print("ended")

try:
    run_patiently(work())
except KeyboardInterrupt:
    print("interrupted")
"""


def test_an_interrupt_ends_the_work(python):
    assert python(INTERRUPTED).communicate()[0].split() == ["ended", "interrupted"]


@pytest.mark.weekly
def test_a_coroutine_that_an_interrupt_left_does_not_fail_the_next_run(python):
    leaving = "async def work():\n    left = [asyncio.sleep(0)]; left.append(left)"
    script = INTERRUPTED.replace("async def work():", leaving)
    script += "print(run_patiently(asyncio.sleep(0.01, 'rested')))"

    assert python(script).communicate()[0].split()[-1] == "rested"
