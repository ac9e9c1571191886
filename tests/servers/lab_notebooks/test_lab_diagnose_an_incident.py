"""An incident hides its cause, can be investigated and repaired, and judges both."""

import pytest
from listings import listing
from runbook import checks

from locks_and_quorums.servers import MissingServer, binaries, pgbouncer
from locks_and_quorums.servers.incidents import Incident, console
from locks_and_quorums.servers.incidents.failures import FAILURES
from locks_and_quorums.servers.incidents.incident import NUMBERED
from locks_and_quorums.servers.incidents.recovery import GOALS
from locks_and_quorums.servers.incidents.shop import Shop

pytestmark = pytest.mark.slow


def test_no_report_belongs_to_only_one_failure():
    reports = [failure.report for failure in FAILURES.values()]

    assert min(map(reports.count, reports)) >= 2


def test_a_released_number_keeps_its_failure():
    released = """
        hot-key lock-queue oversold redelivery lost-update deadlock etcd-elections
        double-charge lossy-failover prepared-transaction etcd-quorum-lost
        abandoned-slot expired-lock stale-cache serialization-failure etcd-partition
        retry-storm two-primaries replica-lag missing-standby etcd-quota redis-readonly
        too-many-connections read-only-transaction pooler-exhausted"""

    assert NUMBERED[:25] == released.split()
    assert sorted(NUMBERED) == sorted(FAILURES) == sorted(GOALS)


@pytest.mark.weekly
def test_a_commit_that_waits_for_a_standby_does_not_hang_the_console(
    postgres_program, initdb_once, monkeypatch
):
    monkeypatch.setattr(console, "PATIENCE", 1)
    with Shop() as shop:
        FAILURES["missing-standby"].cause(shop)
        output = console.sql(shop, "INSERT INTO users VALUES (3, 'Cal')")

    assert output.startswith("WARNING: canceling wait for synchronous replication")


def test_the_console_commits_nothing_by_itself(postgres_program, initdb_once):
    with Shop() as shop:
        left_open = console.sql(shop, "BEGIN; INSERT INTO users VALUES (3, 'Cal')")
        forgotten = console.sql(shop, "SET synchronous_commit = local")
        failed = console.sql(shop, "DO $$BEGIN RAISE NOTICE 'hi'; RAISE 'no'; END$$")

        assert shop.db1.ask("SELECT count(*) FROM users WHERE id = 3") == 0
    assert "rolled back" in left_open
    assert "in the same call" in forgotten
    assert failed.startswith("NOTICE: hi\nERROR: no")


@pytest.mark.parametrize("name", FAILURES)
def test_only_the_cause_is_correct_and_feedback_does_not_reveal_it(name, capsys):
    incident = Incident(NUMBERED.index(name) + 1)
    for guess in Incident.causes:
        incident.diagnose(guess)
        said = " ".join(capsys.readouterr().out.split())
        assert said.startswith("Correct.") == (guess == name)
        assert (FAILURES[name].evidence in said) == (guess == name)


def test_mistakes_get_a_clear_error():
    with pytest.raises(ValueError, match="number"):
        Incident(len(FAILURES) + 1)
    with pytest.raises(ValueError, match="stale-cache"):
        Incident().diagnose("the cache")
    with pytest.raises(RuntimeError, match="isn't running"):
        Incident().sql("SELECT 1")
    with pytest.raises(RuntimeError, match="isn't running"):
        Incident().recovered()


def test_without_pgbouncer_only_its_own_incident_is_missing(
    postgres_program, redis_program, etcd_program, initdb_once, monkeypatch, capsys
):
    def find_nothing(names, package):
        return binaries.binary(["no-such-pooler"], package)

    monkeypatch.setattr(pgbouncer, "binary", find_nothing)
    needs_it = NUMBERED.index("pooler-exhausted") + 1
    drawn = {Incident().number for _ in range(1000)}

    assert drawn == set(range(1, len(NUMBERED) + 1)) - {needs_it}
    with pytest.raises(MissingServer, match=r"apt-get install pgbouncer`\.$"):
        Incident(needs_it).__enter__()
    with Incident(NUMBERED.index("read-only-transaction") + 1) as incident:
        with pytest.raises(MissingServer, match="pgbouncer"):
            incident.shell("true", on="pooler")
        incident.point_at("db2")
        assert incident.recovered(wait=30)


def test_the_reader_restarts_a_standby_and_is_told_about_the_recovery(
    postgres_program, redis_program, etcd_program, initdb_once, capsys
):
    def printed():
        return " ".join(capsys.readouterr().out.split())

    goal = GOALS["missing-standby"].unmet
    with Incident(20) as incident:
        assert not incident.recovered(wait=0)
        assert goal not in printed()
        incident.diagnose("missing-standby")
        assert not incident.recovered(wait=0)
        assert goal in printed()

        incident.restart("db2")
        assert incident.recovered(wait=30)
        assert "The shop has recovered." in printed()

        # A repair doesn't count while something else is broken.
        for host in ("db1", "redis"):
            incident.stop(host)
            assert not incident.recovered(wait=0)
            incident.restart(host)
            assert incident.recovered(wait=30)

        incident.restart("etcd1", ETCD_ELECTION_TIMEOUT="soon")
        assert "etcd1 didn't start" in printed()
        incident.restart("etcd1")
        assert printed() == "etcd1 is running."
        for control in (incident.stop, incident.restart, incident.point_at):
            with pytest.raises(ValueError, match="redis2"):
                control("db3")


def test_a_script_can_paste_the_pages_commands(
    postgres_program, redis_program, etcd_program, initdb_once, capsys
):
    (_, query), (_, command) = checks("stale-cache")
    with Incident(NUMBERED.index("stale-cache") + 1) as incident:
        assert "cache" not in capsys.readouterr().out
        incident.sql(query)
        incident.shell(command, on="redis")
        assert capsys.readouterr().out.split()[6:8] == ["25", '"20"']

        incident.shell("redis-cli GET price:1", on="redis")
        assert capsys.readouterr().out == '"20"\n'
        incident.shell(command)
        assert "REDIS_URL: unbound variable" in capsys.readouterr().out
        incident.shell("redis-cli GET price:1")
        assert "on=redis" in capsys.readouterr().out
        incident.shell("etcdctl alarm list")
        assert "on=etcd1" in capsys.readouterr().out
        incident.sql("SELECT * FROM odrers")
        assert "does not exist" in capsys.readouterr().out
        with pytest.raises(ValueError, match="etcd1"):
            incident.shell("true", on="db3")


@pytest.mark.weekly
def test_the_labs_script_runs_by_itself(
    postgres_program, redis_program, etcd_program, python
):
    printed, errors = python(listing("incident-script")).communicate(timeout=120)

    assert errors == ""
    assert printed.startswith("Incident 1: ")
    assert "Not yet." in printed
