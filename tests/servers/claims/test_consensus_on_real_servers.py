"""Run the etcd lab's guard, and the cases of Consensus, on etcd and PostgreSQL."""

import json
import re
from base64 import b64decode
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest
from listings import assigned_value, listing
from psycopg.errors import UniqueViolation
from questions import right_text
from sql_sessions import create, rows
from task_of_a_lab import source_of

from locks_and_quorums.servers import EtcdCluster, wait_until
from locks_and_quorums.servers.etcd_client import coded
from locks_and_quorums.servers.etcd_console import Etcdctl

pytestmark = pytest.mark.slow


@pytest.fixture
def etcd(etcd_program):
    with EtcdCluster(1) as cluster:
        yield cluster


def printed_guard():
    cell = source_of("lab-a-log-and-a-lock-in-etcd", "expired-lock")
    return assigned_value(re.search(r"GUARDED_PUT =.*", cell)[0])


def test_the_create_revision_is_that_of_the_acquisition(etcd):
    client, etcdctl = etcd.client(1, timeout=30), Etcdctl(etcd)
    ann = etcdctl.start("Ann", "n1", "lock prices")
    for price in "123":
        client.put("price", price)
    command = listing("etcd-create-revision").removeprefix("etcdctl ")

    shown = etcdctl.transcript("n1", command.replace("KEY", ann.key)).splitlines()[-1]

    token = json.loads(shown)["kvs"][0]["create_revision"]
    guarded = etcdctl.transcript(
        "n1", "txn", printed_guard().format(ann.key, token, 90)
    )
    assert "SUCCESS" in guarded
    assert token == json.loads(shown)["header"]["revision"] - 3


def test_the_guard_rejects_a_former_holder_who_has_queued_again(etcd):
    client, etcdctl = etcd.client(1, timeout=30), Etcdctl(etcd)
    ann, bob = client.lease(600), client.lease(600)

    def lock(lease):
        key = client.call("lock/lock", name=coded("prices"), lease=lease)["key"]
        (found,) = client.call("kv/range", key=key)["kvs"]
        return b64decode(key).decode(), found["create_revision"]

    def succeeds(transaction):
        output = etcdctl.transcript("n1", "txn", transaction)
        return re.search("SUCCESS|FAILURE", output)[0] == "SUCCESS"

    anns_key, anns_revision = lock(ann)
    client.call("lock/unlock", key=coded(anns_key))
    bobs_key, bobs_revision = lock(bob)
    with ThreadPoolExecutor() as threads:
        queued = threads.submit(lock, ann)
        wait_until(lambda: client.get(anns_key) is not None, "Ann to queue again")
        client.put("price", "50")
        plain = client.get("price") == "50"
        if_it_exists = succeeds(f'create("{anns_key}") > "0"\n\nput price 60')
        holder = succeeds(printed_guard().format(bobs_key, bobs_revision, 90))
        former = succeeds(printed_guard().format(anns_key, anns_revision, 70))
        assert not queued.done()
        client.revoke(bob)

    assert (if_it_exists, holder, former) == (True, True, False)
    assert client.get("price") == "90"
    assert right_text("D2d") == str(plain + if_it_exists + former)


@pytest.mark.weekly
def test_a_nightly_job_that_runs_three_times(db):
    create(db, "accounts", "balance int", (100,))
    create(db, "nights", "day date UNIQUE")
    for _ in range(3):
        with suppress(UniqueViolation), db.transaction():
            db.execute("UPDATE accounts SET balance = balance + 5")
            db.execute("INSERT INTO nights VALUES ('2027-01-01')")

    assert right_text("D2") == str(rows(db, "accounts")[0][0])
