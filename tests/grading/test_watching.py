"""Time ends only an answer that makes no progress, unless the user sets a limit."""

import subprocess
import sys
from types import SimpleNamespace

import psutil
import pytest

from locks_and_quorums import process_time
from locks_and_quorums.grading import open_task, watching
from locks_and_quorums.grading.apart import judge_apart
from locks_and_quorums.grading.progress import LONG_LOOP
from locks_and_quorums.grading.watching import Timeout, watch
from locks_and_quorums.servers import wait_until

HOURS = 10_000


@pytest.fixture
def simulate(monkeypatch):
    """Watch a process in simulated time, and return its timeout and when it ended."""

    def run(
        lasts=HOURS,
        *,
        share=1,
        asleep=False,
        reports=range(HOURS),
        words="scenario 1 of 2",
        seconds=None,
    ):
        now = 0

        def sleep(_):
            nonlocal now
            now += 1

        def usage(_):
            return None if share is None else (now * share, asleep)

        monkeypatch.setattr(watching, "monotonic", lambda: now)
        monkeypatch.setattr(watching, "sleep", sleep)
        monkeypatch.setattr(process_time, "_usage", usage)
        process = SimpleNamespace(pid=0, poll=lambda: 0 if now >= lasts else None)
        log = SimpleNamespace(read=lambda: f"{words}\n\n" * (now in reports))
        return watch(process, log, seconds, lambda _: None), now

    return run


def test_a_starved_process_may_be_silent_for_minutes_and_take_hours(simulate):
    assert simulate(share=0.02, reports=range(0, HOURS, 300)) == (None, HOURS)


@pytest.mark.parametrize(
    ("process", "end"),
    [
        pytest.param({}, 70, id="computing"),
        pytest.param({"share": 0.25}, 250, id="computing on a busy machine"),
        pytest.param({"share": 0}, 70, id="blocked"),
        pytest.param({"share": 0.02, "asleep": True}, 70, id="polling"),
        pytest.param({"share": None}, 70, id="without psutil"),
    ],
)
def test_a_minute_of_its_own_time_without_progress_ends_it(simulate, process, end):
    assert simulate(reports=range(11), **process) == (Timeout(60, False), end)


def test_even_progress_ends_after_ten_minutes_of_its_own_time(simulate):
    assert simulate(share=0.5) == (Timeout(600, True), 1200)
    assert simulate(share=0.02, asleep=True) == (Timeout(600, True), 600)


def test_without_psutil_real_time_does_not_stand_in_for_that_total(simulate):
    assert simulate(share=None) == (None, HOURS)


@pytest.mark.parametrize(
    ("process", "was_progressing"),
    [
        pytest.param({"share": 0.02}, True, id="searching"),
        pytest.param({"share": 0.02, "reports": ()}, True, id="starting"),
        pytest.param({"share": 0.02, "reports": [5]}, False, id="stuck early"),
        pytest.param({"reports": range(24)}, False, id="stuck late"),
        pytest.param({"words": f"line 3{LONG_LOOP}"}, False, id="looping"),
    ],
)
def test_an_explicit_limit_caps_the_real_time(simulate, process, was_progressing):
    assert simulate(seconds=30, **process) == (Timeout(30, was_progressing), 31)


def test_an_explicit_limit_replaces_the_default_ones(simulate):
    assert simulate(900, reports=[1], seconds=1000) == (None, 900)


@pytest.mark.slow
def test_a_real_process_is_charged_for_computing_and_for_being_blocked():
    code = (
        "import time\nwhile time.process_time() < 0.1: pass\nprint()\ninput()\n9**9**9"
    )
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "bufsize": 0}
    with psutil.Popen([sys.executable, "-uc", code], **pipes) as process:
        blocked, computing = (process_time.ProcessTimer(process.pid) for _ in range(2))
        try:
            process.stdout.readline()
            wait_until(lambda: process.status() == "sleeping", "it to block", 30)
            blocked.sample(HOURS)
            process.stdin.write(b"\n")
            wait_until(lambda: process.status() == "running", "it to compute", 30)
            computing.sample(HOURS)
        finally:
            process.kill()

    assert (blocked.seconds == HOURS) != psutil.MACOS  # where sleep isn't believed
    assert 0 < computing.seconds < HOURS


def test_on_macos_a_process_that_computes_is_not_believed_to_sleep(monkeypatch):
    monkeypatch.setattr(psutil, "MACOS", True)
    monkeypatch.setattr(psutil.Process, "status", lambda _: psutil.STATUS_SLEEPING)
    monkeypatch.setattr(psutil.Process, "children", lambda _: [])
    times = SimpleNamespace(user=2, system=1)
    monkeypatch.setattr(psutil.Process, "cpu_times", lambda _: times)
    timer = process_time.ProcessTimer(psutil.Process().pid)

    timer.sample(10)
    assert timer.seconds == 3
    timer.sample(10)  # in which it didn't run, so it's blocked
    assert timer.seconds == 13


@pytest.mark.slow
def test_a_launcher_is_charged_for_what_its_child_computes():
    code = "import time\nwhile time.process_time() < 0.5: pass\nprint()\ninput()"
    command = ["sh", "-c", '"$0" -uc "$1"; exit', sys.executable, code]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen(command, **pipes) as launcher:
        launcher.stdout.readline()
        timer = process_time.ProcessTimer(launcher.pid)
        timer.sample(0)
        launcher.communicate(b"\n")

    assert timer.seconds > 0.4


@pytest.mark.slow
@pytest.mark.parametrize("has_psutil", [True, False])
def test_a_blocked_lock_is_ended_by_default(has_psutil, monkeypatch):
    monkeypatch.setitem(sys.modules, "psutil", psutil if has_psutil else None)
    monkeypatch.setattr(watching, "STALL_SECONDS", 1)
    monkeypatch.setattr(watching, "SUSPICIOUS_SECONDS", 1)
    source = "import threading\nlock = threading.Lock()\nlock.acquire()\nlock.acquire()"

    judged = judge_apart("find-the-rule", source)

    assert judged.is_unchecked
    assert "a call that never returns" in judged.text


def test_a_limit_that_ends_a_right_answer_blames_no_loop():
    judged = judge_apart("sell-a-seat", open_task("sell-a-seat").solution, seconds=0)

    assert judged.is_unchecked
    assert "still making progress" in judged.text
    assert "loop" not in judged.text
