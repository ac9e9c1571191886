"""Each rule of the fourth form accepts the template and finds its own fault."""

import nbformat
import pytest
from building import ROOT
from checks.rules.form import explanations_cover_one_paragraph
from checks.rules.fourth_form import (
    has_a_summary,
    predictions_stay_in_one_section,
    questions_come_before_the_model,
)
from nbformat.v4 import new_markdown_cell

pytestmark = [pytest.mark.slow, pytest.mark.portable]


def split_the_prediction(page):
    (at,) = [
        n for n, cell in enumerate(page.cells) if cell.source.startswith("reveal(")
    ]
    page.cells.insert(at, new_markdown_cell("## Why\n\nBecause."))


def ask_after_the_exercise(page):
    (question,) = [cell for cell in page.cells if cell.source == 'show("Z1")']
    page.cells.remove(question)
    page.cells.insert(-2, question)


def explaining_with(more):
    def damage(page):
        (cell,) = [c for c in page.cells if c.metadata.get("tags") == ["explanation"]]
        cell.source += more

    return damage


def misplace_the_explanation(page):
    page.cells[1].metadata["tags"] = ["explanation"]


@pytest.mark.parametrize(
    ("rule", "damage"),
    [
        (has_a_summary, lambda page: page.cells.pop(3)),
        (has_a_summary, lambda page: page.cells[3].update(source="## In short\n\n- A")),
        (has_a_summary, lambda page: page.cells.insert(4, new_markdown_cell("More."))),
        (predictions_stay_in_one_section, split_the_prediction),
        (questions_come_before_the_model, ask_after_the_exercise),
        (explanations_cover_one_paragraph, misplace_the_explanation),
        (explanations_cover_one_paragraph, explaining_with("\n\nAnd the fix.")),
        (explanations_cover_one_paragraph, explaining_with("\n## The fix")),
        (explanations_cover_one_paragraph, explaining_with(" This is **lag**.")),
    ],
)
def test_the_rule_finds_the_fault(rule, damage):
    template = nbformat.read(ROOT / "book/template-chapter.ipynb", as_version=4)
    assert rule(template) == []
    damage(template)
    assert len(rule(template)) == 1
