"""A pytest plugin that runs race tests on Race's servers. See docs/races.md.

    python -m pytest -p locks_and_quorums.races.plugin tests/races

It has no entry point, because installing the course mustn't change anyone's tests. It
redirects and guards the whole process, from before `conftest.py` imports the app.
"""

from collections.abc import Generator, Iterator
from contextlib import suppress
from typing import Any
from unittest.mock import patch

import pytest

from ..guard import Refused
from ..race import Race
from . import django_project, selection
from .redirections import Redirections, add_settings
from .suite import Addresses, Suite

SUITE = pytest.StashKey[Suite]()
LOADED_LATE = (
    "Race's plugin has to start before conftest.py imports your app. Remove it from "
    "`pytest_plugins`, and name the folder of race tests, as in:\n\n"
    f"    {selection.COMMAND} tests/races"
)
ASKED_LATE = (
    "Name `race` as an argument of the test or of one of its fixtures. With "
    "`getfixturevalue`, what earlier fixtures stored couldn't be removed afterward."
)


@pytest.fixture
def race(request: pytest.FixtureRequest) -> Iterator[Race]:
    """Check callers on the suite's servers, and remove the test's data afterward."""
    suite = request.config.stash[SUITE]
    if not suite.in_race_test:
        pytest.fail(ASKED_LATE, pytrace=False)
    # A pooled connection may be from before `race_schema` created the app's role.
    suite.close_connections()
    with suite.guard.temporary_permits():
        yield suite.race
    suite.close_connections()  # before Django's flush, which would wait for them


@pytest.fixture(scope="session")
def race_servers(request: pytest.FixtureRequest) -> Addresses:
    """Give the URLs and `permit` to a fixture that outlives one test."""
    return Addresses(request.config.stash[SUITE].race)


@pytest.fixture(scope="session", autouse=True)
def race_schema() -> None:
    """Override this to create tables, before any autouse fixture of the project's."""


def pytest_addoption(parser: pytest.Parser) -> None:
    """Declare the plugin's settings."""
    add_settings(parser)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_load_initial_conftests(
    early_config: pytest.Config,
) -> Generator[None]:
    """Start before pytest-django or `conftest.py` imports the app."""
    redirections = Redirections(early_config)
    early_config.pluginmanager.register(redirections)
    early_config.stash[SUITE] = suite = Suite(early_config, redirections)
    try:
        yield
    except Exception:
        if not suite.refusal:  # which would be the cause, under a long traceback
            raise
    suite.require_no_refusal()


def pytest_configure(config: pytest.Config) -> None:
    """Refuse to run unguarded."""
    if SUITE not in config.stash:
        raise pytest.UsageError(LOADED_LATE)


@pytest.hookimpl(tryfirst=True)
def pytest_sessionstart(session: pytest.Session) -> None:
    """Let xdist's controller start its workers, each with servers of its own."""
    suite = session.config.stash[SUITE]
    with suppress(Refused):
        suite.redirect_settings()
    suite.require_no_refusal()
    if session.config.pluginmanager.has_plugin("dsession"):
        suite.close()


@pytest.hookimpl(trylast=True)  # after -k and -m have selected
def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> None:
    """Run nothing if an import was refused, or if any test isn't a race test."""
    if problem := config.stash[SUITE].refusal or selection.why_mixed(config, items):
        # Unlike an exception, a report gets from an xdist worker to the terminal.
        report = pytest.CollectReport("Race", "failed", problem, [])
        config.hook.pytest_collectreport(report=report)
        items.clear()


def pytest_runtest_setup(item: pytest.Item) -> None:
    """Note whether the test's data is to be removed."""
    item.config.stash[SUITE].begin_test("race" in getattr(item, "fixturenames", ()))


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(
    fixturedef: pytest.FixtureDef[Any], request: pytest.FixtureRequest
) -> Generator[None, object, object]:
    """Save what longer-lived fixtures stored, before a test's own."""
    suite = request.config.stash[SUITE]
    if not suite.in_race_test:
        return (yield)
    if fixturedef.scope == "function":
        if not suite.has_saved_data:
            suite.save_data()
            request.node.addfinalizer(suite.restore_data)  # runs after the others
        return (yield)
    with suite.servers.overhearing() as requests:
        value = yield
    # The `django_db` mark asks for the migrations this late. So does pytest-asyncio for
    # its loop, which stores nothing, and mustn't make the test's own rows permanent.
    if suite.has_saved_data and requests:
        suite.save_data()
    return value


@pytest.hookimpl(wrapper=True, trylast=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    """Fail a race test that hides its data from the callers."""
    suite = item.config.stash[SUITE]
    if suite.in_race_test:
        django_project.require_no_transaction()
    with patch.object(suite.guard, "is_outside_a_test", not suite.in_race_test):
        yield


@pytest.hookimpl(wrapper=True, trylast=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Fail after a refusal that the app hid, and print a failed result in full."""
    suite = item.config.stash[SUITE]
    report = yield
    if refusal := suite.take_refusal():
        report.outcome, report.longrepr = "failed", refusal
        return report
    result = suite.race.last_result
    if result is None or result.ok or not (report.failed and call.excinfo):
        return report
    if call.when == "call" and str(result) not in str(call.excinfo.value):
        if add_section := getattr(report.longrepr, "addsection", None):
            add_section("Race", str(result))  # `assert` abbreviates it
        else:
            report.sections.append(("Race", str(result)))
    return report
