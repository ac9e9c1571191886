"""Each starter fails on Redis and PostgreSQL as the grader says, and its fix holds."""

import asyncio
from contextlib import AsyncExitStack

import asyncpg
import pytest
from redis.asyncio import Redis

from locks_and_quorums.grading.lint import cases_of
from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.servers.postgres import PostgresCluster
from locks_and_quorums.topics.atomic_updates import exercise_buy_with_credit as buy
from locks_and_quorums.topics.distributed_locks import exercise as lock
from locks_and_quorums.topics.optimistic_locking import exercise as save
from locks_and_quorums.topics.pessimistic_locking import exercise as pay
from locks_and_quorums.topics.read_your_writes import exercise as cart

pytestmark = pytest.mark.slow

HANDLERS = {lock: ["acquire", "release"], buy: ["buy"], save: ["save"], pay: ["pay"]}
HANDLERS |= {cart: ["add", "view"]}


def handlers(exercise, source):
    names = {"__name__": "reader", **exercise.TASK.gives}
    exec(source, names)
    return [names[name] for name in HANDLERS[exercise]]


def scenarios(exercise, source):
    return exercise.scenarios(*handlers(exercise, source))


def code(exercise, title):
    return {case.title: case.code for case in cases_of(exercise.NAME)}[title]


@pytest.mark.parametrize(
    ("exercise", "title"),
    [
        *((exercise, "the starter") for exercise in (lock, buy, save, pay)),
        (lock, "GET, compare and DEL"),
        (lock, "look for an earlier attempt only before the SET"),
        (buy, "SELECT, check in the application, then UPDATE and INSERT"),
        (buy, "record the order last"),
        (save, "compare the version in the application"),
        (pay, "no locks: read the balances, then write them"),
    ],
    ids=lambda each: getattr(each, "NAME", each),
)
def test_a_counterexample_and_its_fix(real, exercise, title):
    broken = scenarios(exercise, code(exercise, title))
    pairs = zip(broken, scenarios(exercise, exercise.SOLUTION), strict=True)
    results = ((design.check(), fixed) for design, fixed in pairs)
    failure, fixed = next(pair for pair in results if not pair[0])

    real.replay(failure)
    world = real.replay(failure, on=fixed)

    assert world.done == set(fixed.clients)
    assert all(holds(world) for holds in {**fixed.always, **fixed.eventually}.values())


def test_a_transaction_that_the_handler_ends_itself(real):
    design = scenarios(buy, code(buy, "start, commit and rollback"))[0]
    assert len(real.sample(design, runs=2)) == 2


@pytest.fixture(scope="module")
def cluster(postgres_program):
    with PostgresCluster(replicas=1) as cluster:
        yield cluster


class Delayed:
    """A Redis client whose commands wait until `proceed` is set."""

    def __init__(self, redis):
        self.redis = redis
        self.arrived, self.proceed = asyncio.Event(), asyncio.Event()

    def __getattr__(self, name):
        async def command(*args, **options):
            self.arrived.set()
            await self.proceed.wait()
            return await getattr(self.redis, name)(*args, **options)

        return command


async def overtake(cluster, redis_port, add, view):
    """Let the laptop commit first and store its position last, then read twice."""
    (standby,) = cluster.replicas
    async with AsyncExitStack() as stack:

        async def connect(server):
            address = f"postgres://postgres:{PASSWORD}@127.0.0.1:{server.port}/postgres"
            connection = await asyncpg.connect(address, ssl=False)
            stack.push_async_callback(connection.close)
            return connection

        laptop, phone, replica = [
            await connect(server) for server in (*[cluster.leader] * 2, standby)
        ]
        redis = Redis(
            host="127.0.0.1", port=redis_port, password=PASSWORD, decode_responses=True
        )
        stack.push_async_callback(redis.aclose)
        await redis.flushdb()
        await phone.execute(f"DROP TABLE IF EXISTS cart; {cart.SCHEMA}")

        slow = Delayed(redis)
        overtaken = asyncio.create_task(add(laptop, slow, "ann", "pen"))
        await slow.arrived.wait()
        standby.wait_for_replay()
        standby.pause_replay()
        await add(phone, redis, "ann", "tea")
        slow.proceed.set()
        await overtaken
        lagging = await view(phone, replica, redis, "ann")
        standby.resume_replay()
        standby.wait_for_replay()
        return lagging, await view(None, replica, redis, "ann")  # without the leader


# `real` can't replay log positions, so this is the counterexample on a real standby.
@pytest.mark.parametrize(
    ("source", "lagging"),
    [
        (cart.STARTER, ["jam", "pen"]),
        (cart.SOLUTION, ["jam", "pen", "tea"]),
        (code(cart, "keep every position"), ["jam", "pen", "tea"]),
        (code(cart, "compares the positions in SQL"), ["jam", "pen", "tea"]),
    ],
    ids=["starter", "solution", "set", "pg_lsn"],
)
def test_positions_that_arrive_out_of_order(real, cluster, source, lagging):
    run = overtake(cluster, real.ports[1], *handlers(cart, source))

    assert asyncio.run(asyncio.wait_for(run, 120)) == (lagging, ["jam", "pen", "tea"])
