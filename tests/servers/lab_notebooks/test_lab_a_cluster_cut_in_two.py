"""A client that the reader writes is judged by what becomes of its late writes."""

import pytest
from task_of_a_lab import definitions_of

from locks_and_quorums.servers.etcd_client import EtcdUnavailable, coded

pytestmark = pytest.mark.weekly

LATE = "Delayed request: {} after Ann's write, {} at the end\n"
LOST = "Lost response: {} at the end\n"
STARTER = (
    LATE.format(80, 80)
    + "Not yet. Ann's delayed first attempt overwrote Bob's price.\n"
)
SECOND = (
    LATE.format(80, 90)
    + LOST.format(80)
    + "Not yet. Ann's retry overwrote Bob's price.\n"
)
RIGHT = (
    LATE.format(80, 90)
    + LOST.format(90)
    + "Correct. With one delayed request and with one lost response, "
    + "Ann's write succeeded and Bob's later price survived.\n"
)


def in_turn(ask):
    """Return a client that asks one member after the other until one answers."""

    def set_price(members, old, new):
        for member in members:
            try:
                return ask(member, old, new)
            except EtcdUnavailable:
                pass

    return set_price


def put(member, old, new):
    member.put("price", new)


def compares(member, old, new):
    member.txn("price", old, new)


def compares_the_revision(members, old, new):
    key = coded("price")
    (row,) = members[0].call("kv/range", key=key)["kvs"]
    compare = {"key": key, "target": "MOD", "mod_revision": row["mod_revision"]}
    write = {"request_put": {"key": key, "value": coded(new)}}
    in_turn(
        lambda member, *_: member.call("kv/txn", compare=[compare], success=[write])
    )(members, old, new)


def makes_sure(members, old, new):
    """Ask until somebody says yes, or the price is no longer the old one."""
    while True:
        for member in members:
            try:
                if member.txn("price", old, new) or member.get("price") != old:
                    return
            except EtcdUnavailable:
                pass


def looks_first(member, old, new):
    if member.get("price") == old:
        member.put("price", new)


def knocks_first(member, old, new):
    member.put("somebody there?", "yes")
    member.put("price", new)


def compares_once(members, old, new):
    try:
        members[0].txn("price", old, new)
    except EtcdUnavailable:
        members[1].put("price", new)


def insists(members, old, new):
    done = False
    while not done:
        done = in_turn(lambda member, *_: member.txn("price", old, new))(
            members, old, new
        )


@pytest.fixture(scope="module")
def lab(etcd_program):
    with definitions_of("lab-a-cluster-cut-in-two") as names:
        yield names


@pytest.fixture
def said(lab, capsys):
    def check(set_price):
        capsys.readouterr()
        lab["check"](set_price)
        return capsys.readouterr().out

    return check


@pytest.mark.parametrize(
    "set_price",
    [in_turn(compares), compares_the_revision, makes_sure],
    ids=["compares", "compares the revision", "makes sure"],
)
def test_a_write_that_looks_at_what_it_overwrites_is_right(said, set_price):
    assert said(set_price) == RIGHT


@pytest.mark.parametrize("ask", [put, looks_first, knocks_first])
def test_a_late_write_that_overwrites_anything_is_refused(said, ask):
    assert said(in_turn(ask)) == STARTER


def test_one_try_that_compares_does_not_help_the_next(said):
    assert said(compares_once) == SECOND


@pytest.mark.parametrize(
    ("set_price", "problem"),
    [
        (lambda members, old, new: None, "Ann's write was never applied."),
        (
            lambda members, old, new: members[0].txn("price", old, new),
            "Ann gave up without trying the other member.",
        ),
        (
            lambda members, old, new: members[0].txn(
                "price", members[1].get("price"), new
            ),
            "Ann used both members, but still gave up.",
        ),
        (insists, "Ann's client keeps retrying and never returns."),
    ],
    ids=["does nothing", "asks one", "asks both", "insists"],
)
def test_a_client_that_does_not_end_with_its_price_set_is_refused(
    said, set_price, problem
):
    assert said(set_price).endswith(f"Not yet. {problem}\n")


def test_a_rejected_request_is_not_taken_for_a_timeout(said):
    without_a_key = in_turn(lambda member, old, new: member.put("", new))

    assert "key is not provided" in said(without_a_key)


def test_a_cut_restores_the_links_of_a_partition(lab):
    etcd = lab["etcd"]
    etcd.reset()
    etcd.partition({1, 2, 3}, {4, 5})

    etcd.cut((1, 2))

    assert lab["etcdctl"].transcript("n5", "put price 70").endswith("\nOK")


@pytest.mark.parametrize("leader", [2, 3])
def test_the_verdict_is_the_same_whoever_leads(lab, said, monkeypatch, leader):
    etcd = lab["etcd"]
    reset = etcd.reset
    monkeypatch.setattr(etcd, "reset", lambda: reset() or etcd.lead(leader))

    assert said(in_turn(looks_first)) == STARTER
    assert said(in_turn(compares)) == RIGHT


def test_an_outage_that_the_grader_did_not_cause_is_no_verdict(lab, said):
    def unlucky(members, old, new):
        lab["etcd"].kill(3)
        in_turn(compares)(members, old, new)

    assert said(unlucky).startswith("Can't check this.")
