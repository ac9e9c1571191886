"""Run SQL or a shell command on one of the shop's servers, and return what it shows."""

import subprocess
from contextlib import closing
from pathlib import Path
from threading import Timer
from typing import Any

import psycopg

from ..environment import for_a_server
from ..guard import group_of
from ..postgres_call import describe_notice, rows_as_text, unfinished
from .shop import Shop

DATABASES = ("db1", "db2")
ETCD_MEMBERS = ("etcd1", "etcd2", "etcd3")
REDIS_SERVERS = ("redis", "redis2")
HOSTS = (*DATABASES, "pooler", *REDIS_SERVERS, *ETCD_MEMBERS)
PATIENCE = 10  # seconds


def _table(cursor: Any) -> str:
    columns, rows = range(len(cursor.description)), rows_as_text(cursor)
    cells = [[column.name for column in cursor.description], *rows]
    widths = [max(len(row[column]) for row in cells) for column in columns]
    lines = [
        " | ".join(map(str.ljust, row, widths, strict=False)).rstrip() for row in cells
    ]
    lines.insert(1, "-+-".join("-" * width for width in widths))
    return "\n".join(lines if rows else [*lines, "(0 rows)"])


def _results(db: Any, statements: str, shown: list[str]) -> str:
    # statement_timeout wouldn't end a commit's wait for a synchronous standby.
    timer = Timer(PATIENCE + 1, db.cancel)
    db.add_notice_handler(lambda notice: shown.append(describe_notice(notice)))
    timer.start()
    try:
        cursor = db.execute(statements)
    finally:
        timer.cancel()
        timer.join()
    while True:
        rows = cursor.description is not None
        shown.append(_table(cursor) if rows else cursor.statusmessage)
        if not cursor.nextset():
            break
    shown.append(unfinished(db, cursor.statusmessage))
    return "\n".join(filter(None, shown))


def sql(shop: Shop, statements: str, on: str = "db1", **login: str) -> str:
    """Run SQL in a new session, which gives up on a statement after ten seconds.

    `login` overrides connection parameters, such as `user` and `dbname`.
    """
    if on not in DATABASES:
        raise ValueError(f"SQL runs on db1 or db2, not on {on!r}")
    server = getattr(shop, on)
    options = f"-c statement_timeout={PATIENCE}s"
    shown: list[str] = []  # outlasts an error, so that its notices do
    try:
        # The connection's own `with` would commit a transaction that was left open.
        with closing(server.connect(autocommit=True, options=options, **login)) as db:
            return _results(db, statements, shown)
    except psycopg.Error as error:
        return "\n".join([*shown, f"ERROR: {error}"])


def host(shop: Shop, on: str) -> tuple[Any, dict[str, str]]:
    """Return a host's server process, and the variables that its shell has."""
    if on in DATABASES:
        server = getattr(shop, on)
        return server.process, {
            "PGDATA": str(server.process.directory / "data"),
            "PGLOG": str(server.process.log),
            "PGHOST": "127.0.0.1",
            "PGPORT": str(server.port),
            "PGUSER": "postgres",
        }
    if on == "pooler":
        return shop.pooler.process, {"POOLER_URL": shop.pooler.console_url}
    if on in ETCD_MEMBERS:
        process = shop.etcd.members[ETCD_MEMBERS.index(on) + 1].process
        data = str(process.directory / "data")
        return process, shop.etcd_variables() | {"ETCD_DATA": data}
    if on in REDIS_SERVERS:
        _ = shop.redis  # fills the server on first use
        node = REDIS_SERVERS.index(on)
        server = shop.redis_nodes[node]
        return server.process, {
            "REDIS_PORT": str(server.port),
            "REDIS_URL": shop.redis_url(node),
        }
    raise ValueError(f"there is no host {on!r}: choose one of {', '.join(HOSTS)}")


# Without an address, redis-cli and etcdctl would connect to the reader's own servers.
CLIENTS = """
redis-cli() {
  local program=$(type -P redis-cli || type -P valkey-cli)
  "${program:?install redis-cli}" -p "${REDIS_PORT:?use on=redis}" --no-raw "$@"
}
etcdctl() {
  local program=$(type -P etcdctl)
  : "${ETCDCTL_ENDPOINTS:?use on=etcd1}"
  "${program:?install etcdctl, which Debian calls etcd-client}" "$@"
}
"""
# An unset variable is an error, because `grep pattern $PGLOG` on the wrong host would
# find nothing.
PRELUDE = "set -u" + CLIENTS


def shell(shop: Shop, command: str, on: str) -> str:
    """Run Bash as the server's user, with the server's programs on the path."""
    return execute(shop, ["bash", "-c", PRELUDE + command], on)


def execute(
    shop: Shop, command: list[str], on: str, typed: str = "", detached: bool = False
) -> str:
    """Run a program on a host, with `typed` as its input.

    A `detached` program has no terminal, so an interactive shell can't take over ours.
    """
    process, variables = host(shop, on)
    environment = for_a_server(process.directory) | variables | {"no_proxy": "*"}
    # The pooler's console needs psql, which may be only in PostgreSQL's own folder.
    program = (shop.db1.process if on == "pooler" else process).command[0]
    environment["PATH"] = f"{Path(program).parent}:{environment['PATH']}"
    return subprocess.run(
        command,
        cwd="/",
        env=environment,
        user=process.user,
        group=group_of(process.user) if process.user else None,
        extra_groups=[] if process.user else None,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        timeout=60,
        check=False,
        input=typed,
        start_new_session=detached,
    ).stdout.rstrip()
