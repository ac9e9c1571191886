"""A reset undoes whatever an experiment did, and keeps the servers' ports."""

import psycopg
import pytest

from locks_and_quorums.servers import (
    EtcdCluster,
    PostgresCluster,
    RedisNodes,
    ServerDied,
    wait_until,
)
from locks_and_quorums.servers.etcd_console import Etcdctl
from locks_and_quorums.servers.redis_console import RedisConsole

pytestmark = pytest.mark.slow

TABLE = "CREATE TABLE stock AS SELECT 5 AS qty"
DEFAULTS = "SELECT setconfig FROM pg_db_role_setting"
FAULTS = {
    "frozen": lambda leader, follower: (leader.pause(), follower.pause()),
    "killed": lambda leader, follower: (leader.kill(), follower.kill()),
    "promoted": lambda leader, follower: follower.promote(),
    "paused replay": lambda leader, follower: follower.pause_replay(),
    "delayed": lambda leader, follower: follower.set(recovery_min_apply_delay="1h"),
    "slow": lambda leader, follower: setattr(follower.link, "latency", 60),
    "in doubt": lambda leader, follower: leader.ask(
        "BEGIN; UPDATE stock SET qty = 0; PREPARE TRANSACTION 'Ann''s'"
    ),
    "waiting": lambda leader, follower: (
        leader.set(synchronous_standby_names="*"),
        follower.cut(),
        leader.send("UPDATE stock SET qty = 0").waits(),
    ),
}


@pytest.fixture(scope="module")
def pg(postgres_program):
    with PostgresCluster(replicas=1) as cluster:
        cluster.reset(TABLE)
        yield cluster


@pytest.fixture(scope="module")
def etcdctl(etcd_program):
    with EtcdCluster(3) as cluster:
        yield Etcdctl(cluster)


@pytest.mark.weekly
@pytest.mark.parametrize("fault", FAULTS)
def test_postgresql_replicates_again(pg, fault):
    leader, follower = pg.leader, pg.replicas[0]
    ports = leader.port, follower.port
    FAULTS[fault](leader, follower)

    pg.reset(TABLE)
    leader.ask("UPDATE stock SET qty = qty - 1")
    follower.wait_for_replay()

    assert follower.ask("SELECT qty FROM stock") == 4
    assert leader.ask("SHOW synchronous_standby_names") == ""
    assert (pg.leader.port, pg.replicas[0].port) == ports


@pytest.mark.parametrize(
    "target",
    [
        "DATABASE postgres",
        "ROLE postgres",
        "ROLE ALL",
        "ROLE postgres IN DATABASE postgres",
    ],
)
@pytest.mark.weekly
def test_postgresql_forgets_a_default_even_if_it_is_in_the_way(pg, target):
    leader, follower = pg.leader, pg.replicas[0]
    with follower.connect(autocommit=True) as before:
        leader.ask(f"""
            ALTER {target} SET default_transaction_isolation = serializable;
            ALTER {target} SET default_transaction_read_only = on""")
        wait_until(lambda: before.execute(DEFAULTS).fetchone(), "the follower")
        before.execute("SELECT pg_wal_replay_pause()")
    with pytest.raises(psycopg.errors.FeatureNotSupported):
        follower.ask("SELECT 1")

    pg.reset(TABLE)

    assert leader.ask(DEFAULTS) is follower.ask(DEFAULTS) is None
    assert leader.ask("SHOW transaction_isolation") == "read committed"


@pytest.mark.weekly
def test_a_reset_that_cannot_succeed_gives_the_way_out(postgres_program):
    with PostgresCluster() as pg:
        with pytest.raises(psycopg.errors.SyntaxError):  # which new servers won't mend
            pg.reset("CREATE stock")
        pg.leader.set(shared_preload_libraries="no_such_library")
        pg.leader.kill()

        with pytest.raises(RuntimeError, match="from the top"):
            pg.reset()


def test_a_readers_psql_stays_connected_unless_it_is_in_the_way(pg):
    options = {"application_name": "psql", "autocommit": True}
    with pg.leader.connect(**options) as idle, pg.leader.connect(**options) as busy:
        busy.execute("BEGIN; SELECT * FROM stock FOR UPDATE")

        pg.reset(TABLE)

        assert idle.execute("SELECT qty FROM stock").fetchone() == (5,)
        with pytest.raises(psycopg.OperationalError):
            busy.execute("COMMIT")


@pytest.mark.weekly
def test_etcd_comes_back_empty_from_losing_every_member(etcdctl):
    etcd = etcdctl.cluster
    ann = etcdctl.start("Ann", "n1", "lock prices --ttl=60")
    assert ann.key.startswith("prices/")
    # Her key would go with her lease, even if the reset deleted nothing.
    etcd.client(1, timeout=10).put("price", "100")
    etcd.partition({1}, {2, 3})
    etcd.kill(1)
    etcd.kill(2)
    etcd.pause(3)

    etcd.reset()

    assert (etcd.leader(), ann.process.alive) == (1, False)
    assert etcdctl.transcript("n3", "get '' --prefix").splitlines()[1:] == []
    assert etcdctl.transcript("n3", "lease list").endswith("found 0 leases")


def test_etcdctl_does_what_it_prints(etcdctl):
    def response(command):
        return etcdctl.transcript("n1", command).splitlines()[1:]

    assert response("put price '1 000'") == ["OK"]
    assert response("get price") == ["price", "1 000"]
    assert response("del price") == ["1"]
    assert response("get price") == []
    assert "unknown command" in response("erase price")[0]
    with pytest.raises(ValueError, match="not one of n1, n2, n3"):
        etcdctl("n4", "get price")


