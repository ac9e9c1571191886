"""The simulation of the Redlock chapter: a majority, and a server that restarts."""

from locks_and_quorums.figures.scenes import (
    Challenge,
    Fix,
    Move,
    Simulation,
    Step,
    Walkthrough,
    WithDirections,
    simulation,
)

from .diagram import BARE_MAJORITY, View, model
from .protocol import SERVERS, State, try_lock

NAME = "redlock-majority"


def _only_the_delay_stops_bob(before: View, move: Move[View]) -> bool:
    state = before.state
    would_get_it = try_lock(dict(state.keys), "Bob", set(SERVERS) - state.down)
    return move.name == "acquire-Bob" and "Ann" in state.holders and would_get_it


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(State()),
            goal="To hold the lock, get three of five servers.",
            intro=WithDirections(
                "Each Redis server grants a 30-second lock to the first client that "
                "requests it. [Press Next, or tap Acquire.]"
            ),
            steps=[
                "acquire-Ann",
                Step(
                    ["crash-r4", "crash-r5"],
                    "Two servers crash, but Ann's key is still on the other three.",
                ),
                "acquire-Bob",
                "wait",
                "acquire-Bob",
            ],
            conclusion="The lock kept working with two servers down.",
        ),
        Challenge(
            model(BARE_MAJORITY),
            goal="Make Bob acquire the lock while Ann still holds it.",
            intro="A client that gets keys on three of the five servers holds the lock "
            "for 30 seconds. "
            "Ann's requests to r4 and r5 were lost, so she has exactly three. You can "
            "cause up to two crashes.",
            hint="Bob needs one more server, and these keep their keys only in memory.",
            conclusion="A server that lost Ann's key counted toward both majorities.",
            dead_ends={
                "wait": "Ann has finished, so she no longer holds the lock.",
                "crash": "Neither crash took one of Ann's keys, and you get only two.",
            },
        ),
        Fix(
            model(BARE_MAJORITY, delayed_restart=True),
            goal="A restarted server now waits 30 seconds. Try the same crash.",
            intro="Ann has three servers again, and her lock lasts 30 seconds.",
            hint="Restart one of Ann's servers. Then let Bob try while all five are "
            "up and she still holds the lock.",
            conclusion="A server rejoins only after any lock it lost has expired.",
            decisive=_only_the_delay_stops_bob,
            bounds="up to two crashes, accurate clocks and no pauses",
        ),
    )
