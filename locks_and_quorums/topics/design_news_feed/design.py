"""The news feed's stores, and the scenarios in which its handlers are checked."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from locks_and_quorums.designs import Design, Postgres, Queue, Redis, World, request
from locks_and_quorums.designs.facts import (
    Explained,
    brief,
    explained,
    got,
    listed,
    unless,
)
from locks_and_quorums.designs.store import Handler

POSTS = """CREATE TABLE posts (
    id int PRIMARY KEY, author text NOT NULL,
    deleted boolean NOT NULL DEFAULT false);"""
FOLLOWS = """CREATE TABLE follows (
    author text, follower text, PRIMARY KEY (author, follower));"""
FOLLOWERS = "INSERT INTO follows VALUES ('Ann', 'Bob'), ('Cal', 'Ann'), ('Cal', 'Bob')"
BYSTANDERS = {
    "db": "INSERT INTO posts VALUES (30, 'Eve', false)",
    "graph": "INSERT INTO follows VALUES ('Dee', 'Cal')",  # Cal follows nobody else
}
GRAPH_MS = 200
WRITE_MS = 30
FEED_MS = 4
KEYS_PER_POST = 2
FAULTS = "crash", "duplicate", "expiry"
GONE = "no feed shows a post once `delete` has returned"

CELEBRITIES: dict[str, Any] = {
    "followers:nasa": {"Ann", "Bob", "Cal"},
    **{f"followers:{name}": {"Bob"} for name in ("bbc", "fifa", "lego", "nba")},
    "celebrities:Ann": {"nasa"},
    "celebrities:Bob": {"bbc", "fifa", "lego", "nasa", "nba"},
    "celebrities:Cal": {"nasa"},
    "feed:Bob": ["98", "101"],  # workers deliver in any order
    "feed:Cal": ["100"],  # fanned out just before its author became a celebrity
    "feed:Dee": ["97"],
    "feed:nasa": ["96"],  # a celebrity reads other people's posts too
}


def _shows(*wanted: tuple[str, int, list[int]]) -> Explained:
    """Say that a client's reply with this number, once it arrives, is this feed."""

    def wrong_feeds(w: World) -> Iterator[str]:
        for client, at, posts in wanted:
            for reply in w.replies[client][at : at + 1]:
                if reply != posts:
                    yield f"{client}'s feed shows {brief(reply)} instead of {posts}."

    return unless(wrong_feeds)


def _stores_live(*posts: tuple[int, str]) -> dict[str, Explained]:
    def wrong_rows(w: World) -> Iterator[str]:
        live = {(r["id"], r["author"]) for r in w.db["posts"] if not r["deleted"]}
        for post, author in sorted(live - set(posts)):
            yield f"`posts` has an undeleted row for post {post} by {author}."
        for post, author in sorted(set(posts) - live):
            yield f"`posts` has no undeleted row for {author}'s post {post}."

    return {"the undeleted rows of `posts` are the live posts": unless(wrong_rows)}


