"""The entries about replicas and failover, in PostgreSQL and Redis."""

import shutil
from contextlib import suppress

import psycopg
import pytest
import redis
from on_call import act, cause, diagnose, finds, on_console, result_of, rows, run
from runbook import (
    actions,
    bash,
    checks,
    confirm,
    data_directory,
    inline,
    lost_commits,
    messages,
    psql,
)
from shops import ShopWithTwoStandbys

from locks_and_quorums.servers import PostgresCluster, wait_until
from locks_and_quorums.servers.incidents import console

pytestmark = pytest.mark.slow

ORDERS = "SELECT count(*) FROM orders WHERE id >= 3"
IS_CONNECTED = "SELECT count(*) FROM pg_stat_activity WHERE usename = %s"


def test_replica_lag(shop):
    diagnose(shop, "replica-lag")
    (on_replica,) = rows(console.sql(shop, actions("replica-lag")[0][1], "db2"))

    assert on_replica == {"replica": "t", "found": "f"}
    assert act(shop, "replica-lag") == "f|t"


def passes_the_gate(missing):
    """Look for the file without which "Every commit hangs" says to stop."""
    return (data_directory(missing) / inline("missing-standby", "standby.")).exists()


def last_check(shop, standby, note):
    """Return whether a server says that it's a replica, and that it has this note."""
    return act(shop, "missing-standby", 1, port=standby.port, value=f"'{note}'")


ADD_NOTES = "ALTER TABLE orders ADD note text"  # the page says to use a column of yours


def test_missing_standby(fresh):
    name = "missing-standby"
    diagnose(fresh, name)
    assert passes_the_gate(fresh.db2)
    assert fresh.db1.ask(ORDERS) == 0
    required = rows(confirm(fresh, name)[0])[0]["required"]

    # It looks like a retry storm, whose action must leave these commits alone.
    assert rows(confirm(fresh, "retry-storm")[0])[0]["wait_event"] == "SyncRep"
    everything = {"role": f"'{fresh.application}'", "pattern": "'%INSERT%'"}
    assert act(fresh, "retry-storm", 0, "postgres", timeout="'0'", **everything) == "0"
    fresh.session("web-3").cancel()
    assert result_of(fresh.session("web-3")).command_status == b"INSERT 0 1"
    assert fresh.db1.ask(ORDERS) == 1

    act(fresh, name, user="postgres", standbys="''")
    for waiting in ("web-4", "web-5"):
        assert result_of(fresh.session(waiting)).command_status == b"INSERT 0 1"
    assert fresh.db1.ask(ORDERS) == 3

    fresh.db2.restart()
    act(fresh, name, user="postgres", standbys=f"'{required}'")
    state = "SELECT sync_state FROM pg_stat_replication"
    wait_until(lambda: fresh.db1.ask(state) == "sync", "the standby to be required")
    run(fresh, inline(name, "ALTER SYSTEM RESET"), "postgres")
    saved = (data_directory(fresh.db1) / "postgresql.auto.conf").read_text()
    assert "synchronous_standby_names" not in saved

    fresh.db1.ask(ADD_NOTES)
    fresh.catch_up()
    assert last_check(fresh, fresh.db2, "k7x2") == "t|f"
    fresh.db1.ask("INSERT INTO orders VALUES (6, 1, 'k7x2')")
    wait_until(lambda: last_check(fresh, fresh.db2, "k7x2") == "t|t", "the new row")
    assert last_check(fresh, fresh.db1, "k7x2") == "f|t"


EITHER_STANDBY = "ANY 1 (leader, replica_1, replica_2)"


def required_by(shop, server):
    return rows(confirm(shop, "missing-standby", port=server.port)[0])[0]["required"]


def wait_for_reload(shop, server, required):
    wait_until(lambda: required_by(shop, server) == required, f"{required!r} to apply")


