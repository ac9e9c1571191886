"""Sharding's experiment agrees with the Zipf weights, and supports its answer."""

from functools import cache
from hashlib import md5

import pytest
from chapter_models import Section

pytestmark = pytest.mark.slow

SECTION = Section("sharding")
HARMONIC = sum(1 / rank for rank in range(1, 10_001))
RANGES = "stable_hash(key) % shards", "key * shards // KEYS"


@cache
def plans_of(*edits):
    _, names = SECTION.experiment(*edits)
    return {(p["salted"], p["shards"]): p for p in names["plans"]}, names


def drawn(explorer, percent):
    """Return the speedups by salted keys and shards, and the chart."""
    chart = explorer.experiment(percent)
    points = {
        (int(line.get_label()), shards): gain
        for line in chart.figure.axes[0].lines
        for shards, gain in line.get_xydata()
    }
    return points, chart


def expected_speedup(salted, shards, reads):
    """Add up each key's exact share, without drawing any traffic."""
    loads = [0] * shards
    for key in range(10_000):
        names = [f"{key}#{n}" for n in range(10)] if key < salted else [key]
        each = (reads + (1 - reads) / len(names)) / (key + 1) / HARMONIC
        for name in names:
            hashed = int(md5(f"key{name}".encode()).hexdigest()[:16], 16)
            loads[hashed % shards] += each
    return 1 / max(loads)


def test_the_table_and_the_chart_match_a_direct_calculation():
    plans, names = plans_of()
    mixed, _ = drawn(SECTION.explorer(names), 35)

    assert len(plans) == 9
    for (salted, shards), plan in plans.items():
        hot = sum(1 / (key + 1) for key in range(salted)) / HARMONIC
        writes_only = expected_speedup(salted, shards, 0)
        assert plan["read cost"] == pytest.approx(1 + 9 * hot, abs=0.1)
        assert plan["speedup"] == pytest.approx(writes_only, rel=0.08)
        with_reads = expected_speedup(salted, shards, 0.35)
        assert mixed[salted, shards] == pytest.approx(with_reads, rel=0.05)


@pytest.mark.parametrize("seed", [7, 8])
def test_the_answer_holds(seed):
    plans, names = plans_of(("Random(1)", f"Random({seed})"))
    gains = {setting: plan["speedup"] for setting, plan in plans.items()}
    mostly_reads, _ = drawn(SECTION.explorer(names), 80)

    assert names["requests"][0] / 50_000 == pytest.approx(0.1, abs=0.01)
    assert gains[0, 100] == 9
    assert max(mostly_reads.values()) < 15
    assert gains[10, 10] < 15 < 20 < gains[10, 50]
    assert gains[10_000, 50] == pytest.approx(gains[10, 50], rel=0.15)
    assert plans[10_000, 50]["read cost"] == 10


def test_without_a_hot_key_only_more_shards_help():
    plans, _ = plans_of(("SKEW = 1", "SKEW = 0"))

    assert plans[0, 50]["speedup"] > 40
    assert plans[10, 50]["speedup"] == pytest.approx(plans[0, 50]["speedup"], abs=1)
    assert plans[10_000, 100]["speedup"] < 1.2 * plans[0, 100]["speedup"]


def test_more_buckets_help_writes_and_cost_reads():
    plans, _ = plans_of(("range(10)", "range(32)"))

    assert plans[10, 100]["speedup"] > 50
    assert plans[10, 100]["read cost"] > 10


@pytest.mark.parametrize("edits", [[], [("SKEW = 1", "SKEW = 0")], [RANGES]])
def test_the_axes_stay_and_hold_every_result(edits):
    explorer = SECTION.explorer(plans_of(*edits)[1])
    limits = set()
    for percent in 0, 15, 100:
        points, chart = drawn(explorer, percent)
        view = chart.figure.axes[0].viewLim
        limits.add(view.bounds)
        assert all(view.contains(n, gain) for (_, n), gain in points.items())

    assert len(limits) == 1


@pytest.mark.parametrize(
    ("edits", "percent", "says"),
    [
        ([], 10, "salts 10 keys, for a speedup of 27."),
        ([], 80, "salts 0 keys, for a speedup of 9."),
        ([RANGES], 0, "salts 10,000 keys, for a speedup of 40."),
        ([("50, 100)", "50, 200)")], 0, "on 200 shards"),
    ],
)
def test_the_caption_names_the_best_plan(edits, percent, says):
    assert says in SECTION.explorer(plans_of(*edits)[1]).experiment(percent).alt
