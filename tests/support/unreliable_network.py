"""Run a model on a network that delays, loses and duplicates messages at random."""

from random import Random
from unittest.mock import patch

from locks_and_quorums import network
from locks_and_quorums.network.cluster.actions import Request
from locks_and_quorums.network.world import ModelWorld


def run_unreliably(system, *, seed, latency, loss=0, duplication=0, **options):
    """Like `network.run`, with a `latency(rng, source, destination)` per message."""
    rng, real_plan = Random(seed), ModelWorld.plan

    def plan(world, delay, request):
        if not isinstance(request, Request):
            return real_plan(world, delay, request)
        if rng.random() < loss:
            world.lose(request)
            return None
        for _ in range(1 + (rng.random() < duplication)):
            real_plan(world, latency(rng, request.source, request.destination), request)

    with patch.object(ModelWorld, "plan", plan):
        return network.run(system, **options)


async def within(timeout, request):
    """Return a request's response, or None after a timeout."""
    try:
        return await network.wait_for(request, timeout=timeout)
    except TimeoutError:
        return None
