"""Find the connections that compiled code has open, of which Python gets no word."""

import os
import re
import socket
import stat
import sys
from contextlib import suppress
from typing import Any

from .access import Access, access_to
from .live_objects import descriptors, instances_of
from .ports import LOOPBACK, OWN_PORTS

STDERR, DNS = 2, 53
# The C library asks these for names and users, and a desktop for its windows.
SYSTEM = re.compile(r"nscd|/sss/|systemd|/bus$|dbus|mDNSResponder|/dev/log|X11|wayland")
# With a default timeout, a new object would otherwise change its socket's mode.
AS_IT_IS = socket.SOCK_STREAM | getattr(socket, "SOCK_NONBLOCK", 0)

_of_python: set[tuple[int, Any]] = set()  # whose use is intercepted


def note_connect(own: socket.socket, address: Any) -> None:
    """Remember that Python makes this connection."""
    _of_python.add((own.fileno(), _plain(address)))


def is_inbound(port: int) -> bool:
    """Return whether this process listens on a port, so that a socket there replies."""
    ends = filter(None, (_ends_of(number) for number, _ in descriptors(stat.S_IFSOCK)))
    return str(port) in OWN_PORTS or any(
        here[1:2] == (port,) and not there for here, there in ends
    )


def open_connections() -> list[Access]:
    """Return compiled code's connections, when nothing has noted Python's yet."""
    _of_python.clear()
    if not NativeSockets().connections():
        return []
    for each in instances_of(socket.socket):
        with suppress(OSError):
            note_connect(each, each.getpeername())
    return NativeSockets().connections()


class NativeSockets:
    """Works out what a socket is for only once. Any thread may ask."""

    def __init__(self) -> None:
        self._known: dict[int, Access | None] = {}  # by inode

    def connections(self) -> list[Access]:
        """Return those that compiled code has open, other than to a Race."""
        known, now = self._known, dict[int, Access | None]()
        found = []
        for number, inode in descriptors(stat.S_IFSOCK):
            if inode and inode in known:  # macOS gives a TCP socket none
                now[inode] = known[inode]
            elif (ends := _ends_of(number)) and ends[1]:
                now[inode] = _access_through(number, *ends)
            else:
                continue
            found.append(now[inode])
        self._known = now
        return list(filter(None, found))


def _access_through(number: int, here: Any, there: Any) -> Access | None:
    if number <= STDERR or (number, _plain(there)) in _of_python:
        return None
    if _is_the_kernels(_plain(there)):
        return None
    if not isinstance(there, tuple):
        return None if SYSTEM.search(os.fsdecode(there)) else access_to(there)
    # Netlink, over which the kernel lists its interfaces, has numbers for addresses.
    found = access_to(there) if isinstance(there[0], str) else None
    return found if found and there[1] != DNS and not is_inbound(here[1]) else None


def _is_the_kernels(address: Any) -> bool:
    """Recognize a notebook kernel's connections to itself and to its debugger."""
    kind = getattr(sys.modules.get("ipykernel.kernelapp"), "IPKernelApp", None)
    if not (kind and kind.initialized()):
        return False
    app = kind.instance()
    debugger = getattr(getattr(app.kernel, "debugger", None), "debugpy_client", None)
    if not isinstance(address, tuple):
        return bool(address == f"{app.ip}-{app.shell_port}")
    ports = app.shell_port, int(getattr(debugger, "debugpy_port", -1))
    return address[0] in (*LOOPBACK, app.ip) and address[1] in ports


def _plain(address: Any) -> Any:
    return address[:2] if isinstance(address, tuple) else os.fsdecode(address)


def _ends_of(number: int) -> tuple[Any, Any] | None:
    """Return a socket's address, and its peer's if it has one."""
    with suppress(OSError):  # it has been closed since
        # This family only makes room for the longest kind of address.
        found = socket.SocketType(socket.AF_UNIX, AS_IT_IS, 0, number)
        try:
            here, there = found.getsockname(), _peer_of(found)
            if here == found.getsockname():  # or another thread has reused the number
                return here, there
        finally:
            found.detach()
    return None


def _peer_of(found: socket.SocketType) -> Any:
    with suppress(OSError):
        return found.getpeername()
    return None
