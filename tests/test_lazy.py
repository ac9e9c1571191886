"""Importing one part of the course doesn't import the rest."""

import ast
import json
import subprocess
import sys
from importlib import import_module
from pathlib import Path
from types import ModuleType

import pytest
from building import ROOT

NAME = "locks_and_quorums"
LAZY = ["figures", "grading", "simulator"]
REPORT = "import json, sys; print(json.dumps(list(sys.modules)))"


def loaded_by(code):
    """Run code in a new interpreter, and return the course's modules that it loaded."""
    done = subprocess.run(
        [sys.executable, "-c", f"{code}\n{REPORT}"],
        cwd=ROOT,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr
    names = [name.partition(".") for name in json.loads(done.stdout)]
    return {module for top, _, module in names if top == NAME and module}


def within(modules, *parts):
    prefixes = tuple(f"{part}." for part in parts)
    return {name for name in modules if name.startswith(prefixes)}


def test_a_protocol_loads_no_other_code():
    modules = loaded_by(f"import {NAME}.topics.fencing_tokens.protocol")

    assert modules == {
        "topics",
        "topics.fencing_tokens",
        "topics.fencing_tokens.protocol",
    }


@pytest.mark.slow
def test_grading_an_exercise_loads_no_unrelated_part():
    modules = loaded_by(
        f"from {NAME}.grading import judge, open_task\n"
        "assert judge('grant-a-vote', open_task('grant-a-vote').solution).ok"
    )

    assert {name.split(".")[1] for name in within(modules, "topics")} == {"raft"}
    assert not within(modules, "quiz", "recordings", "servers", "workbench")
    assert not within(modules, "simulator.judging")


@pytest.mark.parametrize(
    ("package", "module", "name"),
    [
        ("simulator", "search.state", "search"),
        ("simulator", "replay", "replay"),
        ("figures", "knobs", "knobs"),
    ],
)
def test_a_submodule_does_not_hide_the_function_with_its_name(package, module, name):
    assert f"{package}.{module}" in loaded_by(
        f"import {NAME}.{package}.{module}\n"
        f"from {NAME}.{package} import {name}\n"
        f"assert callable({name})"
    )


@pytest.mark.parametrize("part", LAZY)
def test_type_checkers_see_the_names_that_a_package_exports(part):
    package = import_module(f"{NAME}.{part}")
    tree = ast.parse(Path(package.__file__).read_text("utf-8"))
    (block,) = (node for node in tree.body if isinstance(node, ast.If))
    declared = {
        a.name: "." * node.level + node.module
        for node in block.body
        for a in node.names
    }

    assert declared == package._modules
    assert set(declared) <= set(package.__all__) <= set(dir(package))
    assert not any(isinstance(getattr(package, name), ModuleType) for name in declared)
    assert not hasattr(package, "no_such_name")
