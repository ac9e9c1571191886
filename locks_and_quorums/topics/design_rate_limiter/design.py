"""The scenarios and requirements of the rate limiter exercises."""

from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Any

from locks_and_quorums.designs import Design, Postgres, Redis, World, request
from locks_and_quorums.designs.facts import (
    brief,
    explained,
    got,
    never_expiring,
    unless,
)
from locks_and_quorums.designs.store import Handler
from locks_and_quorums.grading.redis_clock import ClockedRedis, wait

WINDOW_MS = 60_000
API_BUDGET_MS, LOGIN_BUDGET_MS = 3, 20
BYSTANDERS = {"db": "INSERT INTO logins VALUES ('login-77', 5)"}
# A key that's named after the window's number modulo one of these is used again.
WINDOWS_APART = 2, 3, 4, 5, 10, 60, 1_440


def _replies(w: World) -> list[Any]:
    return [reply for each in w.replies.values() for reply in each]


def _allowed(w: World) -> int:
    return _replies(w).count(True)


def _tally(w: World) -> str:
    return f"The limiter allowed {_allowed(w)} of {len(_replies(w))} requests."


def _short_lived(w: World) -> Iterator[str]:
    for key, ttl_ms in w.redis.ttl_ms.items():
        if ttl_ms < WINDOW_MS:
            yield (
                f"The key `{key}` has a TTL of {ttl_ms / 1000:g} seconds, so it could "
                "expire before its window ends."
            )


def _api(clients: dict[str, Any], setting: str, **options: Any) -> Design:
    lasts = {"a counter is kept for at least 60 seconds": unless(_short_lived)}
    options["always"] = options.get("always", {}) | lasts
    return Design(
        {"redis": Redis()},
        clients,
        eventually={"every counter expires": unless(lambda w: never_expiring(w.redis))},
        setting=setting,
        must_catch={"allow": ["redis"]},
        **options,
    )


def _answers(*others: Any) -> dict[str, Any]:
    return {
        "the reply is True or False": unless(
            lambda w: (
                f"{name} got {brief(reply)}."
                for name, replies in w.replies.items()
                for reply in replies
                if not isinstance(reply, bool) and reply not in others
            )
        )
    }


def api_requests(allow: Handler) -> Iterator[Design]:
    """Yield the scenarios for `allow`, simplest failure first."""
    call = request(allow, "acme", 7, 2)
    yield _api(
        {"Ann": [call, call], "Bob": call},
        "Ann and Bob send three requests with one API key, whose limit is 2.",
        faults=["abandon"],
        always=_answers(None)
        | {"at most 2 are allowed": explained(lambda w: _allowed(w) <= 2, _tally)},
        progress={
            "exactly 2 are allowed": explained(lambda w: _allowed(w) == 2, _tally)
        },
        latency_ms={"allow": API_BUDGET_MS},
    )
    # Alone, because a later request could set the time to live that this one didn't.
    yield _api({"Ann": call}, "Ann sends a window's only request.", faults=["abandon"])
    both = {"Ann": call, "Bob": call}
    setting = "Ann and Bob send two requests with one API key, whose limit is 2."
    within = {
        "a request within the limit is allowed": unless(
            lambda w: (
                f"{name} got {brief(reply)}, although the key wasn't over its limit."
                for name, replies in w.replies.items()
                for reply in replies
                if reply is not True
            )
        )
    }
    yield _api(both, setting, faults=["expiry"], always=within)
    yield _api(
        both, setting, faults=["timeout"], always=within, available={"allow": ["redis"]}
    )
    yield from _after_the_limit(allow)
    # Without a separator, the last two would share a counter.
    calls = [("k1", 8, 10)] * 11 + [("k2", 8, 1), ("k2", 8, 1), ("k2", 9, 1)]
    calls += [("k2", 8, 1), ("k1", 19, 1), ("k11", 9, 1)]
    wanted = [True] * 10 + [False, True, False, True, False, True, True]

    def wrong_answers(w: World) -> Iterator[str]:
        for at, reply in enumerate(w.replies["Cal"]):
            if reply != wanted[at]:
                key, window, limit = calls[at]
                yield (
                    f"Request {calls[: at + 1].count(calls[at])} for the key `{key}` "
                    f"in window {window} got {brief(reply)}, with a limit of {limit}."
                )

    yield _api(
        {"Cal": [request(allow, *each) for each in calls]},
        "Cal sends 11 requests with a limit of 10, and then uses other keys and "
        "windows with a limit of 1.",
        faults=(),
        always={
            "each key gets exactly its limit in each window": unless(wrong_answers)
        },
    )
    # In a shared hash, each request would renew the old windows' time to live.
    yield _api(
        {"Ann": [call, request(allow, "acme", 8, 2)]},
        "Ann sends a request in each of two windows.",
        faults=(),
        progress={
            "each window has its own Redis key, which can expire by itself": explained(
                lambda w: len(w.redis) > 1,
                lambda w: f"After two windows, Redis has only the keys {[*w.redis]}.",
            )
        },
    )
    yield _several_counters(allow)
    yield _later_windows(allow)


