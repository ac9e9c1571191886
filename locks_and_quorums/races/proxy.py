"""What the proxies for PostgreSQL and Redis have in common."""

import asyncio
import logging
from abc import ABC, abstractmethod
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING

from .ports import HOST
from .steps import OwnFailure, Step, own_work
from .subscriptions import Subscription, Subscriptions

if TYPE_CHECKING:
    from .run import Run

CRASHED = "Race crashed this caller, so the request was not sent."
TLS = "TLS (leave out sslmode=require, and use redis:// instead of rediss://)"
TLS_HANDSHAKE = b"\x16"
POLL_SECONDS = 0.01


class Proxy:
    """Forwards connections to one server. During a run, requests wait for a turn."""

    def __init__(
        self, name: str, target: int, link: type[Link], socket: str = ""
    ) -> None:
        """`socket` is a way to the server on port `target` that needs no password."""
        self.name, self.target, self._link, self.socket = name, target, link, socket
        self.run: Run | None = None
        self.overheard: list[Step] | None = None  # the invariant's requests
        self.stale_read = ""  # the first statement that ran on an old snapshot
        self.failure = ""  # the first in Race's own work since the check began
        self.subscriptions: Subscriptions | None = None  # during a check
        self.rewrite_login: Callable[[dict[str, str]], dict[str, str]] | None = None
        self.links: set[Link] = set()
        self._tasks: set[asyncio.Task[None]] = set()

    async def open(self) -> None:
        """Listen on a free port, which becomes `port`."""
        self._listener = await asyncio.start_server(self._accept, HOST, 0)
        self.port: int = self._listener.sockets[0].getsockname()[1]

    async def close(self) -> None:
        """Stop listening, and end every connection."""
        self._listener.close()
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def overhear(self, server: str, kind: str, text: str) -> None:
        """Note a request that needed no turn, if the invariant is running."""
        if self.overheard is not None:
            self.overheard.append(Step("", text, server, kind))

    def refuse(self, feature: str) -> str:
        """End the run, if there is one, and return the error for the client."""
        message = f"Race doesn't support {feature}."
        if self.run:
            self.run.give_up(message)
        else:  # a driver may swallow the error, or word it differently
            logging.getLogger(__package__).warning(message)
        return message

    def fail(self, failure: OwnFailure) -> None:
        """End the check, even between runs, and even if the app hides the error."""
        if self.run and self.run.has_given_up:
            return  # abandoning a run cancels statements, which may be Race's own
        self.failure = self.failure or str(failure)
        if self.run:
            self.run.give_up(self.failure)
        elif not self.subscriptions:  # there is no check to report it
            logging.getLogger(__package__).warning(failure)

    def _accept(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        task = asyncio.create_task(self._link(self, reader, writer).serve())
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)


class Link(ABC):
    """One client's connection, which forwards one request and its reply at a time."""

    in_transaction = False  # in which a caller has taken a step
    blocked_in = ""  # a command that waits for data, and was sent outside a check

    def __init__(
        self, proxy: Proxy, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        self.proxy, self.from_client, self.to_client = proxy, reader, writer
        self.closing = False
        self.closed = asyncio.Event()
        self.subscriptions: set[Subscription] = set()
        self._relay: asyncio.Task[None] | None = None

    @property
    def client_left(self) -> bool:
        """Say whether the client has hung up, even while its request is held."""
        return self.from_client.at_eof() or self.to_client.is_closing()

    async def serve(self) -> None:
        """Forward until either side closes the connection."""
        self.proxy.links.add(self)
        try:
            with suppress(OSError, EOFError):
                await self._serve()
        except OwnFailure as failure:
            self.proxy.fail(failure)
        except Exception as error:
            self.proxy.refuse(f"what a client sent ({error!r})")
        finally:
            self.to_client.close()
            self.proxy.links.discard(self)
            self.closed.set()

    async def _serve(self) -> None:
        with own_work("connection to the server"):
            self.from_server, self.to_server = await (
                asyncio.open_unix_connection(self.proxy.socket)
                if self.proxy.socket
                else asyncio.open_connection(HOST, self.proxy.target)
            )
        try:
            with suppress(OSError, EOFError):
                await self.forward()
            # The server closes its side last, after it has released the locks.
            self.closing = True
            await self._stop_relay()
            self.to_server.write_eof()
            await self.from_server.read()
        finally:
            self.to_server.close()
            await self._stop_relay()

    def subscribe(self, subscription: Subscription) -> None:
        """Note a subscription, and pass its messages on from now."""
        self.subscriptions.add(subscription)
        if self.proxy.subscriptions:
            self.proxy.subscriptions.add(subscription)
        self._relay = self._relay or asyncio.create_task(self._relay_messages())

    async def _relay_messages(self) -> None:
        # Asking for them keeps the rule that only a request reads from the server.
        try:
            while True:
                await asyncio.sleep(POLL_SECONDS)
                if self.subscriptions:
                    await self.deliver()
        except OSError, EOFError:
            self.to_client.close()

    async def _stop_relay(self) -> None:
        if self._relay:
            self._relay.cancel()
            await asyncio.wait([self._relay])

    @abstractmethod
    async def deliver(self) -> None:
        """Send the client the messages that have been published to it."""

    @abstractmethod
    async def forward(self) -> None:
        """Handle requests. Returning closes the connection."""

    @abstractmethod
    async def reset(self) -> None:
        """Undo what the server would if the client crashed, but stay connected.

        Closing the connection would leave a broken one in the application's pool,
        which a process that had really restarted wouldn't have.
        """
