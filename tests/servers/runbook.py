"""Read the troubleshooting page's commands, and run them on the example shop.

`.venv/bin/python tests/servers/runbook.py [SYMPTOM ...]` records the outputs again.
"""

import re
import shlex
import sys
from itertools import pairwise
from pathlib import Path

from locks_and_quorums.servers.incidents import console
from locks_and_quorums.servers.incidents.failures import FAILURES
from locks_and_quorums.servers.incidents.shop import Shop

PAGE = Path(__file__).parents[2] / "book/troubleshooting.md"
ENTRY = re.compile(r'data-symptom="([\w-]+)"(.*?)</details>', re.DOTALL)
BLOCK = re.compile(r"```(\w+)\n(.*?)\n```", re.DOTALL)
VERSIONS = re.compile(r"PostgreSQL [\d.]+ and [\d.]+, PgBouncer .* and etcd [\d.]*\d")
PASSWORD_WARNING = re.compile(r"Warning: Using a password with .*\n?")
# What differs between runs and versions: times, IDs, ports, sizes and counters.
VOLATILE = re.compile(
    r"\d{4}-\d\d-\d\d|-?\d\d:\d\d:[\d.]+( [A-Z+\-\d]+\b|[+-][\d:]+)?"
    r"|\b0/[0-9A-F]+|\d+ [kM]B"
    r"|(?<=Process )\d+|(?<=process )\d+|(?<=transaction )\d+"
    r"|(?<=\[)\d+|(?<=\{)\d+|^\d+(?= +\| \{)|\d{15,}"
    r"|(?<=127.0.0.1:)\d+|(?<=127.0.0.1 port )\d+|(?<=curl: \(7\)).*"
    r"|(?<=[35]\) \(integer\) )\d+|(?<=mailer-2\t)\d+|\b86\d{3}\b|\b(59\d|600)$"
    r"|(?<=seen_total )\d+|(?<=_sum )\S+|(?<=_count )\d+"
    r'|(?<="Revision" : )\d+|(?<="DBSize" : )\d+|(?<="Errors" : \[).*(?=NOSPACE)'
    r"|(?<=invalid record length).*",
    re.MULTILINE,
)


def entries():
    return dict(ENTRY.findall(PAGE.read_text("utf-8")))


def part(name, start, end):
    """Return the text of an entry between two of its bold labels."""
    return entries()[name].split(f"**{start}")[1].split(f"**{end}")[0]


def needs(name):
    return part(name, "You need", "Confirm")


def _checks_and_outputs(name):
    """A check comes before the first action, or else is followed by its output."""
    early = BLOCK.findall(part(name, "Confirm", "First action"))
    blocks = [*BLOCK.findall(entries()[name]), ("", "")]
    return [
        (block, text if kind == "text" else None)
        for block, (kind, text) in pairwise(blocks)
        if block[0] != "text" and (block in early or kind == "text")
    ]


def checks(name):
    return [check for check, _ in _checks_and_outputs(name)]


def shown(name):
    """Return each check's output, or None where the page leaves it out."""
    return [output for _, output in _checks_and_outputs(name)]


def actions(name):
    """Return the blocks of the first action, and of how to finish or undo it."""
    return BLOCK.findall(part(name, "First action", "Lasting fix"))


def application_code(name):
    blocks = BLOCK.findall(entries()[name].partition("**Lasting fix")[2])
    return [each for each in blocks if each[0] != "text" and each not in checks(name)]


def inline(name, start):
    """Return the SQL in an entry's prose that starts with these words."""
    (code,) = set(re.findall(rf"`({re.escape(start)}[^`]*)`", entries()[name]))
    return code


def symptom(name):
    """Return the paragraphs next to an entry's fold."""
    before, after = PAGE.read_text("utf-8").split(f'data-symptom="{name}"')
    return before.split("\n\n")[-2] + after.split("</details>")[1].split("\n\n")[1]


