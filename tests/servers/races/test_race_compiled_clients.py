"""Clients that connect from C, where Python's audit events don't see them."""

import asyncio
import re
import socket
from contextlib import suppress

import asyncpg
import psycopg
import psycopg2
import pytest
import redis
import zmq
from building import ROOT
from jupyter_client.manager import run_kernel
from racing import assert_inconclusive, assert_passes, both

from locks_and_quorums.races import Race

pytestmark = pytest.mark.slow


@pytest.fixture
def listener():
    """A server that accepts nothing, so that `connections` can count who came."""
    with socket.create_server(("127.0.0.1", 0)) as listening:
        listening.setblocking(False)
        yield listening


def connections(listener):
    count = 0
    with suppress(BlockingIOError):
        while listener.accept()[0].close() is None:
            count += 1
    return count


def calling(cache, function):
    def buy():
        cache.incr("sold")
        with suppress(Exception):  # as an app with a fallback does
            function()

    return both(buy)


POSTGRES = {
    "psycopg": lambda port: psycopg.connect(host="127.0.0.1", port=port),
    "async": lambda port: asyncio.run(
        psycopg.AsyncConnection.connect(f"postgresql://localhost:{port}/ledger")
    ),
    "psycopg2": lambda port: psycopg2.connect(hostaddr="127.0.0.1", port=port),
}


@pytest.mark.parametrize("driver", POSTGRES)
def test_another_postgresql_is_refused_before_any_connection(
    race, cache, listener, driver
):
    port = listener.getsockname()[1]

    result = race.check(calling(cache, lambda: POSTGRES[driver](port)), lambda _: True)

    assert_inconclusive(result, f":{port}", "nothing was sent")
    assert connections(listener) == 0


def test_a_fallback_host_and_the_environment_count_too(
    race, cache, listener, monkeypatch, tmp_path
):
    port = listener.getsockname()[1]
    fallback = re.sub(r"(@[^/]+)", rf"\1,127.0.0.1:{port}", race.postgres_url)
    monkeypatch.setenv("PGHOST", str(tmp_path))
    monkeypatch.setenv("PGSERVICEFILE", str(services := tmp_path / "services"))
    services.write_text(f"[ledger]\nhost=127.0.0.1\nport={port}\n")

    def check(conninfo):
        callers = calling(cache, lambda: psycopg.connect(conninfo).close())
        return race.check(callers, lambda _: True)

    assert_inconclusive(check(fallback), f":{port}")
    assert_inconclusive(check(""), f"{tmp_path}/.s.PGSQL.")
    assert_inconclusive(check("service=ledger"), f"permit('127.0.0.1:{port}')")
    assert_passes(check(race.postgres_url))


@pytest.mark.parametrize(
    "connect",
    [
        lambda: psycopg2.connect(host="ledger.invalid"),
        lambda: asyncio.run(asyncpg.connect(host="ledger.invalid", port=5432)),
    ],
)
def test_a_host_that_cannot_be_found_is_refused(race, cache, monkeypatch, connect):
    def no_such_host(host, *rest, look_up=socket.getaddrinfo, **options):
        if host == "ledger.invalid":
            raise socket.gaierror
        return look_up(host, *rest, **options)

    monkeypatch.setattr(socket, "getaddrinfo", no_such_host)

    result = race.check(calling(cache, connect), lambda _: True)

    assert_inconclusive(result, "ledger.invalid:5432", "nothing was sent")


@pytest.fixture(params=["tcp", "ipc"])
def payments(request, tmp_path_factory):
    """Give a function that connects to a ZeroMQ server, and one that counts charges."""
    context = zmq.Context()
    server = context.socket(zmq.PULL)
    if request.param == "tcp":
        address = f"tcp://127.0.0.1:{server.bind_to_random_port('tcp://127.0.0.1')}"
    else:
        server.bind(address := f"ipc://{tmp_path_factory.mktemp('zmq')}/socket")

    def connect():
        client = context.socket(zmq.PUSH)
        client.immediate = True  # so it's writable only once it has connected
        client.connect(address)
        assert client.poll(10_000, zmq.POLLOUT)
        return client

    def charges():
        with connect() as client:
            client.send(b"end")
        return len(list(iter(server.recv, b"end")))

    yield connect, charges
    context.destroy(linger=0)


def test_a_client_for_each_request_stops_the_check_until_permitted(
    redis_program, payments
):
    connect, _ = payments
    sent = []

    def charge():
        with connect() as client:
            sent.append(client.send(b"charge"))

    with Race(progress=False) as race, redis.from_url(race.redis_url) as cache:
        stopped = race.check(calling(cache, charge), lambda _: True)
        assert_inconclusive(stopped, "isn't written in Python", "may have been sent")
        assert len(sent) == 1

        eval(re.search(r"`(race\.permit.*?)`", stopped.message)[1])

        assert_passes(race.check(calling(cache, charge), lambda _: True))


def test_a_client_that_is_already_connected_sends_nothing(race, cache, payments):
    connect, charges = payments

    with connect() as client:
        result = race.check(calling(cache, lambda: client.send(b"1")), lambda _: True)

    assert_inconclusive(result, "already open")
    assert charges() == 0


def test_a_connection_that_lasts_for_one_call_is_seen(race, cache, listener):
    place = f"host=127.0.0.1 port={listener.getsockname()[1]} connect_timeout=2"
    callers = calling(cache, lambda: psycopg2.extensions.connection(place))

    assert_inconclusive(race.check(callers, lambda _: True), "isn't written in Python")
    assert connections(listener) == 1


def test_a_test_may_fake_its_file_system(race, cache, monkeypatch):
    monkeypatch.setattr("os.listdir", lambda _: ["invoice.pdf"])

    assert_passes(race.check(calling(cache, lambda: None), lambda _: True))


IN_A_KERNEL = """
import redis
from locks_and_quorums.races import Race

with Race() as race, redis.from_url(race.redis_url) as cache:
    result = race.check({"Ann": lambda: cache.incr("n")}, lambda _: True)
assert result, result
"""


def test_a_kernels_own_connections_do_not_count(redis_program):
    debugging = {"initialize": {"adapterID": "python"}, "attach": {}}
    with run_kernel(cwd=ROOT) as kernel:
        for number, (command, arguments) in enumerate(debugging.items(), 1):
            request = {"type": "request", "seq": number, "command": command}
            request["arguments"] = arguments
            kernel.control_channel.send(kernel.session.msg("debug_request", request))
            assert kernel.control_channel.get_msg(timeout=60)["content"]["success"]

        reply = kernel.execute_interactive(IN_A_KERNEL, timeout=60)["content"]

    assert reply["status"] == "ok", reply["evalue"]
