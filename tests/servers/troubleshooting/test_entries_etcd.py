"""The entries about etcd, over plain HTTP and with client certificates."""

import re
import shutil

import pytest
import yaml
from on_call import act, cause
from runbook import actions, bash, checks, confirm, entries, inline, messages
from shops import MessyShop, TidyShop

from locks_and_quorums.servers import wait_until
from locks_and_quorums.servers.etcd_client import EtcdClient, EtcdUnavailable
from locks_and_quorums.servers.etcd_member import program
from locks_and_quorums.servers.incidents.failures import FAILURES
from locks_and_quorums.servers.processes import free_ports
from locks_and_quorums.servers.sandbox import Sandbox

pytestmark = pytest.mark.slow

TIMEOUTS = dict(line.split("=") for line in actions("etcd-elections")[0][1].split())


@pytest.fixture
def shop(without_postgres):
    return without_postgres


def numbers(shop, name, label):
    output = confirm(shop, name)[0]
    return [int(value) for value in re.findall(rf"{label}\D* (\d+)$", output, re.M)]


def write(shop, number):
    """Write through a member, as soon as it has a leader."""
    client = shop.etcd.client(number)
    wait_until(
        lambda: client.put("probe", "1") or True,
        "etcd to accept a write",
        deadline=60,
        ignore=(EtcdUnavailable,),
    )


def test_etcd_partition(shop):
    for name in ("etcd-partition", "etcd-quorum-lost"):
        assert numbers(shop, name, "has_leader") == [1, 1, 1]
    cause(shop, "etcd-partition")
    assert numbers(shop, "etcd-partition", "has_leader") == [0, 0, 0]
    assert numbers(shop, "etcd-elections", "has_leader") == [0, 0, 0]
    shop.etcd.partition({1, 2}, {3})
    write(shop, 1)

    assert numbers(shop, "etcd-partition", "has_leader") == [1, 1, 0]
    assert shop.etcd.client(1, timeout=10).get("checkout") == "on"


def test_a_tls_mistake_does_not_look_like_members_that_are_down(etcd_program):
    with MessyShop() as shop:
        variables = shop.etcd_variables()
        mistakes = [
            {"CURL_TLS": ""},
            {"CURL_TLS": f"--cacert {shop.certificate}"},
            {"ENDPOINTS": variables["ENDPOINTS"].replace("https", "http")},
        ]
        for name in ("etcd-partition", "etcd-elections", "etcd-quorum-lost"):
            for mistake in mistakes:
                output = bash(shop, checks(name)[0][1], **mistake)
                errors = re.findall(r"curl: \((\d+)\)", output)
                assert len(errors) == 3, output
                assert not {"7", "28"} & set(errors)


def test_etcd_elections(shop):
    def changes():
        return numbers(shop, "etcd-elections", "leader_changes")

    etcd, healthy = shop.etcd, changes()
    write(shop, 1)
    assert changes() == healthy
    cause(shop, "etcd-elections")
    assert sum(changes()) >= sum(healthy) + 2 * 4

    # A restarted member skips most of its timeout once it has reached both peers, and
    # that can be after the leader has stalled.
    shop.restart_etcd(**TIMEOUTS, ETCD_INITIAL_ELECTION_TICK_ADVANCE="false")
    for number in etcd.members:
        write(shop, number)
    leader, before = etcd.leader(), changes()
    # The stall lasts until a write gives up. By default, an election starts within 2 s.
    etcd.pause(leader)
    with pytest.raises(EtcdUnavailable):
        etcd.client(leader % 3 + 1, timeout=2.5).put("probe", "2")
    etcd.resume(leader)
    write(shop, leader)
    assert changes() == before