def messages(name):
    """Return the error messages in the paragraphs next to an entry's fold."""
    return [code for code in re.findall("`([^`]+)`", symptom(name)) if " " in code]


def wait_events():
    """Return the entry to which the retry storm's check sends each wait event."""
    reading = part("retry-storm", "Confirm", "If there's no pile")
    routes = re.findall(r"(`.*?)\(#symptom-([\w-]+)\)", reading)
    return {
        event: entry
        for words, entry in routes
        for event in re.findall(r"`(\w+)`", words)
        if event != "wait_event"
    }


def host_for(command):
    if "redis-cli" in command:
        return "redis"
    if "POOLER_URL" in command:
        return "pooler"
    return "etcd1" if re.search("ENDPOINTS|ETCD_DATA|etcdctl", command) else "db1"


def data_directory(server):
    return server.process.directory / "data"


def bash(shop, command, on=None, **variables):
    """Run Bash on the host that the command is for, with more variables."""
    assignments = "".join(
        f"export {name}={shlex.quote(str(value))}\n"
        for name, value in variables.items()
    )
    output = console.shell(shop, assignments + command, on or host_for(command))
    return PASSWORD_WARNING.sub("", output)


def psql(shop, statements, user="postgres", port=None, **values):
    """Paste SQL into psql, which goes on after an error, filling in each `:name`."""
    address = f"{shop.db1.address} user={user} port={port or shop.db1.port}"
    command = ["psql", "-XAt", "-d", address]
    command += [f"--set={name}={value}" for name, value in values.items()]
    return console.execute(shop, command, "db1", typed=statements)


def lost_commits(shop, old, new):
    """Run the failover entry's checks, taking these as the old and new primary."""
    (_, find_fork), (_, list_commits) = checks("lossy-failover")
    history = bash(shop, find_fork, NEW_PGDATA=data_directory(new))
    timeline, fork = history.split()[:2]
    variables = {"OLD_PGDATA": data_directory(old), "TIMELINE": timeline, "FORK": fork}
    return [history, bash(shop, list_commits, **variables)]


def confirm(shop, name, **login):
    """Return the output of each of an entry's checks, run where the page says."""
    blocks = checks(name)
    if name == "lossy-failover":
        return lost_commits(shop, old=shop.db1, new=shop.db2)
    if name == "two-primaries":
        outputs = [
            f"On {on}:\n{console.sql(shop, blocks[0][1], on, **login)}"
            for on in console.DATABASES
        ]
        return ["\n\n".join(outputs)]
    return [
        console.sql(shop, code, **login) if language == "sql" else bash(shop, code)
        for language, code in blocks
    ]


def stable(output):
    return re.sub(r"-+", "-", " ".join(VOLATILE.sub("#", output).split()))


def _versions():
    with Shop() as shop, Shop(oldest=18) as newer:
        old, new = (
            it.db1.ask("SHOW server_version").split()[0] for it in (shop, newer)
        )
        redis = shop.redis.info()["redis_version"]
        etcd = shop.etcd.members[1].status()["version"]
        pooler = shop.pooler.command("SHOW VERSION")[0]["version"]
    return f"PostgreSQL {old} and {new}, {pooler}, Redis {redis} and etcd {etcd}"


def _recorded(entry):
    if sys.argv[1:] and entry[1] not in sys.argv[1:]:
        return entry[0]
    with Shop() as shop:
        FAILURES[entry[1]].cause(shop)
        both = zip(confirm(shop, entry[1]), shown(entry[1]), strict=True)
        outputs = (new for new, old in both if old is not None)
    return BLOCK.sub(
        lambda old: f"```text\n{next(outputs)}\n```" if old[1] == "text" else old[0],
        entry[0],
    )


if __name__ == "__main__":
    page = ENTRY.sub(_recorded, PAGE.read_text("utf-8"))
    PAGE.write_text(VERSIONS.sub(_versions(), page), "utf-8")
