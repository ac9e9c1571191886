"""What a page receives for each simulation agrees with the model behind it."""

import json

import pytest
from authoring.check_page import find_page
from bs4 import BeautifulSoup
from building import ROOT
from sample_scenes import SIMULATIONS, assert_no_overlap_or_clipping, drawn_once

from locks_and_quorums.catalog import OpenerError, draw
from locks_and_quorums.discovery import files_by_name
from locks_and_quorums.figures.scenes import Link, Step
from locks_and_quorums.publishing.listing import course_notebooks
from locks_and_quorums.simulator import search
from locks_and_quorums.topics.template_chapter import diagram as read_replica

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module", params=SIMULATIONS)
def figure(request):
    return drawn_once(request.param)


def sent(figure, *kinds):
    """Yield each stage of some kinds, with the positions and pool in the page."""
    element = BeautifulSoup(figure._repr_html_(), "html.parser").figure
    data = json.loads(element["data-simulation"])
    for drawn, encoded in zip(figure.stages, data["stages"], strict=True):
        if encoded["kind"] in kinds:
            yield drawn.stage, encoded["positions"], data["pool"]


def assert_shows(scene, parts, pool):
    """Compare the text in each node, and the messages, with the model's scene."""
    parts = [pool[index] for index in parts]
    drawn = {
        key: "".join(pool[each][-1] for each in shapes if pool[each][0] == "text")
        for kind, key, shapes, *_ in parts
        if kind == "node"
    }
    assert list(drawn) == [node.id for node in scene.nodes]
    assert sum(part[0] == "message" for part in parts) == len(scene.messages)
    for node in scene.nodes:
        facts = [node.status, *(cell.text + cell.note for cell in node.cells)]
        for fact in facts + [each.result for each in node.statements]:
            assert "".join(fact.split()) in "".join(drawn[node.id].split())


def test_every_move_in_the_page_is_a_move_of_the_model(figure):
    for stage, positions, pool in sent(figure, "challenge", "fix"):
        model, states = stage.model, {0: stage.model.start}
        for index, (parts, moves, _, violation) in enumerate(positions):
            state = states[index]
            assert pool[violation] == (model.violation(state) or "")
            assert_shows(model.scene(state), parts, pool)
            expected = [] if pool[violation] else model.moves(state)
            for move, (name, target, narration, *_) in zip(
                expected, moves, strict=True
            ):
                assert (pool[name], pool[narration]) == (move.name, move.narration)
                assert states.setdefault(target, move.state) == move.state
    for stage, positions, pool in sent(figure, "walkthrough"):
        state = stage.model.start
        for step, position in zip(stage.steps, positions[1:], strict=True):
            for name in step.moves if isinstance(step, Step) else [step]:
                state = stage.model.moves_by_name(state)[name].state
            assert_shows(stage.model.scene(state), position[0], pool)


def searched(model):
    return search(
        model.start,
        lambda state: [(move.name, move.state) for move in model.moves(state)],
        lambda state: not model.violation(state),
    )


def test_an_independent_search_confirms_the_best_score_and_the_coverage(figure):
    for stage, positions, _ in sent(figure, "challenge"):
        assert positions[0][2] == len(searched(stage.model).path)
    for stage, positions, _ in sent(figure, "fix"):
        found = searched(stage.model)
        assert (found.ok, found.complete, found.states) == (True, True, len(positions))


def test_nothing_overlaps_or_is_clipped_in_any_state(figure):
    for drawn in figure.stages:
        assert_no_overlap_or_clipping(drawn.layout)


def test_an_unknown_node_is_reported_with_file_and_line(monkeypatch):
    monkeypatch.setattr(read_replica, "Link", lambda source, _: Link(source, "r9"))

    with pytest.raises(OpenerError, match=r"template_chapter/diagram\.py:\d+: .*'r9'"):
        draw("replication-lag")


def test_every_simulation_is_on_a_page():
    names = set(files_by_name("simulation"))
    pages = "".join(path.read_text("utf-8") for path in ROOT.glob("book/*.md"))
    shown = {name for name in names if f"{{opener}} {name}" in pages}
    for path in course_notebooks():
        if not path.name.startswith("template-"):  # it borrows a simulation
            shown |= set(find_page(path.name).simulations)

    assert shown == names
