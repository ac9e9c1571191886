"""What a reader sees under a task is whole as HTML."""

import re

import pytest
from bank_transfers import RULES, transfers
from bs4 import BeautifulSoup

from locks_and_quorums.figures import table
from locks_and_quorums.grading import Judged, magic, open_task
from locks_and_quorums.grading.races import judge_race
from locks_and_quorums.grading.task import task_names
from locks_and_quorums.grading.verdict import Verdict, in_code
from locks_and_quorums.servers.verdicts import show_verdict


@pytest.mark.parametrize("name", task_names())
def test_code_in_hints_and_in_the_verdict_is_marked_as_such(name):
    judged = Judged(False, "`broken`, from line 2 on, returned 3 < 4.")

    html = Verdict(open_task(name), judged)._repr_html_()

    shown = re.sub(r"<pre>.*?</pre>", "", html, flags=re.DOTALL)
    assert "`" not in shown
    assert "<code>broken</code>, from line 2 on, returned 3 &lt; 4." in shown


def test_what_a_reader_wrote_cannot_become_markup():
    told = in_code("Line 2 raises ValueError: `<b>` <script> `")

    assert told == "Line 2 raises ValueError: <code>&lt;b&gt;</code> &lt;script&gt; `"


def test_as_text_the_backticks_stay():
    judged = Judged(False, "There is no `broken`.")

    said = repr(Verdict(open_task("find-the-rule"), judged))
    assert said == "Not yet. There is no `broken`."


@pytest.mark.slow
def test_only_the_unchanged_starter_is_neutral():
    task = open_task("find-the-rule")
    sources = task.starter.strip(), task.starter.replace("<", ">"), task.solution

    pages = [magic.task(task.name, source)._repr_html_() for source in sources]

    assert ["ex-starter" in page for page in pages] == [True, False, False]
    passed = re.findall(r'data-passed="(\w+)"', "".join(pages))
    assert passed == ["false", "false", "true"]


@pytest.mark.parametrize("figure", [None, table([{"Step": "write"}], "A trace.")])
def test_hints_follow_the_sentence_and_a_trace_is_told_once(figure):
    judged = Judged(False, "It fails.", steps=("read", "write"), figure=figure)

    verdict = Verdict(open_task("find-the-rule"), judged)

    page = BeautifulSoup(verdict._repr_html_(), "html.parser")
    parts = page.section.find_all(recursive=False)
    assert [each.summary.text for each in parts[1:3]] == ["Hint 1 of 2", "Hint 2 of 2"]
    assert parts[-1].summary.text == "A solution"
    assert bool(page.select("details .ex-steps")) == bool(page.figure) == bool(figure)
    assert "2. write" in repr(verdict)


@pytest.mark.parametrize("ok", [True, False])
def test_a_labs_verdict_looks_like_a_chapters(monkeypatch, ok):
    shown, reason = [], "`buy` returned <b>."
    monkeypatch.setattr("IPython.display.display", shown.append)

    show_verdict(ok, reason)

    labs, chapters = (
        BeautifulSoup(each._repr_html_(), "html.parser").select_one(".ex-task > p")
        for each in (*shown, Verdict(open_task("find-the-rule"), Judged(ok, reason)))
    )
    assert labs == chapters


def test_a_labs_verdict_keeps_parameters_and_steps_as_text(monkeypatch):
    shown = []
    monkeypatch.setattr("IPython.display.display", shown.append)

    show_verdict(False, "SET a = $1\nWHERE id = $2", steps=["<i>"], replay="`again()`")

    page = BeautifulSoup(shown[0]._repr_html_(), "html.parser")
    verdict = page.select_one(".mathjax_ignore .ex-verdict")
    assert list(verdict.stripped_strings)[1:] == ["SET a = $1", "WHERE id = $2"]
    assert [each.text for each in page.select("details :is(li, code)")] == [
        "<i>",
        "again()",
    ]


def test_steps_and_printed_output_are_shown_as_text():
    judged = Judged(False, "It fails.", steps=("<i>", "write"), output="<script>")

    verdict = Verdict(open_task("find-the-rule"), judged)

    assert "<li>&lt;i&gt;</li><li>write</li></ol>" in verdict._repr_html_()
    assert "<pre>&lt;script&gt;</pre>" in verdict._repr_html_()
    assert {"2. write", "<script>"} <= set(repr(verdict).splitlines())


def test_a_race_that_is_not_drawn_lists_its_counterexample():
    judged = judge_race(transfers, RULES)

    assert sorted(judged.steps) == ["Ann: lock x", "Bob: lock y", "Cal: lock z"]
    assert judge_race(lambda: transfers(sorted), RULES).ok
