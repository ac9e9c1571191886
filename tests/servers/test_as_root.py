"""Each server works for whoever runs these tests, as a rule root.

All else about the servers is tested as an ordinary user, when `make test` is root's.
"""

from pathlib import Path

import pytest

from locks_and_quorums.servers.etcd import EtcdCluster
from locks_and_quorums.servers.postgres import PostgresCluster
from locks_and_quorums.servers.redis_nodes import RedisNodes

pytestmark = pytest.mark.slow


@pytest.mark.usefixtures("postgres_program")
def test_postgresql_works_and_does_not_run_as_root():
    with PostgresCluster(replicas=1) as pg:
        servers = [pg.leader, *pg.replicas]
        assert [server.ask("select 1") for server in servers] == [1, 1]
        owners = [Path(f"/proc/{each.process.pid}").stat().st_uid for each in servers]
        assert 0 not in owners


@pytest.mark.usefixtures("redis_program")
def test_redis_works():
    with RedisNodes(1) as redis:
        assert redis[0].client().ping()


@pytest.mark.usefixtures("etcd_program")
def test_etcd_works():
    with EtcdCluster(1) as etcd:
        etcd.client(1).put("x", "1")
        assert etcd.client(1).get("x") == "1"
