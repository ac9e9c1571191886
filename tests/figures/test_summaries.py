"""`summarize` agrees with pandas, and claims no more than its rows support."""

import math
import random
import re

import numpy as np
import pandas as pd
import pytest

from locks_and_quorums.figures import summarize


def figure(values, statistic="mean"):
    return summarize([{"x": each} for each in values], **{statistic: "x"}).rows[0][0]


def test_it_groups_and_skips_missing_values_as_pandas_does():
    rng = random.Random(0)
    rows = [
        {"w": w, "name": name, "ms": rng.choice([None, math.nan, rng.gauss(50 * w, 3)])}
        for w in (2, 1)
        for name in "ab"
        for _ in range(900)
    ]
    groups = pd.DataFrame(rows).groupby(["w", "name"], sort=False)["ms"]

    shown = summarize(rows, by=["w", "name"], mean=["ms"], p99=["ms"])

    assert shown.columns == ["w", "name", "ms", "p99 ms"]
    for w, name, mean, p99 in shown.rows:
        assert float(mean) == pytest.approx(groups.mean()[int(w), name], abs=0.5)
        assert float(p99) == pytest.approx(groups.quantile(0.99)[int(w), name], abs=2)


@pytest.mark.parametrize(
    ("hits", "runs", "text"),
    [
        (360, 1000, "35%"),
        (3330, 10_000, "33%"),
        (12, 400, "3%"),
        (0, 400, "0%"),
        (1, 400, "<1%"),
        (399, 400, ">99%"),
        (400, 400, "100%"),
        (31, 10_000, "0.3%"),
        (19_980, 20_000, "99.9%"),
        (19_998, 20_000, "99.99%"),
    ],
)
@pytest.mark.parametrize("kind", [bool, np.bool_])
def test_a_rate_is_rounded_to_its_margin_but_never_to_never(hits, runs, text, kind):
    assert figure([kind(n < hits) for n in range(runs)]) == text


def test_a_rounded_rate_is_seldom_more_than_a_step_from_the_truth():
    rng = random.Random(0)
    shown = [figure([rng.random() < 0.35 for _ in range(400)]) for _ in range(100)]

    assert sum(each in ("30%", "35%", "40%") for each in shown) >= 95


@pytest.mark.parametrize(
    ("values", "text"),
    [
        ([2 / 3], "0.667"),
        ([0.1] * 7, "0.1"),
        ([12_345], "12,345"),
        ([-4, -4], "-4"),
        ([1, math.inf], "inf"),
        ([None], ""),
    ],
)
def test_an_exact_value_keeps_its_digits(values, text):
    assert figure(values) == text


def test_a_mean_near_its_limit_keeps_what_sets_it_apart():
    rng = random.Random(0)

    assert figure([rng.gauss(99.9, 0.01) for _ in range(1000)]).startswith("99.9")
    assert figure([1] * 996 + [0] * 4) == ">0.99"


def test_close_settings_keep_their_own_labels():
    rows = [{"loss": loss, "x": 1} for loss in (0.0001, 0.0005, 0.00125, 0.1 + 0.2)]

    labels = [row[0] for row in summarize(rows, by="loss", mean="x").rows]

    assert labels == ["0.0001", "0.0005", "0.00125", "0.3"]


def test_the_caption_says_when_a_column_leaves_runs_out():
    rows = [{"ms": 4 if n < 30 else None, "failed": n >= 30} for n in range(100)]

    caption = summarize(rows, mean=["ms", "failed"]).caption

    assert "100 runs." in caption
    assert caption.endswith("Fewer runs count for ms (30).")


def test_a_long_tail_leaves_a_time_its_first_digit():
    assert figure([21] * 397 + [500] * 3, "p99") == "20"
    assert figure([1] * 99 + [2000]) == "20"


def test_rates_share_a_scale_and_other_columns_have_their_own():
    rows = [{"n": n, "lost": k < n, "ms": 1000 * n} for n in (1, 2) for k in range(4)]

    html = summarize(rows * 900, by="n", mean=["lost", "ms"])._repr_html_()

    lengths = [float(each) for each in re.findall(r"--bar:([\d.]+)", html)]
    assert [each / max(lengths) for each in lengths] == [0.25, 0.5, 0.5, 1]


def test_no_failure_is_not_called_a_pass_and_text_stays_text():
    rows = [{"<i>": "<b>", "lost": False}] * 2

    shown = summarize(rows, "<u>", by="<i>", mean="lost")

    assert shown.tone == "plain"
    assert "no run showed it" in shown.caption
    assert not re.search("<[ibu]>", shown._repr_html_())


@pytest.mark.parametrize(
    ("rows", "options", "says"),
    [
        ([], {"mean": "x"}, "list of dicts"),
        (pd.DataFrame({"x": [1]}), {"mean": "x"}, "list of dicts"),
        ([{"x": 1}], {}, "name a column"),
        ([{"x": 1}], {"mean": "y"}, r"'y'.*\['x'\]"),
        ([{"x": "3"}], {"mean": "x"}, "holds '3'"),
        ([{"x": 1}] * 99, {"p99": "x"}, "at least 100 values"),
    ],
)
def test_bad_input_says_what_is_wrong(rows, options, says):
    with pytest.raises((TypeError, ValueError), match=says):
        summarize(rows, **options)
