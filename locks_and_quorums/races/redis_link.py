"""Redis's protocol, RESP 2 and 3: one step for each command or MULTI block."""

import asyncio
from dataclasses import dataclass
from typing import Any

from .proxy import CRASHED, POLL_SECONDS, TLS, TLS_HANDSHAKE, Link, Proxy
from .steps import Crashed, OwnFailure, Request, short
from .subscriptions import Subscription

# Drivers send these when they like, and they touch no key.
HOUSEKEEPING = {"AUTH", "CLIENT", "COMMAND", "ECHO", "HELLO", "INFO", "PING", "QUIT"}
HOUSEKEEPING |= {"DISCARD", "MULTI", "SCRIPT", "SELECT", "UNWATCH"}
SUBSCRIBING = {"SUBSCRIBE", "PSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE"}
PUSHING = {"SSUBSCRIBE", "MONITOR"}
BLOCKING = {"BLPOP", "BRPOP", "BLMOVE", "BLMPOP", "BRPOPLPUSH"}
BLOCKING |= {"BZPOPMIN", "BZPOPMAX", "BZMPOP"}


@dataclass(frozen=True, repr=False)
class Word:
    """A status, an error or a number, which is shown without quotes."""

    text: str

    def __repr__(self) -> str:
        return self.text


class RedisLink(Link):
    """A connection to Redis."""

    _database = 0
    _queued: list[list[bytes]] | None = None  # since MULTI

    def __init__(
        self, proxy: Proxy, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        super().__init__(proxy, reader, writer)
        self._in_use = asyncio.Lock()

    async def forward(self) -> None:
        """Handle commands. Those of a pipeline are separate steps, as on the server."""
        while (first := await self.from_client.readexactly(1)) != TLS_HANDSHAKE:
            if first == b"*":
                data, words = await read_value(self.from_client, first)
            else:
                data = first + await self.from_client.readline()
                words = data.split()
            if words:
                async with self._in_use:
                    self.to_client.write(await self._dispatch(data, words))
        self.proxy.refuse(TLS)

    async def reset(self) -> None:
        """Do nothing, because a connection holds no locks in Redis."""

    async def deliver(self) -> None:
        """Fetch messages, unless the PING that does so would join a MULTI block."""
        async with self._in_use:
            if self._queued is None:
                self.to_client.write(await self._pushed_after(b""))

    async def _dispatch(self, data: bytes, words: list[bytes]) -> bytes:
        name = text_of(words[0]).upper()
        if feature := self._refusal(name, words):
            return f"-ERR {self.proxy.refuse(feature)}\r\n".encode()
        if name in SUBSCRIBING:
            return await self._change_channels(data, name, words[1:])
        if blocks(name, words) and self._queued is None:
            return await self._block(data, name)
        return await self._handle(data, name, words)

    def _refusal(self, name: str, words: list[bytes]) -> str:
        check = self.proxy.subscriptions
        if name in SUBSCRIBING and self._queued is not None:
            return f"{name} inside MULTI"
        if name == "PUBSUB" and check and check.in_redis:  # it would count Race too
            return "PUBSUB once a client has subscribed"
        if check and blocks(name, words):
            return f"blocking commands ({name}); check the nonblocking form instead"
        return unsupported(name, words)

    async def _change_channels(
        self, data: bytes, name: str, channels: list[bytes]
    ) -> bytes:
        if "UN" not in name:
            for channel in channels:
                self.subscribe(Subscription(name, channel, self.proxy.name))
        elif self.proxy.run:
            # rq unsubscribes and only then tells its listening thread to stop. If that
            # thread gets the reply in between, it sleeps for a minute.
            await self.proxy.run.let_caller_join()
        return await self._pushed_after(data)

    async def _pushed_after(self, data: bytes) -> bytes:
        """Send a command with any number of replies, and a PING to mark their end.

        If the user may not PING, that error marks the end just as well.
        """
        self.to_server.write(data + b"PING race\r\n")
        pushed, answered = b"", not data
        while True:
            reply, value = await read_value(self.from_server)
            is_error = reply.startswith(b"-")
            if value in (b"race", [b"pong", b"race"]) or (answered and is_error):
                return pushed
            pushed += reply
            kind = value[0] if isinstance(value, list) else b""
            answered |= not kind.endswith(b"message")
            if kind.endswith(b"unsubscribe"):
                command = text_of(kind).upper().replace("UN", "")
                self.subscriptions.discard(
                    Subscription(command, value[1], self.proxy.name)
                )

    async def _block(self, data: bytes, name: str) -> bytes:
        """Wait for a reply, unless the client leaves, so that it takes no data."""
        self.blocked_in, reading = name, asyncio.create_task(self._exchange(data))
        try:
            while not (await asyncio.wait([reading], timeout=POLL_SECONDS))[0]:
                if self.client_left:
                    raise ConnectionAbortedError
            return reading.result()[0]
        finally:
            self.blocked_in = ""
            reading.cancel()
            await asyncio.wait([reading])

    async def _handle(self, data: bytes, name: str, words: list[bytes]) -> bytes:
        queued = self._queued
        if name == "EXEC":
            self._queued = None
        elif queued is not None and name not in ("MULTI", "DISCARD"):
            queued.append(words)
            return (await self._exchange(data))[0]
        if name in HOUSEKEEPING:
            return await self._pass_on(data, name, words)
        commands = [words] if queued is None else [[b"MULTI"], *queued, words]
        if self.proxy.run:
            return await self._take_turn(data, name, commands)
        reply = (await self._exchange(data))[0]
        if not reply.startswith(b"-NOSCRIPT"):
            self.proxy.overhear(self.proxy.name, name, _text(commands))
        return reply

    async def _pass_on(self, data: bytes, name: str, words: list[bytes]) -> bytes:
        """Send a command that is no step, and note its effect unless it's refused."""
        reply = (await self._exchange(data))[0]
        if reply.startswith(b"-"):
            return reply
        if name in ("MULTI", "DISCARD"):
            self._queued = [] if name == "MULTI" else None
        elif name == "SELECT":
            self._database = int(words[-1])
        return reply

    async def _discard(self) -> None:
        reply, value = await self._exchange(b"DISCARD\r\n")
        if reply.startswith(b"-"):  # raising closes the connection, which ends MULTI
            raise OwnFailure("`DISCARD` on the app's connection", value)

    async def _take_turn(
        self, data: bytes, name: str, commands: list[list[bytes]]
    ) -> bytes:
        assert self.proxy.run is not None
        keys = tuple(word for words in commands for word in words[1:])
        request = Request(
            self.proxy.name, name, _text(commands), True, keys, self._database
        )
        run = self.proxy.run
        try:
            step = await run.turn(self, request)
        except Crashed:
            if commands[0] == [b"MULTI"]:
                await self._discard()
            return f"-ERR {CRASHED}\r\n".encode()
        reply, value = await self._exchange(data)
        step.answer = shown(value)
        run.answered(self)
        if step.fault:
            raise ConnectionAbortedError
        return reply

    async def _exchange(self, data: bytes) -> tuple[bytes, Any]:
        self.to_server.write(data)
        while True:
            reply, value = await read_value(self.from_server)
            if not (self.subscriptions and _is_a_message(reply)):
                return reply, value
            self.to_client.write(reply)


def _is_a_message(reply: bytes) -> bool:
    kinds = b"*3\r\n$7\r\nmessage\r\n", b"*4\r\n$8\r\npmessage\r\n"  # in RESP 2
    return reply.startswith((b">", *kinds))


async def read_value(
    stream: asyncio.StreamReader, first: bytes = b""
) -> tuple[bytes, Any]:
    """Return one value's bytes and its meaning, however they were split in transit."""
    data = first + await stream.readuntil(b"\r\n")
    kind, rest = data[:1], data[1:-2]
    if kind == b"_" or (kind in b"$*" and rest == b"-1"):
        return data, Word("nil")
    if kind in b"$!=":
        body = await stream.readexactly(int(rest) + 2)
        return data + body, body[:-2]
    if kind in b"*~>%":
        count = int(rest) * (2 if kind == b"%" else 1)
        items = [await read_value(stream) for _ in range(count)]
        return data + b"".join(raw for raw, _ in items), [value for _, value in items]
    return data, Word(text_of(rest))


def blocks(name: str, words: list[bytes]) -> bool:
    """Return whether a command may wait for another client's data."""
    waits = name.startswith("XREAD") and b"BLOCK" in map(bytes.upper, words)
    return waits or name in BLOCKING


def unsupported(name: str, words: list[bytes]) -> str:
    """Name the feature, if a command changes how the server replies."""
    if name in PUSHING:
        return name
    options = [word.upper() for word in words[1:]]
    if name == "CLIENT" and options[:1] in ([b"TRACKING"], [b"REPLY"]):
        return f"CLIENT {text_of(options[0])}"
    return ""


def text_of(data: bytes) -> str:
    """Decode bytes that may not be text."""
    return data.decode(errors="backslashreplace")


def _text(commands: list[list[bytes]]) -> str:
    return "; ".join(" ".join(map(argument, words)) for words in commands)


def argument(word: bytes) -> str:
    """Show an argument on one line, in quotes if it isn't a single word."""
    text = text_of(word)
    plain = text and text.isprintable() and " " not in text
    return text if plain else repr(short(" ".join(text.split()), 100))


def shown(value: Any) -> str:
    """Show a reply."""
    if isinstance(value, list):
        return f"[{', '.join(map(shown, value))}]"
    return repr(text_of(value) if isinstance(value, bytes) else value)
