"""Point every database alias of a Django project at the throwaway server."""

import sys
from contextlib import ExitStack
from typing import Any
from weakref import WeakSet

import pytest

from locks_and_quorums.servers.password import PASSWORD

from ..live_objects import optional
from ..ports import HOST, is_throwaway
from ..steps import POSTGRES
from .redirections import Redirections
from .stand_ins import ABOUT_THE_SERVER, StandIns

PLACE = "HOST", "PORT", "NAME"
IN_A_TRANSACTION = (
    "This test runs inside a transaction, as it does with the `db` fixture, so the "
    "callers' own connections wouldn't see its data. Use the `transactional_db` "
    "fixture, or `@pytest.mark.django_db(transaction=True)`."
)


class Connections:
    """Does nothing until Django's settings are loaded."""

    def __init__(
        self,
        stand_ins: StandIns,
        log: Redirections,
        patch: pytest.MonkeyPatch,
        cleanup: ExitStack,
    ) -> None:
        self._stand_ins, self._log, self._cleanup = stand_ins, log, cleanup
        self._opened: WeakSet[Any] = WeakSet()
        self._is_redirected = False
        if apps := optional("django.apps"):
            import_models = apps.AppConfig.import_models

            def redirecting_first(app: Any) -> None:
                self.redirect()  # since models and `ready` may use the database
                import_models(app)

            patch.setattr(apps.AppConfig, "import_models", redirecting_first)

    def redirect(self) -> None:
        """Change every alias, once."""
        if self._is_redirected or (connections := _connections()) is None:
            return
        self._is_redirected, stand_ins, log = True, self._stand_ins, self._log
        names: dict[object, str] = {}
        for alias in connections:
            old = connections[alias]
            if old.vendor == "unknown":  # an alias that is left empty
                continue
            place = tuple(str(old.settings_dict[k]) for k in PLACE)
            # Aliases of one database share a test database, as they do in Django.
            place = place[-1:] if log.merges_servers else place
            key = place if old.vendor == "postgresql" else alias
            name = names.setdefault(key, f"django_{alias}")
            if old.vendor == "postgresql":
                host, port, database = (old.settings_dict[key] for key in PLACE)
                own = f"{POSTGRES} {stand_ins.address(POSTGRES, host, port)}/{database}"
                if is_throwaway(host, port):
                    own = f"a redirected URL's {database}"
            else:
                own = f"{old.settings_dict['ENGINE']} {old.settings_dict['NAME']}"
                log.require_declared_swap(alias, old.settings_dict["ENGINE"])
            log.redirected(f"Django `{alias}`", own, f"{name} on {POSTGRES}")
            _redirect(connections, alias, name, stand_ins.postgres_port(name))
        created = optional("django.db.backends.signals").connection_created
        created.connect(self._note)
        self._cleanup.callback(created.disconnect, self._note)

    def close_idle(self) -> None:
        """Close other threads' connections, which stay open when a thread ends."""
        for connection in list(self._opened):
            if connection is not _connections()[connection.alias]:
                connection.inc_thread_sharing()
                connection.close()
                connection.dec_thread_sharing()

    def _note(self, connection: Any, **_: object) -> None:
        if connection.alias in _connections():  # not the one that creates databases
            self._opened.add(connection)


def require_no_transaction() -> None:
    """Fail a test whose data will be rolled back instead of committed."""
    connections = _connections()
    if connections and any(each.in_atomic_block for each in connections.all()):
        pytest.fail(IN_A_TRANSACTION, pytrace=False)


def forget_cached_rows() -> None:
    """Drop the content types that a flush created and a restore has replaced."""
    if models := sys.modules.get("django.contrib.contenttypes.models"):
        models.ContentType.objects.clear_cache()


def _connections() -> Any:
    conf = sys.modules.get("django.conf")
    if conf and conf.settings.configured:
        return optional("django.db").connections
    return None


def _redirect(connections: Any, alias: str, name: str, port: int) -> None:
    old = connections[alias]
    old.close()  # the app may have used it while it was imported
    settings = old.settings_dict  # the same dict as in DATABASES, for every thread
    if old.vendor == "postgresql":
        if settings["OPTIONS"].get("pool"):
            old.close_pool()
        options = {
            key: value
            for key, value in settings["OPTIONS"].items()
            if not ABOUT_THE_SERVER.fullmatch(key) and key != "dbname"
        }
    else:
        old.settings_dict, options = dict(settings), {}
        settings.update(ENGINE="django.db.backends.postgresql", USER="")
        if old.vendor == "mysql" and (
            level := settings["OPTIONS"].get("isolation_level")
        ):
            level = level.replace(" ", r"\ ")
            options["options"] = f"-c default_transaction_isolation={level}"
        del connections[alias]
    settings.update(NAME=name, HOST=HOST, PORT=port, PASSWORD=PASSWORD)
    settings["OPTIONS"] = options
    unset = dict.fromkeys(["NAME", "TEMPLATE", "COLLATION", "CHARSET"])
    settings["TEST"] = settings["TEST"] | unset
