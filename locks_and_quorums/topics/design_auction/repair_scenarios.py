"""The scenarios for naming an auction's winner while the last bid is in progress."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from locks_and_quorums.designs import Design, Postgres, World, request
from locks_and_quorums.designs.facts import brief, unless
from locks_and_quorums.designs.store import Handler

from .design import FUTURE, OPENING_PRICE, PAST

SCHEMA = """
CREATE TABLE auctions (
  id bigserial PRIMARY KEY,
  price bigint, leader text,
  ends_at timestamptz,
  closed boolean DEFAULT false);"""
BYSTANDERS = {
    "db": f"""INSERT INTO auctions VALUES
    (55, 30, 'Dee', '{FUTURE}', false), (56, 30, 'Dee', '{PAST}', false);"""
}
AUCTION, LEADER = 7, "Cal"
CLOSE = None  # in a script, whose other entries are the amounts of bids
Scripts = dict[str, list[int | None]]


@dataclass(frozen=True)
class Audit:
    """Compares the replies with the auction. How `closed` is used is up to the code."""

    scripts: Scripts
    ends_at: str
    may_end: bool  # whether the clock can pass `ends_at` during the scenario

    def _replies(self, w: World) -> Iterator[tuple[str, int | None, Any]]:
        for name, script in self.scripts.items():
            for amount, reply in zip(script, w.replies[name], strict=False):
                yield name, amount, reply

    def changed_winners(self, w: World) -> Iterator[str]:
        """Name the announced winners who don't lead."""
        for _, amount, reply in self._replies(w):
            for row in w.db["auctions"]:
                if amount is CLOSE and reply not in (None, row["leader"]):
                    yield (
                        f"`close` named {brief(reply)} as the winner, but the leader "
                        f"is now {brief(row['leader'])}, at {row['price']}."
                    )

    def wrong_closings(self, w: World) -> Iterator[str]:
        """Name the closings that came too early, or named nobody after the end."""
        for name, script in self.scripts.items():
            over = self.ends_at == PAST
            for amount, reply in zip(script, w.replies[name], strict=False):
                if amount is CLOSE and reply is None and over:
                    yield "The auction had ended, but `close` returned None."
                elif amount is CLOSE and reply is not None:
                    if not (over or self.may_end):
                        yield f"`close` returned {brief(reply)} before the end."
                    over = True

    def early_rejections(self, w: World) -> Iterator[str]:
        """Name the bids that beat the price, and were turned away before the end."""
        for name, amount, reply in self._replies(w):
            for row in w.db["auctions"] if amount and reply is False else ():
                if amount > row["price"] and w.db.now < row["ends_at"]:
                    yield (
                        f"{name}'s bid of {amount} got False, although it was in time "
                        "and beat the price."
                    )

    def wrong_bids(self, w: World) -> Iterator[str]:
        """Name the bids that got the wrong reply, once all of them have one."""
        bids = [(n, a, reply) for n, a, reply in self._replies(w) if a is not CLOSE]
        leaders = {a: n for n, a, reply in bids if reply is True}
        leaders[OPENING_PRICE] = LEADER
        best = max(leaders)
        for name, amount, reply in bids:
            told = f"{name}'s bid of {amount} got {brief(reply)}"
            if not isinstance(reply, bool):
                yield f"{told}, instead of True or False."
            elif reply and self.ends_at == PAST:
                yield f"{told}, although the auction had ended."
            elif reply and (leaders[amount] != name or amount < OPENING_PRICE):
                yield f"{told}, although it didn't beat the price."
        for row in w.db["auctions"]:
            if (row["leader"], row["price"]) != (leaders[best], best):
                yield (
                    f"The highest accepted bid is {leaders[best]}'s {best}, but "
                    f"the row has {brief(row['leader'])} at {row['price']}."
                )

    def moved_ends(self, w: World) -> str:
        """Say so if the auction is gone, or has another end than it began with."""
        ends = [str(row["ends_at"])[:19] for row in w.db["auctions"]]
        moved = ends != [self.ends_at[:19]]
        return "The auction was deleted, or its `ends_at` was changed." * moved


def scenarios(bid: Handler, close: Handler) -> list[Design]:
    """Return the cases before the end and after it, and then the last second."""

    def build(ends_at: str, *faults: str, **scripts: list[int | None]) -> Design:
        audit = Audit(scripts, ends_at, "expiry" in faults)
        row = f"({AUCTION}, {OPENING_PRICE}, '{LEADER}', '{ends_at}', false)"
        schema = f"{SCHEMA} INSERT INTO auctions VALUES {row};"
        when = "has ended" if ends_at == PAST else "is still open"
        return Design(
            stores={"db": Postgres(schema, ticks_on_reads=False)},
            clients={
                name: [
                    request(close, AUCTION)
                    if amount is CLOSE
                    else request(bid, AUCTION, name, amount)
                    for amount in script
                ]
                for name, script in scripts.items()
            },
            faults=faults,
            setting=f"{LEADER} leads at {OPENING_PRICE}, and the auction "
            f"{'is about to end' if faults else when}.",
            always={
                "`close` returns `None` before the end, and the winner after it": (
                    unless(audit.wrong_closings)
                ),
                "an announced winner never changes": unless(audit.changed_winners),
                "the end stays where it is": unless(audit.moved_ends),
                "`bid` accepts a bid that's in time and beats the price": unless(
                    audit.early_rejections
                ),
            },
            eventually={
                "`bid` accepts exactly the bids that are in time and beat the price": (
                    unless(audit.wrong_bids)
                )
            },
        )

    return [
        build(FUTURE, Ann=[80, OPENING_PRICE, CLOSE, 120, 130]),
        build(PAST, Ann=[120, CLOSE, 130, CLOSE]),
        build(FUTURE, Ann=[120], Bob=[130]),
        build(FUTURE, Ann=[120], Bob=[120]),
        build(FUTURE, Ann=[120], Closer=[CLOSE]),
        build(PAST, Ann=[120, CLOSE], Closer=[CLOSE]),
        build(FUTURE, "expiry", Ann=[120], Closer=[CLOSE, CLOSE]),
        build(FUTURE, "expiry", Ann=[120], Bob=[130], Closer=[CLOSE]),
    ]
