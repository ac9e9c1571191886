"""The scenarios for an auction: competing bids, retries, and the end."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from locks_and_quorums.designs import Design, Postgres, World, request
from locks_and_quorums.designs.facts import brief, got, unless
from locks_and_quorums.designs.store import Handler

SCHEMA = """
CREATE TABLE auctions (
  id bigint PRIMARY KEY,
  price bigint NOT NULL,
  leader text,
  ends_at timestamptz NOT NULL,
  closed boolean NOT NULL);
CREATE TABLE bids (
  auction bigint, bidder text, key text,
  amount bigint NOT NULL,
  status text,
  PRIMARY KEY (auction, bidder, key));"""
OPENING_PRICE = 90
# Each is on the same side of a real server's clock as of the model's.
FUTURE, PAST = "2100-01-01 00:00:00+00", "2025-01-01 11:59:59.999+00"
BYSTANDERS = {
    "db": f"""INSERT INTO auctions VALUES (55, 30, 'Ann', '{FUTURE}', false);
    INSERT INTO bids VALUES (55, 'Ann', 'k', 30, 'accepted');"""
}
DECISIONS = "accepted", "too low", "late"


class Bid(NamedTuple):
    """The arguments of `bid`."""

    auction: int
    bidder: str
    key: str
    amount: int

    def __str__(self) -> str:
        return f"{self.bidder}'s bid of {self.amount}"


class Close(NamedTuple):
    """The argument of `close`."""

    auction: int


class View(NamedTuple):
    """The argument of `view`."""

    auction: int


async def view(db: Any, auction: int) -> int:
    """Read the price, as a bidder's page does."""
    return int(await db.fetchval("SELECT price FROM auctions WHERE id = $1", auction))


class Auction(NamedTuple):
    """A row of `auctions` before anyone acts."""

    id: int = 0
    leader: str | None = None
    ends_at: str = FUTURE
    closed: bool = False

    def insert(self) -> str:
        """Return the statement that creates it."""
        leader = f"'{self.leader}'" if self.leader else "NULL"
        return (
            f"INSERT INTO auctions VALUES ({self.id}, {OPENING_PRICE}, {leader}, "
            f"'{self.ends_at}', {self.closed});"
        )


Scripts = dict[str, list[Bid | Close | View]]


