"""A run with slow links and faults at random, whose trace tells Pythons apart."""

from contextlib import suppress
from itertools import permutations
from random import Random

from locks_and_quorums import network as net


class Counter(net.Server):
    def __init__(self):
        self.total = 0

    async def add(self):
        self.total += 1
        return self.total


async def adder(counters):
    for counter in counters * 5:
        with suppress(TimeoutError):
            await net.wait_for(counter.add(), timeout=20)


def storm(seed):
    """Return the run's trace as text."""
    rng, n1, n2 = Random(seed), Counter(), Counter()
    system = {"ann": adder([n1, n2]), "bob": adder([n2, n1]), "n1": n1, "n2": n2}
    world = net.run(
        system,
        slow={link: rng.randint(1, 15) for link in permutations(system, 2)},
        faults=[net.Crash("n1", at=30, restart=50), net.Pause("ann", 20, 9)],
    )
    return "\n".join(f"{event.time} {event}" for event in world.trace)
