"""Run a model on a network that delays, loses and duplicates messages at random."""

from random import Random
from unittest.mock import patch

from locks_and_quorums import network
from locks_and_quorums.network.world import ModelWorld


def run_unreliably(system, *, seed, latency, loss=0, duplication=0, **options):
    """Like `network.run`, with a `latency(rng, source, destination)` per message."""
    rng = Random(seed)

    def carry(world, request):
        if rng.random() < loss:
            world.lose(request)
            return
        for _ in range(1 + (rng.random() < duplication)):
            world.plan(latency(rng, request.source, request.destination), request)

    with patch.object(ModelWorld, "carry", carry):
        return network.run(system, **options)


async def within(timeout, request):
    """Return a request's response, or None after a timeout."""
    try:
        return await network.wait_for(request, timeout=timeout)
    except TimeoutError:
        return None
