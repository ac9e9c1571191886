"""A released module keeps its exercise or simulation, even after that is retired."""

from importlib import import_module
from pathlib import Path

import pytest

from locks_and_quorums.compat import moved
from locks_and_quorums.discovery import files_by_name, import_file

RECORDS = Path(__file__).parent / "releases"


def lines(name):
    return (RECORDS / name).read_text("utf-8").splitlines()


# Each line has a module, and the NAME that it declared in some release.
NAMES = [line.split() for line in lines("names.txt")]
TASKS = [each for each in lines("modules.txt") if each.startswith("exercises.tasks.")]


@pytest.mark.parametrize(("module", "name"), NAMES)
def test_a_released_module_keeps_its_name(module, name):
    imported = import_module(module)

    assert name == imported.NAME
    if ".exercise" in module:
        assert imported.TASK.name == name
        assert imported is import_file(files_by_name("exercise")[name])


@pytest.mark.parametrize("module", TASKS)
def test_a_task_from_before_the_topic_folders_keeps_its_name(module):
    task = import_module(moved.current_name(module)).TASK

    assert task.name == module.rpartition(".")[2].replace("_", "-")


@pytest.mark.parametrize("kind", ["exercise", "simulation"])
def test_no_file_is_hidden_by_the_stub_of_a_retired_one(kind):
    files = files_by_name(kind).values()

    hidden = [path for path in files if (path.with_suffix("") / "__init__.py").exists()]

    assert hidden == [], "give the new file a suffix"
