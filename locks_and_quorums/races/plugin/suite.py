"""One test process's servers, and what begins and ends with each race test."""

import os
import re
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from typing import Any

import pytest

from locks_and_quorums.servers.binaries import MissingServer

from ..guard import refuse
from ..options import Invariant
from ..ports import HOST
from ..race import Race
from ..result import Result
from ..workers import Function
from . import django_project, environment
from .engines import Engines
from .libpq_defaults import LibpqDefaults
from .redirections import Redirections
from .redis_pools import RedisPools
from .saved_data import SavedData
from .stand_ins import StandIns

FAKE = (
    "This check used a fake Redis, whose commands Race can't put in order. In a race "
    "test, give the app a real client, such as `redis.from_url(race.redis_url)`."
)


class Addresses:
    """A Race's addresses without its `check`, which only a race test may call."""

    def __init__(self, race: Race) -> None:
        self._race, self.permit = race, race.permit

    @property
    def postgres_url(self) -> str:
        """Return the address of the suite's PostgreSQL."""
        return self._race.postgres_url

    @property
    def redis_url(self) -> str:
        """Return the address of the suite's Redis."""
        return self._race.redis_url


class RememberingRace(Race):
    """Keeps its latest result for pytest's report, and follows the app's Redis."""

    last_result: Result | None = None

    @property
    def redis_url(self) -> str:
        """Return the Redis that stands in for `REDIS_URL`, or else for the first."""
        servers, usual = self._servers(), os.environ.get("REDIS_URL", "")
        for proxy in servers.redis_proxies:
            if re.search(rf"@{HOST}:{proxy.port}\b", usual):
                return servers.redis_url(proxy.name)
        return super().redis_url

    def check(
        self, callers: Mapping[str, Function], invariant: Invariant, **options: Any
    ) -> Result:
        """Do what `Race.check` does."""
        __tracebackhide__ = True
        self.last_result = super().check(callers, invariant, **options)
        return self.last_result

    async def check_async(
        self, callers: Mapping[str, Function], invariant: Invariant, **options: Any
    ) -> Result:
        """Do what `Race.check_async` does."""
        self.last_result = await super().check_async(callers, invariant, **options)
        return self.last_result


class Suite:
    """Starts the servers, points this process's clients at them, and guards it."""

    def __init__(self, config: pytest.Config, log: Redirections) -> None:
        cleanup = ExitStack()
        self.close = cleanup.close
        config.add_cleanup(self.close)
        with _needing_servers():
            self.race = cleanup.enter_context(RememberingRace(progress=False))
        self.servers = servers = self.race._servers()
        servers.hides_redis_settings = False  # the app needs REDIS_URL, once redirected
        before = dict(os.environ)  # starting PostgreSQL sets its variables aside
        for start in servers.postgres_url, servers.redis_url:
            with suppress(MissingServer):  # raised again if the project needs it
                start()
        patch = cleanup.enter_context(pytest.MonkeyPatch.context())
        stand_ins = StandIns(servers, log, before)
        loop = self.race._app_loop
        self._django = django_project.Connections(stand_ins, log, patch, cleanup)
        self._pools: list[Engines | RedisPools | django_project.Connections] = [
            Engines(stand_ins, loop, cleanup),
            RedisPools(stand_ins, loop, patch, self._check_fake),
            self._django,
        ]
        if stand_ins.has_postgres:
            LibpqDefaults(servers, stand_ins, log).set_environment(before, patch)
        self.guard = servers.guard
        self.guard.is_outside_a_test = True
        self.guard.permit(*log.permits)
        cleanup.enter_context(self.guard.raised())
        with _needing_servers():
            environment.redirect(stand_ins, patch)
        self.redirect_settings()
        self.in_race_test = False
        self._saved: SavedData | None = None

    def redirect_settings(self) -> None:
        """Redirect Django's databases, if its settings have been loaded."""
        with _needing_servers():
            self._django.redirect()

    @property
    def has_saved_data(self) -> bool:
        """Return whether the current test's data will be removed."""
        return self._saved is not None

    @property
    def refusal(self) -> str:
        """Return what was refused and hasn't failed anything yet, or ""."""
        return "\n\n".join(dict.fromkeys(self.guard.refusals))

    def take_refusal(self) -> str:
        """Return that once."""
        refusal = self.refusal
        self.guard.refusals.clear()
        return refusal

    def require_no_refusal(self) -> None:
        """End the run, even if the app hid the error."""
        if self.refusal:
            raise pytest.UsageError(self.refusal)

    def begin_test(self, takes_race: bool) -> None:
        """Forget the previous test."""
        self.in_race_test, self.race.last_result = takes_race, None

    def _check_fake(self) -> None:
        """Refuse a fake during a check. Fixtures that other tests share may use it."""
        if self.servers.in_a_check:
            refuse(FAKE)

    def save_data(self) -> None:
        """Decide what the servers hold after the test."""
        if self._saved:
            self._saved.close()
        self._saved = SavedData(self.servers)

    def restore_data(self) -> None:
        """Remove the test's data."""
        saved, self._saved = self._saved, None
        assert saved is not None
        try:
            saved.restore()
        finally:
            saved.close()
            django_project.forget_cached_rows()

    def close_connections(self) -> None:
        """Close what the callers left open."""
        for each in self._pools:
            each.close_idle()


@contextmanager
def _needing_servers() -> Iterator[None]:
    try:
        yield
    except MissingServer as error:
        raise pytest.UsageError(str(error)) from None
