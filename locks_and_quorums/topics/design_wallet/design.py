"""The wallet's stores, and the scenarios in which its handlers are checked."""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import NamedTuple

from locks_and_quorums.designs import Design, Payments, Postgres, Queue, World, request
from locks_and_quorums.designs.facts import (
    Explained,
    explained,
    listed,
    refunds,
    unless,
)
from locks_and_quorums.designs.store import Handler

ACCOUNTS = "CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);"
TOP_UPS = """CREATE TABLE top_ups (
    id text PRIMARY KEY, account int NOT NULL, status text NOT NULL);"""
TOP_UP_BYSTANDERS = {
    "db": """INSERT INTO accounts VALUES (60, 300);
    INSERT INTO top_ups VALUES ('u9', 60, 'pending');"""
}
TRANSFER_MS = 50
TOP_UP_MS = 350


class Transfer(NamedTuple):
    """The arguments of one request."""

    key: str
    source: int
    target: int
    amount: int


Scripts = dict[str, list[Transfer]]


def database(tables: str, opening: dict[int, int]) -> Postgres:
    """Return a database with these accounts and further tables."""
    rows = ", ".join(map(str, opening.items()))
    return Postgres(f"{ACCOUNTS} {tables} INSERT INTO accounts VALUES {rows}")


def two_shards(tables: str, opening: dict[int, int]) -> list[Postgres]:
    """Return the databases of the even accounts and of the odd ones."""
    return [
        database(tables, {n: money for n, money in opening.items() if n % 2 == shard})
        for shard in (0, 1)
    ]


def balances(*databases: dict[str, list[dict[str, int]]]) -> dict[int, int]:
    """Return every account's balance."""
    return {row["id"]: row["balance"] for db in databases for row in db["accounts"]}


def differences(found: dict[int, int], expected: dict[int, int]) -> str:
    """Return a sentence on the balances that are wrong, or "" if none is."""
    wrong = [
        f"account {n} has {found.get(n, 'no row')} instead of {expected.get(n, 'none')}"
        for n in sorted(found.keys() | expected.keys())
        if found.get(n) != expected.get(n)
    ]
    return f"In the end, {listed(wrong)}." if wrong else ""


def sharded(
    transfer: Handler,
    credit: Handler,
    tables: str,
    opening: dict[int, int],
    scripts: Scripts,
    *,
    always: dict[str, Explained],
    eventually: dict[str, Explained],
) -> Design:
    """Return two shards and a queue, adding the requirements on the balances."""
    return Design(
        {"shards": two_shards(tables, opening), "credits": Queue(credit)},
        {
            name: [request(transfer, *each) for each in script]
            for name, script in scripts.items()
        },
        always={
            "no balance is negative": unless(
                lambda w: (
                    f"Account {n} has a balance of {money}."
                    for n, money in balances(*w.shards).items()
                    if money < 0
                )
            ),
            "the balances never add up to more than they did at first": explained(
                lambda w: sum(balances(*w.shards).values()) <= sum(opening.values()),
                lambda w: (
                    f"The accounts started with {sum(opening.values())} in total, "
                    f"and now hold {sum(balances(*w.shards).values())}."
                ),
            ),
            **always,
        },
        eventually=eventually,
        latency_ms={"transfer": TRANSFER_MS},
        setting=_describe(opening, scripts),
    )


def _describe(opening: dict[int, int], scripts: dict[str, list[Transfer]]) -> str:
    sources = sorted({each.source for script in scripts.values() for each in script})
    funds = " and ".join(f"account {n} has {opening[n]}" for n in sources)
    moves = [
        f"{name} sends {each.amount} from account {each.source} to {each.target}, "
        f"with the key `{each.key}`."
        for name, script in scripts.items()
        for each in script
    ]
    return " ".join([f"At first, {funds}.", *moves])


