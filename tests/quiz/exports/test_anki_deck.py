"""Import the deck with Anki's own library."""

import sys
from copy import copy
from dataclasses import replace
from html import unescape

import pytest

if sys.version_info >= (3, 15):
    pytest.importorskip("anki", reason="requirements/dev.txt leaves Anki out here")

from anki.collection import Collection, ImportAnkiPackageRequest
from building import ROOT
from releases.records import published

from locks_and_quorums.quiz.course import open_course
from locks_and_quorums.quiz.exports.anki_deck import anki_deck
from locks_and_quorums.quiz.exports.cards import Card, cards_of
from locks_and_quorums.quiz.exports.items import items_of
from locks_and_quorums.quiz.exports.revisions import (
    UNRECORDED,
    current_revisions,
    exported_revisions,
    save_revisions,
    stored_revisions,
)

pytestmark = [pytest.mark.slow, pytest.mark.portable]


@pytest.fixture
def collection(tmp_path):
    collection = Collection(str(tmp_path / "reader.anki2"))
    yield collection
    collection.close()


@pytest.fixture
def load(collection, tmp_path):
    def load(course):
        path = tmp_path / "deck.apkg"
        path.write_bytes(anki_deck(course))
        collection.import_anki_package(ImportAnkiPackageRequest(package_path=str(path)))
        cards = map(collection.get_card, collection.find_cards(""))
        return {card.note()["ID"]: card for card in cards}

    return load


def test_every_card_is_imported_with_its_answer_on_the_back(course, load):
    imported = load(course)
    assert imported
    for id, card in cards_of(course).items():
        assert card.front in imported[id].question()
        assert card.back not in imported[id].question()
        assert card.back in imported[id].answer()
        assert "<script>" not in imported[id].answer()


def test_anki_introduces_the_subdecks_in_the_courses_order(load, collection):
    course = open_course()
    imported = load(course)
    (root,) = [d for d in collection.decks.deck_tree().children if "Locks" in d.name]
    place = {deck.deck_id: n for n, deck in enumerate(root.children)}

    def expected(id):
        if id.startswith("interview-"):
            return 100
        is_second = course.questions[id].paper == "second"
        return 200 if is_second else list(course.titles).index(id[0])

    met = sorted({(place[imported[id].did], expected(id)) for id in cards_of(course)})
    assert [rank for _, rank in met] == sorted({rank for _, rank in met})
    assert len(dict(met)) == len(met) > 5


def test_a_back_states_its_answer_first_and_keeps_its_paragraphs(course):
    cards = cards_of(course)
    for item in items_of(course):
        headline = cards[item.id].back.partition("</p>")[0]
        if item.kind in ("single", "multiple"):
            for letter, choice in zip("ABCDEFGH", item.choices, strict=False):
                assert (f"{letter}. {choice.text}" in headline) == choice.correct
    for id, question in course.questions.items():
        if id[0] == "S" and (card := cards.get(f"interview-{id}")):
            assert card.back.count("<p>") == len(question.usual.paragraphs) > 1


def test_a_new_edition_corrects_cards_and_keeps_the_readers_work(
    sample, load, collection
):
    save_revisions(sample.folder, cards_of(sample))
    before = load(sample)
    studied, annotated = before["A1"], before["A2"].note()
    studied.start_timer()
    collection.sched.answerCard(studied, 4)
    annotated["Extra"] = "my mnemonic"
    collection.update_note(annotated)

    sample.questions["A1"] = replace(sample.questions["A1"], stem="Corrected?")
    del sample.questions["A4"]
    after = load(sample)

    assert collection.card_count() == len(before)
    card = after["A1"]
    assert "Corrected?" in card.question()
    assert (card.reps, card.due, card.ivl) == (1, studied.due, studied.ivl)
    assert card.ivl > 0
    assert after["A2"].note()["Extra"] == "my mnemonic"
    assert after["A4"].note().tags == ["withdrawn"]


def test_the_released_deck_keeps_its_schedules_and_gets_todays_wording(
    load, collection
):
    def schedule(card):
        return card.id, card.reps, card.due, card.ivl

    path = ROOT / "tests/compat/saved_work/deck-390f7f33.apkg"
    collection.import_anki_package(ImportAnkiPackageRequest(package_path=str(path)))
    schedules, fronts = {}, {}
    for card in map(collection.get_card, collection.find_cards("")):
        card.start_timer()
        collection.sched.answerCard(card, 4)
        id = card.note()["ID"]
        schedules[id], fronts[id] = schedule(card), card.note()["Front"]
    course = open_course()

    after, today = load(course), cards_of(course)

    assert collection.card_count() == len(after)
    assert {id: schedule(after[id]) for id in schedules} == schedules
    assert all(after[id].ivl > 0 for id in schedules)
    assert any(today[id].front != fronts[id] for id in fronts.keys() & today.keys())
    for id, card in today.items():
        assert after[id].note().fields[1:3] == [card.front, card.back], id


def test_the_recorded_revisions_are_current():
    course = open_course()
    current = current_revisions(course.folder, cards_of(course))
    stored = stored_revisions(course.folder)
    released = set(published("question"))
    stale = [
        id
        for id, revision in current.items() - stored.items()
        if id in stored or id.removeprefix("interview-") in released
    ]
    assert not stale, "run `make cards`"


def test_a_new_card_is_older_than_its_first_record(tmp_path):
    old = {"A1": Card("A", "Front", "Back")}
    both = old | {"A2": Card("A", "New", "Back")}
    save_revisions(tmp_path, old)
    unrecorded = exported_revisions(tmp_path, both)
    save_revisions(tmp_path, both)
    recorded = exported_revisions(tmp_path, both)

    assert unrecorded["A1"] == recorded["A1"]
    assert unrecorded["A2"].modified == UNRECORDED < recorded["A2"].modified


def test_ankis_own_markup_stays_text(course, load, collection):
    text = r"[sound:a.mp3] [latex]x[/latex] [$]y[/$] [anki:tts lang=en]z[/anki:tts]"
    item = items_of(course)[0]
    edited = copy(course)
    edited.questions = dict(course.questions)
    edited.questions[item.id] = replace(
        course.questions[item.id], stem=f"`{text} \\(w\\)`"
    )
    edited.titles = dict.fromkeys(course.titles, "std::mutex")

    card = load(edited)[item.id]

    assert text in unescape(card.question())
    assert "\\(" not in card.question()
    assert not card.question_av_tags()
    assert (
        max(each.name.count("::") for each in collection.decks.all_names_and_ids()) == 1
    )
