"""Whatever a reader writes, one sentence with the line comes back."""

import re

import pytest
from late_clock import start_clock_with_answer

from locks_and_quorums.figures.scenes import counterexample
from locks_and_quorums.grading import Judged, apart, judge, open_task
from locks_and_quorums.grading.answer import Answer, AnswerError
from locks_and_quorums.grading.apart import as_json, from_json, judge_apart
from locks_and_quorums.topics.template_chapter.diagram import model

pytestmark = pytest.mark.slow

BAD = [
    ("def broken(shop) return True", "Line 2 has a syntax error: expected ':'."),
    ("def broken(shop):\n\tif shop:\n        return 1", "Line 4 has a syntax error: "),
    ("\0", "Line 2 has a syntax error: "),
    ("def broken(shop):\n    return shop.no", "Line 3 raises AttributeError: "),
    ("def broken(shop):\n    raise SystemExit", "Line 3 raises SystemExit."),
    ("import nothing_like_it", "Line 2 raises ModuleNotFoundError: "),
    (
        "def broken(shop):\n    while True:\n        pass",
        "Line 4 was still running after 2,000,000",
    ),
    (
        "def broken(shop):\n    try:\n        while True:\n            shop\n"
        "    except Exception:\n        return False",
        "Line 5 was still running after 2,000,000",
    ),
    ("while True:\n    print('x')", "Line 3 was still running"),
    ("[0 for _ in iter(int, 1)]", "Line 2 was still running"),
    ("try:\n    while True: pass\nexcept:\n    pass", "Line 3 was still running"),
    ("def broken(shop):\n    return 'yes'", "`broken` (line 2) returned 'yes'"),
    ("def broken():\n    return True", "The grader couldn't run `broken` (line 2)"),
    ("rule = 3", "Your code must define `broken`"),
    ("broken = 3", "Your code must define `broken`"),
    ("", "Your code must define `broken`"),
    ("x = " + "not " * 100_000 + "1", "Your code is nested too deeply"),
    ("x = " + "1 + " * 200_000 + "1", "Your code is nested too deeply"),
    ("raise ValueError('x' * 1_000_000)", "Line 2 raises ValueError: xxxxxxxx"),
    ("__builtins__.clear()\nlen([])", "Line 3 raises NameError: "),
    (
        "def broken(shop):\n    return broken(shop)",
        "Line 3 raises RecursionError: ",
    ),
]


@pytest.mark.weekly
@pytest.mark.parametrize(("source", "said"), BAD)
def test_one_sentence_says_what_is_wrong_and_where(source, said, capsys):
    judged = judge("find-the-rule", source)

    assert not judged.ok
    assert judged.text.startswith(said)
    assert "\n" not in judged.text
    assert len(judged.text) < 300
    assert capsys.readouterr().out == ""


def test_a_line_is_counted_as_in_the_cell_whose_first_line_is_the_magic():
    cell = "%%task find-the-rule\ndef broken(shop):\n    return shop.no"
    _, _, source = cell.partition("\n")

    judged = judge("find-the-rule", source)

    number = 1 + cell.splitlines().index("    return shop.no")
    assert judged.text.startswith(f"Line {number} raises AttributeError")


def test_what_is_printed_does_not_reach_the_page(capsys):
    source = "def rule(shop):\n    print(shop)\n    return True"

    answer = Answer(source, "rule")

    assert answer.watch(lambda rule: rule(1))
    assert capsys.readouterr().out == ""


def test_each_judgement_has_all_rounds_for_itself():
    answer = Answer("def rule(n):\n    for _ in range(n):\n        pass", "rule")

    for _ in range(3):
        answer.watch(lambda rule: rule(1_500_000))
    with pytest.raises(AnswerError, match="Line 4 was still running"):
        answer.watch(lambda rule: rule(2_500_000))


def test_a_reader_can_stop_the_judge():
    answer = Answer("def rule():\n    raise KeyboardInterrupt", "rule")

    with pytest.raises(KeyboardInterrupt):
        answer.watch(lambda rule: rule())


@pytest.mark.parametrize("name", ["Judged", "FIGURES"])
def test_a_verdict_that_an_older_kernel_cannot_read_is_not_checked(name, monkeypatch):
    def older_judged(ok, text, *, is_unchecked=False):
        return Judged(ok, text, is_unchecked=is_unchecked)

    monkeypatch.setattr(apart, name, {"Judged": older_judged, "FIGURES": {}}[name])

    judged = judge_apart("buy-with-credit", open_task("buy-with-credit").starter)

    assert (judged.ok, judged.is_unchecked) == (False, True)
    assert "Restart the kernel" in judged.text


