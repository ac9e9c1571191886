"""The scenarios for saving a run's result while another worker takes it over."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from locks_and_quorums.designs import Design, World, request
from locks_and_quorums.designs.design import Request
from locks_and_quorums.designs.facts import brief, unless
from locks_and_quorums.designs.store import Handler
from locks_and_quorums.designs.values import thaw

from .database import Runs, wait

RUN, OTHER_RUN = 7, 8
FENCED = "a worker can't save a result once another has claimed the run"


def is_lease(reply: object) -> bool:
    """Say whether `claim` took the run."""
    return reply is not None and reply is not False


def _workers(own_claim: Handler, own_finish: Handler) -> tuple[Handler, Handler]:
    """Wrap the handlers, so that a worker passes its lease from one to the other."""

    async def claim(db: Any, session: dict[str, Any], run: int) -> Any:
        session["lease"] = await own_claim(db, run)
        return session["lease"]

    async def finish(db: Any, session: dict[str, Any], run: int, result: str) -> Any:
        if not is_lease(session["lease"]):
            return None
        return await own_finish(db, run, session["lease"], result)

    return claim, finish


@dataclass(frozen=True)
class Audit:
    """Compares the replies with the runs. What a lease is, is up to the code."""

    scripts: dict[str, list[Request]]
    holders: tuple[str, ...]  # the workers whose claim must succeed
    takeover: bool  # whether A's lease, if it gets one, expires before B claims

    def _replies(self, w: World, kind: str) -> Iterator[tuple[str, Any, Any]]:
        for name, script in self.scripts.items():
            for each, reply in zip(script, w.replies[name], strict=False):
                if each.handler.__name__ == kind:
                    yield name, thaw(each.args), reply

    def _claims(self, w: World) -> dict[str, int]:
        replies = self._replies(w, "claim")
        return {name: run for name, (run,), reply in replies if is_lease(reply)}

    def _saved(self, w: World) -> dict[int, str]:
        return {r["id"]: r["result"] for r in w.db["runs"] if r["status"] == "done"}

    def stale_results(self, w: World) -> Iterator[str]:
        """Name the results that were saved although another worker has the run."""
        if "B" in self._claims(w) and self._saved(w).get(RUN) == "from A":
            yield f"B claimed run {RUN} after A did, but A's result is saved."

    def false_replies(self, w: World) -> Iterator[str]:
        """Name the replies to `finish` that the run's row contradicts."""
        claims, saved = self._claims(w), self._saved(w)
        for name, (run, result), reply in self._replies(w, "finish"):
            if name in claims and reply is not (saved.get(run) == result):
                state = (
                    f"is done, with the result {brief(saved[run])}"
                    if run in saved
                    else "isn't done"
                )
                yield f"{name}'s `finish` got {brief(reply)}, and run {run} {state}."

    def wrong_claims(self, w: World) -> Iterator[str]:
        """Name the claims that should have succeeded, and those that shouldn't have."""
        claims = self._claims(w)
        for name in self.holders:
            if name not in claims:
                yield f"{name}'s run was free, but `claim` returned no lease."
        if not claims:
            yield f"Run {RUN} was free, but nobody got a lease."
        elif self.holders:
            for name in sorted(claims.keys() - {*self.holders}):
                yield f"{name} got a lease on a run that was taken or done."
        elif len(claims) > 1 and not self.takeover:
            yield f"A and B both got a lease on run {RUN}, at the same time."

    def lost_results(self, w: World) -> Iterator[str]:
        """Name the workers whose result wasn't saved, although their lease is valid."""
        claims, saved = self._claims(w), self._saved(w)
        for name, (run, result), _ in self._replies(w, "finish"):
            expired = self.takeover and name == "A"
            if name in claims and not expired and saved.get(run) != result:
                yield f"{name} held the lease on run {run}, but its result isn't saved."


def scenarios(own_claim: Handler, own_finish: Handler) -> list[Design]:
    """Return the cases in which leases hold, and then the takeovers."""
    claim, finish = _workers(own_claim, own_finish)

    def work(name: str, run: int = RUN, after: str = "") -> list[Request]:
        first = request(claim, run).after(*after.split())
        return [first, request(finish, run, f"from {name}")]

    def build(
        setting: str,
        holders: tuple[str, ...] = (),
        takeover: bool = False,
        attempts: int = 0,
        **scripts: list[Request],
    ) -> Design:
        audit = Audit(scripts, holders, takeover)
        fenced = {FENCED: unless(audit.stale_results)}
        return Design(
            stores={"db": Runs({RUN: -5, OTHER_RUN: -4}, {RUN: attempts})},
            clients=scripts,
            faults=(),
            setting=setting,
            always={
                **(fenced if takeover else {}),
                "`finish` returns `True` if it saved its result, and otherwise "
                "`False`": unless(audit.false_replies),
            },
            eventually={
                "a worker with a valid lease can save its result": unless(
                    audit.lost_results
                ),
                "`claim` leases a run for 30 seconds, unless it's taken or done": (
                    unless(audit.wrong_claims)
                ),
            },
        )

    take, save = work("A")
    expires = [request(wait, 31)]
    paused = "Worker A pauses until its lease has expired, and worker B takes over."
    return [
        build(
            "Worker A finishes in time, and worker B comes long after that.",
            holders=("A",),
            A=[take, request(wait, 29), save, *expires],
            B=work("B", after="A"),
        ),
        build(
            "Worker A dies. Worker C comes after 29 seconds, and worker B after 31.",
            holders=("A", "B"),
            A=[take, request(wait, 29)],
            C=[take.after("A"), request(wait, 2)],
            B=work("B", after="C"),
        ),
        build("Two workers claim one run at once.", A=work("A"), B=work("B")),
        build(
            "Two workers each have a run of their own.",
            holders=("A", "B"),
            A=work("A"),
            B=work("B", OTHER_RUN),
        ),
        *(
            build(
                paused,
                takeover=True,
                attempts=attempts,
                A=work("A"),
                Clock=expires,
                B=work("B", after="Clock"),
            )
            for attempts in (0, 8)  # attempts 9 and 10 sort differently as text
        ),
    ]
