"""Layout handles crowded scenes, and a simulation that can't work is rejected."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sample_scenes import assert_no_overlap_or_clipping, crowded

from locks_and_quorums.figures.scenes import (
    Cell,
    Challenge,
    Fix,
    Group,
    Link,
    Message,
    Move,
    Node,
    Scene,
    SceneError,
    counterexample,
    diagram,
    routing,
    simulation,
)
from locks_and_quorums.figures.scenes.geometry import Box
from locks_and_quorums.figures.scenes.text import width_of, wrap
from locks_and_quorums.topics.quorums import simulation as quorums
from locks_and_quorums.topics.template_chapter.diagram import model

TEXTS = {"goal": "A goal.", "intro": "An introduction."}
BROKEN, FIXED = model(token=False), model(token=True)
LONELY = Scene([Node("a")])
ENDLESS = replace(
    FIXED,
    start=0,
    moves=lambda n: [Move("add", n + 1, "Added.")],
    scene=lambda _: LONELY,
    violation=lambda _: None,
)


@pytest.mark.slow
def test_five_servers_and_two_clients_fit():
    layout = crowded().stages[0].layout

    assert len(layout.boxes) == 7
    assert sum(part.kind == "message" for part in layout.frames[0]) == 10
    assert_no_overlap_or_clipping(layout)


@pytest.mark.parametrize(
    ("stage", "problem"),
    [
        (Challenge(FIXED, **TEXTS), "leads to a violation"),
        (Fix(BROKEN, bounds="", **TEXTS), "doesn't hold"),
        (Fix(ENDLESS, bounds="", **TEXTS), "inconclusive"),
        (
            Fix(
                replace(ENDLESS, moves=lambda n: [Move("idle", n, "Idle.")]),
                bounds="",
                **TEXTS,
            ),
            "never end",
        ),
        (Challenge(replace(BROKEN, scene=lambda _: LONELY), **TEXTS), "'write'"),
        (
            Challenge(replace(BROKEN, moves=lambda s: [*BROKEN.moves(s)] * 2), **TEXTS),
            "twice",
        ),
        (Challenge(BROKEN, id="Break it", **TEXTS), "lowercase"),
    ],
)
def test_a_stage_that_cannot_work_is_rejected(stage, problem):
    with pytest.raises(SceneError, match=problem):
        simulation("test", stage)


def test_a_trace_must_be_one_of_the_model():
    with pytest.raises(SceneError, match="move 2, 'read'"):
        counterexample("test", BROKEN, ["write", "read"])


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"messages": [Message("a", "z", "hello")]}, "unknown node 'z'"),
        ({"groups": [Group("quorum", ["z"])]}, "unknown node 'z'"),
        ({"links": [Link("a", "c")]}, "passes through"),
        ({"messages": [Message("a", "b", "hello")] * 30}, "no room"),
        ({"nodes": [Node("a", x=0.5), Node("b", x=0.6)]}, "overlaps"),
    ],
)
def test_a_scene_that_cannot_be_drawn_is_rejected(fields, problem):
    with pytest.raises(SceneError, match=problem):
        diagram(Scene(**{"nodes": [Node(name) for name in "abc"]} | fields))


def test_text_is_escaped():
    scene = Scene([Node('"<u>', status="<u>", cells=[Cell("<u>")])], legend="<u>")

    assert "<u>" not in diagram(scene, "<u>")._repr_html_()


@pytest.mark.slow
@given(st.text("aW→i \n"), st.integers(14, 200))
def test_wrapping_loses_nothing_and_fits(text, width):
    lines = wrap(text, width)

    assert "".join("".join(lines).split()) == "".join(text.split())
    assert all(width_of(line) <= width for line in lines)


def test_disjoint_groups_do_not_overlap_in_a_full_row():
    groups = [Group("write", "abc"), Group("read", "de")]
    figure = diagram(Scene([Node(name) for name in "abcde"], groups=groups))
    left, right = (Box(*part.shapes[0][2:6]) for part in figure.layout.frames[0][:2])

    assert left.right < right.x


@pytest.mark.slow
def test_routing_the_largest_simulation_skips_options_that_cannot_win(monkeypatch):
    checks = []
    covers = routing._covers
    monkeypatch.setattr(
        routing, "_covers", lambda *pair: checks.append(None) or covers(*pair)
    )
    quorums.opener()

    assert 0 < len(checks) < 200_000, "scoring every option takes over a million"