def _after_the_limit(allow: Handler) -> Iterator[Design]:
    """Yield a client who keeps calling after a rejection, and after a failure."""
    persistent = {"Ann": [request(allow, "acme", 7, 1)] * 3}
    setting = "Ann sends three requests with one API key, whose limit is 1."
    stays = "a key that has reached its limit is rejected until the next window"
    extra = "a failure lets at most one extra request through"
    yield _api(
        persistent,
        setting,
        faults=(),
        always={stays: explained(lambda w: _allowed(w) <= 1, _tally)},
    )
    yield _api(
        persistent,
        setting,
        faults=["timeout"],
        always={extra: explained(lambda w: _allowed(w) <= 2, _tally)},
    )


def _later_windows(allow: Handler) -> Design:
    """Return requests at the end of a window, each followed by one in a later one."""
    windows = list(accumulate(WINDOWS_APART, initial=7))
    script = [request(allow, "acme", windows[0], 1)]
    for apart, window in zip(WINDOWS_APART, windows[1:], strict=True):
        seconds = (apart - 1) * WINDOW_MS // 1000
        script += [request(wait, seconds), request(allow, "acme", window, 1)]

    def refused(w: World) -> Iterator[str]:
        for window, reply in zip(windows, w.replies["Ann"][::2], strict=False):
            if reply is not True:
                yield f"Ann got {brief(reply)} for her only request in window {window}."

    return Design(
        {"redis": ClockedRedis()},
        {"Ann": script},
        faults=(),
        always={"each key gets its limit in each window": unless(refused)},
        eventually={"every counter expires": unless(lambda w: never_expiring(w.redis))},
        setting="Ann's limit is 1. She sends a request at the end of one window, and "
        "the next at the start of a later one.",
    )


def _several_counters(allow: Handler) -> Design:
    """Return two keys and two windows, with two faults."""
    first = request(allow, "k1", 8, 1)
    others = [request(allow, "k2", 8, 1), request(allow, "k1", 9, 1)]

    def refused(w: World) -> Iterator[str]:
        for name, replies in ("Ann", w.replies["Ann"][:1]), ("Bob", w.replies["Bob"]):
            if False in replies:
                yield f"{name} got False for the first request of a key and window."

    return _api(
        {"Ann": [first, first], "Bob": others},
        "Every limit is 1. Ann sends two requests with one key, while Bob uses another "
        "key and then another window.",
        faults=["abandon", "timeout", "unreachable", "expiry"],
        max_faults=2,
        always=_answers(None)
        | {"a request within the limit is allowed": unless(refused)},
        progress={
            "exactly 3 are allowed": explained(lambda w: _allowed(w) == 3, _tally)
        },
    )


def login_stores(left: dict[str, int]) -> dict[str, Any]:
    """Return both stores, with each login's number of guesses."""
    schema = "CREATE TABLE logins (id text PRIMARY KEY, guesses int NOT NULL);"
    schema += "".join(f"INSERT INTO logins VALUES {row!r};" for row in left.items())
    redis = Redis({f"guesses:{id}": n for id, n in left.items()}, replica=True)
    return {"redis": redis, "db": Postgres(schema)}


