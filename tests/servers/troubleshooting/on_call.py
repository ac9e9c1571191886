"""Do what the person on call does: run an entry's checks, read them, and act."""

import re

from runbook import (
    actions,
    bash,
    confirm,
    inline,
    needs,
    psql,
    shown,
    stable,
    wait_events,
)
from shops import MessyShop

from locks_and_quorums.servers import pgbouncer, wait_until
from locks_and_quorums.servers.incidents.failures import FAILURES

CANT_SEE = re.compile("permission denied|needs pg_monitor|<insufficient privilege>")


def rows(table):
    """Return a table's rows as dicts. A query in a cell can span several lines."""
    first, _, *lines = table.splitlines()
    header, found, row = [name.strip() for name in first.split("|")], [], ""
    for line in lines:
        row += f" {line}"
        cells = [cell.strip() for cell in row.split("|")]
        if len(cells) == len(header):
            found.append(dict(zip(header, cells, strict=True)))
        if len(cells) in (1, len(header)):  # one cell: the rest of the last column
            row = ""
    return found


def _is_stale(database, cache):
    return cache.splitlines()[0] not in ("(nil)", f'"{rows(database)[0]["price"]}"')


def _is_uneven(shards):
    busiest, second, *_ = [int(row["writes"]) for row in rows(shards)]
    return busiest > 3 * second


def _is_pile(queries):
    elsewhere = wait_events()
    return any(
        int(row["count"]) >= 10 and row["wait_event"] not in elsewhere
        for row in rows(queries)
    )


def _is_stalled(queues, busy):
    times = [row["longest_wait"] for row in rows(queues)]
    times += [row["since_start"] for row in rows(busy)]
    return any(time > "00:10" for time in times)


def _has_rows(table, *_):
    return bool(rows(table))


# How each entry says to read its output. The others have tests that say so.
READINGS = {
    "double-charge": _has_rows,
    "oversold": _has_rows,
    "lost-update": _has_rows,
    "expired-lock": _has_rows,
    "redelivery": lambda pending: bool(re.search(r"\t(?!1$)\d+$", pending, re.M)),
    "deadlock": bool,
    "serialization-failure": bool,
    "lock-queue": _has_rows,
    "prepared-transaction": _has_rows,
    "too-many-connections": lambda it: sum(int(row["count"]) for row in rows(it)) > 90,
    "pooler-exhausted": lambda _, pools: bool(re.search(r"waiting +\| [1-9]", pools)),
    "missing-standby": lambda commits: rows(commits)[0]["waiting"] != "0",
    "replica-lag": lambda replicas: bool(re.search(r"\d{3} kB|MB", replicas)),
    "stale-cache": _is_stale,
    "read-only-transaction": lambda server: rows(server)[0]["replica"] == "t",
    "redis-readonly": lambda role: '"slave"' in role,
    "abandoned-slot": _has_rows,
    "hot-key": _is_uneven,
    "stalled-queue": _is_stalled,
    "retry-storm": _is_pile,
}


def finds(shop, name, **login):
    outputs = confirm(shop, name, **login)
    assert not any(it.startswith("ERROR") or "(error)" in it for it in outputs), outputs
    return READINGS[name](*outputs)


def findings(shop):
    """Return the entries whose checks show a failure to the superuser."""
    # Flushes the WAL, without waiting for a standby.
    flush = "SELECT pg_logical_emit_message(true, 'test', 'flush')"
    shop.db1.ask(f"SET synchronous_commit = local; {flush}")
    absent = () if pgbouncer.is_installed() else ("pooler-exhausted",)
    return {name for name in READINGS if name not in absent and finds(shop, name)}


def cause(shop, name):
    """Cause a failure. On the tidy shop, its checks must print what the page shows."""
    if not name.startswith(("etcd", "redis")):
        shop.grant_what_it_needs(name)
    FAILURES[name].cause(shop)
    if not isinstance(shop, MessyShop):
        for output, printed in zip(confirm(shop, name), shown(name), strict=True):
            assert printed is None or stable(output) == stable(printed)


def check_with_less_access(shop, name):
    """The stated privileges are enough, and without them there's no false all-clear."""
    login = {"user": shop.operator, "port": shop.port_for(name)}
    assert finds(shop, name, **login)
    assert not CANT_SEE.search("".join(confirm(shop, name, **login)))
    if isinstance(shop, MessyShop):
        unprivileged = "".join(confirm(shop, name, user="intern"))
        assert CANT_SEE.search(unprivileged) or finds(shop, name, user="intern")
        if "`SELECT`" not in needs(name):
            assert finds(shop, name, user=shop.operator, dbname="postgres")


def diagnose(shop, name, also=()):
    """Cause a failure that its own check finds, and no other entry's check does."""
    cause(shop, name)
    assert findings(shop) == {name, *also}
    check_with_less_access(shop, name)


def act(shop, name, step=0, user=None, **values):
    """Paste one of an entry's actions, with values for its placeholders."""
    language, code = actions(name)[step]
    if language == "bash":
        return bash(shop, code, **values)
    return run(shop, code, user, **{"port": shop.port_for(name)} | values)


def on_console(shop, name, command):
    """Paste a command that an entry's prose gives for PgBouncer's console."""
    paste = 'psql "$POOLER_URL" -Xc "$COMMAND"'
    output = bash(shop, paste, COMMAND=inline(name, command))
    assert not re.search("ERROR|FATAL", output), output
    return output


def run(shop, statements, user=None, **values):
    output = psql(shop, statements, user or shop.operator, **values)
    assert not re.search("ERROR|FATAL", output), output
    return output


def result_of(session):
    """Wait for the statement that a session sent, and leave it ready for the next."""
    wait_until(
        lambda: session.pgconn.consume_input() or not session.pgconn.is_busy(),
        "a statement to finish",
    )
    result = session.pgconn.get_result()
    while session.pgconn.get_result():
        pass
    return result
