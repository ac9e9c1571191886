"""The commands that connect a reader's own client to a lab's servers."""

import shlex
import shutil
from collections.abc import Sequence
from typing import Any, NamedTuple, Protocol, runtime_checkable

from .binaries import MissingServer, binary
from .etcd_member import control_program
from .password import PASSWORD
from .postgres_programs import programs
from .sandbox import TerminalClient

NO_REDIS_CLI = (
    "redis-cli isn't installed. Get it with `apt-get install redis-tools` or "
    "`brew install redis`."
)


class Connection(NamedTuple):
    """A sentence or a label, and the lines to paste, if any."""

    label: str
    command: str = ""


@runtime_checkable
class SeveralClusters(Protocol):
    """Something that has its own names for its servers, as an incident does."""

    def connections(self) -> list[Connection]:
        """Return how to reach each of them."""


def connections(servers: object) -> list[Connection]:
    """Return how to reach a running cluster, or nothing for any other object."""
    if isinstance(servers, SeveralClusters):
        return servers.connections()
    # Not by class, because importing each one would need every server's driver.
    match getattr(servers, "terminal_client", None):
        case TerminalClient.PSQL:
            return postgres(servers)
        case TerminalClient.REDIS_CLI:
            return redis(servers)
        case TerminalClient.ETCDCTL:
            return etcd(servers)
    return []


def postgres(cluster: Any, names: Sequence[str] = ()) -> list[Connection]:
    """Return a psql command for each server."""
    # The system's comes first, because the wheel's has no line editing on Linux.
    psql = shutil.which("psql") or shutil.which("psql", path=programs())
    advice = "psql isn't installed. Get it with `apt-get install postgresql-client`."
    found = [] if psql else [Connection(advice)]
    servers = [cluster.leader, *cluster.replicas]
    names = names or [server.name for server in servers]
    for name, server in zip(names, servers, strict=True):
        options = f"-h 127.0.0.1 -p {server.port} -U postgres -d postgres"
        command = f"PGPASSWORD={PASSWORD} {shlex.quote(psql or 'psql')} {options}"
        found.append(Connection(f"PostgreSQL ({name}):", command))
    return found


def redis(
    nodes: Any, names: Sequence[str] = ("primary", "replica")
) -> list[Connection]:
    """Return a redis-cli command for each server. `names` are for a replicated pair."""
    try:
        program, found = binary(["redis-cli", "valkey-cli"], "redis-tools"), []
    except MissingServer:
        program, found = "redis-cli", [Connection(NO_REDIS_CLI)]
    if not nodes.replica:
        names = [f"server {n + 1} of {len(nodes)}" for n in range(len(nodes))]
    for name, node in zip(names, nodes, strict=True):
        label = f"Redis ({name}):" if len(nodes) > 1 else "Redis:"
        command = f"REDISCLI_AUTH={PASSWORD} {shlex.quote(str(program))} -p {node.port}"
        found.append(Connection(label, command))
    return found


def etcd(cluster: Any, prefix: str = "n") -> list[Connection]:
    """Return an alias of etcdctl for each member."""
    try:
        program = shlex.quote(str(control_program()))
    except MissingServer as error:
        return [Connection(str(error))]
    aliases = []
    for number, member in cluster.members.items():
        command = f"{program} --endpoints=127.0.0.1:{member.port}"
        aliases.append(f"alias {prefix}{number}={shlex.quote(command)}")
    label = f"etcd, after which `{prefix}1 get price` runs etcdctl against {prefix}1:"
    return [Connection(label, "\n".join(aliases))]