@pytest.mark.parametrize(
    ("fresh", "file"),
    [
        ("tidy", "postgresql.auto.conf"),
        pytest.param("messy-18", "postgresql.conf", marks=pytest.mark.weekly),
    ],
    indirect=["fresh"],
)
def test_a_standby_that_was_copied_meanwhile_needs_the_undo_too(fresh, file):
    name, primary, standby = "missing-standby", fresh.db1, fresh.db2
    with (data_directory(primary) / file).open("a") as settings:
        settings.write(f"synchronous_standby_names = '{EITHER_STANDBY}'\n")
    destroy(standby)
    primary.restart()
    commit = primary.send("INSERT INTO orders VALUES (3, 1)")
    assert commit.waits()
    noted = required_by(fresh, primary)
    act(fresh, name, user="postgres", port=primary.port, standbys="''")
    assert commit.answer(deadline=60) == "INSERT 0 1"
    standby.copy_leader()

    undo = actions(name)[0][1]
    if file == "postgresql.conf":
        undo = inline(name, "ALTER SYSTEM RESET") + "; SELECT pg_reload_conf()"
    for server in (primary, standby):
        assert required_by(fresh, server) == ""
        run(fresh, undo, "postgres", port=server.port, standbys=f"'{noted}'")
        wait_for_reload(fresh, server, noted)

    primary.kill()
    standby.promote()
    assert standby.send("INSERT INTO orders VALUES (4, 1)").waits()


@pytest.mark.parametrize("fresh", ["tidy"], indirect=True)
def test_the_gate_stops_at_a_missing_server_that_was_ever_the_primary(fresh):
    name, old, new = "missing-standby", fresh.db1, fresh.db2
    fresh.catch_up()
    old.kill()
    new.promote()
    new.set(synchronous_standby_names=old.name)
    assert new.send("INSERT INTO orders VALUES (3, 1)").waits()

    assert finds(fresh, name, port=new.port)
    assert not passes_the_gate(old)

    # The stale primary comes back by itself, and now the promoted server is missing.
    new.kill()
    old.restart()
    old.set(synchronous_standby_names=new.name)
    assert old.send("INSERT INTO orders VALUES (4, 1)").waits()

    assert finds(fresh, name)
    assert not passes_the_gate(new)


def destroy(server):
    server.kill()
    shutil.rmtree(data_directory(server))


@pytest.mark.parametrize("fresh", ["tidy"], indirect=True)
def test_the_exception_restores_writes_after_the_old_primary_is_destroyed(fresh):
    name, old, new = "missing-standby", fresh.db1, fresh.db2
    old.set(synchronous_standby_names=new.name)
    old.ask("INSERT INTO orders VALUES (3, 1)")
    destroy(old)
    new.promote()
    new.set(synchronous_standby_names=old.name)
    commit = new.send("INSERT INTO orders VALUES (4, 1)")
    assert commit.waits()
    assert finds(fresh, name, port=new.port)
    assert not passes_the_gate(old)

    # It wasn't promoted after this one, and there is no other server.
    act(fresh, name, user="postgres", port=new.port, standbys="''")

    assert commit.answer(deadline=60) == "INSERT 0 1"
    assert new.ask(ORDERS) == 2


def test_the_exception_leaves_out_a_primary_that_a_third_server_has_left(
    postgres_program, initdb_once
):
    """Its successor is destroyed, and only the third server has the later writes."""
    with PostgresCluster(replicas=2) as pg:
        stale, (successor, third) = pg.leader, pg.replicas
        stale.ask("CREATE TABLE orders (id int)")
        for standby in pg.replicas:
            standby.wait_for_replay()
        stale.kill()
        successor.promote()
        third.set(primary_conninfo=f"{successor.address} application_name=third")
        successor.set(synchronous_standby_names="third")
        successor.ask("INSERT INTO orders VALUES (3)")
        destroy(successor)
        stale.restart()
        stale.set(synchronous_standby_names=successor.name)
        assert stale.send("INSERT INTO orders VALUES (4)").waits()

        with stale.connect() as session:
            ((_, check), *_) = checks("missing-standby")
            _, standbys, _, waiting = session.execute(check).fetchone()

        assert (standbys, waiting) == (None, "1")
        assert stale.ask(ORDERS) == 0
        wait_until(lambda: third.ask(ORDERS) == 1, "the acknowledged write")