@pytest.mark.parametrize(("in_file", "timeout"), [(False, "1s"), (True, "5s")])
def test_with_a_configuration_file_only_its_timeouts_count(
    etcd_program, tmp_path, in_file, timeout
):
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    settings = {"logger": "zap", "initial-cluster": f"default={peer}"}
    settings |= {"listen-client-urls": client, "advertise-client-urls": client}
    settings |= {"listen-peer-urls": peer, "initial-advertise-peer-urls": peer}
    for variable, value in TIMEOUTS.items() if in_file else ():
        key = variable.removeprefix("ETCD_").lower().replace("_", "-")
        assert f"`{key}`" in entries()["etcd-elections"]
        settings[key] = int(value)
    (tmp_path / "etcd.yml").write_text(yaml.dump(settings))

    with Sandbox() as sandbox:
        command = [program(), "--config-file", tmp_path / "etcd.yml"]
        member = sandbox.start("etcd", command, environment=TIMEOUTS)
        logged = wait_until(
            lambda: re.search(r'"election-timeout":"(\w+)"', member.log.read_text()),
            "etcd to log its settings",
            process=member,
        )

    assert logged[1] == timeout


def test_etcd_quorum_lost(shop):
    cause(shop, "etcd-quorum-lost")
    assert numbers(shop, "etcd-quorum-lost", "has_leader") == [0]
    assert confirm(shop, "etcd-quorum-lost")[0].count("curl: (7)") == 2
    survivor = shop.etcd.members[1].process
    survivor.kill()
    assert act(shop, "etcd-quorum-lost") == ""

    shutil.rmtree(survivor.directory / "data")
    (survivor.directory / "data.saved").rename(survivor.directory / "data")
    survivor.command.append("--force-new-cluster")
    shop.etcd.restart(1)
    write(shop, 1)
    assert shop.etcd.client(1, timeout=10).get("checkout") == "on"


def start_member(shop, name, data, client_port, peer, *flags):
    """Start one more etcd server, and return its client once it answers."""
    url = f"http://127.0.0.1:{client_port}"
    command = [program(), f"--name={name}", f"--data-dir={data}", *flags]
    command += [f"--listen-client-urls={url}", f"--advertise-client-urls={url}"]
    command += [f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}"]
    environment = shop.etcd.members[1].process.environment
    platform = {key: value for key, value in environment.items() if "ARCH" in key}
    process = shop.etcd.start(name, command, environment=platform)
    client = EtcdClient(client_port, timeout=10)
    wait_until(
        lambda: client.call("maintenance/status").get("leader"),
        f"{name} to have a leader",
        deadline=60,
        process=process,
        ignore=(EtcdUnavailable,),
    )
    return client


def change_members(shop, change, **member):
    """Add or remove a member, which etcd allows after five seconds of good health."""
    client = shop.etcd.client(1, timeout=10)
    wait_until(
        lambda: client.call(f"cluster/member/{change}", **member),
        f"etcd to {change} a member",
        deadline=60,
        ignore=(EtcdUnavailable,),
    )


def test_a_learner_that_reports_a_leader_is_no_sign_of_a_quorum(
    etcd_program, etcdctl_program
):
    name = "etcd-quorum-lost"
    port, *peer_ports = free_ports(3)
    url, peer, unused = (f"http://127.0.0.1:{each}" for each in (port, *peer_ports))
    with TidyShop() as shop:
        etcd = shop.etcd
        etcd.lead(2)
        change_members(shop, "add", peerURLs=[peer], isLearner=True)
        command = etcd.members[1].process.command
        (voters,) = (it for it in command if str(it).startswith("--initial-cluster="))
        flags = [f"{voters},learner={peer}", "--initial-cluster-state=existing"]
        start_member(shop, "learner", "data", port, peer, *flags)
        etcd.client(1, timeout=10).put("checkout", "off")
        wait_until(
            lambda: EtcdClient(port).get("checkout", serializable=True) == "off",
            "the learner to catch up",
            ignore=(EtcdUnavailable,),
        )
        FAILURES[name].cause(shop)
        endpoints = f"http://127.0.0.1:{etcd.members[1].port} {url}"

        for entry in (name, "etcd-partition"):
            output = bash(shop, checks(entry)[0][1], ENDPOINTS=endpoints)
            assert re.findall(r"has_leader (\d)", output) == ["0", "1"]
            assert re.findall(r"is_learner (\d)", output) == ["0", "1"]
        table = bash(shop, inline(name, "etcdctl endpoint"), ETCDCTL_ENDPOINTS=url)
        header, row = (
            [cell.strip() for cell in line.split("|")]
            for line in table.splitlines()
            if line.startswith("|")
        )
        assert row[header.index(inline(name, "IS LEARNER"))] == "true"
        added = bash(shop, f"etcdctl member add new --peer-urls={unused}")
        assert messages(name)[0] in added


