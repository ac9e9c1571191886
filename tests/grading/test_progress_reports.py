"""A long check shows that it's advancing, and a long loop shows its line."""

import json
import os
import subprocess
import sys

import psutil
import pytest
from building import ROOT
from jupyter_client.manager import start_new_kernel
from verdicts import reported

from locks_and_quorums import simulator
from locks_and_quorums.grading import open_task
from locks_and_quorums.grading.answer import Answer
from locks_and_quorums.grading.progress import LOG_VARIABLE, LONG_LOOP, YOUR_CODE
from locks_and_quorums.grading.task import _grade
from locks_and_quorums.simulator.heartbeat import HEARTBEAT

LOOP = "for _ in range(25_000): pass\n"


@pytest.fixture
def beats():
    found = []
    token = HEARTBEAT.set(lambda: found.append(None))
    yield found
    HEARTBEAT.reset(token)


@pytest.mark.parametrize("name", ["repair-a-ride", "sell-under-a-lock"])
def test_a_graders_search_has_a_heartbeat(name, beats):
    _grade(open_task(name), open_task(name).starter)

    assert len(beats) > 3


def test_a_search_of_plain_states_has_a_heartbeat(beats):
    simulator.search(0, lambda n: [("add", (n + 1) % 10)], lambda n: True)

    assert len(beats) == 10


def test_counted_iterations_have_a_heartbeat(beats):
    Answer(f"{LOOP}def rule(): pass", "rule")

    assert len(beats) == 2


def test_a_long_loop_shows_its_line_until_it_ends():
    source = f"{LOOP}def broken(shop):\n    for _ in range(6_000): pass\n    1 / 0"

    assert reported("find-the-rule", source)[1] == [f"line 2{LONG_LOOP}", YOUR_CODE]


@pytest.mark.parametrize("call", ["db.fetchval('SELECT 1')", "helper()"])
def test_a_loop_that_forgets_await_is_stopped_before_it_counts_as_long(call):
    source = f"""async def helper(): pass
async def buy(db, number, wallet, product, n):
    while {call}: pass"""

    judged, reports = reported("buy-with-credit", source)

    assert judged.text.startswith("Line 4: ")
    assert "Put `await` before" in judged.text
    assert reports == ["scenario 1 of 6"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["grading judge find-the-rule", "teaching.worker find-the-rule 60 1024"]
)
def test_a_grading_process_logs_its_reports_and_heartbeats(command, tmp_path):
    (log := tmp_path / "log").touch()

    subprocess.run(
        [sys.executable, "-m", *f"locks_and_quorums.{command}".split()],
        input=LOOP.encode(),
        cwd=ROOT,
        env=os.environ | {LOG_VARIABLE: str(log)},
        check=True,
    )

    assert set(log.read_text().splitlines()) == {YOUR_CODE, "", f"line 2{LONG_LOOP}"}


@pytest.fixture(scope="module")
def kernel():
    manager, client = start_new_kernel(cwd=ROOT)
    try:
        client.execute_interactive(
            "%load_ext locks_and_quorums.grading\n"
            "from locks_and_quorums.grading import watching\n"
            "watching.SAMPLE_SECONDS = 0"  # so that even a short verdict has a status
        )
        yield manager, client
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)


def outputs_of(client, code, allow_stdin=True, on_output=lambda text: None):
    kinds = []

    def note(message):
        if not message["msg_type"].startswith(("status", "execute_input", "comm_")):
            kinds.append(message["msg_type"])
            on_output(json.dumps(message["content"]))

    client.execute_interactive(
        code, allow_stdin=allow_stdin, output_hook=note, timeout=120
    )
    return kinds


@pytest.mark.slow
def test_in_a_kernel_the_verdict_replaces_the_status(kernel):
    kinds = outputs_of(kernel[1], "%%task find-the-rule\npass")

    assert kinds[-3:] == ["display_data", "clear_output", "execute_result"]


@pytest.mark.slow
def test_a_batch_run_and_a_cell_with_other_code_are_never_cleared(kernel):
    batch = outputs_of(kernel[1], "%%task find-the-rule\npass", allow_stdin=False)
    call = "get_ipython().run_cell_magic('task', 'find-the-rule', 'pass')"

    assert batch == outputs_of(kernel[1], call) == ["execute_result"]


@pytest.mark.slow
def test_an_interrupt_leaves_no_status_and_no_process(kernel):
    manager, client = kernel
    graders = []

    def interrupt(text):
        if LONG_LOOP in text:
            graders.extend(psutil.Process(manager.provisioner.pid).children())
            manager.interrupt_kernel()

    deaf = "import signal; signal.signal(signal.SIGINT, signal.SIG_IGN)"
    code = f"%%task find-the-rule\n{deaf}\n{LOOP}signal.pause()"
    kinds = outputs_of(client, code, on_output=interrupt)

    assert kinds[-2:] == ["clear_output", "error"]
    assert [each.is_running() for each in graders] == [False]
