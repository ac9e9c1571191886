"""PostgreSQL's wire protocol, version 3: framing, and what the messages say.

https://www.postgresql.org/docs/current/protocol-message-formats.html
"""

import asyncio
import struct
from collections.abc import Sequence
from dataclasses import dataclass, field
from io import BytesIO
from typing import Any, NamedTuple

from psycopg.adapt import Transformer
from psycopg.pq import Format

MAX_ROWS = 3  # that are shown of a result
TEXT = 25  # the type's OID


class Message(NamedTuple):
    """One message in either direction."""

    kind: bytes
    body: bytes = b""


def encode(messages: Sequence[Message]) -> bytes:
    """Return the messages as they are sent."""
    return b"".join(
        kind + struct.pack("!i", len(body) + 4) + body for kind, body in messages
    )


async def read_message(stream: asyncio.StreamReader) -> Message:
    """Return the next message."""
    kind, size = struct.unpack("!ci", await stream.readexactly(5))
    return Message(kind, await stream.readexactly(size - 4))


def own_statement(sql: str) -> list[Message]:
    """Run a statement under a name, which keeps the client's unnamed one intact."""
    return [
        Message(b"C", b"Prace\0"),  # which an error would have left open
        Message(b"C", b"Srace\0"),
        Message(b"P", b"race\0" + sql.encode() + b"\0\0\0"),
        Message(b"B", b"race\0race\0" + bytes(6)),
        Message(b"E", b"race\0" + bytes(4)),
        Message(b"C", b"Prace\0"),
        Message(b"S"),
    ]


def encode_startup(version: bytes, options: dict[str, str]) -> bytes:
    """Return the message with which a client logs in."""
    text = "".join(f"{name}\0{value}\0" for name, value in options.items())
    body = version + text.encode(errors="surrogateescape") + b"\0"
    return (len(body) + 4).to_bytes(4) + body


def error(text: str, severity: str = "ERROR", code: str = "XX000") -> Message:
    """Return an error. The default is an internal one, which no application retries."""
    return Message(b"E", f"S{severity}\0V{severity}\0C{code}\0M{text}\0\0".encode())


def error_in(reply: Sequence[Message]) -> str:
    """Return the text of a reply's error, or "" if it has none."""
    parts = (part for kind, body in reply if kind == b"E" for part in body.split(b"\0"))
    text = next((part[1:] for part in parts if part.startswith(b"M")), b"")
    return text.decode(errors="replace")


class Fields(BytesIO):
    """Reads the fields of a message's body in order."""

    def string(self) -> str:
        """Read up to a zero byte."""
        size = self.getvalue().index(b"\0", self.tell()) - self.tell()
        return self.read(size + 1)[:-1].decode(errors="replace")

    def number(self, size: int) -> int:
        """Read an unsigned integer of so many bytes."""
        return int.from_bytes(self.read(size))

    def numbers(self, size: int) -> list[int]:
        """Read a count, and then that many integers."""
        return [self.number(size) for _ in range(self.number(2))]

    def values(self) -> list[bytes | None]:
        """Read a count, and then that many values, each after its length."""
        sizes = (self.number(4) for _ in range(self.number(2)))
        return [None if size == 0xFFFFFFFF else self.read(size) for size in sizes]


@dataclass
class Statement:
    """A statement's text, and the types of its parameters and columns."""

    sql: str = ""
    parameters: list[int] = field(default_factory=list)
    columns: list[int] = field(default_factory=list)


class Transcript:
    """Follows a connection's messages, to tell what its latest request and reply say.

    `sql` is the request's statements. `executes` is false if it only prepares them.
    `executed` has the SQL of each execution, so it shows repeats.
    """

    def __init__(self) -> None:
        self._prepared: dict[str, Statement] = {}
        self._portals: dict[str, Statement] = {}
        self._statement, self._formats = Statement(), [0]
        self._types = Transformer()
        self.sql = self.source = ""
        self.executes, self._values = False, list[str]()
        self.executed: list[str] = []

    def request(self, messages: list[Message]) -> None:
        """Take in a request, which may hold many statements."""
        self._values, self.executed, statements = [], [], []
        for kind, body in messages:
            if kind in b"QPBE":
                self._statement = self._named_by(kind, Fields(body))
                statements.append(self._statement.sql)
            if kind in b"QE":
                self.executed.append(self._statement.sql)
        self.sql = " ".join("; ".join(dict.fromkeys(statements)).split())
        self.source = "\n;".join(dict.fromkeys(statements))  # a line ends a comment
        self.executes = bool(self.executed)

    def _named_by(self, kind: bytes, fields: Fields) -> Statement:
        name = fields.string()
        if kind == b"Q":
            self._formats = [0]
            return Statement(name)
        if kind == b"P":
            # asyncpg parses an unnamed statement again after it has learned the types.
            sql, types = fields.string(), fields.numbers(4)
            if types or self._prepared.get(name, Statement()).sql != sql or not sql:
                self._prepared[name] = Statement(sql, types)
            return self._prepared[name]
        if kind == b"B":
            # SQL's own PREPARE makes a statement that no message has named.
            unknown = Statement("EXECUTE")
            self._portals[name] = bound = self._prepared.get(fields.string(), unknown)
            formats, values = fields.numbers(2), fields.values()
            if values:
                self._values.append(self._row(values, bound.parameters, formats))
            self._formats = fields.numbers(2)
        return self._portals.get(name, Statement("FETCH"))

    @property
    def parameters(self) -> str:
        """Return the request's parameters, to follow its SQL."""
        return f" with {', '.join(self._values)}" if self._values else ""

    def reply(self, messages: list[Message]) -> str:
        """Take in a reply, and return its error, its rows or its command tag."""
        rows, tag = [], ""
        for kind, body in messages:
            fields = Fields(body)
            if kind == b"t":
                self._statement.parameters = fields.numbers(4)
            elif kind == b"T":
                self._statement.columns = _column_types(fields)
            elif kind == b"D":
                rows.append(fields)
            elif kind == b"C":
                tag = fields.string()
            elif kind == b"E":
                return f"error: {error_in(messages)}"
        return self._rows(rows) or ("no rows" if tag == "SELECT 0" else tag)

    def _rows(self, rows: list[Fields]) -> str:
        types = self._statement.columns
        shown = [self._row(r.values(), types, self._formats) for r in rows[:MAX_ROWS]]
        more = f", … ({len(rows)} rows)" if len(rows) > MAX_ROWS else ""
        return ", ".join(shown) + more

    def _row(
        self, values: list[bytes | None], types: list[int], formats: list[int]
    ) -> str:
        count = len(values)
        formats = formats if len(formats) > 1 else (formats or [0]) * count
        types = types + [TEXT] * count
        return f"({', '.join(map(self._value, values, types, formats, strict=False))})"

    def _value(self, data: bytes | None, oid: int, binary: int) -> str:
        if data is None:
            return "NULL"
        try:
            value: Any = self._types.get_loader(oid, Format(binary)).load(data)
        except Exception:  # such as an infinite date; showing it mustn't end the check
            value = data
        return repr(value) if isinstance(value, str) else str(value)


def _column_types(fields: Fields) -> list[int]:
    types = []
    for _ in range(fields.number(2)):
        fields.string()
        types.append(struct.unpack("!6xI8x", fields.read(18))[0])
    return types