def rejoin_with_its_own_writes(server, primary, name):
    """Make the mistake: start a stopped primary as a standby, with all of its WAL."""
    data = data_directory(server)
    (data / "standby.signal").touch()
    shutil.chown(data / "standby.signal", data.stat().st_uid)
    source = f"{primary.address} application_name={name}"
    with (data / "postgresql.auto.conf").open("a") as settings:
        settings.write(f"primary_conninfo = '{source}'\n")
    server.restart()


@pytest.mark.parametrize(
    "fresh", ["tidy", pytest.param("messy-18", marks=pytest.mark.weekly)], indirect=True
)
def test_a_diverged_server_that_acknowledges_commits_fails_both_checks(fresh):
    name, old, new = "missing-standby", fresh.db1, fresh.db2
    fresh.grant_what_it_needs(name)
    old.ask(ADD_NOTES)
    fresh.catch_up()
    new.cut()
    # These take the IDs that the new primary is about to give out.
    old.ask("INSERT INTO orders SELECT generate_series(3, 3000), 1")
    old.kill()
    new.promote()
    new.set(synchronous_standby_names="returning_1")
    commit = new.send("INSERT INTO orders VALUES (3, 1, 'k7x2')")
    assert commit.waits()

    rejoin_with_its_own_writes(old, new, "returning_1")

    def is_not_promotable():
        (row,) = rows(confirm(fresh, name, port=new.port)[0])
        return (row["standbys"], row["not_promotable"]) == ("", "returning_1")

    assert commit.answer(deadline=60) == "INSERT 0 1"
    # It keeps starting again, and is streaming for a moment each time.
    wait_until(is_not_promotable, "the check to leave it out", deadline=60)
    assert old.ask("SELECT count(*) FROM orders WHERE id = 3") == 1
    assert last_check(fresh, old, "k7x2") == "t|f"


def test_commits_finish_by_themselves_when_a_stalled_standby_returns(fresh):
    fresh.db1.set(synchronous_standby_names=fresh.db2.name)
    fresh.db2.cut()
    session = fresh.session("web-1")
    fresh.send(session, "INSERT INTO orders VALUES (3, 1)")
    fresh.wait_for_event(session, "SyncRep")

    (row,) = rows(confirm(fresh, "missing-standby")[0])
    assert (row["standbys"], row["waiting"]) == ("replica_1", "1")
    fresh.db2.heal()
    assert result_of(session).command_status == b"INSERT 0 1"
    assert not finds(fresh, "missing-standby")


# Logical decoding needs a restart, and the tidy shop would show nothing more.
@pytest.mark.parametrize(
    "fresh",
    [pytest.param("messy-15", marks=pytest.mark.weekly), "messy-18"],
    indirect=True,
)
def test_other_readers_of_the_log_are_neither_standbys_nor_to_blame(fresh):
    db1 = fresh.db1
    fresh.grant_what_it_needs("missing-standby")
    db1.set(wal_level="logical")
    db1.restart()
    db1.ask("CREATE PUBLICATION changes")
    db1.ask("SELECT pg_create_logical_replication_slot('cdc', 'pgoutput')::text")
    with db1.connect(autocommit=True, dbname="postgres") as subscriber:
        subscriber.execute(f"""CREATE SUBSCRIPTION cdc CONNECTION '{db1.address}'
                               PUBLICATION changes WITH (create_slot = false)""")
    source = f"{db1.address} application_name=archive"
    program = db1.process.command[0].with_name("pg_receivewal")
    archiver = [program, "-D", ".", "-d", source, "--synchronous"]
    fresh.postgres.start("archiver", archiver)
    db1.ask("BEGIN; INSERT INTO orders VALUES (3, 1); PREPARE TRANSACTION 'order-3'")
    for _ in range(3):
        db1.ask("SELECT txid_current(), pg_switch_wal()")
    written = db1.ask("SELECT pg_current_wal_lsn()::text")
    confirmed = """SELECT count(*) = 3 FROM pg_stat_replication
                   WHERE flush_lsn >= %s::pg_lsn"""
    wait_until(lambda: db1.ask(confirmed, written), "all three to read", deadline=60)

    (row,) = rows(confirm(fresh, "missing-standby", user=fresh.operator)[0])
    assert row["standbys"] == "replica_1"
    assert sorted(row["not_promotable"].split(", ")) == ["archive", "cdc"]

    (slot,) = rows(confirm(fresh, "abandoned-slot", user=fresh.operator)[0])
    size = "SELECT pg_size_bytes(%s)"
    assert db1.ask(size, slot["retained"]) > 2e6 > 1e5 > db1.ask(size, slot["unread"])
    assert finds(fresh, "prepared-transaction")