def feeds(
    publish: Handler, delete: Handler, fan_out: Handler, feed: Handler
) -> list[Design]:
    """Return a post, a deletion, two authors at once, and deletions among posts."""
    stores = {
        "db": Postgres(POSTS),
        "graph": Postgres(FOLLOWS + FOLLOWERS, round_trip_ms=GRAPH_MS),
        "redis": Redis(),
        "jobs": Queue(fan_out),
    }
    budgets = {"publish": WRITE_MS, "feed": FEED_MS}
    ann, bob, cal = (request(feed, name) for name in ("Ann", "Bob", "Cal"))
    own = "authors see their own posts at once, newest first"
    delivered = "a follower sees each post after fan-out, once and newest first"
    posting = Design(
        stores,
        {
            "Ann": [request(publish, "Ann", 41), ann],
            "Bob": bob.after("Ann", "jobs"),
            "Cal": cal.after("Bob"),
        },
        faults=FAULTS,
        always={
            own: _shows(("Ann", 1, [41])),
            delivered: _shows(("Bob", 0, [41])),
            "only the author and followers see a post": _shows(("Cal", 0, [])),
        },
        eventually=_stores_live((41, "Ann")),
        setting="Ann publishes post 41. Bob follows her, and Cal doesn't.",
        latency_ms=budgets,
    )
    deleting = Design(
        stores,
        {
            "Ann": [request(publish, "Ann", 57), request(delete, "Ann", 57), ann],
            "Bob": bob.after("Ann"),
        },
        faults=FAULTS,
        always={GONE: _shows(("Ann", 2, []), ("Bob", 0, []))},
        eventually=_stores_live(),
        setting="Ann publishes post 57, and then deletes it. Bob follows her.",
        latency_ms=budgets | {"delete": WRITE_MS},
    )
    two_authors = Design(
        stores,
        {
            "Ann": request(publish, "Ann", 100),
            "Cal": request(publish, "Cal", 99),
            "Bob": bob.after("Ann", "Cal", "jobs"),
        },
        max_faults=0,
        always={delivered: _shows(("Bob", 0, [100, 99]))},
        eventually=_stores_live((100, "Ann"), (99, "Cal")),
        setting="Ann publishes post 100 while Cal publishes 99. Bob follows both.",
    )
    overtaken = replace(
        two_authors,
        clients={
            "Ann": [request(publish, "Ann", 99), request(publish, "Ann", 100)],
            "Bob": bob.after("Ann", "jobs"),
        },
        eventually=_stores_live((99, "Ann"), (100, "Ann")),
        setting="Ann publishes posts 99 and 100, and Bob follows her.",
    )
    in_turn = [request(publish, "Cal", post).after("jobs") for post in range(6, 12)]
    in_turn += [request(delete, "Cal", post).after("jobs") for post in (8, 11)]
    left = [10, 9, 7, 6]
    several = replace(
        two_authors,
        clients={
            "Cal": [*in_turn, cal],
            "Ann": ann.after("Cal"),
            "Bob": bob.after("Ann", "jobs"),
        },
        always={
            "a deletion removes one post, and leaves the rest in order": _shows(
                ("Cal", len(in_turn), left), ("Ann", 0, left), ("Bob", 0, left)
            )
        },
        eventually=_stores_live(*((post, "Cal") for post in (6, 7, 9, 10))),
        setting="Ann and Bob follow Cal, who posts 6 to 11 and deletes 8 and 11.",
        latency_ms=budgets,
    )
    cals = [request(publish, "Cal", 6), request(publish, "Cal", 8).after("jobs")]
    cals.append(request(delete, "Cal", 6).after("jobs"))
    mixed = Design(
        stores,
        {
            "Cal": cals,
            "Ann's app": request(publish, "Ann", 7),
            "Bob": bob.after("Ann's app", "Cal", "jobs"),
            "Ann": ann.after("Bob"),
            "Cal's phone": cal.after("Ann"),
        },
        faults=(),
        always={
            "a feed has the live posts of its user and those they follow": _shows(
                ("Bob", 0, [8, 7]), ("Ann", 0, [8, 7]), ("Cal's phone", 0, [8])
            )
        },
        max_faults=0,
        eventually=_stores_live((7, "Ann"), (8, "Cal")),
        setting="Cal publishes posts 6 and 8 and deletes 6, and Ann publishes 7. Bob "
        "follows both, and Ann follows Cal.",
    )
    later = {"Ann's app": request(publish, "Ann", 7).after("Cal", "jobs")}
    return [
        posting,
        deleting,
        two_authors,
        overtaken,
        several,
        mixed,
        replace(mixed, clients={**mixed.clients, **later}, faults=FAULTS, max_faults=1),
        replace(two_authors, faults=FAULTS, max_faults=1),
        replace(posting, max_faults=2),
        *_overlapping_loads(posting, deleting),
    ]


def _overlapping_loads(posting: Design, deleting: Design) -> Iterator[Design]:
    """Let a first load overlap a write, and so put an old page back in a cache."""
    app = "Ann's app"
    for design, reader, posts, waits in (
        (posting, "Bob", [41], (app, "jobs")),
        (posting, "Ann", [41], (app,)),
        (deleting, "Bob", [], (app,)),
    ):
        *writes, own = design.scripts()["Ann"]
        load = request(own.handler, reader)
        current = (
            "a feed that's loaded again reflects the posts and deletions in between"
        )
        yield replace(
            design,
            clients={app: writes, reader: [load, load.after(*waits)]},
            always={current: _shows((reader, 1, posts))},
            latency_ms={},
            setting=f"{design.setting} {reader}'s feed is loaded meanwhile, and again "
            "afterward.",
        )


