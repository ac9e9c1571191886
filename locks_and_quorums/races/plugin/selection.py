"""Tell race tests from the project's others, which expect their usual servers."""

import os
import shlex
from collections.abc import Iterable

import pytest

COMMAND = f"python -m pytest -p {__package__}"
MIXED = (
    "Race's plugin redirects every client in this process, so it runs only tests that "
    "take `race` or `race_servers`, and {} takes neither."
)
ADVICE = " Run your other tests without the plugin, and the race tests with:\n\n    {}"


def why_mixed(config: pytest.Config, items: list[pytest.Item]) -> str:
    """Return "", or the problem and a command that runs the race tests."""
    others = [item for item in items if not _is_race_test(item)]
    if not others:
        return ""
    problem = MIXED.format(others[0].nodeid)
    races = [item for item in items if _is_race_test(item)]
    if not races:
        return f"{problem} Run it without the plugin."
    names = dict.fromkeys(_names(races, others, config))
    return problem + ADVICE.format(f"{COMMAND} {shlex.join(names)}")


def _is_race_test(item: pytest.Item) -> bool:
    """An autouse fixture such as `race_schema` takes `race_servers` for every test."""
    if not isinstance(item, pytest.Function):
        return False
    info, marks = item._fixtureinfo, item.iter_markers("usefixtures")
    wanted = [*info.argnames, *(name for mark in marks for name in mark.args)]
    for name in wanted:
        for fixture in info.name2fixturedefs.get(name, ()):
            wanted += set(fixture.argnames).difference(wanted)
    return "race" in item.fixturenames or "race_servers" in wanted


def _names(
    races: list[pytest.Item], others: list[pytest.Item], config: pytest.Config
) -> Iterable[str]:
    """Name each test by its file, or by itself if that file has other tests too."""
    mixed = {item.path for item in others}
    for item in races:
        path = os.path.relpath(item.path, config.invocation_params.dir)
        test = item.nodeid.partition("::")[2].partition("[")[0]
        yield f"{path}::{test}" if item.path in mixed else path
