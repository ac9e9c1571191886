"""Define the quick tests, and make a bare `pytest` run as many of them as it can.

pyproject.toml loads this plugin, so it runs before `tests/conftest.py` is imported.
"""

import os
from collections.abc import Generator
from importlib.util import find_spec

import pytest

NO_LABS = "--ignore-glob=book/lab-*"
QUICK = ["-m", "not slow", "--ignore=tests/e2e", "--ignore=tests/servers", NO_LABS]
# Several, because an environment may have one of them for another project.
DEV_PACKAGES = ("hypothesis", "playwright", "selenium", "simpy")
NEEDS = "needs requirements/dev.txt, which `make test` installs"
ONLY_QUICK = "Selected only the quick tests. `make test-slow` runs the rest."
ONLY_BOOK = f"Left out tests/, because it {NEEDS}."
NOTE = pytest.StashKey[str]()


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the option that `make test` passes."""
    parser.addoption(
        "--quick",
        action="store_true",
        help="run only the quick tests (the default without a path, -m, -k or --lf)",
    )


@pytest.hookimpl(wrapper=True)
def pytest_load_initial_conftests(
    early_config: pytest.Config, args: list[str]
) -> Generator[None, None, None]:
    """Select tests if the command doesn't, and say what the selected ones lack."""
    _select(early_config, args)
    try:
        return (yield)
    except Exception as error:  # pytest wraps a conftest's error in a private class
        if isinstance(error.__cause__, ModuleNotFoundError) and not _has_dev_packages():
            raise pytest.UsageError(f"tests/ {NEEDS}.") from error
        raise


def _select(config: pytest.Config, args: list[str]) -> None:
    options = config.known_args_namespace
    has_path = options.file_or_dir or config.invocation_params.dir != config.rootpath
    has_filter = options.markexpr or options.keyword or getattr(options, "lf", False)
    has_filter = has_filter or "-m" in args or "-k" in args  # -m "" selects everything
    may_skip = os.environ.get("LOCKS_NO_SKIP") != "1"
    if not (options.quick or has_path) and may_skip and not _has_dev_packages():
        args[:0] = ["book"] if has_filter else ["book", NO_LABS]
        options.file_or_dir = ["book"]  # where pytest looks for conftest files
        config.stash[NOTE] = ONLY_BOOK
    elif options.quick or not (has_path or has_filter):
        args[:0] = QUICK
        if not options.markexpr:  # which replaces ours
            config.stash[NOTE] = ONLY_QUICK


def _has_dev_packages() -> bool:
    return all(map(find_spec, DEV_PACKAGES))


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Say what was left out."""
    if note := terminalreporter.config.stash.get(NOTE, ""):
        terminalreporter.write_line(note)