def write_two_megabytes(client):
    for _ in range(16):
        client.put("release-notes", "x" * 2**17)


def check_that_a_restored_snapshot_keeps_its_alarm(shop, snapshot):
    port, peer_port = free_ports(2)
    peer, data = f"http://127.0.0.1:{peer_port}", snapshot.with_name("restored")
    restore = f"etcdctl snapshot restore {snapshot} --data-dir={data}"
    restore += f" --initial-cluster=default={peer} --initial-advertise-peer-urls={peer}"
    bash(shop, restore)
    client = start_member(shop, "default", data, port, peer)

    with pytest.raises(EtcdUnavailable, match="mvcc: database space exceeded"):
        client.put("checkout", "off")
    unset = "unset ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY\n"
    disarm = actions("etcd-quota")[2][1]
    bash(shop, unset + disarm, ETCDCTL_ENDPOINTS=f"http://127.0.0.1:{port}")
    client.put("checkout", "off")
    shop.etcd.processes["default"].kill()


def test_etcd_quota(shop, etcdctl_program, tmp_path):
    name, client = "etcd-quota", shop.etcd.client(1, timeout=10)
    assert confirm(shop, name)[0].count('"Errors" : []') == 3
    cause(shop, name)
    assert confirm(shop, name)[0].count("NOSPACE") >= 3
    assert numbers(shop, "etcd-partition", "has_leader") == [1, 1, 1]
    act(shop, name, 2)  # disarming alone doesn't help
    with pytest.raises(EtcdUnavailable, match="mvcc: database space exceeded"):
        write_two_megabytes(client)
    assert bash(shop, "etcdctl del release-notes") == "1"
    members = shop.etcd_variables()["ENDPOINTS"].split()
    values = {"MEMBER": members[0], "REVISION": numbers(shop, name, '"Revision"')[0]}

    assert "compacted" not in act(shop, name, BACKUP=tmp_path / "no/such", **values)
    assert "compacted" in act(shop, name, BACKUP=tmp_path / "backup.db", **values)
    again = act(shop, name, BACKUP=tmp_path / "backup.db", **values)
    assert again == "BACKUP already exists."
    assert (tmp_path / "backup.db").stat().st_size > 2**20
    for member in members:
        assert "Finished" in act(shop, name, 1, MEMBER=member)
    assert max(numbers(shop, name, '"DBSize"')) < 2**20
    with pytest.raises(EtcdUnavailable, match="mvcc: database space exceeded"):
        client.put("checkout", "off")
    assert client.get("checkout") == "on"
    act(shop, name, 2)
    client.put("checkout", "off")
    assert client.get("checkout") == "off"

    check_that_a_restored_snapshot_keeps_its_alarm(shop, tmp_path / "backup.db")

    member_id = shop.etcd.members[1].id()
    client.call("maintenance/alarm", action="ACTIVATE", memberID=member_id, alarm=2)
    act(shop, name, 2)
    assert "CORRUPT" in bash(shop, "etcdctl alarm list")


def test_etcds_root_user_is_given_with_its_password(
    etcd_program, etcdctl_program, tmp_path
):
    name = "etcd-quota"
    login = inline(name, "root:").replace("PASSWORD", "hunter2")
    with TidyShop() as shop:
        enable = "etcdctl user add root:hunter2 && etcdctl auth enable"
        assert "Authentication Enabled" in bash(shop, enable)
        member = shop.etcd_variables()["ENDPOINTS"].split()[0]
        values = {"MEMBER": member, "REVISION": 2, "BACKUP": tmp_path / "backup.db"}

        assert "compacted" not in act(shop, name, **values)
        status = bash(shop, checks(name)[0][1], ETCDCTL_USER=login)
        assert status.count('"Errors" : []') == 3
        assert "compacted" in act(shop, name, ETCDCTL_USER=login, **values)
