"""Long histories take linear work and memory, and the shortcuts for them are sound."""

import gc
import random
import tracemalloc

import pytest
from brute_force import Bare, drawn_history
from measure_histories import WORKLOADS, generate, measure

from locks_and_quorums.simulator import (
    KeyValue,
    Operation,
    check_history,
    check_linearizable,
    judge_history,
)
from locks_and_quorums.simulator.judging import hints, ordering, reason
from locks_and_quorums.simulator.judging.history import in_order
from locks_and_quorums.simulator.judging.pasted import parse_history
from locks_and_quorums.simulator.judging.report import check_parsed

pytestmark = pytest.mark.weekly


@pytest.mark.parametrize("workload", WORKLOADS)
def test_a_late_stale_read_is_found_without_revisiting_the_history(workload):
    report = check_history(generate(workload, 3_000, valid=False), limit=6_000)

    assert report.violation.result == "old"
    assert report.is_counterexample
    assert len(report.excerpt) == 2


@pytest.mark.parametrize("workload", WORKLOADS)
def test_memory_grows_linearly(workload):
    peaks = []
    for count in (1_500, 6_000):
        parsed = parse_history(generate(workload, count, valid=True))
        gc.collect()
        tracemalloc.start()
        report = check_parsed(parsed)
        peaks.append(tracemalloc.get_traced_memory()[1])
        tracemalloc.stop()
        assert report

    assert peaks[1] < 6 * peaks[0]
    assert peaks[1] < 2_000 * 6_000


def test_large_states_count_toward_the_limit():
    appends = [
        Operation(n % 2, "append", ("k", "x" * 1_000), None, n, n + 1)
        for n in range(500)
    ]

    assert check_linearizable(appends, KeyValue(), limit=5_000).ok is None


def test_an_excerpt_that_proves_nothing_by_itself_is_labeled():
    chain = [f"a: cas({n}, {n + 1}) -> True [{n}, {n}]" for n in range(1_000)]

    drawing = judge_history("\n".join([*chain, "b: read() -> 0 [2000, 2001]"]), 0)

    assert drawing.verdict.violation in drawing.verdict.excerpt
    assert not drawing.verdict.is_counterexample
    assert "enough" not in drawing.caption


@pytest.mark.parametrize("kind", ["register", "unique", "store"])
def test_shortcuts_do_not_change_the_first_violation(kind, monkeypatch):
    monkeypatch.setattr(ordering, "PATIENCE", 8)
    monkeypatch.setattr(ordering, "STATES_PER_OPERATION", 8)
    monkeypatch.setattr(hints, "LOOKAHEAD", 2)
    for seed in range(100):
        history, model = drawn_history(random.Random(seed), kind, 25, 3, astray=1)

        fast, plain = (check_linearizable(history, m) for m in (model, Bare(model)))

        assert (fast.ok, fast.stuck) == (plain.ok, plain.stuck)


@pytest.mark.parametrize("kind", ["register", "store"])
def test_a_probe_never_refutes_a_valid_history(kind):
    def probes(search, count):
        for search._walk.reached in range(count):
            assert not (yield from search._probe(effort=200))

    steps = 0
    for seed in range(40):
        history, model = drawn_history(random.Random(seed), kind, 40, 4, astray=0)
        known = hints.Hints(in_order(history), model)
        steps += len(list(probes(ordering.Search(known), known.part.completed)))

    assert steps > 1_000


@pytest.mark.parametrize("kind", ["register", "unique", "store"])
def test_shrinking_never_invents_a_violation(kind):
    for seed in range(200):
        rng = random.Random(seed)
        history, model = drawn_history(rng, kind, 20, 3, astray=0)
        shrinker = reason.Shrinker(history, model, Operation("end", "read"))

        kept = shrinker.self_contained(rng.sample(range(20), 16))

        assert check_linearizable([shrinker.operations[n] for n in kept], model).ok


def test_the_benchmark_runs():
    assert measure("register", 100, valid=False).megabytes > 1


@pytest.mark.parametrize("clients", [1, 3])
def test_appends_that_follow_each_other_take_linear_memory(clients):
    def check(count, ending=""):
        step = 1 + (clients > 1)  # only one client's own times may touch
        history = [
            Operation(
                n % clients, "append", ("k", f"x {n} y"), None, step * n, step * n + 1
            )
            for n in range(count)
        ]
        whole = "".join(each.args[1] for each in history) + ending
        history.append(Operation(0, "get", ("k",), whole, 9 * count, 9 * count))
        tracemalloc.start()
        verdict = check_linearizable(history, KeyValue())
        peak = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        assert verdict.order[:count] == history[:count]
        return verdict.ok, peak

    (_, small), (ok, large) = check(2_500), check(10_000)

    assert ok is True
    assert large < 6 * small
    assert check(10_000, "lost")[0] is False
