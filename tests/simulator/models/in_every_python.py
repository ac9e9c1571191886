"""Run the simulator's doctests, and print what must be the same in every Python.

    PYTHONPATH=.:tests/support python tests/simulator/models/in_every_python.py

Nothing but the standard library, so Pyodide's core runs it too. It prints JSON:
`python` (the version), `modules` (how many examples each has), `failed` (what the
doctests that failed say), `traces` (a hash of the traces of a hundred storms),
`searches` (what was found in plain states and in a race), `rows` (a seeded sample) and
`merging` (how it compares with the full search).
"""

import contextlib
import doctest
import hashlib
import io
import json
import pkgutil
import platform
import sys
from importlib import import_module

import figure_8
from bounded_staleness import cluster, latency_of
from random_systems import compare
from storm import storm

from locks_and_quorums import network, simulator
from locks_and_quorums.simulator import explore, search


def modules():
    """Yield the package and every module and sub-package in it."""
    yield simulator
    for found in pkgutil.walk_packages(simulator.__path__, f"{simulator.__name__}."):
        yield import_module(found.name)


def run_doctests():
    """Return how many examples each module has, and what the failures say."""
    examples, said = {}, io.StringIO()
    for module in modules():
        with contextlib.redirect_stdout(said):
            examples[module.__name__] = doctest.testmod(module).attempted
    return examples, said.getvalue()


def hash_of_traces():
    """Return a hash of the traces of a hundred seeds."""
    traces = hashlib.sha256()
    for seed in range(100):
        traces.update(storm(seed).encode())
    return traces.hexdigest()


def buyer(shop):
    """Read the stock, and write one less."""
    yield "read"
    seen = shop["stock"]
    yield "write"
    shop["stock"] = seen - 1


def race():
    """Return a shop and four buyers."""
    shop = {"stock": 9}
    return shop, {f"b{number}": buyer(shop) for number in range(4)}


def searches():
    """Return what searches found, as text."""
    found = [
        search(figure_8.State(), figure_8.steps(False), figure_8.safe),
        explore(race, bad=lambda shop: shop["stock"] != 5, merge=True),
    ]
    return [repr(each) for each in found]


if __name__ == "__main__":
    examples, failed = run_doctests()
    report = {
        "python": platform.python_version(),
        "platform": sys.platform,
        "modules": examples,
        "failed": failed,
        "traces": hash_of_traces(),
        "searches": searches(),
        "rows": network.sample(
            cluster(),
            lambda world: {**world.results, "end": world.now},
            runs=500,
            latency=latency_of("disk"),
        ),
        "merging": list(map(compare, range(10, 13))),
    }
    print(json.dumps(report))
