"""The list of all questions with the reader's state: questions first, then bets."""

import json
from html import escape

from locks_and_quorums.retired import EXERCISES

from ..text import inline


def draw(course, letter, places):
    """Return the HTML of the tables of one section, in reading order."""
    mine = [each for each in course.questions.values() if each.id[0] == letter]
    ordered = places.in_reading_order(mine)
    asked = [each for each in ordered if not each.is_bet]
    bets = [each for each in ordered if each.is_bet]
    tables = []
    if asked:
        tables.append(_table(asked, course, places, "Not answered"))
    if bets:
        tables.append("<p>Predictions (not scored):</p>")
        tables.append(_table(bets, course, places, "No prediction"))
    if retired := [each for each in course.retired.values() if each.id[0] == letter]:
        tables.append(_retired_table(retired))
    return "\n".join(tables)


def draw_saved_code(course, letter, places):
    """Return the element in which the script lists the reader's code, by page."""
    pages = escape(json.dumps(places.pages(), ensure_ascii=False))
    return (
        '<p id="retired" class="sw-notice">That exercise or simulation is retired. If '
        "you saved code for it in this browser, it’s listed below, and it’s in your "
        f'exported file.</p><section data-saved-code="{pages}" '
        f'data-retired-exercises="{" ".join(EXERCISES)}" hidden></section>'
    )


def _retired_table(questions):
    """List retired questions; the script shows those that the reader answered."""
    rows = "\n".join(
        f'<tr data-retired-question="{each.id}" hidden>'
        f'<th scope="row">{inline(each.objective)}</th>'
        '<td class="sc-state">Answered in an earlier edition</td></tr>'
        for each in questions
    )
    return (
        '<div class="sc-retired" hidden>'
        "<p>Retired questions (not scored):</p>"
        f'<table class="sc-progress"><tbody>\n{rows}\n</tbody></table></div>'
    )


def _table(questions, course, places, state):
    rows = [_row(question, course, places, state) for question in questions]
    return "\n".join(
        [
            '<table class="sc-progress"><thead><tr><th scope="col">Skill</th>'
            '<th scope="col">Result</th></tr></thead>',
            "<tbody>",
            *rows,
            "</tbody></table>",
        ]
    )


def _row(question, course, places, state):
    """Write a row; readers know the ids of the key from the map, and no others."""
    label, uri = inline(question.objective), places.link_to(question.id)
    if uri:
        label = f'<a href="{uri}">{label}</a>'
    elif question.standalone:
        label += " <small>(only in the quiz and review)</small>"
    if question.id in course.key.answers:
        label = f"<b>{escape(question.id)}</b> {label}"
    return (
        f'<tr data-question="{question.id}" data-hash="{question.hash}" '
        f'data-when="{question.when}" data-rev="{question.rev}">'
        f'<th scope="row">{label}</th>'
        f'<td class="sc-state">{state}</td></tr>'
    )
