"""Work out where libpq would connect, before it does."""

import os
import socket
from collections.abc import Iterator
from contextlib import suppress
from itertools import zip_longest
from typing import Any

from psycopg import ProgrammingError, pq
from psycopg.conninfo import conninfo_to_dict

from . import access
from .access import Access, access_to
from .ports import is_throwaway

PLACE = "host", "hostaddr", "port"


def destinations(conninfo: str, **options: Any) -> Iterator[Access | None]:
    """Describe each server that a connection could try. A Race's own is None."""
    try:
        named = {name: options.get(name) for name in (*PLACE, "service")}
        given = conninfo_to_dict(conninfo, **named)
    except ProgrammingError:  # which the driver raises too
        return
    usual = _defaults(str(given.get("service") or ""))
    hosts, addresses, ports = (
        str(given.get(name, (usual[name] or b"").decode())).split(",") for name in PLACE
    )
    for host, address, port in zip_longest(hosts, addresses, ports):
        yield _server(host, address, (ports[0] if port is None else port) or "5432")


def _defaults(service: str) -> dict[str, bytes | None]:
    """Ask libpq, which looks a service up only if the environment names it."""
    usual = os.environ.get("PGSERVICE")
    try:
        if service:
            os.environ["PGSERVICE"] = service
        return {each.keyword.decode(): each.val for each in pq.Conninfo.get_defaults()}
    finally:
        if usual is None:
            os.environ.pop("PGSERVICE", None)
        else:
            os.environ["PGSERVICE"] = usual


def _server(host: str | None, address: str | None, port: str) -> Access | None:
    if not address and host and host.startswith(("/", "@")):
        return access_to(f"{host}/.s.PGSQL.{port}")
    host = host or address or "localhost"
    if is_throwaway(address or host, port):
        return None
    addresses = [address := address or host]
    with suppress(OSError, ValueError):
        addresses = [str(each[-1][0]) for each in socket.getaddrinfo(address, None)]
    if all(is_throwaway(each, port) for each in addresses):
        return None
    return access.connection([host, *addresses], port)