async def send_code(redis: Any, db: Any, login: str, guesses: int) -> None:
    """Give a login its guesses, as the server that sends a code does."""
    await db.execute(
        "INSERT INTO logins VALUES ($1, $2) "
        "ON CONFLICT (id) DO UPDATE SET guesses = $2",
        login,
        guesses,
    )
    await redis.set(f"guesses:{login}", guesses)


def _logins(left: dict[str, int], clients: dict[str, Any], **options: Any) -> Design:
    stores = login_stores(left)
    return Design(stores, clients, must_catch={"may_guess": [*stores]}, **options)


def last_guess(may_guess: Handler, faults: Sequence[str], **options: Any) -> Design:
    """Two requests compete for a login's last guess."""
    call = request(may_guess, "login-4")
    return _logins(
        {"login-4": 1},
        {"Ann": call, "Bob": call},
        faults=faults,
        always=_answers()
        | {
            "only one guess is allowed": explained(
                lambda w: _allowed(w) <= 1,
                lambda w: "Ann and Bob both got to guess, with one guess left.",
            )
        },
        progress={"the last guess is allowed": explained(_allowed, got)},
        setting="Ann and Bob each try a code for a login that has one guess left.",
        **options,
    )


def guesses(may_guess: Handler) -> Iterator[Design]:
    """Yield the scenarios for `may_guess`, simplest failure first."""
    yield last_guess(may_guess, ["failover", "expiry", "crash", "timeout"])
    yield last_guess(
        may_guess,
        (),
        latency_ms={"may_guess": LOGIN_BUDGET_MS},
        available={"may_guess": ["db"]},
    )
    first, second = request(may_guess, "login-9"), request(may_guess, "login-10")
    yield _logins(
        {"login-9": 3, "login-10": 1},
        {"Ann": [first, first], "Bob": [first, first, second]},
        faults=(),
        progress={
            "each login gets exactly its guesses": explained(
                lambda w: _allowed(w) == 4 and w.replies["Bob"][-1] is True, got
            )
        },
        setting="Ann and Bob try four codes for login-9, which has 3 guesses left. "
        "Then Bob tries one for login-10, which has 1.",
    )
    # Ann can lose the race for a guess nine times in a row.
    yield _logins(
        {"login-9": 10},
        {"Ann": first, "Bob": [first] * 9},
        faults=(),
        progress={
            "every guess is allowed": explained(lambda w: _allowed(w) == 10, got)
        },
        setting="login-9 has 10 guesses left. Ann tries one code while Bob tries nine.",
    )
    yield _logins(
        {"login-9": 0},
        {
            "Ann": first,
            "Server": request(send_code, "login-9", 2),
            "Bob": [first.after("Ann", "Server"), first, first],
        },
        faults=(),
        progress={
            "a new code gets exactly its guesses": explained(
                lambda w: _allowed(w) == 2, got
            )
        },
        setting="login-9 has no guesses left. Ann tries a code while a new one is sent "
        "with 2 guesses, and then Bob tries three.",
    )
    # A fallback to Redis is wrong only if it fails over and `db` is down too.
    faults = ["failover", "expiry", "crash", "timeout", "unreachable"]
    yield last_guess(may_guess, faults, max_faults=2)
    yield _logins(
        {"login-9": 2, "login-10": 1},
        {"Ann": [first] * 3, "Bob": second.after("Ann")},
        faults=faults,
        max_faults=2,
        always=_answers()
        | {
            "no login gets more than its guesses": explained(
                lambda w: w.replies["Ann"].count(True) <= 2, got
            )
        },
        progress={"every guess is allowed": explained(lambda w: _allowed(w) == 3, got)},
        setting="Ann tries three codes for login-9, which has 2 guesses left. Then Bob "
        "tries one for login-10, which has 1.",
    )
