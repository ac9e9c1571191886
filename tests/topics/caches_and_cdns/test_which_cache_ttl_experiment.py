"""The experiment on a cache's TTL agrees with the hit ratio formula, and its answer."""

from functools import cache
from math import exp, sqrt
from statistics import mean

import pytest
from building import ROOT
from chapter_models import Section

from locks_and_quorums.topics.caches_and_cdns.protocol import hit_ratio

pytestmark = pytest.mark.slow

SECTION = Section("caches-and-cdns")
RATES = {"popular": 10 / 60, "rare": 1 / 60}
TTLS = [10, 60, 120, 300]
RUNS = 20
TWO_MINUTES = ("TTLS = [10, 60, 120, 300]", "TTLS = [120]")
RETURN = "grants a lease\n"


@cache
def names_after(*edits, seed=0):
    return SECTION.experiment(("    runs=", f"    seed={seed},\n    runs="), *edits)[1]


def column(names, item, ttl, name):
    return [r[name] for r in names["rows"] if (r["item"], r["ttl"]) == (item, ttl)]


def expected_staleness(rate, ttl):
    """An entry has any time left, if it's there, and the last view is a bit sooner."""
    gap = 1 / rate
    last_view = ttl / 2 - gap + gap**2 * (1 - exp(-rate * ttl)) / ttl
    return hit_ratio(rate, ttl) * last_view


@pytest.mark.parametrize("seed", range(3))
def test_misses_and_staleness_follow_their_formulas(seed):
    names = names_after(seed=seed)

    for item, rate in RATES.items():
        for ttl in TTLS:
            misses = mean(column(names, item, ttl, "miss %"))
            margin = {"popular": 3, "rare": 13}[item]
            steady = 100 * (1 - hit_ratio(rate, ttl))
            assert misses == pytest.approx(steady, abs=margin)
            stale = column(names, item, ttl, "stale s")
            error = ttl / sqrt(12 * RUNS)  # of a mean of uniform times
            expected = expected_staleness(rate, ttl)
            assert mean(stale) == pytest.approx(expected, abs=4 * error)
            assert max(stale) < ttl


@pytest.mark.parametrize("seed", range(3))
def test_one_or_two_minutes_meets_both_limits(seed):
    names = names_after(seed=seed)
    misses = {ttl: mean(column(names, "popular", ttl, "miss %")) for ttl in TTLS}
    worst = {ttl: max(column(names, "popular", ttl, "stale s")) for ttl in TTLS}
    rare = {ttl: mean(column(names, "rare", ttl, "miss %")) for ttl in TTLS}

    assert [ttl for ttl in TTLS if misses[ttl] < 15 and worst[ttl] < 150] == [60, 120]
    assert misses[120] == pytest.approx(5, abs=0.7)
    assert round(misses[120] - misses[300]) == 3
    assert rare[120] < rare[60]


def test_restarting_the_ttl_on_reads_keeps_the_old_price_to_the_end():
    names = names_after((RETURN, f"{RETURN}        self.start_ttl()\n"), TWO_MINUTES)

    assert mean(column(names, "popular", 120, "miss %")) < 1
    assert min(column(names, "popular", 120, "stale s")) > 500


def test_nothing_is_stale_if_the_delete_arrives():
    names = names_after(("MissesDeletes(ttl)", "CacheServer(ttl)"), TWO_MINUTES)

    assert not any(row["stale s"] for row in names["rows"])
    assert SECTION.explorer(names).experiment(30).alt.startswith("No old price")


def test_deleting_first_does_not_keep_the_price_from_changing():
    update, delete = "    await database.update(price)\n", "    await cache.delete()\n"
    names = names_after((update + delete, delete + update), TWO_MINUTES)

    assert max(row["stale s"] for row in names["rows"]) > 60


def test_the_limit_moves_the_lines_and_not_the_axes():
    sweep = SECTION.explorer(names_after(seed=0)).experiment
    limits = set()

    for limit, ttl in (0, 10), (90, 120), (150, 300):
        chart = sweep(limit)
        assert chart.alt.endswith(f"as short as {ttl} s.")
        limits |= {(each.get_xlim(), each.get_ylim()) for each in chart.figure.axes}
    assert len(limits) == 1


def test_the_catalogs_hit_ratios_follow_zipfs_law():
    def percent(items, edges=1):
        total = sum(1 / rank for rank in range(1, items + 1))
        shares = (1 / rank / total for rank in range(1, items + 1))
        return f"{sum(s * hit_ratio(1000 / edges * s, 60) for s in shares):.0%}"

    page = (ROOT / "book/caches-and-cdns.ipynb").read_text("utf-8")
    small, large, split = percent(1000), percent(100_000), percent(100_000, edges=100)

    assert f"{small} for 1,000 items, but only {large} for 100,000" in page
    assert f"over 100 edges, that {large} falls to {split}" in page