def test_a_slot_on_a_replica_is_found_and_dropped_there(shop):
    name, on_replica = "abandoned-slot", {"port": shop.db2.port}
    shop.grant_what_it_needs(name)
    shop.db2.ask("SELECT pg_create_physical_replication_slot('forgotten', true)")
    slots, files = confirm(shop, name, user=shop.operator, **on_replica)

    assert not finds(shop, name)
    assert [(it["slot_name"], bool(it["retained"])) for it in rows(slots)] == [
        ("forgotten", True)
    ]
    assert rows(files)[0]["unarchived"] == "0"
    act(shop, name, slot="'forgotten'", **on_replica)
    assert not finds(shop, name, **on_replica)


def test_abandoned_slot(fresh):
    diagnose(fresh, "abandoned-slot")
    oldest = "SELECT min(name) FROM pg_ls_waldir()"
    retained = fresh.db1.ask(oldest)
    fresh.db1.ask("CHECKPOINT")
    assert fresh.db1.ask(oldest) == retained
    act(fresh, "abandoned-slot", slot="'db2'")
    run(fresh, inline("abandoned-slot", "CHECKPOINT"))
    assert fresh.db1.ask(oldest) > retained

    # The look-alike: no slot, but an archive that rejects every file.
    fresh.db1.set(archive_mode="on", archive_command="false")
    fresh.db1.restart()
    for _ in range(3):
        fresh.db1.ask("SELECT txid_current(), pg_switch_wal()")
    slots, files = confirm(fresh, "abandoned-slot", user=fresh.operator)
    assert rows(slots) == []
    assert int(rows(files)[0]["unarchived"]) >= 3


def test_lossy_failover(fresh):
    old, new = fresh.db1, fresh.db2
    fresh.catch_up()
    cause(fresh, "lossy-failover")
    assert new.ask(ORDERS) == 0
    assert lost_commits(fresh, old, new)[1].count("COMMIT") == 1
    assert lost_commits(fresh, old=new, new=new)[1].startswith("Can't tell")
    data = data_directory(old)
    assert act(fresh, "lossy-failover", OLD_PGDATA=data) == ""
    assert "File exists" in act(fresh, "lossy-failover", OLD_PGDATA=data)
    assert not (data.with_suffix(".saved") / data.name).exists()
    version = (data / "PG_VERSION").read_text()
    (data / "PG_VERSION").write_text("1\n")  # which no pg_waldump has
    assert lost_commits(fresh, old, new)[1].startswith("Can't tell")
    (data / "PG_VERSION").write_text(version)

    # A failover tool got there first, and rebuilt the old primary.
    shutil.rmtree(data)
    rebuild = 'pg_basebackup --no-sync -c fast -D "$PGDATA" -d "$SOURCE"'
    assert bash(fresh, rebuild, SOURCE=new.address) == ""
    assert lost_commits(fresh, old, new)[1].startswith("Can't tell")

    shutil.rmtree(data)
    assert "Can't tell" in lost_commits(fresh, old, new)[1]
    data.with_suffix(".saved").rename(data)
    old.restart()
    assert old.ask(ORDERS) == 1


def servers(shop):
    query = checks("two-primaries")[0][1]
    return [
        rows(console.sql(shop, query, on, user=shop.operator))[0]
        for on in console.DATABASES
    ]


