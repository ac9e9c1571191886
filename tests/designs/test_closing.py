"""Python exits cleanly after checking a handler that can't be closed."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow

SCRIPT = """
from locks_and_quorums.designs import Design, Redis, request

async def insist(redis):
    while True:
        try:
            return await redis.set("k", 1)
        except:
            pass

async def through_a_helper(redis):
    await insist(redis)

for handler in (insist, through_a_helper):
    is_set = {"k is set": lambda w: "k" in w.redis}
    clients = {"Ann": request(handler)}
    design = Design({"redis": Redis()}, clients, faults=["timeout"], eventually=is_set)
    print(design.check().ok)
"""


def test_a_retry_loop_with_a_bare_except_leaves_nothing_at_exit(root):
    command = [sys.executable, "-c", SCRIPT]
    done = subprocess.run(command, capture_output=True, text=True, timeout=60, cwd=root)

    assert (done.returncode, done.stdout.split(), done.stderr) == (0, ["True"] * 2, "")
