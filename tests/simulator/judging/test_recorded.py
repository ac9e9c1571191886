"""The checker against verdicts that others recorded: see recorded/README.md."""

import hashlib
import os

import pytest
import recorded_cases
from brute_force import assert_is_a_witness

from locks_and_quorums.recordings.etcd_runs import enough_to_see
from locks_and_quorums.simulator import CasRegister, check_history, check_linearizable
from locks_and_quorums.simulator.judging.pasted import read_histories
from locks_and_quorums.simulator.judging.reason import counterexample

VENDORED = recorded_cases.vendored_cases()
NEEDS_LOGS = pytest.mark.skipif(
    not os.environ.get("PORCUPINE_ORACLES"),
    reason="we can't redistribute etcd's logs: set PORCUPINE_ORACLES to use your copy",
)


def assert_agrees(case):
    history, model, expected = case

    verdict = check_linearizable(history, model)

    assert verdict.ok == expected
    assert_is_a_witness(verdict.order, verdict.order, model)
    if expected:
        assert_is_a_witness(verdict.order, history, model)


def test_the_verdicts_of_the_store_are_all_there_as_published():
    assert {name: expected for name, (*_, expected) in VENDORED.items()} == {
        "c01-bad.txt": False,
        "c01-ok.txt": True,
        "c10-bad.txt": False,
        "c10-ok.txt": True,
        "c50-bad.txt": False,
        "c50-ok.txt": True,
    }
    texts = b"".join((recorded_cases.VENDORED / name).read_bytes() for name in VENDORED)
    assert hashlib.sha256(texts).hexdigest()[:16] == "d8063a37c722d2eb"
    assert "Copyright (c) 2017-2021 Anish Athalye" in (
        recorded_cases.VENDORED / "LICENSE.md"
    ).read_text(encoding="utf-8")


@pytest.mark.parametrize("name", VENDORED)
def test_the_checker_agrees_on_a_store(name):
    assert_agrees(VENDORED[name])


@pytest.mark.parametrize("name", VENDORED)
def test_a_store_s_file_gets_the_published_verdict(name):
    history, _, expected = VENDORED[name]

    report = check_history((recorded_cases.VENDORED / name).read_bytes())

    assert report.status == ("linearizable" if expected else "not linearizable")
    assert report.operations == len(history)


@NEEDS_LOGS
def test_the_checker_agrees_on_etcd():
    cases = recorded_cases.etcd_cases()
    assert len(cases) == 102
    assert sum(expected for *_, expected in cases.values()) == 23
    for name, case in cases.items():
        print(name)  # shown if it is wrong
        assert_agrees(case)


@NEEDS_LOGS
def test_the_logs_of_etcd_can_be_pasted_and_show_what_the_chapter_counts():
    enough = []
    for text, expected in recorded_cases.etcd_logs().values():
        (history,) = read_histories(text).values()
        stuck = check_linearizable(history, CasRegister()).stuck
        assert (stuck is None) == expected
        shown = counterexample(history, CasRegister(), stuck) if stuck else []
        enough.append(len(shown))

    assert enough == enough_to_see()


@pytest.mark.parametrize("named", [".", "test_data", "test_data/jepsen"])
def test_the_logs_are_read_from_the_named_folder_or_missed_aloud(
    named, monkeypatch, tmp_path
):
    logs = tmp_path / "test_data/jepsen"
    logs.mkdir(parents=True)
    monkeypatch.setenv("PORCUPINE_ORACLES", str(tmp_path / named))
    with pytest.raises(FileNotFoundError, match="PORCUPINE_ORACLES"):
        recorded_cases.etcd_logs()
    for number in range(103):
        (logs / f"etcd_{number:03}.log").write_text(str(number))

    assert recorded_cases.etcd_logs()["etcd_002.log"] == ("2", True)
