"""Send a Redis command, and print it with its reply."""

import re
import shlex
from typing import Any

from redis.exceptions import AuthenticationError, RedisError, ResponseError

from .redis_server import RedisServer

UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


class RedisConsole:
    """One client of one server. `reply` holds the reply to its last command.

        ann = RedisConsole("Ann", redis[0])
        ann("SET lock a1 NX")  # Ann: SET lock a1 NX → OK

    It keeps one connection until the next reset, because WAIT and MULTI depend on it.
    A UUID in a reply is printed as <uuid>, since it differs between runs.
    """

    def __init__(self, name: str, server: RedisServer) -> None:
        self.name, self.server = name, server
        self.reply: Any = None

    def __call__(self, command: str, **scripts: str) -> None:
        """Send a command, in which <NAME> stands for the keyword argument NAME."""
        named = {f"<{name}>": script for name, script in scripts.items()}
        typed = shlex.split(command)
        unknown = [x for x in typed if re.fullmatch(r"<\w+>", x) and x not in named]
        if unknown and named.keys() - typed:  # otherwise it's a value, such as <b>
            raise ValueError(f"{unknown[0]} is not one of {', '.join(named)}")
        words = [named.get(word, word) for word in typed]
        if not words:
            raise ValueError("the command is empty: write one such as 'GET price'")
        self.reply = None
        session: Any = self.server.session(self.name)  # redis-py is partly untyped
        try:
            self.reply = session.execute_command(*words)
            shown = _format(self.reply)
        except RedisError as error:
            shown = _format(error)
        print(f"{self.name}: {command} → {shown}")


def _format(reply: object) -> str:
    match reply:
        case None:
            return "nil"
        case ResponseError() | AuthenticationError():
            # redis-py removes the error's code, and only newer versions keep a copy.
            code = getattr(reply, "status_code", None)
            return f"(error) {code} {reply}" if code else f"(error) {reply}"
        case RedisError():
            # redis-py's text for a refusal has the port, which differs between runs.
            return "connection refused" if "refused" in str(reply) else f"({reply})"
        case dict():
            return _format(list(reply.items()))
        case list() | tuple():
            return " ".join(map(_format, reply)) or "(empty)"
    return UUID.sub("<uuid>", str(reply))