def races_and_faults(wallet: Callable[..., Design]) -> list[Design]:
    """Return small scenarios, each of which isolates one way to lose money."""
    competing = wallet(
        {2: 100, 7: 0, 9: 5},
        Ann=[Transfer("t1", 2, 7, 70)],
        Bob=[Transfer("t2", 2, 9, 60)],
    )
    whole_balance = wallet({31: 45, 18: 3}, Ann=[Transfer("t3", 31, 18, 45)])
    repeated = wallet(
        {4: 90, 5: 0}, Ann=[Transfer("t4", 4, 5, 20), Transfer("t5", 4, 5, 20)]
    )
    crossing = wallet(
        {6: 50, 8: 40, 1: 0},
        Ann=[Transfer("t6", 6, 8, 15)],
        Bob=[Transfer("t7", 8, 6, 25)],
    )
    same_shard = wallet({11: 80, 13: 0, 2: 0}, Ann=[Transfer("t8", 11, 13, 30)])
    funded_late = wallet(
        {12: 10, 3: 500},
        Ann=[Transfer("t9", 12, 3, 35)],
        Bob=[Transfer("t10", 3, 12, 200)],
    )
    # Zero is a valid ID, but it's false in Python.
    account_zero = wallet(
        {0: 60, 15: 30}, Ann=[Transfer("t11", 0, 15, 45), Transfer("t12", 15, 0, 20)]
    )
    scripts = funded_late.scripts()
    return [
        replace(competing, max_faults=0),
        replace(
            whole_balance,
            faults=["crash", "duplicate", "unreachable"],
            available={"transfer": ["shards[0]"]},
        ),
        replace(repeated, max_faults=0),
        replace(crossing, max_faults=0),
        same_shard,
        replace(
            funded_late,
            clients={"Ann": scripts["Ann"], "Bob": scripts["Bob"][0].after("Ann")},
            faults=["duplicate"],
        ),
        replace(account_zero, max_faults=0),
    ]


def _times(count: int) -> str:
    return {1: "once", 2: "twice"}.get(count, f"{count} times")


def _top_ups(
    top_up: Handler,
    on_result: Handler,
    account: int,
    payments: dict[str, tuple[str, int]],
) -> Design:
    """`payments` gives each key's payer and amount."""
    opening = {account: 15, account + 2: 40}

    def paid(w: World) -> int:
        return sum(each["amount"] for each in w.cards if each["status"] == "succeeded")

    def wrong_charges(w: World) -> Iterator[str]:
        made = Counter((each["customer"], each["amount"]) for each in w.cards)
        due = Counter(payments.values())
        for payer, amount in due | made:
            count, right = made[payer, amount], due[payer, amount]
            if not count:
                yield f"{payer} was never charged the {amount}."
            elif count != right:
                asked = f" instead of {_times(right)}" if right else " by mistake"
                yield f"{payer} was charged {amount} {_times(count)}{asked}."

    def uncredited(w: World) -> str:
        expected = opening | {account: opening[account] + paid(w)}
        wrong = differences(balances(w.db), expected)
        return wrong and f"The successful charges come to {paid(w)}. {wrong}"

    clients = {
        payer: [
            request(top_up, key, payer, account, amount)
            for key, (name, amount) in payments.items()
            if name == payer
        ]
        for payer, _ in payments.values()
    }
    return Design(
        {"db": database(TOP_UPS, opening), "cards": Payments(["Ann"], on_result)},
        clients,
        always={
            "the wallet never gains more than the successful charges": explained(
                lambda w: balances(w.db)[account] <= opening[account] + paid(w),
                lambda w: (
                    f"The wallet gained "
                    f"{balances(w.db)[account] - opening[account]}, "
                    f"but the successful charges come to {paid(w)}."
                ),
            )
        },
        eventually={
            "each top-up makes one charge": unless(wrong_charges),
            "each successful charge is credited once": unless(uncredited),
            "no charge is refunded": unless(lambda w: refunds(w.cards)),
        },
        latency_ms={"top_up": TOP_UP_MS},
        setting=" ".join(
            f"{payer} adds {amount} to account {account}, with the key `{key}`."
            for key, (payer, amount) in payments.items()
        ),
    )


def top_ups(top_up: Handler, on_result: Handler) -> list[Design]:
    """Return one top-up with faults, and then pairs of them."""
    once = _top_ups(top_up, on_result, 2, {"u1": ("Ann", 50)})
    # These keys don't survive being split.
    bobs = dict.fromkeys(["bob:pay_1|2-a", "bob:pay_1|2-b"], ("Bob", 25))
    twice = _top_ups(top_up, on_result, 0, bobs)
    both = _top_ups(top_up, on_result, 0, {"u4": ("Ann", 50), "u5": ("Bob", 25)})
    again = _top_ups(top_up, on_result, 2, {"u6": ("Ann", 50), "u7": ("Ann", 50)})
    devices = dict(zip(("Phone", "Laptop"), again.scripts()["Ann"], strict=True))
    return [
        replace(once, max_faults=2),
        replace(twice, max_faults=0),
        replace(both, max_faults=0),
        replace(again, clients=devices),
    ]
