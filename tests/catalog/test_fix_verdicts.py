"""A fix stage gives its verdict as soon as the reader has put the fix to the test."""

import pytest
from sample_scenes import SIMULATIONS, drawn_once

from locks_and_quorums.figures.scenes import Fix
from locks_and_quorums.figures.scenes.graph import shortest_run
from locks_and_quorums.figures.scenes.scene import SceneError
from locks_and_quorums.topics.template_chapter.diagram import model

# Where the attack alone settles nothing: the run that shows the fix at work, or that
# does what the goal asks.
FULL_RUNS = {
    "add-a-shard": "add-58 remove-0",
    "coordinator-crash": "deliver-prepare-1 deliver-prepare-2 crash recover "
    "deliver-abort-1 deliver-abort-2",
    "failure-detection": "cut-n1-n2 ping deliver timeout" + " deliver" * 4,
    "linearizable-reads": "partition elect write commit ack read confirm respond",
    "local-writes": "write-ann-europe write-bob-america replicate-ann-america "
    "forward-bob-europe replicate-bob-america",
    "optimistic-locking": "ann-select ann-update bob-select ann-commit bob-update "
    "bob-rollback bob-select bob-update bob-commit",
    "pessimistic-locking": "ann bob ann ann bob bob",
    "quorum-reads": "start-bob request-bob-r1 request-bob-r2 request-bob-r1-2 "
    "request-bob-r2-2 start-cal request-cal-r2 request-cal-r3",
    "read-routing": "read-f1 read-f2",
    "split-brain": "partition timeout vote book-Ann book-Bob",
    "transactional-outbox": "commit crash restart publish deliver",
    "two-carts": "disconnect europe-remove america-add reconnect",
}


def verdicts(positions, names, release=False):
    """Return, for each of the moves that is possible, whether it earns the verdict."""
    here, earned = positions[0], []
    for name in names:
        if move := next((m for m in here.transitions if m.name == name), None):
            here = positions[move.target]
            earned.append(move.decisive or here.distance == 0)
    # A fix that holds a move back is still at work while there's only one way on.
    held_back = len(earned) < len(names)
    while release and held_back and not any(earned) and len(here.transitions) == 1:
        (move,) = here.transitions
        here = positions[move.target]
        earned.append(move.decisive or here.distance == 0)
    return earned


@pytest.mark.slow
@pytest.mark.parametrize("name", SIMULATIONS)
def test_repeating_the_attack_earns_the_verdict(name):
    attack = []
    for drawn in drawn_once(name).stages:
        if drawn.stage.kind == "challenge":
            attack = [move.name for move in shortest_run(drawn.positions)]
        elif drawn.stage.kind == "fix":
            run = FULL_RUNS[name].split() if name in FULL_RUNS else attack
            *earlier, last = verdicts(drawn.positions, run, release=True)
            assert last
            assert not any(earlier)


@pytest.mark.parametrize(
    ("name", "run", "earned"),
    [
        ("redlock-majority", "crash-r3 start-r3 acquire-Bob", True),
        ("redlock-majority", "crash-r5 start-r5 acquire-Bob", False),
        ("redlock-majority", "acquire-Bob crash-r3 start-r3", False),
        ("lease-expiry", "acquire-Ann crash-Ann wait wait wait acquire-Bob", True),
        ("lease-expiry", "acquire-Ann wait wait wait finish-Ann", True),
        ("lease-expiry", "acquire-Ann crash-Ann wait acquire-Bob", False),
        ("cascading-failure", "request-Ann request-Bob request-Ann request-Cal", True),
        ("cascading-failure", "request-Ann request-Cal", False),
    ],
)
def test_only_a_run_that_tests_the_fix_earns_the_verdict(name, run, earned):
    (fix,) = (each for each in drawn_once(name).stages if each.stage.kind == "fix")

    *earlier, last = verdicts(fix.positions, run.split())

    assert earlier == [False] * (len(run.split()) - 1)
    assert last == earned


def test_a_condition_that_no_move_meets_is_an_error():
    fix = Fix(
        model(token=True), goal="", intro="", bounds="", decisive=lambda *_: False
    )

    with pytest.raises(SceneError, match="decisive"):
        fix.positions()
