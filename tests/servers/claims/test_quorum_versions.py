"""Follow the quorum chapter's "versions without clocks" on its lab's five replicas."""

import pytest
from task_of_a_lab import definitions_of

pytestmark = pytest.mark.slow

WITH_R1, WITHOUT_R1 = ("r1", "r2", "r3"), ("r3", "r4", "r5")
# The lab's replicas compare numbers, so a version's last digit holds its ID.
IDS = 10


@pytest.fixture(scope="module")
def lab(redis_program):
    with definitions_of("lab-registers-on-five-processes") as names:
        yield names


def newest(lab, quorum):
    ports = [lab["servers"][name].port for name in quorum]
    records = [lab["execute"](port, *lab["READ"].split()) for port in ports]
    return max((int(version), price) for version, price in records)


def store(lab, replicas, record):
    for name in replicas:
        port = lab["servers"][name].port
        lab["execute"](port, "EVAL", lab["WRITE"], 1, "item", *record)


def write(lab, price, tiebreaker, reaches):
    version, _ = newest(lab, WITHOUT_R1)
    store(lab, reaches, ((version // IDS + 1) * IDS + tiebreaker, price))


def read(lab, quorum):
    record = newest(lab, quorum)
    store(lab, quorum, record)
    return record[1]


@pytest.mark.parametrize(
    ("ids", "expected"),
    [
        pytest.param((7, 7), ["80", "90", "80", "90"], id="the writer's ID"),
        pytest.param((7, 8), ["80", "80", "80", "80"], id="a higher ID"),
        # A write that never completed may take effect at any later time.
        pytest.param((8, 7), ["80", "90", "90", "90"], id="a lower ID"),
    ],
)
def test_reads_settle_after_an_abandoned_write_only_with_an_id_per_write(
    lab, ids, expected
):
    lab["store_everywhere"](IDS, "100")
    write(lab, "90", ids[0], reaches=["r1"])
    write(lab, "80", ids[1], reaches=lab["servers"])

    assert [read(lab, quorum) for quorum in (WITHOUT_R1, WITH_R1) * 2] == expected
