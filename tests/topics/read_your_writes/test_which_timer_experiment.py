"""The experiment on timers and tokens agrees with arithmetic, and with its answer."""

from math import ceil

import pytest
from chapter_models import Section

pytestmark = pytest.mark.slow

SECTION = Section("read-your-writes")
TIMERS = [2, 10, 30, 60]


def counts_after(*edits):
    rows = SECTION.experiment(*edits)[1]["rows"]
    return {(r["Lag (s)"], r["Route"]): (r["Stale"], r["Leader"]) for r in rows}


def test_a_timer_is_stale_until_the_lag_ends_and_a_token_loads_the_leader_instead():
    expected = {}
    for lag in 0.1, 40:
        behind = ceil(lag)  # reads before the follower has the write
        expected[lag, "token"] = 0, behind
        for timer in TIMERS:
            expected[lag, f"{timer} s"] = max(0, behind - timer), timer

    assert counts_after() == expected


def test_a_timer_caps_a_tokens_load_and_brings_stale_reads_back():
    counts = counts_after(("now < timer", "now < timer and applied < token"))

    assert counts[0.1, "10 s"] == (0, 1)
    assert counts[40, "10 s"] == (30, 10)


def test_a_model_that_compares_positions_gives_every_row_the_tokens_counts():
    counts = counts_after(("now < timer", "applied < token"))

    assert all(each == counts[lag, "token"] for (lag, _), each in counts.items())


def test_a_request_without_the_token_is_stale_for_the_whole_lag():
    assert counts_after(("token = latest", "token = 0"))[40, "token"] == (40, 0)


def test_the_timer_moves_the_lines_and_not_the_axes():
    sweep = SECTION.explorer(SECTION.experiment()[1]).experiment
    limits = set()

    for timer in 0, 25, 60:
        chart = sweep(timer)
        stale, load = (list(each.lines[0].get_ydata()) for each in chart.figure.axes)
        assert stale == [max(0, lag - timer) for lag in range(1, 61)]
        assert load == [timer] * 60
        assert f"at least {timer} reads, and up to {60 - timer} are" in chart.alt
        assert "as few as 1, and 0 are stale." in chart.alt
        limits |= {(each.get_xlim(), each.get_ylim()) for each in chart.figure.axes}
    assert len(limits) == 1