def test_a_waiting_client_has_no_key_to_guard_a_write_with(etcdctl, capsys):
    etcdctl.start("Ann", "n1", "lock report --ttl=60")
    bob = etcdctl.start("Bob", "n1", "lock report", wait=0.5)

    assert "Bob is still waiting" in capsys.readouterr().out
    with pytest.raises(RuntimeError, match="Bob never got the lock"):
        print(bob.key)
    with pytest.raises(RuntimeError, match="Bob had no lock"):
        print(bob.revision)


def tell(node, *commands):
    console = RedisConsole("Ann", node)
    for command in commands:
        console(command)
    return console.reply


REDIS_FAULTS = {
    "frozen": lambda redis: (redis.pause(0), redis.pause(1)),
    "killed": lambda redis: (redis.kill(0), redis.kill(1)),
    "cut": lambda redis: (redis.cut(), tell(redis[0], "SET held 1")),
    "refused": lambda redis: redis.link.refuse(),
    "slow": lambda redis: setattr(redis.link, "latency", 60),
    "promoted": lambda redis: (
        redis.kill(0),
        redis.promote(),
        tell(redis[1], "SET own 1"),
    ),
    "swapped": lambda redis: (
        redis.promote(),
        tell(redis[0], f"REPLICAOF 127.0.0.1 {redis[1].port}"),
    ),
    "full": lambda redis: tell(redis[0], "CONFIG SET maxmemory 1"),
    "password": lambda redis: tell(redis[0], "CONFIG SET requirepass secret"),
    "forbidden": lambda redis: tell(redis[0], "ACL SETUSER default -set"),
    "in a transaction": lambda redis: tell(redis[0], "SELECT 1", "MULTI"),
}


@pytest.fixture(scope="module")
def redis_pair(redis_program):
    with RedisNodes(replica=True) as nodes:
        yield nodes


@pytest.fixture
def redis(redis_program):
    with RedisNodes() as nodes:
        yield nodes


@pytest.mark.weekly
@pytest.mark.parametrize("fault", REDIS_FAULTS)
def test_redis_is_empty_and_replicates_again(redis_pair, fault):
    primary, replica = redis_pair
    ports = primary.port, replica.port
    assert tell(primary, "SET old 1", "WAIT 1 9000") == 1
    REDIS_FAULTS[fault](redis_pair)

    redis_pair.reset()

    assert tell(primary, "SET new 1", "WAIT 1 9000") == 1
    assert tell(primary, "KEYS *") == tell(replica, "KEYS *") == ["new"]
    assert tuple(node.port for node in redis_pair) == ports


def test_a_readers_redis_cli_stays_connected(redis):
    with redis[0].client(timeout=10) as reader:
        before = reader.client_id(), redis[0].process.pid, reader.config_get("*")
        reader.config_set("maxmemory-policy", "allkeys-lru")

        redis.reset()

        after = reader.client_id(), redis[0].process.pid, reader.config_get("*")
    assert after == before


def test_redis_keeps_a_resets_settings_until_the_next_reset(redis):
    redis.reset(appendonly="yes")
    tell(redis[0], "SET old 1")
    redis.reset(appendonly="yes")
    tell(redis[0], "SET new 1")
    redis.restart(0)
    assert tell(redis[0], "KEYS *") == ["new"]

    with pytest.raises(ServerDied, match="appendfsync"):
        redis.reset(appendfsync="often")
    redis.reset()

    with redis[0].client(timeout=10) as client:
        assert client.config_get("appendonly") == {"appendonly": "no"}


def test_redis_does_not_load_a_snapshot_from_before_the_reset(redis):
    redis.reset(appendonly="no")
    tell(redis[0], "SET old 1", "SAVE")
    redis.restart(0)
    assert tell(redis[0], "KEYS *") == ["old"]

    redis.reset(appendonly="no")
    redis.restart(0)

    assert tell(redis[0], "KEYS *") == []


def test_the_redis_console_does_what_it_prints(redis, capsys):
    ann = RedisConsole("Ann", redis[0])
    ann("SET price '1 000'")
    ann("MGET price tax")
    ann("INCR price")
    assert ann.reply is None
    ann("EVAL <DROP> 1 price", DROP="return redis.call('del', KEYS[1])")
    ann("KEYS *")

    assert capsys.readouterr().out.splitlines() == [
        "Ann: SET price '1 000' → OK",
        "Ann: MGET price tax → 1 000 nil",
        "Ann: INCR price → (error) ERR value is not an integer or out of range",
        "Ann: EVAL <DROP> 1 price → 1",
        "Ann: KEYS * → (empty)",
    ]
    with pytest.raises(ValueError, match="empty"):
        ann(" ")
    with pytest.raises(ValueError, match=r"<PRIZE>.*<PRICE>"):
        ann("SET price <PRIZE>", PRICE="5")
    ann("ECHO <b>")
    assert ann.reply == "<b>"


def test_a_dead_redis_answers_in_the_transcript(redis, capsys):
    ann = RedisConsole("Ann", redis[0])
    ann("SET lock a1")
    redis.kill(0)

    ann("GET lock")

    assert ann.reply is None
    assert capsys.readouterr().out.endswith("Ann: GET lock → connection refused\n")