def celebrity_feeds(publish: Handler, feed: Handler) -> list[Design]:
    """Return one post for three followers, several at once, and users without any."""

    def keys_written(w: World) -> list[str]:
        keys = w.redis.keys() | CELEBRITIES.keys()
        return sorted(f"`{k}`" for k in keys if w.redis.get(k) != CELEBRITIES.get(k))

    stores = {"redis": Redis(CELEBRITIES)}
    budgets = {"publish": FEED_MS, "feed": FEED_MS}
    ann, bob, cal = (request(feed, name) for name in ("Ann", "Bob", "Cal"))
    merged = "a feed has its timeline and its celebrities' posts, once, newest first"
    # Nobody reads here, because the keys that `feed` writes aren't the post's doing.
    few_keys = Design(
        stores,
        {"nasa": request(publish, "nasa", 100)},
        faults=FAULTS,
        max_faults=2,
        always={
            f"a post changes at most {KEYS_PER_POST} keys, however many follow "
            "its author": explained(
                lambda w: len(keys_written(w)) <= KEYS_PER_POST,
                lambda w: f"One post changed {listed(keys_written(w))}.",
            )
        },
        eventually={"`publish` returns": explained(lambda w: w.done, got)},
        setting="Ann, Bob and Cal follow nasa, which publishes post 100.",
    )
    one_post = Design(
        stores,
        {
            "nasa": request(publish, "nasa", 100),
            "Bob": bob.after("nasa"),
            "Cal": cal.after("Bob"),
        },
        faults=FAULTS,
        eventually={merged: _shows(("Bob", 0, [101, 100, 98]), ("Cal", 0, [100]))},
        latency_ms=budgets,
        setting="Ann, Bob and Cal follow nasa, which publishes post 100. Bob's "
        "timeline has 101 and 98, and Cal's already has 100.",
    )
    several = Design(
        stores,
        {
            "nasa": request(publish, "nasa", 103),
            "nasa's app": request(publish, "nasa", 99),
            "lego": request(publish, "lego", 102).after("nasa", "nasa's app"),
            "Bob": bob.after("lego"),
            "Ann": ann.after("Bob"),
        },
        faults=["crash"],
        eventually={
            merged: _shows(("Bob", 0, [103, 102, 101, 99, 98]), ("Ann", 0, [103, 99]))
        },
        latency_ms=budgets,
        setting="Posts 99 and 103 are nasa's, and 102 is lego's. Ann follows only "
        "nasa. Bob follows both, and his timeline has 101 and 98.",
    )
    no_celebrities = Design(
        stores,
        {
            "nasa": request(publish, "nasa", 104),
            "Dee": request(feed, "Dee").after("nasa"),
            "Eve": request(feed, "Eve").after("Dee"),
        },
        max_faults=0,
        eventually={merged: _shows(("Dee", 0, [97]), ("Eve", 0, []))},
        latency_ms=budgets,
        setting="Dee and Eve follow no celebrities. Dee's timeline has post 97, and "
        "Eve's is empty.",
    )
    mixed = Design(
        stores,
        {
            "nasa": request(publish, "nasa", 100),
            "lego": request(publish, "lego", 99),
            "Bob": bob.after("nasa", "lego"),
            "Cal": cal.after("Bob"),
            "Ann": ann.after("Cal"),
            "Dee": request(feed, "Dee").after("Ann"),
        },
        faults=FAULTS,
        eventually={
            merged: _shows(
                ("Bob", 0, [101, 100, 99, 98]),
                ("Cal", 0, [100]),
                ("Ann", 0, [100]),
                ("Dee", 0, [97]),
            )
        },
        setting="Post 100 is nasa's, and 99 is lego's. Bob follows both, Cal and Ann "
        "follow nasa, and Dee follows neither.",
    )
    reloaded = replace(
        one_post,
        clients={"nasa": one_post.clients["nasa"], "Bob": [bob, bob.after("nasa")]},
        eventually={merged: _shows(("Bob", 1, [101, 100, 98]))},
        setting="Bob follows nasa, and his timeline has 101 and 98. He loads his feed "
        "while nasa publishes post 100, and again afterward.",
    )
    return [
        few_keys,
        one_post,
        several,
        no_celebrities,
        mixed,
        replace(one_post, max_faults=2),
        reloaded,
    ]
