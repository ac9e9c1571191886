"""Each test runs on the tidy shop, and on the messy one with PostgreSQL 15 and 18.

"15" stands for the system's PostgreSQL, which may be newer outside Debian 12.
"""

import os

import pytest
from shops import MessyShop, TidyShop

from locks_and_quorums.servers.binaries import MissingServer
from locks_and_quorums.servers.etcd_member import control_program

SYSTEMS = {
    "tidy": (TidyShop, 15),
    "messy-15": (MessyShop, 15),
    "messy-18": (MessyShop, 18),
}
EACH_SYSTEM = [
    pytest.param(name, marks=() if name == "messy-18" else pytest.mark.weekly)
    for name in SYSTEMS
]


@pytest.fixture(scope="session")
def etcdctl_program():
    try:
        return control_program()
    except MissingServer as error:
        stop = pytest.fail if os.environ.get("LOCKS_NO_SKIP") == "1" else pytest.skip
        stop(str(error))


def start(request):
    for fixture in ("postgres_program", "postgres_18", "redis_program", "initdb_once"):
        request.getfixturevalue(fixture)
    kind, version = SYSTEMS[request.param]
    if kind is MessyShop:
        request.getfixturevalue("pgbouncer_program")
    return kind(oldest=version)


@pytest.fixture(scope="module", params=EACH_SYSTEM)
def shared(request):
    with start(request) as shop:
        yield shop


@pytest.fixture
def shop(shared):
    """A shop that a file's tests share, which is made healthy again after each."""
    yield shared
    shared.reset()


@pytest.fixture
def pooler(shop, pgbouncer_program):
    """The shared shop's pooler, which gets its settings and empty pools back."""
    yield shop.pooler
    shop.pooler.point_at(shop.db1.port)
    shop.pooler.restart()


@pytest.fixture(params=EACH_SYSTEM)
def fresh(request):
    """A shop of the test's own, for a failure that can't be undone."""
    with start(request) as shop:
        yield shop


@pytest.fixture(params=[TidyShop, MessyShop], ids=["tidy", "messy"])
def without_postgres(request, redis_program, etcd_program):
    """A shop of the test's own, for entries that don't depend on PostgreSQL."""
    with request.param() as shop:
        yield shop