def test_a_clean_failover_has_one_primary_and_no_lost_commit(fresh):
    assert [server["is_primary"] for server in servers(fresh)] == ["t", "f"]
    fresh.db1.ask("INSERT INTO orders VALUES (3, 1)")
    fresh.db2.wait_for_replay()
    fresh.db1.kill()
    fresh.db2.promote()

    assert "could not find a valid record" in confirm(fresh, "lossy-failover")[1]


def test_two_primaries(fresh):
    fresh.db1.ask("CREATE UNLOGGED TABLE carts AS SELECT 1")
    fresh.catch_up()
    cause(fresh, "two-primaries")
    one, other = servers(fresh)
    assert one["is_primary"] == other["is_primary"] == "t"
    assert one["system_identifier"] == other["system_identifier"]
    act(fresh, "two-primaries", OLD_PGDATA=data_directory(fresh.db1))

    with pytest.raises(psycopg.OperationalError):
        fresh.db1.connect()
    fresh.db2.ask("INSERT INTO orders VALUES (5, 1)")
    assert confirm(fresh, "lossy-failover")[1].count("COMMIT") == 1
    fresh.db1.restart()
    assert fresh.db1.ask("SELECT count(*) FROM carts") == 0


@pytest.fixture
def three_servers(postgres_program, initdb_once):
    with ShopWithTwoStandbys() as shop:
        yield shop


@pytest.mark.parametrize("keeps_the_old_one", [False, True])
def test_a_new_row_tells_whether_a_replica_belongs_to_the_fenced_primary(
    three_servers, keeps_the_old_one
):
    shop, replica = three_servers, three_servers.db3
    shop.db1.ask(ADD_NOTES)
    shop.db2.wait_for_replay()
    cause(shop, "two-primaries")
    replica.wait_for_replay()
    kept, fenced = (shop.db1, shop.db2) if keeps_the_old_one else (shop.db2, shop.db1)

    act(shop, "two-primaries", OLD_PGDATA=data_directory(fenced))
    kept.ask("INSERT INTO orders VALUES (5, 1, 'k7x2')")

    orders = "SELECT array_agg(id ORDER BY id) FROM orders WHERE id >= 3"
    if keeps_the_old_one:
        wait_until(lambda: last_check(shop, replica, "k7x2") == "t|t", "the new row")
        assert replica.ask(orders) == kept.ask(orders) == [3, 5]
    else:
        assert last_check(shop, replica, "k7x2") == "t|f"
        assert (replica.ask(orders), kept.ask(orders)) == ([3], [4, 5])
        act(shop, "two-primaries", OLD_PGDATA=data_directory(replica))
        with pytest.raises(psycopg.OperationalError):
            replica.connect()


@pytest.mark.weekly
@pytest.mark.parametrize(("is_fenced", "lost"), [(True, set()), (False, {4})])
def test_a_synchronous_failover_loses_writes_unless_it_fences_first(
    three_servers, is_fenced, lost
):
    shop, acknowledged = three_servers, set()
    for server in (shop.db1, shop.db2, shop.db3):
        server.set(synchronous_standby_names=EITHER_STANDBY)

    def order_from_the_old_primary(order):
        with suppress(psycopg.OperationalError):
            shop.db1.ask("INSERT INTO orders VALUES (%s, 1)", order)
            acknowledged.add(order)

    shop.db3.cut()  # so that db2 has every acknowledged write
    order_from_the_old_primary(3)
    shop.db3.heal()
    if is_fenced:
        act(shop, "two-primaries", OLD_PGDATA=data_directory(shop.db1))
    shop.db2.promote()
    order_from_the_old_primary(4)

    assert 3 in acknowledged
    assert acknowledged - set(shop.db2.ask("SELECT array_agg(id) FROM orders")) == lost


