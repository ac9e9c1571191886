"""A history's diagram shows the checker's verdict, whatever the reader pastes."""

import re
from random import Random

import pytest

from locks_and_quorums.figures.history import history_diagram, linearization_points
from locks_and_quorums.simulator import HistoryError, judge_history

HISTORY = """
Ann: write(10) [0, 1]
Bob: read() → 10 [2, 8]
Ann: write(20) [3, 9]
Cal: read() → 20 [4, 6]
"""


def labels(diagram):
    return re.findall(r"<text[^>]*>(.*?)</text>", diagram._repr_html_())


def test_a_valid_history_is_numbered_in_its_order():
    diagram = history_diagram(HISTORY)

    assert diagram.verdict
    assert sorted(each for each in labels(diagram) if each[0].isdigit()) == [
        "1. write(10)",
        "2. read() → 10",
        "3. write(20)",
        "4. read() → 20",
    ]


def test_a_violation_is_labeled_in_the_drawing_and_in_its_text():
    diagram = history_diagram(HISTORY.replace("[2, 8]", "[7, 8]"))
    html, step = diagram._repr_html_(), "Bob: read() → 10 [7, 8]: violation"

    assert [each for each in labels(diagram) if "violation" in each] == [
        "read() → 10: violation"
    ]
    assert f"<li>{step}</li>" in html
    assert step in re.search(r'role="img" aria-label="(.*?)"', html)[1]


def test_points_are_inside_their_bars_and_in_order():
    rng = Random(1)
    for _ in range(200):
        instants = sorted(rng.sample(range(30), 6))
        bars = [(t - rng.randint(1, 20), t + rng.randint(1, 20)) for t in instants]
        points = linearization_points(bars)

        assert points == sorted(set(points))
        assert all(a < p < b for p, (a, b) in zip(points, bars, strict=True))


@pytest.mark.parametrize("seed", range(3))
def test_any_history_can_be_drawn(seed):
    rng = Random(seed)
    for _ in range(60):
        lines = []
        for client in range(rng.randint(1, 7)):
            start = 10**18 + rng.randrange(6)
            end = rng.choice([start, start + 1, start + 4, None])
            value = rng.randrange(2)
            call = rng.choice([f"write({value})", f"read() -> {value}"])
            call = f"write({value})" if end is None else call
            lines.append(f"c{client}: {call} [{start}, {end}]")
        diagram = history_diagram("\n".join(lines), 0)

        marked = {each.strip("…") for each in labels(diagram) if "violation" in each}
        assert len(marked) == (0 if diagram.verdict else 1)


def test_a_long_history_shows_the_operations_that_prove_the_violation():
    writes = [f"Ann: write({n}) [{2 * n}, {2 * n + 1}]" for n in range(100)]
    diagram = history_diagram("\n".join([*writes, "Bob: read() -> 98 [300, 301]"]))

    assert diagram.caption.endswith("of 101 operations, enough to prove it.")
    assert "read() → 98: violation" in labels(diagram)


def test_forty_operations_are_all_labeled_on_several_timelines():
    letters = [chr(ord("a") + n % 26) for n in range(39)]
    appends = [
        f"c{n % 3}: append(k, '{each}') [{2 * n}, {2 * n + 1}]"
        for n, each in enumerate(letters)
    ]
    swapped = "".join([*letters[:-2], *letters[:-3:-1]])
    diagram = judge_history("\n".join([*appends, f"d: get(k) -> '{swapped}' [98, 99]"]))

    drawn = {each.strip("…") for each in labels(diagram) if "(" in each}
    assert (len(drawn), len(diagram.steps), len(diagram.rows)) == (40, 40, 6)
    assert diagram._repr_html_().count("sim-action") == 39  # each point is drawn once


def test_numbered_clients_are_in_order_and_printing_lists_the_operations():
    diagram = history_diagram("21: write(1) [0, 5]\n6: read() -> 1 [1, 9]")

    assert [each for each in labels(diagram) if each.isdigit()] == ["6", "21"]
    assert str(diagram).splitlines()[1:] == [
        "21: write(1) [0, 5]",
        "6: read() → 1 [1, 9]",
    ]


def test_long_values_fit_and_markup_stays_text():
    html = history_diagram(f"Ann: read() -> '<b>{'W' * 300}' [0, 1]")._repr_html_()

    assert "<b>" not in html
    assert "…: violation</text>" in html


def test_bad_input_is_an_error():
    with pytest.raises(HistoryError):
        history_diagram("Ann: add(1) [0, 10]")
