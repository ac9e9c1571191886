"""A verdict names the real cause, and following its advice leads to a pass."""

import pytest

from locks_and_quorums.designs.replay import RANDOM_KEY
from locks_and_quorums.grading import judge, open_task
from locks_and_quorums.topics.read_your_writes import exercise as read_your_writes

pytestmark = pytest.mark.slow

DELAY = "await asyncio.sleep(random.uniform(0, 0.05))"
# Each replaces a function of the exercise's solution.
RETRIES = {
    "pay-several-accounts": """
async def pay(db, payer, amounts):
    total = sum(amounts.values())
    while True:
        try:
            async with db.transaction():
                if await db.fetchval(LOCK, payer) < total:
                    return "declined"
                for account, amount in [(payer, -total), *amounts.items()]:
                    await db.execute(ADD, account, amount)
            return "paid"
        except asyncpg.DeadlockDetectedError:
            {delay}
""",
    "save-with-a-merge": """
async def save(db, doc, original, draft):
    for _ in range(5):
        if not (row := await db.fetchrow(READ, doc)):
            return "deleted"
        if (text := merge(original, draft, row["body"])) is None:
            return "conflict"
        if await db.fetchval(WRITE, doc, text, row["version"]):
            return "saved"
        {delay}
    return "busy"
""",
}


@pytest.mark.weekly
@pytest.mark.parametrize("name", RETRIES)
def test_jitter_after_a_conflict_is_to_be_left_out(name):
    statements = open_task(name).solution.partition("async def")[0]
    code = f"import asyncio, random\n{statements}{RETRIES[name]}"

    refused = judge(name, code.format(delay=DELAY))

    assert refused.is_unchecked
    assert "leave out the delay" in refused.text
    assert judge(name, code.format(delay="pass")).ok


@pytest.mark.parametrize("generator", ["random", "shared", "random.Random()"])
@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("sell-a-gift-card-once", "f\"purchase-{row['id']}\""),
        ("top-up-by-webhook", "idempotency_key=key"),
    ],
)
def test_a_random_payment_key_is_a_double_charge(name, key, generator):
    code = open_task(name).solution.replace(key, f"str({generator}.getrandbits(64))")

    judged = judge(name, f"import random\nshared = random.Random()\n{code}")

    assert not judged.ok
    assert not judged.is_unchecked
    assert RANDOM_KEY in judged.text


@pytest.mark.weekly
@pytest.mark.parametrize(
    "helper",
    [
        "async def call(n, requests): return await quorum(n, requests)",
        "def call(n, requests): return quorum(n, requests)",
        "call = quorum",
        "from locks_and_quorums.network import quorum as call",
        "",
    ],
)
def test_a_quorum_read_may_await_call_only_if_it_is_its_own(helper):
    code = open_task("finish-the-read").solution.replace("quorum(", "call(")

    judged = judge("finish-the-read", f"{helper}\n{code}")

    assert judged.ok == bool(helper)
    assert ("'call' is not defined" in judged.text) != bool(helper)


def test_a_wrong_read_is_not_told_to_delete_its_own_call():
    starter = open_task("finish-the-read").starter
    helper = "async def call(n, requests): return await quorum(n, requests)"
    code = starter.replace("quorum(", "call(")
    assert code != starter

    judged = judge("finish-the-read", f"{code}\n{helper}")

    assert not judged.ok
    assert judged.text == judge("finish-the-read", starter).text


@pytest.mark.parametrize(
    ("modeled", "other"),
    [
        ("pg_current_wal_lsn", "pg_current_wal_insert_lsn"),
        ("pg_current_wal_lsn", "pg_current_wal_flush_lsn"),
        ("pg_last_wal_replay_lsn", "pg_last_wal_receive_lsn"),
    ],
)
def test_another_log_position_is_told_which_one_to_use(modeled, other):
    name = read_your_writes.NAME

    judged = judge(name, open_task(name).solution.replace(modeled, other))

    assert judged.is_unchecked
    assert f"`{modeled}()`" in judged.text


@pytest.mark.parametrize(
    ("right", "wrong", "is_tie"),
    [("row.time, row.place", "row.time", True), ("others[age % 2]", "None", False)],
)
def test_only_a_faulty_tiebreak_is_told_of_equal_timestamps(right, wrong, is_tie):
    name = "agree-after-the-cut"

    judged = judge(name, open_task(name).solution.replace(right, wrong))

    assert not judged.ok
    assert ("same timestamp" in judged.text) == is_tie
