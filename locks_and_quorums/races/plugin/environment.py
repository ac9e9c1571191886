"""Point the URLs in the environment at the throwaway servers."""

import os
import re
from contextlib import suppress
from typing import Any
from urllib.parse import SplitResult, parse_qsl, quote, unquote, urlencode, urlsplit

import pytest

from locks_and_quorums.servers.password import PASSWORD

from ..ports import HOST, is_throwaway
from .stand_ins import ABOUT_THE_SERVER, StandIns

URL = re.compile(r"(?:(postgres|postgresql|postgis)(?:\+\w+)?|rediss?)://")
USUAL = ("DATABASE_URL", "REDIS_URL")
HOST_AND_PORT = re.compile(r"(.*?)(?::(\d*))?")
# Hosts with numeric ports, a path, and a query that starts with an option's name.
AFTER_THE_LOGIN = re.compile(
    r"(?:\[[\w:.%]*\]|[\w.%,-]|:\d*(?![^,/?]))*(?:/[^@?]*)?(?:\?\w+=.*)?"
)


def redirect(stand_ins: StandIns, patch: pytest.MonkeyPatch) -> None:
    """Rewrite every URL, and each that is set later, as from a `.env` file."""
    set_variable = type(os.environ).__setitem__

    def redirecting(environment: Any, name: Any, value: Any) -> None:
        if isinstance(value, str) and URL.match(value):
            # A URL that can't be read stays as it is, and the guard refuses its use.
            with suppress(ValueError):
                value = _redirected(name, value, stand_ins)
        set_variable(environment, name, value)

    patch.setattr(type(os.environ), "__setitem__", redirecting)
    # The first server of each kind is the one that `race` names.
    for name in sorted(os.environ, key=lambda name: (name not in USUAL, name)):
        if URL.match(value := os.environ[name]):
            patch.setenv(name, value)


def _without_login(url: str) -> str:
    """Find the `@` that ends a login, whose password may not be escaped.

    >>> _without_login("postgresql://ann:p@ss/w?rd@db:5432/shop?user=me@corp")
    'postgresql://db:5432/shop?user=me@corp'
    """
    scheme, _, rest = url.partition("://")
    while "@" in rest and not AFTER_THE_LOGIN.fullmatch(rest):
        rest = rest.partition("@")[2]
    return f"{scheme}://{rest}"


def _user_in(url: str, options: dict[str, str]) -> str:
    login = url.partition("://")[2].removesuffix(
        _without_login(url).partition("://")[2]
    )
    user = unquote(login.removesuffix("@").partition(":")[0])
    return quote(options.get("user") or user or "postgres", safe="")


def _place_of(url: SplitResult) -> tuple[str, str | None]:
    options = dict(parse_qsl(url.query))
    address = HOST_AND_PORT.fullmatch(url.netloc)
    assert address is not None
    return options.get("host") or address[1], options.get("port") or address[2]


def _redirected(variable: str, value: str, stand_ins: StandIns) -> str:
    url = urlsplit(_without_login(value))
    options, place, path = dict(parse_qsl(url.query)), _place_of(url), url.path
    if is_throwaway(*place):
        return value
    if url.scheme.startswith("redis"):
        database = options.get("db") or path.strip("/") or "0"
        port = stand_ins.redis_port(variable, database, *place)
        server = f"redis://:{PASSWORD}@{HOST}:{port}"
    else:
        database = options.get("dbname") or unquote(path[1:]) or "postgres"
        name = stand_ins.replace(variable, database, *place)
        login = f"{_user_in(value, options)}:{PASSWORD}"
        server = f"{url.scheme}://{login}@{HOST}:{stand_ins.postgres_port(name)}"
        if name != database:
            path = f"/{quote(name)}"
            options.pop("dbname", None)
    kept = {k: v for k, v in options.items() if not ABOUT_THE_SERVER.fullmatch(k)}
    query = urlencode(kept).replace("+", "%20")  # libpq takes a plus literally
    return server + path + (query and f"?{query}")
