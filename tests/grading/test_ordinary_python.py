"""Everyday Python habits change no verdict, in any exercise."""

import ast
import re
import textwrap

import pytest
from verdicts import judged

from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.grading.output import ALL_RUNS
from locks_and_quorums.grading.task import task_names

pytestmark = pytest.mark.weekly

PREAMBLE = """
from __future__ import annotations
import abc, enum, functools, logging, pickle, sys, threading
from dataclasses import dataclass, field
from datetime import datetime
from time import monotonic, sleep
from typing import Dict, Generic, NamedTuple, Optional, TypeVar

logging.basicConfig(level=logging.INFO)
_log = logging.getLogger(__name__)
_handler = logging.StreamHandler(sys.stdout)
_log.addHandler(_handler)
_log.info("loaded at %s", datetime.now().year)
_guard = threading.Lock()
_T = TypeVar("_T")
_Table = Dict[str, Optional[int]]

class _Mode(enum.Enum):
    DEBUG = enum.auto()

class _Pair(NamedTuple):
    left: int = 0

class _Base(abc.ABC, Generic[_T]):
    pass

@dataclass
class _Settings:
    mode: _Mode = _Mode.DEBUG
    table: _Table = field(default_factory=dict)

@functools.cache
def _delay():
    return 60

_settings = pickle.loads(pickle.dumps(_Settings()))
"""
IN_EVERY_FUNCTION = """
print("called with", {arguments})
_log.debug("called")
_log.info("running")
with _guard:
    sleep(_delay())
_started: float = monotonic()
_locals = _Settings(), _Pair(), _log
"""
LOCAL_CLASSES = """
@dataclass
class _Local:
    value: int = 0

class _Phase(enum.Enum):
    READ = 1

_instances = _Local(), _Phase.READ
"""


def with_habits(source):
    tree = ast.parse(source)
    for node in list(ast.walk(tree)):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
            arguments = ", ".join(a.arg for a in node.args.args if a.arg != "self")
            added = IN_EVERY_FUNCTION.format(arguments=arguments)
            if node in tree.body:
                added += LOCAL_CLASSES
            node.body[:0] = ast.parse(added).body
    return PREAMBLE + ast.unparse(tree)


def wording(result):
    """Leave out line numbers, which the added lines change."""
    return [re.sub(r"(?i)line \d+", "line", s) for s in (result.text, *result.steps)]


@pytest.mark.parametrize("which", ["solution", "starter"])
@pytest.mark.parametrize("name", task_names())
def test_the_verdict_is_unchanged(name, which, capsys):
    source = getattr(open_task(name), which)
    pasted = textwrap.indent(with_habits(source), "\xa0\xa0")

    plain, result = judged(name, source), judge(name, pasted)

    assert result.ok == (which == "solution"), result.text
    assert wording(result) == wording(plain)
    # Loading the code is no part of a failing run, whose output is shown alone.
    assert ("INFO:answer:loaded" in result.output) == (result.output_label == ALL_RUNS)
    assert "INFO:answer:running" in result.output
    assert "called with" in result.output
    assert capsys.readouterr() == ("", "")
