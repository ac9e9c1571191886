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


def test_the_quorums_chapters_own_check_fails_its_model():
    check = """
def is_stale(world):
    rows = list(world.results.values())
    return any(is_behind(row, rows) for row in rows if row["Op"] == "get")
"""
    run(Section("quorums").model, names := {"__name__": "__main__"})
    exec(check, names)
    found = net.explore(names["system"], names["is_stale"])
    world = net.replay(names["system"], found.shortest)

    assert "read an old value" in repr(names["show_result"](world))
    assert "lost" not in found.bounds  # the writes only have to be late
