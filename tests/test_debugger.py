"""The course works in a kernel whose debugger is on, as JupyterLab turns it on."""

import subprocess
from itertools import count

import pytest
from building import ROOT
from jupyter_client.manager import start_new_kernel

pytestmark = pytest.mark.weekly

MODEL = """\
from locks_and_quorums.network import Server, run

class Counter(Server):
    async def add(self):
        return 1

async def client(counter):
    return await counter.add()
"""
GRADE = """\
from locks_and_quorums.grading import open_task, judge
from locks_and_quorums.grading.apart import judge_apart
name = "build-a-redis-lock"
print({}(name, open_task(name).solution).ok)
"""
SANDBOX = """\
import sys
from locks_and_quorums.servers.sandbox import Sandbox
with Sandbox() as sandbox:
    sandbox.run("child", [sys.executable, "-c", "pass"], deadline=30)
print(sandbox.directory.exists())
"""


class Debugged:
    def __init__(self, client):
        self.client, self.numbers, self.stops = client, count(1), 0

    def ask(self, command, **arguments):
        request = {"type": "request", "seq": next(self.numbers), "command": command}
        request["arguments"] = arguments
        self.client.control_channel.send(
            self.client.session.msg("debug_request", request)
        )
        return self.client.get_control_msg(timeout=60)["content"]

    def printed_by(self, code):
        """Go on from every breakpoint, and return both streams."""
        sent, text = self.client.execute(code), ""
        while True:
            message = self.client.get_iopub_msg(timeout=50)
            content = message["content"]
            if content.get("event") == "stopped":
                self.stops += 1
                self.ask("continue", threadId=content["body"]["threadId"])
            text += content.get("text", "") + content.get("evalue", "")
            is_ours = message["parent_header"].get("msg_id") == sent
            if is_ours and content.get("execution_state") == "idle":
                return text


@pytest.fixture
def kernel():
    manager, client = start_new_kernel(cwd=ROOT, stderr=subprocess.DEVNULL)
    debugged = Debugged(client)
    debugged.ask("initialize", adapterID="python3", linesStartAt1=True)
    debugged.ask("attach")
    yield debugged
    client.stop_channels()
    manager.shutdown_kernel(now=True)


@pytest.mark.parametrize("judge", ["judge", "judge_apart"])
def test_an_exercise_is_graded_without_a_warning(kernel, judge):
    assert kernel.printed_by(GRADE.format(judge)) == "True\n"


def test_a_labs_processes_start_and_end(kernel):
    assert kernel.printed_by(SANDBOX).endswith("False\n")


def test_a_breakpoint_in_a_model_stops(kernel):
    path = kernel.ask("dumpCell", code=MODEL)["body"]["sourcePath"]
    kernel.ask("setBreakpoints", source={"path": path}, breakpoints=[{"line": 8}])
    kernel.ask("configurationDone")
    kernel.printed_by(MODEL)

    run = 'counter = Counter()\nworld = run({"Ann": client(counter), "C": counter})'
    assert kernel.printed_by(run) == ""
    assert kernel.stops > 0
