"""What the benchmark passes on from Lighthouse's report."""

import json
from types import SimpleNamespace

import lighthouse
import pytest
from playwright import sync_api

pytestmark = [pytest.mark.slow, pytest.mark.portable]

WARNING = "The tested device appears to have a slower CPU than Lighthouse expects."
REPORT = {
    "audits": {name: {"numericValue": 1} for name in lighthouse.TIMES},
    "categories": {name: {"score": 1, "auditRefs": []} for name in lighthouse.LEAST},
    "runWarnings": [WARNING],
}


def test_a_warning_is_printed_once_and_fails_nothing(monkeypatch, capsys):
    done = SimpleNamespace(stdout=json.dumps(REPORT))
    monkeypatch.setattr(lighthouse.subprocess, "run", lambda *_, **__: done)
    monkeypatch.setattr(lighthouse, "install", lambda: None)
    monkeypatch.setattr(lighthouse, "simulation_times", lambda _: None)

    assert lighthouse.main(["book/index", "--runs", "2"]) == 0
    assert capsys.readouterr().out.count(WARNING) == 1


def test_a_simulation_that_never_starts_is_reported_as_a_failure(monkeypatch, capsys):
    def time_out(_):
        raise sync_api.TimeoutError("Timeout 30000ms exceeded.")

    monkeypatch.setattr(lighthouse, "simulation_times", time_out)

    assert lighthouse.tell_opener("page.html", runs=2) is False
    assert "didn't respond" in capsys.readouterr().out