@dataclass(frozen=True)
class Audit:
    """Compares the replies with the auctions' rows."""

    opening: dict[int, Auction]
    scripts: Scripts

    def _replies(self, w: World, kind: type) -> Iterator[tuple[Any, Any, Any]]:
        """Yield each answered request of one kind, its reply and its auction's row."""
        rows = {row["id"]: row for row in w.db["auctions"]}
        for name, script in self.scripts.items():
            for each, reply in zip(script, w.replies[name], strict=False):
                if isinstance(each, kind) and each.auction in rows:
                    yield each, reply, rows[each.auction]

    def _was_over(self, auction: int) -> bool:
        return self.opening[auction].ends_at == PAST or self.opening[auction].closed

    def altered_terms(self, w: World) -> Iterator[str]:
        """Name the auctions that are gone, or have another end than they began with."""
        ends = {row["id"]: str(row["ends_at"])[:19] for row in w.db["auctions"]}
        for each in self.opening.values():
            if ends.get(each.id) != each.ends_at[:19]:
                yield f"Auction {each.id} was deleted, or its `ends_at` was changed."

    def unknown_replies(self, w: World) -> Iterator[str]:
        """Name the replies to a bid that are none of the four statuses."""
        for each, reply, _ in self._replies(w, Bid):
            if reply not in (*DECISIONS, "mismatch"):
                yield f"{each} returned {brief(reply)}."

    def changed_replies(self, w: World) -> Iterator[str]:
        """Name the bids that got two different replies."""
        first: dict[Bid, object] = {}
        for each, reply, _ in self._replies(w, Bid):
            if first.setdefault(each, reply) != reply:
                yield f"{each} returned {brief(first[each])}, and then {brief(reply)}."

    def wrong_decisions(self, w: World) -> Iterator[str]:
        """Name the decisions that the price or the clock contradicts."""
        accepted: dict[tuple[int, int], Bid] = {}
        for each, reply, row in self._replies(w, Bid):
            if reply in ("accepted", "too low") and self._was_over(each.auction):
                yield f"{each} returned {brief(reply)}, but the auction was over."
            elif reply == "late" and not row["closed"] and w.db.now < row["ends_at"]:
                yield f"{each} returned 'late', but the auction hasn't ended."
            elif reply == "too low" and each.amount > row["price"]:
                yield f"{each} returned 'too low', but the price is {row['price']}."
            elif reply == "accepted":
                tied = accepted.setdefault((each.auction, each.amount), each) != each
                if tied or each.amount <= OPENING_PRICE:
                    yield f"{each} was accepted, but only matched the price or less."

    def lost_bids(self, w: World) -> Iterator[str]:
        """Name the accepted bids that the price has fallen below."""
        for each, reply, row in self._replies(w, Bid):
            if reply == "accepted" and row["price"] < each.amount:
                yield f"{each} was accepted, but the price is {row['price']}."

    def early_closings(self, w: World) -> Iterator[str]:
        """Name the auctions that were closed before their end, or opened again."""
        for row in w.db["auctions"]:
            if self.opening.get(row["id"], Auction()).closed:
                if not row["closed"]:
                    yield f"Auction {row['id']} was reopened."
            elif row["closed"] and w.db.now < row["ends_at"]:
                yield f"Auction {row['id']} was closed before its end."

    def wrong_results(self, w: World) -> Iterator[str]:
        """Name the replies of `close` that the auction's row contradicts."""
        for each, reply, row in self._replies(w, Close):
            if reply == "open":
                if self._was_over(each.auction):
                    yield "`close` returned 'open', but the auction was over."
            elif reply != (row["leader"] or "unsold"):
                leader = row["leader"] or "nobody"
                yield f"`close` returned {brief(reply)}, but {leader} now leads."
            elif not row["closed"]:
                yield f"`close` returned {brief(reply)}, but `closed` is false."

    def misused_keys(self, w: World) -> Iterator[str]:
        """Name the keys that decided two bids, and the mismatches without a cause."""
        owners: dict[tuple[int, str, str], Bid] = {}
        for each, reply, _ in self._replies(w, Bid):
            if reply in DECISIONS and owners.setdefault(each[:3], each) != each:
                yield (
                    f"{each.bidder} used the key `{each.key}` to bid "
                    f"{owners[each[:3]].amount} and also {each.amount}. {got(w)}"
                )
        for each, reply, _ in self._replies(w, Bid):
            if reply == "mismatch" and owners.get(each[:3], each) == each:
                yield (
                    f"{each} returned 'mismatch', but {each.bidder} has no other bid "
                    f"on that auction with the key `{each.key}`."
                )

    def untold_leaders(self, w: World) -> Iterator[str]:
        """Name the bids that lead, although their bidders were told otherwise."""
        bids = list(self._replies(w, Bid))
        told = {each._replace(key="") for each, reply, _ in bids if reply == "accepted"}
        for each, reply, row in bids:
            leads = (row["leader"], row["price"]) == (each.bidder, each.amount)
            if leads and each._replace(key="") not in told:
                yield f"{each} took the lead, but {each.bidder} got {brief(reply)}."

    def wrong_leaders(self, w: World) -> Iterator[str]:
        """Name the auctions whose row isn't that of the highest accepted bid."""
        best = {n: (OPENING_PRICE, each.leader) for n, each in self.opening.items()}
        for each, reply, _ in self._replies(w, Bid):
            if reply == "accepted" and each.amount > best[each.auction][0]:
                best[each.auction] = each.amount, each.bidder
        for row in w.db["auctions"]:
            if (row["price"], row["leader"]) != best.get(row["id"]):
                leader = row["leader"] or "nobody"
                yield f"{got(w)} The price is {row['price']}, and {leader} leads."


