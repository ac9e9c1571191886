"""Tell the throwaway servers of this process from all others."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

HOST = "127.0.0.1"
LOOPBACK = HOST, "localhost", "::1"
OWN_PORTS: set[str] = set()  # of every Race's servers and proxies
OWN_SOCKETS: set[str] = set()
_thread = threading.local()


@contextmanager
def starting_a_server() -> Iterator[None]:
    """Trust this thread, which runs programs and uses a port that isn't known yet."""
    _thread.starting = True
    try:
        yield
    finally:
        _thread.starting = False


def is_starting_a_server() -> bool:
    """Return whether this thread is doing that."""
    return getattr(_thread, "starting", False)


def is_throwaway(host: object, port: object) -> bool:
    """Return whether an address belongs to a Race."""
    return host in LOOPBACK and (is_starting_a_server() or str(port) in OWN_PORTS)
