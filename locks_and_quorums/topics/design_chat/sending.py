"""The scenarios for sending messages whose keys are chosen by the phones."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from locks_and_quorums.designs import Design, Postgres, Redis, World, request
from locks_and_quorums.designs.facts import brief, unless, waiting
from locks_and_quorums.designs.store import Handler

from .design import LAST_SEQ, SEND_MS, sync

TABLES = """
CREATE TABLE rooms (id int PRIMARY KEY, last_seq int NOT NULL);
CREATE TABLE messages (
    room int, seq int, sender text NOT NULL, key text NOT NULL, body text,
    PRIMARY KEY (room, seq), UNIQUE (room, sender, key));
"""
# It shares room 7's lock if rooms are spread over 2, 10, 16, 1,000 or 1,024 of them.
FAR_ROOM = 768_007
OPENING_SEQ = LAST_SEQ | {FAR_ROOM: 0}
ROWS = f"""
INSERT INTO rooms VALUES (7, 0), (12, 41), ({FAR_ROOM}, 0);
INSERT INTO messages VALUES (12, 41, 'Dee', 'old', 'Morning!');
"""
BYSTANDERS = {
    "db": """INSERT INTO rooms VALUES (30, 1);
    INSERT INTO messages VALUES (30, 1, 'Eve', 'e1', 'Elsewhere');"""
}


class Message(NamedTuple):
    """The arguments of one request."""

    room: int
    sender: str
    key: str
    body: str

    def __str__(self) -> str:
        return f'{self.sender}\'s "{self.body}" in room {self.room}'


OLD = Message(12, "Dee", "old", "Morning!")


def _stored(w: World) -> dict[Message, int]:
    return {
        Message(row["room"], row["sender"], row["key"], row["body"]): row["seq"]
        for row in w.db["messages"]
    }


def _key_is_taken(w: World, message: Message) -> bool:
    return any(
        each.body != message.body and each._replace(body=message.body) == message
        for each in _stored(w)
    )


@dataclass(frozen=True)
class Audit:
    """Compares the replies and rows with what the clients sent."""

    scripts: dict[str, list[Message]]
    watched: int | None

    def wrong_replies(self, w: World) -> Iterator[str]:
        """Name the replies that don't match the committed rows."""
        for name, script in self.scripts.items():
            for each, reply in zip(script, w.replies[name], strict=False):
                got, seq = f"{name} got {brief(reply)}", _stored(w).get(each)
                if seq is not None:
                    if reply != seq:
                        yield f"{got}, but {each} is stored with `seq` {seq}."
                elif not _key_is_taken(w, each):
                    yield f"{got}, but {each} isn't stored."
                elif reply is not None:
                    yield f"{got} for {each}, but its key belongs to another message."

    def wrong_rows(self, w: World) -> Iterator[str]:
        """Name the messages that are missing, extra or out of place."""
        sent = [each for script in self.scripts.values() for each in script]
        stored = _stored(w)
        if OLD not in stored:
            yield f"{OLD} is gone."
        for each in sent:
            if each not in stored and not _key_is_taken(w, each):
                yield f"{each} is missing."
        for each, seq in stored.items():
            if each not in (*sent, OLD):
                yield f"{each} is stored under `{each.key}`, but nobody sent that."
            elif each != OLD and seq <= (last := OPENING_SEQ[each.room]):
                yield f"{each} has `seq` {seq}, but the room was already at {last}."

    def missed(self, w: World) -> str:
        """Say how the messages on Cal's phone differ from the room's."""
        stored = _stored(w)
        bodies = [body for reply in w.replies["Cal"] for body in reply]
        wanted = [
            each.body
            for each in sorted(stored, key=stored.__getitem__)
            if each.room == self.watched and each != OLD
        ]
        if bodies == wanted:
            return ""
        return (
            f"Cal's phone received {bodies}, but the room's new messages are {wanted}."
        )


def chat(send: Handler, watched: int | None, **scripts: list[Message]) -> Design:
    """Return a design in which Cal syncs `watched` at any time, and at the end."""
    audit = Audit(scripts, watched)
    clients = {
        name: [request(send, *each) for each in script]
        for name, script in scripts.items()
    }
    eventually = {
        "each message is stored once, after the old ones": unless(audit.wrong_rows)
    }
    if watched:
        poll = request(sync, watched)
        clients["Cal"] = [poll, poll.after(*scripts)]
        eventually["a phone receives every message once, in order"] = unless(
            audit.missed
        )
    counters = {f"seq:{room}": str(seq) for room, seq in OPENING_SEQ.items()}
    return Design(
        {"db": Postgres(TABLES + ROWS), "redis": Redis(counters)},
        clients,
        faults=["crash", "duplicate", "expiry"],
        always={
            "`send` returns the `seq` of its committed message, or `None` if the "
            "sender has used the key for another one in that room": unless(
                audit.wrong_replies
            )
        },
        eventually=eventually,
        latency_ms={"send": SEND_MS},
        must_catch={"send": ["redis"]},
        setting=" ".join(
            f'{each.sender} sends "{each.body}" to room {each.room} with the key '
            f"`{each.key}`."
            for script in scripts.values()
            for each in script
        ),
    )


def scenarios(send: Handler) -> list[Design]:
    """Return a busy room, separate rooms and repeated text, and then reused keys."""
    lunch, ok = Message(7, "Ann", "m9", "Lunch?"), Message(12, "Ann", "m8", "ok")
    busy = chat(send, 7, Ann=[lunch], Bob=[Message(7, "Bob", "m2", "I'm late")])
    apart = chat(send, None, Ann=[lunch], Bob=[Message(FAR_ROOM, "Bob", "m4", "Hello")])
    repeats = chat(send, 12, Ann=[ok, ok._replace(key="m5")])
    independent = {"a send never waits for another room": unless(waiting)}
    dinner = lunch._replace(body="Dinner?")
    # These don't survive being split or shortened.
    odd = [
        Message(7, "Ann", "ios:m9|1", f"Lunch at 12:30, 1|2 or {n}?") for n in (3, 4)
    ]
    empty = lunch._replace(body="")
    burst = [Message(7, "Bob", f"b{n}", str(n)) for n in (1, 2, 3)]
    faultless = [
        chat(send, None, Ann=[lunch, lunch._replace(room=12)]),
        chat(send, None, Ann=[ok], Bob=[ok._replace(sender="Bob")]),
        chat(send, None, Ann=[lunch, dinner, lunch]),
        chat(send, None, Ann=[*odd, odd[0], odd[0]._replace(key="ios:m9|2")]),
        chat(send, None, Phone=[lunch], Laptop=[dinner]),
        chat(send, None, Ann=[empty, lunch, empty]),
        # Ann can lose the race for a number three times in a row.
        chat(send, None, Ann=[lunch], Bob=burst),
    ]
    faults = [*busy.faults, "unreachable"]
    anns = [empty, lunch, empty._replace(room=12), empty]
    bobs = [lunch._replace(sender="Bob"), Message(7, "Bob", "m2", "Lunch?")]
    return [
        replace(busy, faults=faults),
        replace(apart, always={**apart.always, **independent}, max_faults=0),
        replace(repeats, available={"send": ["redis"]}),
        *(replace(each, max_faults=0) for each in faultless),
        replace(chat(send, 7, Ann=anns, Bob=bobs), faults=[]),
        replace(chat(send, None, Phones=[*anns[:2], *bobs, *anns[2:]]), faults=faults),
        replace(chat(send, None, Ann=[lunch]), faults=faults, max_faults=2),
    ]