def test_the_promoted_servers_writes_are_found_on_timeline_16(fresh):
    data = data_directory(fresh.db2)
    for timeline in range(2, 16):  # as if earlier promotions had used these
        (data / f"pg_wal/{timeline:08X}.history").touch()
    fresh.db2.cut()
    fresh.db2.promote()
    fresh.db2.ask("INSERT INTO orders VALUES (4, 1)")
    timeline = servers(fresh)[1]["timeline"]
    act(fresh, "two-primaries", OLD_PGDATA=data)
    (_, find_fork), (_, list_commits) = checks("lossy-failover")
    fork = bash(fresh, find_fork, NEW_PGDATA=data).split()[1]

    assert timeline == "16"
    lost = bash(fresh, list_commits, OLD_PGDATA=data, TIMELINE=timeline, FORK=fork)
    assert lost.count("COMMIT") == 1


def test_read_only_transaction(fresh, pgbouncer_program):
    name, old, new = "read-only-transaction", fresh.db1, fresh.db2
    pooled = {"user": fresh.application, "port": fresh.pooler.port}
    write = "UPDATE products SET price = 25 WHERE id = 1"

    def reached():
        (row,) = rows(confirm(fresh, name, **pooled)[0])
        return int(row["server"].partition(":")[2]), row["replica"]

    assert reached() == (old.port, "f")
    cause(fresh, name)
    assert reached() == (old.port, "t")
    start, end = messages(name)[0].split("…")
    override = f"SET default_transaction_read_only = off;\n{write}"
    for statements in (write, override):
        output = " ".join(psql(fresh, statements, **pooled).split())
        assert f"{start}UPDATE{end}" in output

    # Once the address has moved, only the open connections are wrong.
    stuck, bystander = (
        fresh.session(role, user=role, port=old.port) for role in ("app", "reports")
    )
    with new.connect(user="app") as on_primary:
        assert act(fresh, name, role="'app'", port=new.port) == "0"
        assert act(fresh, name, role="'app'", port=old.port) == "1"
        for survivor in (on_primary, bystander):
            assert survivor.execute("SELECT 1").fetchone() == (1,)
    wait_until(lambda: not old.ask(IS_CONNECTED, "app"), "the session to end")
    with pytest.raises(psycopg.OperationalError):
        stuck.execute("SELECT 1")

    settings = fresh.pooler.configuration
    settings.write_text(settings.read_text().replace(f"={old.port}", f"={new.port}"))
    on_console(fresh, name, "RELOAD")
    assert reached() == (new.port, "f")
    assert psql(fresh, write, **pooled) == "UPDATE 1"

    every_server = f"host=127.0.0.1,127.0.0.1 port={old.port},{new.port}"
    choice = inline(name, "target_session_attrs")
    with psycopg.connect(f"{old.address} {every_server} {choice}") as connection:
        assert connection.info.port == new.port

    # The look-alike: one client's setting reaches the next through the pooler.
    psql(fresh, "SET default_transaction_read_only = on", **pooled)
    (row,) = rows(confirm(fresh, name, **pooled)[0])
    assert (row["replica"], row["read_only"], row["source"]) == ("f", "on", "session")
    assert "read-only transaction" in psql(fresh, write, **pooled)
    on_console(fresh, name, "RECONNECT")
    assert psql(fresh, write, **pooled) == "UPDATE 1"


def test_redis_readonly(without_postgres):
    shop, name = without_postgres, "redis-readonly"
    assert not finds(shop, name)
    # Unlike a pool's, this connection doesn't reconnect by itself.
    stuck = shop.redis_client().connection_pool.get_connection()
    cause(shop, name)
    assert finds(shop, name)
    assert str(shop.redis_nodes[1].port) in confirm(shop, name)[0]
    with pytest.raises(redis.ReadOnlyError, match="write against a read only replica"):
        shop.redis.set("price:1", 25)

    # Once the address has moved, only the open connection is wrong.
    assert '"master"' in bash(shop, checks(name)[0][1], on="redis2")
    primary = shop.redis_client(1)
    connection_id = primary.client_id()
    assert act(shop, name, REPLICA_URL=shop.redis_url(1)) == ""
    assert primary.client_id() == connection_id
    assert act(shop, name, REPLICA_URL=shop.redis_url(0)).startswith("slave\n(integer)")
    with pytest.raises(redis.ConnectionError):
        stuck.read_response()
    assert primary.set("price:1", 25)
    wait_until(lambda: shop.redis_client().get("price:1") == "25", "replication")
