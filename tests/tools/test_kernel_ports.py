"""A port that was chosen for a kernel stays out of other processes' reach."""

import socket
import sys

import pytest
from jupyter_client.connect import LocalPortCache

pytestmark = [pytest.mark.slow, pytest.mark.portable]


@pytest.mark.skipif(sys.platform != "linux", reason="ports are held only on Linux")
def test_a_port_is_held_until_it_is_returned():
    ports = LocalPortCache.instance()
    address = "127.0.0.1", ports.find_available_port("127.0.0.1")

    with socket.socket() as stranger:
        with pytest.raises(OSError, match="in use"):
            stranger.bind(address)
        socket.create_server(address).close()  # as the kernel does
        ports.return_port(address[1])
        stranger.bind(address)
