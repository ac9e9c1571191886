"""Pausing a server stops it, even if it is paused already."""

import psutil
import pytest

from locks_and_quorums.servers.sandbox import Sandbox

pytestmark = pytest.mark.slow


def test_pause_twice():
    with Sandbox() as sandbox:
        server = sandbox.start("sleeper", ["sleep", "60"])
        for _ in range(2):  # Pausing a paused server must not hang.
            server.pause()
            assert psutil.Process(server.pid).status() == psutil.STATUS_STOPPED
        server.resume()
        assert psutil.Process(server.pid).status() != psutil.STATUS_STOPPED
