"""Draw circuit breakers between users and their databases."""

from dataclasses import dataclass, field, replace

from locks_and_quorums.figures.scenes import (
    Action,
    Cell,
    Link,
    Node,
    Scene,
    Tone,
)

from .protocol import COOLDOWN, Circuit

PHASES: dict[str, Tone] = {"closed": "good", "open": "bad", "half-open": "wait"}
RESULTS: dict[str, Tone] = {"OK": "good", "waiting": "wait", "allowed": "wait"}


@dataclass(frozen=True)
class Caller:
    """A user, the route that their calls take, and their latest result."""

    name: str
    breaker: str
    server: str
    calls_left: int = 0
    result: str = ""
    circuit: Circuit = field(default_factory=Circuit)  # of the caller's breaker


@dataclass(frozen=True)
class State:
    """The callers, and the server that is down, if any."""

    callers: tuple[Caller, ...]
    down: str = ""
    now: float = 0


def _breaker(name: str, circuit: Circuit, now: float) -> Node:
    phase = circuit.phase(now)
    status = {
        "closed": f"failures: {circuit.failures} of {circuit.threshold}",
        "open": f"cooldown: {circuit.open_until - now:g} s",
        "half-open": "trial in flight"
        if circuit.trial_in_flight
        else "allows one trial",
    }
    return Node(
        name,
        "client",
        row=1,
        status=status[phase],
        tone=PHASES[phase],
        cells=[
            Cell(each, tone=tone) if each == phase else Cell(each, pending=True)
            for each, tone in PHASES.items()
        ],
        actions=[Action(f"Wait {COOLDOWN} s", "wait")],
    )


def scene(state: State) -> Scene:
    """Draw the callers. An open breaker disconnects the servers behind it."""
    nodes, links = {}, []
    for caller in state.callers:
        name, breaker, server = caller.name, caller.breaker, caller.server
        nodes[name] = Node(name, "client", actions=[Action("Call", f"call-{name}")])
        nodes[breaker] = _breaker(breaker, caller.circuit, state.now)
        nodes[server] = Node(
            server,
            row=2,
            down="crashed" if server == state.down else "",
            actions=[Action("Crash", "crash"), Action("Restart", "restart")],
        )
        link = Link(breaker, name)
        if result := caller.result:
            link = replace(
                link, label=result, arrow=True, tone=RESULTS.get(result, "bad")
            )
        is_open = caller.circuit.phase(state.now) == "open"
        label = "no calls" if is_open else ""
        backend = Link(breaker, server, label=label, cut=is_open)
        if result == "OK" and not is_open:
            backend = Link(server, breaker, label="OK", arrow=True, tone="good")
        elif result == "timed out" and not is_open:
            backend = replace(backend, label="no response", arrow=True, tone="bad")
        links += [link, backend]
    return Scene(list(nodes.values()), list(dict.fromkeys(links)))


def state_machine() -> Scene:
    """Draw the three states and the transitions between them."""
    return Scene(
        [
            Node("closed", "client", x=0, status="calls pass", tone="good"),
            Node("open", "client", x=1, status="calls fail fast", tone="bad"),
            Node(
                "half-open",
                "client",
                row=1,
                x=0.5,
                status="one trial call",
                tone="wait",
            ),
        ],
        [
            Link("closed", "open", label="too many\nfailures", arrow=True, tone="bad"),
            Link("open", "half-open", label="cooldown\nends", arrow=True, tone="wait"),
            Link("half-open", "open", label="trial\nfails", arrow=True, tone="bad"),
            Link(
                "half-open", "closed", label="trial\nsucceeds", arrow=True, tone="good"
            ),
        ],
    )
