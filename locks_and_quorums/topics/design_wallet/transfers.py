"""The scenarios for transfers whose idempotency keys are chosen by the phones."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, replace

from locks_and_quorums.designs import Design, World
from locks_and_quorums.designs.facts import brief, got, unless
from locks_and_quorums.designs.store import Handler

from .design import Scripts, Transfer, balances, differences, races_and_faults, sharded

TABLES = """
CREATE TABLE transfers (
    source int, key text, target int NOT NULL, amount int NOT NULL, status text,
    PRIMARY KEY (source, key));
CREATE TABLE inbox (id text PRIMARY KEY);"""
BYSTANDERS = {
    f"shards[{account % 2}]": f"""INSERT INTO accounts VALUES ({account}, 300);
    INSERT INTO transfers VALUES ({account}, 'k', {account + 2}, 7, 'accepted');
    INSERT INTO inbox VALUES ('long ago');"""
    for account in (62, 63)
}
STATUSES = "accepted", "declined", "mismatch"
MOVES_ONCE = "a transfer moves its amount once if it's accepted, and nothing otherwise"
ODD_KEY = f"ios:{'3f2b8c1e-7a4d-4e9b-b6f0-5c1d2e8a9b7c/' * 3}pay_1|v2.0, retry #a"


@dataclass(frozen=True)
class Audit:
    """Compares the replies and balances with what the clients asked for."""

    opening: dict[int, int]
    scripts: Scripts

    def _outcomes(self, w: World) -> list[tuple[Transfer, object]]:
        return [
            pair
            for name, script in self.scripts.items()
            for pair in zip(script, w.replies[name], strict=False)
        ]

    def _answered(self, w: World, *statuses: str) -> list[Transfer]:
        found = (each for each, reply in self._outcomes(w) if reply in statuses)
        return list(dict.fromkeys(found))

    def unknown_replies(self, w: World) -> Iterator[str]:
        """Name the replies that are none of the three statuses."""
        for each, reply in self._outcomes(w):
            if reply not in STATUSES:
                yield f"{_named(each)} returned {brief(reply)}."

    def changed_replies(self, w: World) -> Iterator[str]:
        """Name the requests that got two different replies."""
        first: dict[Transfer, object] = {}
        for each, reply in self._outcomes(w):
            if first.setdefault(each, reply) != reply:
                yield (
                    f"{_named(each)} returned {brief(first[each])}, and then "
                    f"{brief(reply)}."
                )

    def missed_mismatches(self, w: World) -> Iterator[str]:
        """Name the keys under which one sender had two transfers decided."""
        owners: dict[tuple[int, str], Transfer] = {}
        for each in self._answered(w, "accepted", "declined"):
            other = owners.setdefault((each.source, each.key), each)
            if other != each:
                yield (
                    f"Account {each.source} used the key `{each.key}` to send "
                    f"{other.amount} to account {other.target}, and also {each.amount} "
                    f"to account {each.target}. {got(w)}"
                )

    def false_mismatches(self, w: World) -> Iterator[str]:
        """Name the mismatches for a key that the sender used only once."""
        used = {(t.source, t.key) for t in self._answered(w, "accepted", "declined")}
        for each in self._answered(w, "mismatch"):
            if (each.source, each.key) not in used:
                yield (
                    f"{_named(each)} returned 'mismatch', although the account has no "
                    f"other transfer with the key `{each.key}`."
                )

    def false_declines(self, w: World) -> Iterator[str]:
        """Name the declines that the accepted transfers left enough money for."""
        spent: Counter[int] = Counter()
        for each in self._answered(w, "accepted"):
            spent[each.source] += each.amount
        for each in self._answered(w, "declined"):
            if self.opening[each.source] - spent[each.source] >= each.amount:
                yield f"{_named(each)} was declined, although the money was there."

    def unsettled(self, w: World) -> str:
        """Say which balances don't follow from the accepted transfers."""
        expected = dict(self.opening)
        for each in self._answered(w, "accepted"):
            expected[each.source] -= each.amount
            expected[each.target] += each.amount
        wrong = differences(balances(*w.shards), expected)
        return wrong and f"{got(w)} {wrong}"


def wallet(
    transfer: Handler, credit: Handler, opening: dict[int, int], scripts: Scripts
) -> Design:
    """Return a design in which each client sends its transfers in turn."""
    audit = Audit(opening, scripts)
    return sharded(
        transfer,
        credit,
        TABLES,
        opening,
        scripts,
        always={
            "`transfer` returns 'accepted', 'declined' or 'mismatch'": unless(
                audit.unknown_replies
            ),
            "a repeated request gets the same response": unless(audit.changed_replies),
            "a sender who reuses a key for another transfer gets 'mismatch'": unless(
                audit.missed_mismatches
            ),
        },
        # Only at the end is it known which request got the key, or the money.
        eventually={
            "each sender has their own keys": unless(audit.false_mismatches),
            "a transfer that the balance covers is accepted": unless(
                audit.false_declines
            ),
            MOVES_ONCE: unless(audit.unsettled),
        },
    )


def _named(each: Transfer) -> str:
    return f"The transfer of {each.amount} from account {each.source} to {each.target}"


def scenarios(transfer: Handler, credit: Handler) -> list[Design]:
    """Return the races and faults, and then the ways in which a key can be reused."""

    def build(opening: dict[int, int], **scripts: list[Transfer]) -> Design:
        return wallet(transfer, credit, opening, scripts)

    first = Transfer("k", 0, 1, 10)
    too_much = first._replace(amount=150)
    funds = {0: 100, 1: 100, 2: 100, 3: 100}
    reused = [
        build(funds, Ann=[first, first._replace(amount=1000), first]),
        build(funds, Ann=[first, first._replace(target=3)]),
        build(funds, Ann=[too_much, first]),
        build(funds, Ann=[too_much, Transfer("j", 2, 0, 80), too_much]),
        build(funds, Phone=[first], Laptop=[Transfer("k", 0, 3, 25)]),
        # Two senders on one shard, and then two whose requests differ in nothing else.
        build(funds, Ann=[first], Bob=[Transfer("k", 2, 1, 20)]),
        build(funds, Ann=[first], Bob=[first._replace(source=3)]),
        # Joined without a separator, either sender and key make "111".
        build(
            {1: 30, 11: 30, 2: 0},
            Ann=[Transfer("11", 1, 2, 5)],
            Bob=[Transfer("1", 11, 2, 5)],
        ),
        # Two keys that don't survive being split, shortened or lowercased.
        build(
            funds, Ann=[first._replace(key=k) for k in (ODD_KEY, ODD_KEY[:-1] + "A")]
        ),
    ]
    anns = [first, first._replace(amount=25), too_much._replace(key="j"), first]
    bobs = [Transfer("k", 3, 1, 20)]
    faults = ["crash", "duplicate", "unreachable"]
    competing = build(funds, Ann=[too_much], Bob=[first._replace(amount=160)])
    return [
        *races_and_faults(build),
        *(replace(d, max_faults=0) for d in reused),
        replace(build(funds, Ann=anns, Bob=bobs), max_faults=0),
        replace(_in_turn(build(funds, Ann=anns, Bob=bobs)), faults=faults),
        replace(competing, faults=["crash", "unreachable"]),
        replace(build(funds, Ann=[first]), faults=faults, max_faults=2),
    ]


def _in_turn(design: Design) -> Design:
    """Send each request once the earlier ones have been credited."""
    anns, bobs = design.scripts().values()
    clients = {
        "Ann": [each.after("credits") for each in anns],
        "Bob": [each.after("Ann", "credits") for each in bobs],
    }
    return replace(design, clients=clients)
