"""A reader can repeat, reorder, interrupt and change each lab's experiments.

The tests of a lab share one kernel of the Jupyter edition, which has done Run All.
"""

import re
import subprocess
import sys
from typing import NamedTuple

import nbformat
import pytest
from building import ROOT
from lab_kernel import comparable, kernel_in
from suggestions import CHANGE, EDIT

from locks_and_quorums.edition import write_edition
from locks_and_quorums.publishing.listing import course_notebooks

pytestmark = pytest.mark.weekly

READERS_OWN_WORK = {"lab-diagnose-an-incident", "lab-find-the-race-in-your-app"}
NAMES = sorted(path.stem for path in course_notebooks() if path.match("lab-*"))
CLUSTER = re.compile(r"lab\.enter_context\(\s*(PostgresCluster|RedisNodes|EtcdCluster)")
# What to add to a line from "Connect from a terminal", and the server's response.
PROBES = {
    r"^PGPASSWORD=\w+ \S*psql'? -h .*": (" -XAtc 'SELECT 6 * 7'", "42"),
    r"^REDISCLI_AUTH=\w+ \S*-cli'? -p .*": (" PING", "PONG"),
    r"^alias \w+1=.*": ("\n{alias} put probe 1", "OK"),
}


class Change(NamedTuple):
    cell: str
    edits: list
    shows: str


def cells_of(name, folder=ROOT / "book"):
    return nbformat.read(folder / f"{name}.ipynb", 4).cells


def tags(cell):
    return cell.metadata.get("tags", [])


def changes_in(cells):
    """Each suggestion belongs to the nearest experiment above it."""
    found = []
    for cell in cells:
        if "experiment" in tags(cell):
            experiment = cell.id
        for text, shows in CHANGE.findall(cell.source):
            found.append(Change(experiment, EDIT.findall(text), shows))
    return found


def edited(source, edits):
    assert edits, "write: Change `this` to `that`."
    for old, new in edits:
        assert source.count(old) == 1, f"`{old}` must occur once in the experiment"
        source = source.replace(old, new)
    return source


def one_line(text):
    return " ".join(text.split())


class Lab:
    def __init__(self, name, folder, kernel):
        self.kernel, self.cells = kernel, cells_of(name)
        self.experiments = [c.id for c in self.cells if "experiment" in tags(c)]
        code = [c for c in cells_of(name, folder) if c.cell_type == "code"]
        self.sources = {cell.id: cell.source for cell in code}
        self.first = {}
        for cell in code:
            self.first[cell.id] = run = kernel.run(cell.source)
            assert not run.error, run.error
        self.by_time = sorted(self.experiments, key=lambda c: self.first[c].seconds)

    def assert_repeats(self, cell):
        again = self.kernel.run(self.sources[cell])
        assert again.output == self.first[cell].output != "", cell
        return again


@pytest.fixture(scope="module")
def folder(tmp_path_factory, postgres_18, redis_program, etcd_program):
    return write_edition(ROOT, tmp_path_factory.mktemp("edition")).start.parent


@pytest.fixture(scope="module", params=NAMES)
def lab(request, folder):
    with kernel_in(folder) as kernel:
        yield Lab(request.param, folder, kernel)


@pytest.mark.parametrize("name", NAMES)
def test_experiments_are_visible_and_two_changes_are_suggested(name):
    cells = cells_of(name)
    experiments = {c.id: c for c in cells if "experiment" in tags(c)}
    changes = changes_in(cells)

    assert experiments
    assert all(tags(cell) == ["experiment"] for cell in experiments.values())
    assert len(changes) == (0 if name in READERS_OWN_WORK else 2)
    for change in changes:
        compile(edited(experiments[change.cell].source, change.edits), name, "exec")


def test_run_all_prints_what_the_book_does(lab):
    for cell in lab.cells:
        if cell.id in lab.experiments:
            stored = "".join(output.get("text", "") for output in cell.outputs)
            assert comparable(lab.first[cell.id].printed) == comparable(stored)


def test_the_exercise_and_the_experiments_repeat_in_reverse_order(lab):
    for cell in ["your-code", *reversed(lab.experiments)]:
        lab.assert_repeats(cell)


def test_an_interrupted_experiment_repeats(lab):
    cell = lab.by_time[-1]
    # A second run can be quicker than the first, and end before the interrupt.
    delays = (lab.first[cell].seconds / n for n in (2, 4, 8, 16))
    runs = (lab.kernel.run(lab.sources[cell], delay) for delay in delays)

    error = next((run.error for run in runs if run.error), "")

    assert re.search("KeyboardInterrupt|CancelledError", error)
    lab.assert_repeats(cell)


def test_each_change_does_what_the_page_says(lab):
    changes, results = changes_in(lab.cells), set()
    for cell, edits, shows in changes:
        result = one_line(lab.kernel.run(edited(lab.sources[cell], edits)).output)
        results.add(result)

        assert shows in result
        assert shows not in one_line(lab.first[cell].output)
    assert len(results) == len(changes)
    for cell in {change.cell for change in changes}:
        lab.assert_repeats(cell)


def test_the_setup_repeats_and_says_how_to_connect(lab):
    setup = lab.kernel.run(lab.sources["setup"])
    assert setup.printed == lab.first["setup"].printed, setup.error
    terminal = setup.terminal
    kinds = len(set(CLUSTER.findall(lab.sources["setup"])))
    if "start" in lab.experiments:  # each incident has servers of its own
        terminal, kinds = lab.assert_repeats("start").terminal, len(PROBES)
    connected = set()
    for pattern, (probe, response) in PROBES.items():
        for line in re.findall(pattern, terminal, re.MULTILINE):
            if " redis-cli " in line:
                assert "isn't installed" in terminal
            else:
                alias = line.removeprefix("alias ").partition("=")[0]
                command = line + probe.format(alias=alias)
                said = subprocess.check_output(command, shell=True, text=True)
                assert said.strip() == response
            connected.add(pattern)

    assert len(connected) >= kinds
    lab.assert_repeats(lab.by_time[0])


def test_servers_use_the_disk_and_subprocesses_find_the_packages(folder):
    (setup,) = (c for c in cells_of("progress", folder) if c.id == "edition-setup")
    script = (
        "import locks_and_quorums.servers.processes as p; print(p.place_for_files(1))"
    )
    with kernel_in(folder) as kernel:
        kernel.run(setup.source)
        # -S ignores whatever path the development environment has installed.
        probe = kernel.run(f'!"{sys.executable}" -S -c "{script}"')

    assert probe.output.strip() == "None"
