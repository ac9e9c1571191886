"""Draw and narrate a stall that spreads through a shared thread pool."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from locks_and_quorums.figures.scenes import (
    Action,
    Cell,
    Link,
    Message,
    Model,
    Move,
    Node,
    Scene,
    Tone,
)
from locks_and_quorums.figures.scenes.scene import client_tone

from .protocol_bulkhead import THREADS, Pool

SERVICES = {"Ann": "Orders", "Bob": "Orders", "Cal": "Catalog"}
TONES: dict[str, Tone] = {"200 OK": "good", "503 error": "bad", "waiting": "wait"}


@dataclass(frozen=True)
class State:
    """The pool, and the result of each user's attempts so far."""

    pool: Pool
    stalled: bool = False
    results: tuple[tuple[str, ...], ...] = ((), (), ())

    def attempts(self, user: str) -> tuple[str, ...]:
        return self.results[list(SERVICES).index(user)]

    def after(self, pool: Pool, user: str, *attempts: str) -> State:
        results = (attempts if u == user else self.attempts(u) for u in SERVICES)
        return replace(self, pool=pool, results=tuple(results))


def _user(state: State, user: str) -> tuple[Node, Link]:
    attempts = state.attempts(user)
    button = Action("Retry" if attempts else "Request", f"request-{user}")
    node = Node(
        user, "client", status=f"GET /{SERVICES[user].lower()}", actions=[button]
    )
    if not attempts:
        return node, Link(user, "Web")
    result = attempts[-1]
    ends = (user, "Web") if result == "waiting" else ("Web", user)
    return node, Link(*ends, label=result, arrow=True, tone=TONES[result])


def scene(state: State) -> Scene:
    """Draw the users, the web server's threads and the services behind it."""
    blocked, limit = state.pool.blocked, state.pool.orders_limit
    threads = [Cell(user, tone=client_tone(user)) for user in blocked]
    threads += [
        Cell("free" if slot < limit else "reserved", pending=True)
        for slot in range(len(blocked), THREADS)
    ]
    users, links = zip(*(_user(state, user) for user in SERVICES), strict=True)
    busy: Tone = "wait" if blocked else "plain"
    web = Node("Web", "client", row=1, status="thread pool", cells=threads)
    if len(blocked) == THREADS:
        web = replace(web, badge="exhausted", tone="bad")
    database = Node(
        "Database",
        row=2,
        x=0,
        status="stalled" if state.stalled else "healthy",
        tone="bad" if state.stalled else "plain",
        actions=[Action("Respond", "respond")],
    )
    return Scene(
        [
            *users,
            web,
            database,
            Node(
                "Orders", "client", row=2, status=f"{len(blocked)} waiting", tone=busy
            ),
            Node("Catalog", "client", row=2, x=1, status="healthy"),
        ],
        [
            *links,
            Link("Web", "Orders", arrow=True, tone=busy),
            Link("Orders", "Database", arrow=True, tone=busy),
            Link("Web", "Catalog", arrow=True),
        ],
    )


def _request(state: State, user: str) -> Move[State]:
    service, earlier = SERVICES[user], state.attempts(user)
    text = f"{user} " + (
        "retries." if earlier else f"opens the {service.lower()} page."
    )
    exchange = [Message(user, "Web", "GET")]
    if not state.pool.admits(service):
        result, full = "503 error", len(state.pool.blocked) == THREADS
        text += (
            " Every thread is waiting for Orders, so the request fails."
            if full
            else " Orders has used up its share of the threads, so the bulkhead "
            "rejects the request immediately."
        )
    elif service == "Catalog":
        result = "200 OK"
        text += (
            " Catalog doesn't use the database, so a free thread serves the request "
            "and goes straight back to the pool."
        )
        exchange.append(Message("Web", service, "GET"))
        exchange.append(Message(service, "Web", result, response=True))
    else:
        result = "waiting"
        text += (
            " Nothing canceled the first request, so the retry blocks a second thread."
            if earlier
            else " A thread calls Orders, and is blocked while Orders waits for the "
            "database."
        )
        exchange.append(Message("Web", service, "GET"))
    after = state.after(state.pool.request(user, service), user, *earlier, result)
    return Move(f"request-{user}", after, text, exchange)


def moves(state: State) -> Iterator[Move[State]]:
    """Yield the next requests and responses. A stalled request is retried once."""
    for user in SERVICES:
        attempts = state.attempts(user)
        if not attempts or (state.stalled and attempts == ("waiting",)):
            yield _request(state, user)
    if state.pool.blocked and not state.stalled:
        user = state.pool.blocked[0]
        hops = [("Database", "Orders"), ("Orders", "Web"), ("Web", user)]
        yield Move(
            "respond",
            state.after(state.pool.respond(), user, "200 OK"),
            f"The database responds, so {user} gets the page and the thread is free "
            "for another request.",
            [Message(*hop, "OK", response=True) for hop in hops],
        )


def violation(state: State) -> str | None:
    """Describe a failure that has spread beyond the database's own users."""
    if "503 error" in state.attempts("Cal"):
        return "The failure has cascaded to a page that doesn't even use the database."
    return None


def model(pool: Pool, stalled: bool) -> Model[State]:
    """Return the site with a healthy or a stalled database."""
    return Model(State(pool, stalled), moves, scene, violation)
