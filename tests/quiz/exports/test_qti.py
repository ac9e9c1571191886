"""Read the Canvas export with lxml, and run its scoring rules."""

import re
from io import BytesIO
from itertools import combinations
from zipfile import ZipFile

import pytest
from lxml import etree
from lxml.html import fragment_fromstring

from locks_and_quorums.quiz.exports.items import items_of
from locks_and_quorums.quiz.exports.qti import qti_package

pytestmark = [pytest.mark.slow, pytest.mark.portable]


def unwrapped(html):
    return re.sub(r'(?s)\A<div class="lq-html">(.*)</div>\Z', r"\1", html)


def holds(test, responses):
    given = responses.get(test.get("respident"), [])
    inner = [holds(each, responses) for each in test]
    return {
        "varequal": lambda: test.text in given,
        "vargte": lambda: float(given[0]) >= float(test.text),
        "varlte": lambda: float(given[0]) <= float(test.text),
        "not": lambda: not inner[0],
        "or": lambda: any(inner),
    }.get(etree.QName(test).localname, lambda: all(inner))()


def grade(element, **responses):
    score, shown = 0, set()
    for rule in element.iter("{*}respcondition"):
        if holds(rule[0], responses):
            score += float(rule.findtext("{*}setvar", "0"))
            for link in rule.iter("{*}displayfeedback"):
                path = f"{{*}}itemfeedback[@ident='{link.get('linkrefid')}']/*/*/*"
                shown.add(unwrapped(element.findtext(path)))
            if rule.get("continue") != "Yes":
                break
    return round(score), shown


def idents(element, tag):
    return {
        unwrapped(each.findtext("{*}material/{*}mattext")): each.get("ident")
        for each in element.iter(f"{{*}}{tag}")
    }


@pytest.fixture
def quizzes(course):
    package = ZipFile(BytesIO(qti_package(course)))
    files = etree.XML(package.read("imsmanifest.xml")).xpath("//@href")
    return [etree.XML(package.read(file))[0] for file in files]


@pytest.fixture
def pairs(course, quizzes):
    elements = [each for quiz in quizzes for each in quiz.iter("{*}item")]
    assert elements
    items = sorted(items_of(course), key=lambda item: item.id)
    return zip(items, sorted(elements, key=lambda e: e.get("ident")), strict=True)


def test_each_paper_is_a_quiz_of_its_own(quizzes, papers):
    found = {
        quiz.get("title").partition(": ")[2]: [
            each.get("ident").removeprefix("lq_") for each in quiz.iter("{*}item")
        ]
        for quiz in quizzes
    }
    assert {title: found.get(title, []) for title in papers} == papers
    assert all(found.values())


def test_only_the_correct_response_gets_full_marks(pairs):
    for item, element in pairs:
        assert unwrapped(element.findtext("{*}presentation/{*}material/*")) == item.stem
        if number := item.number:
            for sign in (-1, 1):
                edge = number.value + sign * number.tolerance
                assert grade(element, response1=[str(edge)]) == (
                    100,
                    {item.explanation},
                )
                assert grade(element, response1=[str(edge + sign)])[0] == 0
        elif item.kind == "order":
            steps = idents(element, "response_lid")
            right = {steps[each.text]: [str(each.position)] for each in item.choices}
            as_shown = {step: [str(n)] for n, step in enumerate(steps.values(), 1)}
            assert grade(element, **as_shown)[0] < grade(element, **right)[0] == 100
        else:
            check_choices(item, element)


def test_no_text_with_entities_looks_like_plain_text_to_canvas(pairs):
    """Canvas's importer strips lone p, div and span wrappers without attributes."""
    texts = [each.text for _, element in pairs for each in element.iter("{*}mattext")]
    escaped = [text for text in texts if re.search("&(lt|gt|amp);", text)]
    assert escaped
    for text in escaped:
        node = fragment_fromstring(text, create_parent=True)
        while len(node) == 1 and node[0].tag in ("p", "div", "span"):
            if node[0].attrib or node.text or node[0].tail:
                break
            node = node[0]
        assert len(node), text


def check_choices(item, element):
    labels = idents(element, "response_label")
    correct = tuple(each for each in item.choices if each.correct)
    for size in range(len(labels) + 1 if item.kind == "multiple" else 2):
        for chosen in combinations(item.choices, size):
            assert grade(element, response1=[labels[each.text] for each in chosen]) == (
                100 * (chosen == correct),
                {item.explanation, *(each.feedback for each in chosen)},
            )
