"""Read the Moodle export with gift-pegjs."""

import json
import os
import subprocess
from copy import copy
from dataclasses import replace

import pytest
from building import NODE, ROOT

from locks_and_quorums.quiz.exports.gift import gift_file
from locks_and_quorums.quiz.exports.items import items_of
from locks_and_quorums.quiz.question import PAPERS

pytestmark = [pytest.mark.slow, pytest.mark.portable]

PARSE = """const text = require("fs").readFileSync(0, "utf8");
console.log(JSON.stringify(require("gift-pegjs").parse(text)));"""


@pytest.mark.skipif(
    not (ROOT / "tools/gift/node_modules").exists() and not os.getenv("LOCKS_NO_SKIP"),
    reason="run `make tools/gift/node_modules`",
)
def test_every_question_comes_back_with_its_answers_and_feedback(course, papers):
    output = subprocess.check_output(
        [*NODE, "-e", PARSE], input=gift_file(course), cwd=ROOT / "tools/gift"
    )
    parsed, categories = [], {}
    for each in json.loads(output):
        if each["type"] == "Category":
            ids = categories[each["title"].partition("/")[2]] = []
        else:
            parsed.append(each)
            ids.append(each["title"].split()[0])
    assert {title: categories.get(title, []) for title in PAPERS.values()} == papers
    items = {item.id: item for item in items_of(course)}
    assert len(parsed) == len(items) > 0
    for read in parsed:
        item = items.pop(read["title"].split()[0])
        assert read["tags"] == [f"topic-{course.questions[item.id].topic_id}"]
        assert read["stem"]["text"] == item.stem
        assert read["globalFeedback"]["text"] == item.explanation
        if item.number:
            right, *wrong = read["choices"]
            assert right["text"]["number"] == float(item.number.value)
            assert right["text"]["range"] == float(item.number.tolerance)
            assert [each["feedback"]["text"] for each in wrong] == [
                *(why for _, why in item.number.guesses),
                item.number.otherwise,
            ]
        elif item.kind == "order":
            assert [
                (pair["subquestion"]["text"], int(pair["subanswer"]))
                for pair in read["matchPairs"]
            ] == [(step.text, step.position) for step in item.choices]
        else:
            marks = [
                each["weight"] or 100 * each["isCorrect"] for each in read["choices"]
            ]
            assert [mark > 0 for mark in marks] == [
                each.correct for each in item.choices
            ]
            assert sum(mark for mark in marks if mark > 0) == pytest.approx(100)
            assert [
                (each["text"]["text"], each["feedback"]["text"])
                for each in read["choices"]
            ] == [(each.text, each.feedback) for each in item.choices]


def test_a_tag_in_a_name_stays_text(course):
    edited = copy(course)
    edited.titles = dict.fromkeys(course.titles, "List<T>")
    edited.questions = {
        id: replace(each, objective="Use Lock<T>")
        for id, each in course.questions.items()
    }

    text = gift_file(edited).decode()

    assert "<T>" not in text
    assert "List&lt;T&gt;" in text
    assert "Lock&lt;T&gt;" in text
