"""PgBouncer in transaction mode, in front of one PostgreSQL server."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import psycopg
from psycopg.rows import dict_row

from .binaries import MissingServer, binary
from .password import PASSWORD
from .processes import server_user
from .sandbox import Sandbox
from .waiting import wait_until

POOL_SIZE = 5
CONFIGURATION = """
[databases]
* = host=127.0.0.1 port={target}

[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = userlist.txt
admin_users = postgres
pool_mode = transaction
default_pool_size = {pool_size}
ignore_startup_parameters = options
server_login_retry = 1
; Waiting clients stay in the queue, however long a reader takes to look at it.
query_wait_timeout = 0
"""


def program() -> Path:
    """Return the path of PgBouncer; MissingServer says what to install."""
    return Path(binary(["pgbouncer"], "pgbouncer"))


def is_installed() -> bool:
    """Return whether this machine has PgBouncer, which no wheel provides."""
    try:
        program()
    except MissingServer:
        return False
    return True


class PgBouncer(Sandbox):
    """A pooler on `port` for every database of the server on the port `target`.

    `users` must include the administrator, postgres. All have the labs' password.
    """

    foreign_settings = ("PG",)  # type: ignore[assignment]
    server_name = "PgBouncer server"

    def __init__(self, target: int, users: Sequence[str]) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self.target, self.users = target, users

    @property
    def configuration(self) -> Path:
        """The path of `pgbouncer.ini`."""
        return Path(self.directory, "pgbouncer", "pgbouncer.ini")

    @property
    def console_url(self) -> str:
        """The address of the admin console, without its password."""
        return f"postgresql://postgres@127.0.0.1:{self.port}/pgbouncer"

    def open(self) -> None:
        """Start the pooler and wait until its console answers."""
        self.on_free_ports(1, self._start)

    def _start(self, ports: Sequence[int]) -> None:
        (self.port,) = ports
        folder = self.configuration.parent
        folder.mkdir(0o700, exist_ok=True)
        users = folder / "userlist.txt"
        users.write_text("".join(f'"{user}" "{PASSWORD}"\n' for user in self.users))
        self._configure()
        # PgBouncer refuses to run as root, so another user may have to read these.
        for file in (users, self.configuration):
            file.chmod(0o644)
        command = [program(), self.configuration.name]
        self.process = self.start(folder.name, command, user=server_user())
        self._wait_until_ready()

    def _configure(self) -> None:
        self.configuration.write_text(
            CONFIGURATION.format(
                target=self.target, port=self.port, pool_size=POOL_SIZE
            )
        )

    def _wait_until_ready(self) -> None:
        # If the port was taken, another server could answer, so read our own log.
        wait_until(
            lambda: "process up" in self.process.tail(),
            "PgBouncer to start",
            deadline=30,
            process=self.process,
        )

    def restart(self) -> None:
        """Start it again, after a kill if it's running."""
        self.process.restart()
        self._wait_until_ready()

    def command(self, command: str) -> list[dict[str, Any]]:
        """Run a command on the admin console, and return its rows."""
        with psycopg.connect(
            self.console_url,
            password=PASSWORD,
            autocommit=True,
            row_factory=dict_row,
            connect_timeout=5,
        ) as console:
            result = console.execute(command.encode())
            return result.fetchall() if result.description else []

    def waiting(self) -> int:
        """Return how many clients are waiting for a server connection."""
        return sum(pool["cl_waiting"] for pool in self.command("SHOW POOLS"))

    def point_at(self, target: int) -> None:
        """Send later transactions to the server on another port."""
        self.target = target
        self._configure()
        if self.process.alive:
            self.command("RELOAD")
