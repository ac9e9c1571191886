"""A smoke test of the benchmarks: they run and give figures. Nothing here is timed."""

import json
import subprocess
import sys

import pytest
from building import NEEDS_RUNNER, ROOT

pytestmark = pytest.mark.weekly

# In a process of its own, because Playwright can't be started twice in one thread.
SHORT_RUN = """
import json, sys
from pathlib import Path
import benchmark, lighthouse, measure_running, measure_site
from locks_and_quorums.website.serving import serve

site, chapter = Path(sys.argv[1]), measure_site.CHAPTER
measure_running.VISITS = measure_running.RUNS = measure_running.STOPS = 1
measure_running.ROUNDS = 0
figures = [*benchmark.weight_figures(site, [chapter]), *benchmark.running_figures(site)]
figures.append(benchmark.reference_figure())
with serve(site) as address:
    simulation = lighthouse.simulation_times(f"{address}/{chapter}.html")
print(json.dumps({each.name: each.measured for each in figures} | simulation))
"""


@NEEDS_RUNNER
@pytest.mark.usefixtures("browser")
def test_the_site_benchmarks_run(site):
    command = [sys.executable, "-c", SHORT_RUN, site]
    figures = json.loads(subprocess.check_output(command, cwd=ROOT / "tools"))

    (weight,) = (value for name, value in figures.items() if name.startswith("book/"))
    assert 10 < float(weight) <= 150
    assert sum(name.startswith("Run, ") for name in figures) == 4
    (reference,) = (value for name, value in figures.items() if "reference" in name)
    assert float(reference) > 0
    assert figures["usable ms"] > 0
    assert figures["tap ms"] > 0
