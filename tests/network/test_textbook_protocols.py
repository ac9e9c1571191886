"""With default options, each chapter's mistake fails, and its fix passes."""

import pytest
from chapter_models import Section, run
from textbook_protocols import MODELS

from locks_and_quorums import network as net

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", MODELS)
@pytest.mark.weekly
def test_the_mistake_fails_and_replays(name):
    system, options = MODELS[name](False)
    found = net.explore(system, **options)

    assert found.ok is False
    again = net.replay(system, found.shortest)
    assert list(map(str, again.trace)) == list(map(str, found.world.trace))


@pytest.mark.parametrize("name", MODELS)
@pytest.mark.weekly
def test_the_fix_passes(name):
    system, options = MODELS[name](True)
    is_followed = name != "rate_limiter"  # whose key has `now() // 60` in it

    assert net.explore(system, **options).ok is (True if is_followed else None)


@pytest.mark.parametrize(
    ("change", "ok"), [(0, False), pytest.param(2, True, marks=pytest.mark.weekly)]
)
def test_the_quorums_chapters_model_needs_its_write_back(change, ok):
    names = {"__name__": "__main__"}
    run(Section("quorums").versions()[change], names)

    def is_stale(world):
        rows = list(world.results.values())
        return any(names["is_behind"](row, rows) for row in rows if row["Op"] == "get")

    assert net.explore(names["system"], is_stale).ok is ok