HOSTILE = [
    ("import os\nos._exit(3)", "Python exited with code 3"),
    ("import os\nos.kill(os.getpid(), 9)", "Python exited with code -9"),
    ("import itertools\nsum(itertools.count())", "Grading timed out after 2 s"),
    ("9**9**9", "Grading timed out after 2 s"),
    ("import sys\nsys.__stdout__.write('{}')", "Your code must define `broken`"),
    ("import builtins\nvars(builtins).clear()", "Python exited with code 1"),
    ("raise ValueError('\\ud800')", "Line 2 raises ValueError: "),
]


@pytest.mark.parametrize(("source", "said"), HOSTILE)
def test_in_a_process_of_its_own_it_reaches_nothing(
    source, said, capfd, monkeypatch, tmp_path
):
    # Only code that never ends gets a short deadline; a busy machine starts slowly.
    deadline = {"seconds": 2} if "timed out" in said else {}
    if deadline:
        source = start_clock_with_answer(monkeypatch, tmp_path) + source
    judged = judge_apart("find-the-rule", source, **deadline)

    assert judged.text.startswith(said)
    assert not judged.ok
    assert judged.is_unchecked == bool(deadline)
    assert ("loop that never ends" in judged.text) == bool(deadline)
    assert capfd.readouterr() == ("", "")


@pytest.mark.parametrize("name", ["find-the-rule", "sell-under-a-lock"])
def test_a_process_of_its_own_says_the_same(name):
    task = open_task(name)

    for source in (task.starter, task.solution + "print(42)"):
        here, there = judge(name, source), judge_apart(name, source)

        assert (here.ok, here.text) == (there.ok, there.text)
        assert (here.steps, here.output) == (there.steps, there.output)
        assert repr(here.figure) == repr(there.figure)
        if here.figure:
            assert here.figure._repr_html_() == there.figure._repr_html_()


def test_a_diagram_survives_the_trip_from_the_grading_process():
    figure = counterexample("test", model(token=False), ["write", "ack"])

    received = from_json(as_json(Judged(False, "It fails.", figure)))

    assert received.figure._repr_html_() == figure._repr_html_()


def test_so_many_steps_are_refused_as_such(monkeypatch):
    monkeypatch.setattr("locks_and_quorums.grading.races.MOST_STATES", 5)
    judged = judge("sell-under-a-lock", open_task("sell-under-a-lock").solution)

    assert not judged.ok
    assert "inconclusive" in judged.text


UNPRINTABLE = {
    "__str__ raises": "class Oops(Exception):\n def __str__(self): return self.code",
    "__str__ returns an int": "class Oops(Exception):\n def __str__(self): return 3",
    "an argument's __repr__ raises": (
        "class Key:\n def __repr__(self): return self.code\n"
        "class Oops(KeyError):\n def __init__(self): super().__init__(Key())"
    ),
}


@pytest.mark.parametrize("definition", UNPRINTABLE.values(), ids=UNPRINTABLE)
@pytest.mark.parametrize(
    ("name", "header"),
    [
        ("find-the-rule", "def broken(shop):"),
        ("save-with-a-merge", "async def save(db, doc, original, draft):"),
    ],
)
def test_a_broken_exception_is_reported_where_it_is_raised(name, header, definition):
    judged = judge(name, f"{header}\n raise Oops()\n{definition}")

    assert not judged.ok
    assert re.search("Line 3.* raises Oops", judged.text)


def test_an_exception_that_refuses_the_graders_note_is_still_reported():
    source = (
        "def may_write(*arguments):\n raise Oops()\nmay_read = may_write\n"
        "from dataclasses import dataclass\n"
        "@dataclass(frozen=True)\nclass Oops(Exception):\n code: int = 1"
    )

    assert judge("mend-the-fence", source).text == "Line 3 raises Oops."


@pytest.mark.parametrize(
    ("body", "said"),
    [
        (" def __str__(self):\n  while True: pass", "Line 3 raises Oops"),
        (" def __str__(self): raise SystemExit", "Line 3 raises Oops"),
        (" def __init__(self): self.name, self.obj = 3, SHOP", "Line 3 raises Oops"),
    ],
)
def test_describing_an_exception_never_ends_the_grader(body, said):
    source = (
        "def broken(shop):\n global SHOP; SHOP = shop; raise Oops()\n"
        f"class Oops(AttributeError):\n{body}"
    )

    assert judge("find-the-rule", source).text.startswith(said)


def test_a_result_whose_repr_fails_is_reported_with_its_line():
    source = (
        "class Reply:\n def __repr__(self): return self.code\n"
        "def broken(shop): return Reply()"
    )

    assert judge("find-the-rule", source).text.startswith("Line 3 raises Attribute")