def auction(
    bid: Handler,
    close: Handler,
    rows: list[Auction],
    scripts: Scripts,
    faults: tuple[str, ...] = (),
    setting: str = "",
) -> Design:
    """Return a design in which each client sends its requests in turn."""
    audit = Audit({row.id: row for row in rows}, scripts)
    handlers: dict[type, Handler] = {Bid: bid, Close: close, View: view}
    schema = SCHEMA + "".join(row.insert() for row in rows)
    return Design(
        stores={"db": Postgres(schema, ticks_on_reads=False)},
        clients={
            name: [request(handlers[type(each)], *each) for each in script]
            for name, script in scripts.items()
        },
        faults=faults,
        setting=setting,
        always={
            "every auction keeps its end time": unless(audit.altered_terms),
            "`bid` returns 'accepted', 'too low', 'late' or 'mismatch'": unless(
                audit.unknown_replies
            ),
            "a repeated bid gets the same response": unless(audit.changed_replies),
            "a bid is accepted if it's in time and beats the price, and otherwise "
            "gets the reason": unless(audit.wrong_decisions),
            "the price never goes backward": unless(audit.lost_bids),
            "an auction is open until its end, and then stays closed": unless(
                audit.early_closings
            ),
            "`close` closes an auction that's over, and names its final winner": unless(
                audit.wrong_results
            ),
        },
        # Only at the end is it known which request got the key, or the lead.
        eventually={
            "'mismatch' is the response to a reused key, and to nothing else": unless(
                audit.misused_keys
            ),
            "a response is final, so a bid that takes the lead gets 'accepted', even "
            "on a retry": unless(audit.untold_leaders),
            "the highest accepted bid leads": unless(audit.wrong_leaders),
        },
    )


def scenarios(bid: Handler, close: Handler) -> list[Design]:
    """Return the races, the reused keys and the faults, with the slowest last."""

    def build(
        *rows: Auction,
        faults: tuple[str, ...] = (),
        setting: str = "",
        **scripts: list[Bid | Close | View],
    ) -> Design:
        return auction(bid, close, list(rows or [Auction()]), scripts, faults, setting)

    ann, bob, end = Bid(0, "Ann", "k", 120), Bid(0, "Bob", "j", 1000), Close(0)
    low, higher = ann._replace(amount=OPENING_PRICE), ann._replace(amount=150)
    retries = "crash", "duplicate"
    lots = Auction(), Auction(1, "Cal", PAST)
    anns: list[Bid | Close | View] = [ann, higher, ann._replace(auction=1), ann]
    bobs: list[Bid | Close | View] = [Bid(0, "Bob", "k", 100), Close(1)]
    mixed = "Ann and Bob use the key `k` for every bid, and auction 1 is over."
    return [
        # The view gives the verdict on an empty function something to draw.
        build(Ann=[View(0), ann]),
        build(Ann=[ann], Bob=[bob]),
        build(Ann=[ann], Bob=[bob._replace(amount=120)]),
        build(
            Auction(leader="Cal"),
            Ann=[ann],
            Closer=[end],
            faults=("expiry",),
            setting="Cal leads at first, and the auction is about to end.",
        ),
        build(
            Ann=[ann],
            faults=(*retries, "expiry"),
            setting="The auction is about to end.",
        ),
        build(
            Auction(leader="Cal", ends_at=PAST),
            Ann=[ann, higher, low._replace(key="j")],
            Closer=[end, end],
            setting="The auction's end has passed, but nobody has closed it yet.",
        ),
        build(
            Auction(leader="Cal", closed=True),
            Ann=[ann],
            Closer=[end],
            setting="The auction was closed, and then the clock was set back.",
        ),
        build(
            Auction(ends_at=PAST),
            Auction(1),
            Closer=[end, Close(1)],
            faults=retries,
            setting="`close` is called for auction 0, which is over, and then for "
            "auction 1, which isn't.",
        ),
        build(Bidders=[ann, ann._replace(key="i"), bob, ann, higher._replace(key="j")]),
        build(Ann=[low, low, ann], faults=("expiry",)),
        build(Ann=[ann, higher, higher._replace(key="j"), ann], faults=("expiry",)),
        build(
            Callers=[
                ann,
                low._replace(key="j"),
                end,
                ann,
                higher,
                low._replace(key="j"),
            ],
            faults=("expiry",),
            setting="After a call of `close`, Ann repeats two bids and reuses a key.",
        ),
        build(Phone=[ann], Laptop=[higher]),
        build(Ann=[ann], Bob=[bob._replace(key="k")]),
        build(Auction(), Auction(1), Ann=[ann, higher._replace(auction=1)]),
        build(Ann=[ann], Bob=[bob], faults=retries),
        build(Ann=[ann], Bob=[bob], faults=("expiry",)),
        build(*lots, Ann=anns, Bob=bobs, setting=mixed),
        build(
            *lots, Bidders=[*anns[:2], *bobs, *anns[2:]], faults=retries, setting=mixed
        ),
        build(
            *lots,
            Bidders=[*anns[:2], *bobs, *anns[2:]],
            faults=("expiry",),
            setting=mixed,
        ),
        replace(build(Ann=[ann], faults=retries), max_faults=2),
    ]
