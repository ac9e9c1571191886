"""Count redis-py's attempts at a frozen server, as Cascading failures reports them."""

import time

import pytest
import redis
from listings import listing

from locks_and_quorums.servers import PASSWORD
from locks_and_quorums.servers.redis_nodes import RedisNodes

pytestmark = pytest.mark.weekly


@pytest.fixture
def frozen(redis_program):
    with RedisNodes() as nodes:
        nodes[0].process.pause()
        yield nodes[0]
        nodes[0].process.resume()


def timed_out(client, monkeypatch):
    """Return how many responses a call waits for, and how many seconds it takes."""
    waits, read = [], redis.Connection.read_response

    def counted(*arguments, **options):
        waits.append(True)
        return read(*arguments, **options)

    monkeypatch.setattr(redis.Connection, "read_response", counted)
    began = time.monotonic()
    with client, pytest.raises(redis.TimeoutError):
        client.get("session")
    return len(waits), time.monotonic() - began


def test_the_default_client_makes_eleven_attempts(frozen, monkeypatch):
    client = redis.Redis("127.0.0.1", frozen.port, password=PASSWORD, socket_timeout=1)

    attempts, seconds = timed_out(client, monkeypatch)

    assert attempts == 11
    assert seconds > 11


def test_the_printed_client_makes_one(frozen, monkeypatch):
    names = {"host": "127.0.0.1", "port": frozen.port, "password": PASSWORD}
    exec(listing("redis-without-retries"), names)

    attempts, seconds = timed_out(names["r"], monkeypatch)

    assert attempts == 1
    assert 1 <= seconds < 4  # the default timeout is five


def test_a_client_from_a_url_makes_one(frozen, monkeypatch):
    client = redis.Redis.from_url(
        f"redis://:{PASSWORD}@127.0.0.1:{frozen.port}", socket_timeout=1
    )

    attempts, _ = timed_out(client, monkeypatch)

    assert attempts == 1
