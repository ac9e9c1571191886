"""Let a subscription through, and notice if a run publishes anything to it.

Clients subscribe and receive in the background, so neither can be a step. That hides
nothing as long as no message is sent. Race subscribes to the same channels until the
check ends, because a caller may stop listening before a paused one gets to publish.
"""

from collections.abc import Callable
from contextlib import ExitStack
from typing import Any, NamedTuple

import psycopg
import redis

from locks_and_quorums.servers.password import PASSWORD

from .ports import HOST
from .steps import POSTGRES, Inconclusive, own_work, short

PUBLISHED = (
    "A run published a message to `{}`, which a client had subscribed to. Race can't "
    "order the delivery of a message, so it supports only subscriptions that stay "
    "idle. Turn the listener off, or call the message's handler as a caller."
)
# PGOPTIONS and PGCLIENTENCODING are meant for the app's connections, not for Race's.
NO_DEFAULTS = "options='' client_encoding=UTF8"
RESP_2 = {"protocol": 2} if redis.VERSION[0] >= 5 else {}


class Subscription(NamedTuple):
    """A LISTEN, SUBSCRIBE or PSUBSCRIBE for one channel."""

    command: str
    channel: bytes  # for LISTEN, as it's written in SQL
    place: str  # the PostgreSQL database, or the Redis server


class Subscriptions:
    """Race's own copies of the clients' subscriptions, during one check."""

    def __init__(self, port_of: Callable[[str], int], cleanup: ExitStack) -> None:
        self._port_of, self._cleanup = port_of, cleanup
        self._listeners: dict[str, psycopg.Connection[Any]] = {}
        self._subscribers: dict[str, Any] = {}
        self._heard: set[str] = set()

    @property
    def in_redis(self) -> bool:
        """Return whether Redis counts Race among its subscribers."""
        return bool(self._subscribers)

    @own_work("copy of a subscription")
    def add(self, subscription: Subscription) -> None:
        """Subscribe too, and return once that has taken effect."""
        command, channel, place = subscription
        if command == "LISTEN":
            self._listener(place).execute(b"LISTEN " + channel)
            return
        if place not in self._subscribers:
            kind: Any = redis.Connection
            new = kind(HOST, self._port_of(place), password=PASSWORD, **RESP_2)
            self._subscribers[place] = new
            self._cleanup.callback(new.disconnect)
        self._subscribers[place].send_command(command, channel)
        self._read_redis(self._subscribers[place])

    def forget(self) -> None:
        """Discard what was published between two runs."""
        self._read()
        self._heard.clear()

    def require_idle(self) -> None:
        """Raise Inconclusive if a message was published since `forget`."""
        self._read()
        if self._heard:
            raise Inconclusive(PUBLISHED.format(short(min(self._heard), 80)))

    def _listener(self, database: str) -> psycopg.Connection[Any]:
        if database not in self._listeners:
            listener = psycopg.connect(
                f"host={HOST} port={self._port_of(POSTGRES)} user=postgres "
                f"password={PASSWORD} {NO_DEFAULTS}",
                dbname=database,
                autocommit=True,
            )
            listener.add_notify_handler(lambda each: self._heard.add(each.channel))
            self._listeners[database] = self._cleanup.enter_context(listener)
        return self._listeners[database]

    def _read(self) -> None:
        """Make a round trip, whose reply comes after every earlier message."""
        for listener in self._listeners.values():
            listener.execute("SELECT")
        for subscriber in self._subscribers.values():
            self._read_redis(subscriber)

    def _read_redis(self, subscriber: Any) -> None:
        subscriber.send_command("PING")
        while (reply := subscriber.read_response())[0] != b"pong":
            if reply[0].endswith(b"message"):
                self._heard.add(reply[-2].decode(errors="backslashreplace"))
