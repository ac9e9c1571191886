"""Each rule of the third form accepts the template and finds its own fault."""

import nbformat
import pytest
from building import ROOT
from checks.rules import third_form

from locks_and_quorums.website.chapters.reading_time import times_of

pytestmark = [pytest.mark.slow, pytest.mark.portable]


@pytest.fixture
def template():
    return nbformat.read(ROOT / "book/template-chapter.ipynb", as_version=4)


@pytest.mark.parametrize(
    ("rule", "damage"),
    [
        (
            third_form.title_starts_with_the_topic,
            lambda page: page.cells[1].update(source="# Is it stale?\n\nA lead."),
        ),
        (
            third_form.prerequisites_exist,
            lambda page: page.metadata.course.update(requires=["nowhere"]),
        ),
        (
            third_form.section_tags_are_on_headings,
            lambda page: page.cells[2].metadata.tags.append("further"),
        ),
        (
            third_form.vocabulary_is_standard,
            lambda page: page.cells[3].update(source="Ann was told ok."),
        ),
        (third_form.opens_with_a_simulation, lambda page: page.cells.pop(2)),
        (third_form.has_the_required_parts, lambda page: page.cells.pop()),
    ],
)
def test_the_rule_finds_the_fault(template, rule, damage):
    assert rule(template) == []
    damage(template)
    assert len(rule(template)) == 1


def test_a_page_can_add_minutes_for_a_tool(template):
    before = sum(times_of(template))
    template.metadata["course"]["extra_minutes"] = 20
    assert sum(times_of(template)) == before + 20


@pytest.mark.parametrize(("kind", "minutes"), [("walkthrough", 1), ("challenge", 3)])
def test_a_lone_walkthrough_is_timed_by_its_steps(template, kind, minutes):
    before = sum(times_of(template))
    data = {
        "text/plain": "Simulation: six-steps (7 states)",
        "text/html": f'{{"stages":[{{"kind":"{kind}"}}]}}',
    }
    cell = nbformat.v4.new_code_cell(
        "simulation.opener()",
        metadata={"tags": ["remove-input"]},
        outputs=[nbformat.v4.new_output("execute_result", data)],
    )
    template.cells.insert(2, cell)

    assert sum(times_of(template)) == before + minutes


def test_a_tag_takes_a_section_out_of_the_reading_time(template):
    before = sum(times_of(template))
    template.cells.append(
        nbformat.v4.new_markdown_cell("## Extra\n\n" + "word " * 1599)
    )
    assert sum(times_of(template)) == before + 10

    template.cells[-1].metadata.tags = ["further"]
    assert sum(times_of(template)) == before
