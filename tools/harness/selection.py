"""Define the quick tests, and run them when a command asks for the whole suite.

pyproject.toml loads this plugin, so it runs before `tests/conftest.py` is imported.
"""

import os
import re
from collections.abc import Generator
from fnmatch import fnmatch
from importlib.util import find_spec
from pathlib import Path

import pytest

# Patterns start at the root, whereas --ignore-glob's would start at the current folder.
LABS = "book/lab-*"
# The quick tests don't import these, or a file that marks all its tests as slow.
NOT_QUICK = ("tests/e2e", "tests/servers", LABS)
MARKED_SLOW = re.compile(rb"(?m)^pytestmark = \[?\s*pytest\.mark\.(slow|weekly)\b")
# Import stubs, and drafts, which aren't finished and are in no table of contents.
NOT_TESTS = ("book/*.py", "book/draft-*")
# Several, because an environment may have one of them for another project.
DEV_PACKAGES = ("hypothesis", "playwright", "selenium", "simpy")
NEEDS = "needs requirements/dev.txt, which `make test` installs"
ONLY_QUICK = "Selected only the quick tests. `make test-slow` runs the rest."
ONLY_BOOK = f"Left out tests/, because it {NEEDS}."
ONLY_CHAPTERS = f"{ONLY_BOOK} Left out the labs too, which `pytest book` includes."
NOTE = pytest.StashKey[str]()
LEFT_OUT = pytest.StashKey[tuple[str, ...]]()


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the option that `make test` passes."""
    parser.addoption(
        "--quick",
        action="store_true",
        help="run only the quick tests (the default for the root and tests/)",
    )


@pytest.hookimpl(wrapper=True)
def pytest_load_initial_conftests(
    early_config: pytest.Config, args: list[str]
) -> Generator[None]:
    """Select tests if the command doesn't, and say what the selected ones lack."""
    _select(early_config, args)
    try:
        return (yield)
    except Exception as error:  # pytest wraps a conftest's error in a private class
        if isinstance(error.__cause__, ModuleNotFoundError) and not _has_dev_packages():
            raise pytest.UsageError(f"tests/ {NEEDS}.") from error
        raise


def _select(config: pytest.Config, args: list[str]) -> None:
    options, root = config.known_args_namespace, config.rootpath.resolve()
    here = config.invocation_params.dir
    paths = {(here / each).resolve() for each in options.file_or_dir or ["."]}
    has_filter = options.markexpr or options.keyword or getattr(options, "lf", False)
    has_filter = has_filter or "-m" in args or "-k" in args  # -m "" selects everything
    may_skip = os.environ.get("LOCKS_NO_SKIP") != "1" and not options.quick
    if paths == {root} and may_skip and not _has_dev_packages():
        options.file_or_dir = [str(root / "book")]  # where pytest looks for conftests
        config.stash[LEFT_OUT] = () if has_filter else (LABS,)
        config.stash[NOTE] = ONLY_BOOK if has_filter else ONLY_CHAPTERS
    elif options.quick or (paths <= {root, root / "tests"} and not has_filter):
        args[:0] = ["-m", "not slow"]
        config.stash[LEFT_OUT] = NOT_QUICK
        if not options.markexpr:  # which replaces ours
            config.stash[NOTE] = ONLY_QUICK


def _has_dev_packages() -> bool:
    return all(map(find_spec, DEV_PACKAGES))


def pytest_configure(config: pytest.Config) -> None:
    """Put the book in place of the root, if only the book can be tested."""
    if config.stash.get(NOTE, "") in (ONLY_BOOK, ONLY_CHAPTERS):
        config.args = [str(config.rootpath / "book")]


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Keep to `testpaths`, because a reader's notebook folder can have any name.

    pytest doesn't ask about a path that the command names.
    """
    is_top = collection_path.parent == config.rootpath
    if is_top and collection_path.name not in config.getini("testpaths"):
        return True
    patterns = NOT_TESTS + config.stash.get(LEFT_OUT, ())
    if collection_path.suffix == ".py" and not _may_have_tests(collection_path, config):
        return True
    return _matches(collection_path, config, *patterns) or None  # False would overrule


def _may_have_tests(path: Path, config: pytest.Config) -> bool:
    """Tell from a module's text, because importing it is most of collecting."""
    text = path.read_bytes()
    if not path.match("test_*.py"):
        return b">>>" in text
    return config.option.markexpr != "not slow" or not MARKED_SLOW.search(text)


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark as slow what is weekly, and the labs, whose notebooks have no markers."""
    if item.get_closest_marker("weekly") or _matches(item.path, item.config, LABS):
        item.add_marker("slow")


def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> None:
    """Leave the labs out of the quick tests even if the command names them."""
    if config.option.quick:
        labs = {item for item in items if _matches(item.path, config, LABS)}
        config.hook.pytest_deselected(items=list(labs))
        items[:] = [item for item in items if item not in labs]


def _matches(path: Path, config: pytest.Config, *patterns: str) -> bool:
    name = path.as_posix().removeprefix(f"{config.rootpath.as_posix()}/")
    return any(fnmatch(name, pattern) for pattern in patterns)


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Say what was left out."""
    if note := terminalreporter.config.stash.get(NOTE, ""):
        terminalreporter.write_line(note)
