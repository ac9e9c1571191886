"""The experiment on W and R agrees with a direct calculation, and with its answer."""

import numpy as np
import pandas as pd
import pytest
from chapter_models import Section

pytestmark = pytest.mark.slow

SECTION = Section("quorums")
RUNS, MANY = 400, 200_000


def calculated(w, r, wait=0):
    """Return many outcomes by Bailis's rule, from each replica's four delays."""
    rng, size = np.random.default_rng(0), (MANY, 3)

    def mixture(share, scale, shape, rate, stalls=0.0):
        pareto = scale * (1 + rng.pareto(shape, size))
        tail = rng.exponential(1 / rate, size)
        usual = np.where(rng.random(size) < share, pareto, tail)
        return np.where(rng.random(size) < stalls, 100, usual)

    write = mixture(0.38, 1.05, 1.51, 0.183, stalls=0.02)
    read = mixture(0.9122, 0.235, 10, 1.66, stalls=0.02)
    ack, response = (mixture(0.9122, 0.235, 10, 1.66) for _ in range(2))
    acked = np.sort(write + ack)[:, [w - 1]]
    answered = np.sort(read + response)[:, [r - 1]]
    is_fresh = (write <= acked + wait + read) & (read + response <= answered)
    return {
        "stale": ~is_fresh.any(axis=1),
        "write ms": acked.ravel(),
        "read ms": answered.ravel(),
    }


def assert_is_likely(count, share):
    margin = 4 * (RUNS * share * (1 - share)) ** 0.5
    assert count == pytest.approx(RUNS * share, abs=margin)


@pytest.fixture(scope="module", params=[0, 1, 2])
def names(request):
    return SECTION.experiment(("runs=400", f"runs=400, seed={request.param}"))[1]


def test_the_rows_match_a_direct_calculation(names):
    for (w, r), runs in pd.DataFrame(names["rows"]).groupby(["w", "r"]):
        expected = calculated(w, r)
        assert_is_likely(runs["stale"].sum(), expected["stale"].mean())
        for time in "write ms", "read ms":
            for limit in np.quantile(expected[time], [0.5, 0.9]):
                assert_is_likely(
                    (runs[time] > limit).sum(), (expected[time] > limit).mean()
                )


def test_the_answer_holds_for_other_seeds(names):
    groups = pd.DataFrame(names["rows"]).groupby(["w", "r"])
    p99 = groups[["write ms", "read ms"]].quantile(0.99)
    is_fresh = ~groups["stale"].any()

    assert [w + r > 3 for w, r in is_fresh.index] == list(is_fresh)
    assert list(p99[is_fresh & (p99 < 50).all(axis=1)].index) == [(2, 2)]
    assert p99["write ms"][1, 1] < p99["write ms"][2, 2]


@pytest.mark.weekly
def test_waiting_makes_stale_reads_rare_on_axes_that_stay(names):
    sweep = SECTION.explorer(names).experiment
    charts = {wait: sweep(wait) for wait in (0, 40)}

    for wait, chart in charts.items():
        count = int(chart.alt.split(", ")[1].split()[0])
        assert_is_likely(count, calculated(1, 1, wait)["stale"].mean())
        assert chart.figure.axes[0].patches[0].get_height() == 100 * count / RUNS
    assert 0 < count < 0.05 * RUNS
    assert charts[40].figure.axes[0].patches[3].get_height() < 1  # W = 1 and R = 2
    first, last = ([a.viewLim.bounds for a in c.figure.axes] for c in charts.values())
    assert first == last


def test_the_numbers_follow_the_readers_model():
    fewer = ("runs=400", "runs=100")
    _, oldest = SECTION.experiment(fewer, ("max(responses", "min(responses"))
    _, repaired = SECTION.experiment(
        fewer, ("# no write-back", "await put(replicas, newest)")
    )

    assert any(row["stale"] for row in oldest["rows"] if row["w"] == row["r"] == 2)
    reads = pd.DataFrame(repaired["rows"]).query("r == 1")["read ms"]
    assert reads.median() > 4 * np.median(calculated(1, 1)["read ms"])
