"""The plugin's settings, and its list in pytest's output of what was redirected."""

from typing import Any

import pytest

from ..guard import refuse

SWAP, SERVERS = "race_swap_backend", "race_multiple_servers"
SWAPPED = (
    "Django's database `{}` is configured for {}, and Race runs only on PostgreSQL, "
    "where your code can behave differently. If it's PostgreSQL that you deploy on, "
    f"pass `-o {SWAP}=true`."
)
SEPARATE = (
    "Separate servers stayed separate. If one is another's replica, or the same server "
    f"under another name, pass `-o {SERVERS}=merge`"
)


def add_settings(parser: pytest.Parser) -> None:
    """Declare the plugin's settings and its option."""
    parser.addini(
        SWAP,
        "let Race run a Django project's other backend on PostgreSQL",
        type="bool",
        default=False,
    )
    parser.addini(
        SERVERS, "`merge` servers, or keep them `separate`", default="separate"
    )
    parser.addoption(
        "--race-permit",
        action="append",
        metavar="NAME",
        help="an address, a SQLite file or a command that the whole run may reach",
    )


class Redirections:
    """A pytest plugin of its own, because xdist's controller outlives its servers."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config
        self._lines: set[str] = set()
        self.permits: list[str] = config.known_args_namespace.race_permit or []
        try:
            self._wants_swap = config.getini(SWAP)
        except ValueError:
            raise pytest.UsageError(f"{SWAP} must be true or false") from None
        servers = config.getini(SERVERS)
        if servers not in ("merge", "separate"):
            raise pytest.UsageError(
                f"{SERVERS} must be merge or separate, not {servers!r}"
            )
        self.merges_servers: bool = servers == "merge"

    def add(self, line: str) -> None:
        """List a line once."""
        self._lines.add(line)

    def redirected(self, client: str, old: str, database: str) -> None:
        """List a client, its own database, and the one that it used instead."""
        self.add(f"{client}: {old} -> database {database}")

    def require_declared_swap(self, alias: str, backend: str) -> None:
        """Refuse to change a Django database's backend, unless the project says so."""
        if not self._wants_swap:
            refuse(SWAPPED.format(alias, backend))

    @pytest.hookimpl(optionalhook=True)
    def pytest_testnodedown(self, node: Any) -> None:
        """Take over an xdist worker's lines. One that crashed has sent none."""
        self._lines.update(getattr(node, "workeroutput", {}).get(__name__, ()))

    def pytest_sessionfinish(self) -> None:
        """Send the lines to xdist's controller."""
        if (output := getattr(self._config, "workeroutput", None)) is not None:
            output[__name__] = sorted(self._lines)

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        """List the redirections, even with `-q`."""
        if self._lines:
            terminalreporter.section("redirected to Race's throwaway servers")
            for line in sorted(self._lines):
                terminalreporter.line(line)
