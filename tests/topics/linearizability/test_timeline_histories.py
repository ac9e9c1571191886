"""The timeline in the page judges every order as the checker does."""

from dataclasses import replace
from itertools import combinations, permutations

import pytest
from live_ports import run_script

from locks_and_quorums.figures.timeline import Puzzle, Timeline, read, write
from locks_and_quorums.figures.timeline.puzzle import INITIAL, NEVER, SLOTS
from locks_and_quorums.layout import PACKAGE
from locks_and_quorums.simulator import CasRegister, check_linearizable
from locks_and_quorums.topics.linearizability.simulation_timeline import PUZZLES, opener

pytestmark = [pytest.mark.slow, pytest.mark.portable]

REGISTER = PACKAGE / "figures/timeline/scripts/register.js"
each_puzzle = pytest.mark.parametrize("puzzle", PUZZLES, ids=lambda each: each.id)


def in_page(puzzle, expression, cases):
    """Evaluate JavaScript about `rules`, `bars` and `each` for every case."""
    code = f"""const [rules, cases] = input, {{ bars }} = rules.stages[0];
    for (const each of cases) console.log(JSON.stringify({expression}));"""
    return list(run_script(REGISTER, code, [Timeline("t", [puzzle]).data(), cases]))


def orders(bars):
    """Yield every order, with and without each write that timed out."""
    for size in range(len(bars) + 1):
        for kept in combinations(range(len(bars)), size):
            if all(bar.timed_out or n in kept for n, bar in enumerate(bars)):
                yield from permutations(kept)


def earliest_dots(bars, order):
    """Return dots within the bars that have this order, or None."""
    dots, slot = [NEVER] * len(bars), -1
    for index in order:
        dots[index] = slot = max(slot + 1, bars[index].start)
        if slot > min(bars[index].last, SLOTS - 1):
            return None
    return dots


def checker_accepts(bars, dots):
    instants = [
        replace(bar.operation(), call=dot, ret=dot)
        for bar, dot in zip(bars, dots, strict=True)
        if dot != NEVER
    ]
    return check_linearizable(instants, CasRegister(INITIAL)).ok


@each_puzzle
def test_the_page_judges_every_order_as_the_checker_does(puzzle):
    bars = puzzle.bars
    cases = [
        [order.index(n) if n in order else NEVER for n in range(len(bars))]
        for order in orders(bars)
    ]

    verdicts = in_page(puzzle, "!replayDots(rules, bars, each).contradicted[0]", cases)

    assert verdicts == [checker_accepts(bars, dots) for dots in cases]


@each_puzzle
def test_the_dots_can_make_exactly_the_orders_that_real_time_allows(puzzle):
    operations = [bar.operation() for bar in puzzle.bars]
    for order in orders(puzzle.bars):
        allowed = not any(
            later.ret is not None and later.ret < earlier.call
            for earlier, later in combinations([operations[n] for n in order], 2)
        )
        assert (earliest_dots(puzzle.bars, order) is not None) == allowed, order


@each_puzzle
def test_a_history_starts_wrong_and_has_either_a_solution_or_a_culprit(puzzle):
    bars, solution = puzzle.bars, puzzle.solution()
    placements = filter(None, (earliest_dots(bars, each) for each in orders(bars)))

    assert len({bar.dot for bar in bars}) == len(bars)
    assert not checker_accepts(bars, [bar.dot for bar in bars])
    assert any(checker_accepts(bars, dots) for dots in placements) == bool(solution)
    if solution:
        assert checker_accepts(bars, solution)
        assert not puzzle.culprits()
        assert all(b.start <= n <= b.last for b, n in zip(bars, solution, strict=True))
    else:
        assert 0 < len(puzzle.culprits()) < sum(bar.kind == "read" for bar in bars)


def test_the_conclusions_name_the_checkers_answers():
    culprits = {each.id: each.culprits() for each in PUZZLES if not each.solution()}
    timeouts = next(each for each in PUZZLES if each.id == "timeouts")

    assert culprits == {"new-then-old": [1, 4], "once-only": [2, 3]}
    assert timeouts.bars[0].end < timeouts.solution()[0] < NEVER
    assert opener()._repr_html_().count("Not linearizable") == 2


@each_puzzle
def test_a_dot_stays_in_its_bar_and_never_ties_with_another(puzzle):
    cases = [(n, to) for n in range(len(puzzle.bars)) for to in range(-3, SLOTS + 9)]
    moved = "freeSlot(rules, bars, bars.map((bar) => bar.dot), ...each)"

    for (index, _), slot in zip(cases, in_page(puzzle, moved, cases), strict=True):
        bar = puzzle.bars[index]
        assert bar.start <= slot <= bar.last
        assert slot not in [other.dot for other in puzzle.bars if other is not bar]


def test_a_history_that_the_reader_could_not_finish_is_rejected():
    with pytest.raises(ValueError, match="start <= dot < end"):
        write("Ann", 20, 0, 5, dot=5)
    reads = [read("Bob", 7, 0, 5, dot=1), read("Cal", 8, 0, 5, dot=2)]
    with pytest.raises(ValueError, match="no single read"):
        Puzzle("two-faults", reads, "", "", "").culprits()
