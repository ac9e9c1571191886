"""The live simulation: a hung service, a timeout, a breaker and a fallback."""

from pathlib import Path

from locks_and_quorums.figures.live import (
    LiveSimulation,
    Replay,
    Slider,
    Step,
    Switch,
    run,
)

from .model import SECOND, SETTINGS, Application, ApplicationWith, Breaker

NAME = "hung-service"
GUIDE = (
    Step(
        "Each page view uses one of 50 threads to call a recommendation service.",
        title="Healthy.",
        button="Hang the service",
        actions=[("hung", 1)],
    ),
    Step(
        "No call returns, so the pool fills up and your own site goes down too.",
        title="Out of threads.",
        tone="bad",
        until={"kind": "refused"},
        ticks=SECOND,
        button="Add a timeout",
        actions=[("timeout", 1)],
        reveals=["timeout"],
    ),
    Step(
        "Each thread gives up after a second, but the next request blocks it again.",
        title="Still full.",
        tone="bad",
        ticks=2 * SECOND,
        button="Add a breaker",
        actions=[("breaker", 1)],
        reveals=["breaker"],
    ),
    Step(
        "Five timeouts in a row open the breaker, so calls fail at once and the "
        "pool drains.",
        title="Failing fast.",
        tone="wait",
        until={"kind": "breaker", "state": "open"},
        ticks=SECOND,
        button="Add a fallback",
        actions=[("fallback", 1)],
        reveals=["fallback"],
    ),
    Step(
        "Users get a list of bestsellers instead of an error, while the breaker "
        "waits out its cooldown.",
        title="Degraded.",
        tone="wait",
        until={"kind": "breaker", "state": "half-open"},
    ),
    Step(
        "One call tests the service. It times out, so the breaker opens again.",
        title="Half-open.",
        tone="wait",
        until={"kind": "breaker", "state": "open"},
        button="Repair the service",
        actions=[("hung", 0)],
    ),
    Step(
        "The service is back, but the breaker won't find out until its next trial "
        "call.",
        title="Waiting.",
        tone="wait",
        until={"kind": "breaker", "state": "closed"},
    ),
    Step(
        "The trial succeeded. Now try a sensitive breaker, with 20% of calls failing.",
        title="Recovered.",
        tone="good",
        ticks=SECOND,
        button="Trip after 2 failures",
        actions=[("errors", 20), ("threshold", 2), ("cooldown", 2)],
        reveals=["errors", "threshold", "cooldown"],
    ),
    Step(
        "The breaker keeps cutting off a service that works 80% of the time.",
        title="Flapping.",
        tone="bad",
        until={"kind": "breaker", "state": "open"},
        ticks=7 * SECOND,
        button="Trip after 10 failures",
        actions=[("threshold", 10)],
    ),
    Step(
        "Ten failures in a row are very rare, so once the breaker closes, it stays "
        "closed.",
        title="Steady.",
        tone="good",
        ticks=SECOND,
    ),
)
SIMULATION = LiveSimulation(
    name=NAME,
    description="An application with 50 threads calls a service 100 times a second, "
    "through a circuit breaker.",
    model=Application,
    scripts=Path(__file__).with_name("scripts"),
    controls=(
        Switch("hung", "Hang", "The service never responds."),
        Switch("timeout", "Timeout", "Give up on a call after one second."),
        Switch("breaker", "Breaker", "Stop calling after repeated failures."),
        Switch("fallback", "Fallback", "Show bestsellers instead of an error."),
        Slider("errors", "Error rate", (0, 5, 10, 20, 30, 50, 100), 0, "%"),
        Slider(
            "threshold",
            "Threshold",
            (1, 2, 3, 5, 10, 20),
            SETTINGS["threshold"],
            " in a row",
        ),
        Slider("cooldown", "Cooldown", (2, 5, 10, 20), SETTINGS["cooldown"], " s"),
    ),
    guide=GUIDE,
    warm_up=10 * SECOND,
)
PROTECTED = {"timeout": 1, "breaker": 1, "fallback": 1}
OUTAGE = [(2 * SECOND, "hung", 1), (17 * SECOND, "hung", 0)]


def watch(breaker: Breaker) -> Replay:
    """Return a figure that plays an outage with this breaker in the application."""
    actions = [*((0, name, value) for name, value in PROTECTED.items()), *OUTAGE]
    return SIMULATION.replay(
        run(ApplicationWith(breaker, SIMULATION.seed), actions, 28 * SECOND),
        "Your breaker, while the service hangs for 15 seconds.",
        start=SECOND,
        settings=PROTECTED,
    )
