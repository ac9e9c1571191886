"""What every export format shares: the order and the wording of the choices."""

import re
from copy import copy
from dataclasses import replace
from itertools import pairwise

import pytest

from locks_and_quorums.quiz.course import open_course
from locks_and_quorums.quiz.exports.items import SELECT_ALL, items_of

pytestmark = [pytest.mark.slow, pytest.mark.portable]


@pytest.mark.parametrize("count", range(2, 9))
def test_the_order_of_the_steps_gives_nothing_away(count):
    course = copy(open_course())  # the original is cached
    course.questions = dict(course.questions)
    model = course.questions["A8d"]
    for id in (f"A{n}" for n in range(100, 120)):
        steps = tuple(replace(model.items[0], key=f"{id}-{n}") for n in range(count))
        course.questions[id] = replace(model, id=id, items=steps)
    orders = [item.choices for item in items_of(course) if item.kind == "order"]
    assert len(orders) > 20
    for choices in orders:
        positions = [choice.position for choice in choices]
        assert sorted(positions) == list(range(1, len(choices) + 1))
        assert all(position != n for n, position in enumerate(positions, 1))
        if len(choices) >= 5:
            assert all(abs(a - b) > 1 for a, b in pairwise(positions))


def test_a_picture_is_described_without_the_labels_of_its_lanes():
    """An export has only the description, so "lease 1" would refer to nothing."""
    course = open_course()
    items = [i for i in items_of(course) if course.questions[i.id].type == "picture"]
    assert items
    for item in items:
        labels = {
            lane["name"]
            for option in course.questions[item.id].options
            for lane in option.picture.get("lanes", [])
            if re.search(r"\d", lane["name"])
        }
        for choice in item.choices:
            assert not [label for label in labels if label in choice.text.lower()]


def test_a_stem_that_has_the_instruction_doesnt_get_it_again(sample):
    counts = []
    for stem in ("Which?", f"Which? {SELECT_ALL}"):
        sample.questions["A2"] = replace(sample.questions["A2"], stem=stem)
        counts += [i.stem.count(SELECT_ALL) for i in items_of(sample) if i.id == "A2"]
    assert counts == [1, 1]
