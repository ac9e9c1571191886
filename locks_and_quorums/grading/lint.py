"""Check the exercises, reporting each problem with its file and line."""

import ast
import traceback
from functools import lru_cache

from locks_and_quorums.discovery import files_by_name, shown_path
from locks_and_quorums.figures.live import Replay
from locks_and_quorums.figures.seconds import Seconds
from locks_and_quorums.layout import PACKAGE

from .case_files import Case, CaseFileError, case_file, read_cases
from .task import judge, open_task, task_names

HINTS = 2
FEWEST = 3  # right solutions, and wrong ones
SIMULATOR = "locks_and_quorums.simulator"
SEARCHES = {"search", "explore"}


def problems_of(name):
    """Return an exercise's problems, one per line, after grading all of its cases.

    >>> problems_of("plan-a-write")
    []
    """
    if name not in task_names():
        return [f"unknown exercise {name!r}; choose from {', '.join(task_names())}"]
    try:
        task, cases = open_task(name), cases_of(name)
    except CaseFileError as error:
        return [f"{shown_path(case_file(name))}:{error.line}: {name}: {error}"]
    except Exception as error:
        return [_not_opened(name, error)]
    problems = *_missing(task, cases), *_raw_searches(name), *_misjudged(name, cases)
    return [f"{location}: {name}: {problem}" for location, problem in problems]


def cases_of(name):
    """Return every known solution: the starter, inline ones and the case file's."""
    task = open_task(name)
    cases = [
        Case(title, code, passes, _location(name, title))
        for passes, solutions in ((True, task.repairs), (False, task.tricks))
        for title, code in solutions.items()
    ]
    if task.starter not in task.tricks.values():
        cases.append(
            Case("the starter", task.starter, False, _location(name, "starter"))
        )
    return cases + read_cases(name)


def _file(name):
    return shown_path(files_by_name("exercise")[name])


def _not_opened(name, error):
    """Say on which line of the task's file an error comes up, 1 if on none."""
    file = _file(name)
    frames = traceback.extract_tb(error.__traceback__)
    own = [frame.lineno for frame in frames if frame.filename.endswith(file)]
    line = own[-1] if own else getattr(error, "lineno", None) or 1
    told = f"{type(error).__name__}: {error}"
    return f"{file}:{line}: {name}: failed to import: {told}"


def _line_of(name, words):
    """Return the line on which a text stands in the task's file, 1 if on none."""
    for node in _nodes(name):
        if isinstance(node, ast.Constant) and node.value == words:
            return node.lineno
        if isinstance(node, ast.keyword) and node.arg == words:
            return node.value.lineno
    return 1


@lru_cache(maxsize=1)
def _nodes(name):
    return list(ast.walk(ast.parse(files_by_name("exercise")[name].read_text("utf-8"))))


def _location(name, words):
    return f"{_file(name)}:{_line_of(name, words)}"


def _missing(task, cases):
    """Yield (location, problem) for each required part that is missing."""
    if len(task.hints) != HINTS:
        problem = f"has {len(task.hints)} hints; give {HINTS}, the gentler one first"
        yield _location(task.name, "hints"), problem
    location = _location(task.name, "repairs")
    if not task.repairs:
        yield location, "has no solution to show; put one in `repairs`"
    for kind, passes in (("right", True), ("wrong", False)):
        count = len({case.code for case in cases if case.passes == passes})
        if count < FEWEST:
            yield location, f"has {count} distinct {kind} solutions; it needs {FEWEST}"


def _raw_searches(name):
    """Yield (location, problem) for searches that could stop at a limit unnoticed."""
    for node in _nodes(name):
        if isinstance(node, ast.ImportFrom) and node.module == SIMULATOR:
            for search in sorted(SEARCHES & {alias.name for alias in node.names}):
                yield (
                    f"{_file(name)}:{node.lineno}",
                    f"import {search} from grading.searches, so a limit can't pass",
                )


def _misjudged(name, cases):
    """Yield (location, problem) for each case that gets an unexpected result."""
    for case in cases:
        judged = judge(name, case.code)
        if judged.ok != case.passes:
            problem = (
                "should pass but fails" if case.passes else "should fail but passes"
            )
        elif judged.ok and not isinstance(judged.figure, Seconds | Replay | None):
            problem = "passes but gets a counterexample"
        elif case.feedback not in judged.text:
            problem = f"should get feedback containing {case.feedback!r}"
        elif not (judged.ok or case.feedback or judged.text.endswith(".")):
            problem = "should get a full sentence as feedback"
        else:
            continue
        yield case.location, f"{case.title!r} {problem}: {judged.text}"


def lint(names=()):
    """Print the problems of the named exercises, or of all; return 1 if any."""
    names = names or task_names()
    found = [problem for name in names for problem in problems_of(name)]
    expected = set(map(case_file, task_names()))
    found += [
        f"{shown_path(path)}:1: no exercise's file has the matching name"
        for path in sorted(PACKAGE.glob("*/*/*.toml"))
        if path not in expected
    ]
    for problem in found:
        print(problem)
    if not found:
        print(f"Exercises checked: {len(names)}. Every case gets its expected verdict.")
    return 1 if found else 0
