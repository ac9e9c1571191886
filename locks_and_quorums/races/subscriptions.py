"""Let a subscription through, and notice if a run publishes anything to it.

Clients subscribe and receive in the background, so neither can be a step. That hides
nothing as long as no message is sent. Race subscribes to the same channels until the
check ends, because a caller may stop listening before a paused one gets to publish.
"""

from contextlib import ExitStack
from typing import Any, NamedTuple

import psycopg
import redis

from .steps import POSTGRES, REDIS, Inconclusive, own_work, short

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
    database: str = ""


class Subscriptions:
    """Race's own copies of the clients' subscriptions, during one check."""

    def __init__(self, ports: dict[str, int], cleanup: ExitStack) -> None:
        self._ports, self._cleanup = ports, cleanup
        self._listeners: dict[str, psycopg.Connection[Any]] = {}
        self._subscriber: Any = None
        self._heard: set[str] = set()

    @property
    def in_redis(self) -> bool:
        """Return whether Redis counts Race among its subscribers."""
        return self._subscriber is not None

    @own_work("copy of a subscription")
    def add(self, subscription: Subscription) -> None:
        """Subscribe too, and return once that has taken effect."""
        command, channel, database = subscription
        if command == "LISTEN":
            self._listener(database).execute(b"LISTEN " + channel)
            return
        if not self._subscriber:
            connection: Any = redis.Connection
            self._subscriber = connection("127.0.0.1", self._ports[REDIS], **RESP_2)
            self._cleanup.callback(self._subscriber.disconnect)
        self._subscriber.send_command(command, channel)
        self._read_redis()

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
                f"host=127.0.0.1 port={self._ports[POSTGRES]} user=postgres "
                f"{NO_DEFAULTS}",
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
        if self._subscriber:
            self._read_redis()

    def _read_redis(self) -> None:
        self._subscriber.send_command("PING")
        while (reply := self._subscriber.read_response())[0] != b"pong":
            if reply[0].endswith(b"message"):
                self._heard.add(reply[-2].decode(errors="backslashreplace"))
