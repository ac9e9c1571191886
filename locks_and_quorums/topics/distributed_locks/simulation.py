"""The simulation of the distributed locks chapter: a lease, its expiry and renewal."""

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

from .diagram import model
from .protocol import TTL, State

NAME = "lease-expiry"


def _outlasts_the_lease(before: State, move: Move[State]) -> bool:
    slow = any(each.worked >= TTL for each in before.clients)
    return slow and move.name.startswith(("acquire", "finish"))


def opener() -> Simulation:
    """Return the simulation."""
    return simulation(
        NAME,
        Walkthrough(
            model(renewal=False),
            goal="Whoever creates the key holds the lock.",
            intro=WithDirections(
                "Ann and Bob must take turns running a job. Their lock is a Redis key "
                "that expires, called a lease. [Press Next, or tap Acquire.]"
            ),
            steps=[
                "acquire-Ann",
                "acquire-Bob",
                "wait",
                "finish-Ann",
                "acquire-Bob",
                "crash-Bob",
                Step(
                    ["wait"],
                    "For now, nobody else can acquire the lock. But Redis is "
                    "still counting down Bob's lease.",
                ),
                "wait",
                "wait",
            ],
            conclusion="Thanks to the expiry, a crash can't block the job forever.",
        ),
        Challenge(
            model(renewal=False),
            goal="Get Ann and Bob working at the same time.",
            intro="Only the holder of the lock should work. The lock is a lease, "
            "which expires by itself after 30 seconds, but a job can take up to 40. "
            "You control both clients and the clock.",
            hint="Acquire the lock, and take too long to finish.",
            conclusion="Redis can't tell a slow client from a crashed one.",
            card=7,
            dead_ends={
                "finish": "One client has finished, and each runs the job only once.",
                "crash": "A client that has crashed does no more work.",
            },
        ),
        Fix(
            model(renewal=True),
            goal="The holder now renews its lease. Try a slow job again.",
            intro="While a client is working, a background thread resets the expiry "
            "every 10 seconds.",
            hint="Let the holder work for 30 seconds before it finishes.",
            conclusion="Renewal protects a slow job, as long as the renewals arrive.",
            decisive=_outlasts_the_lease,
            bounds="two clients whose renewals always arrive on time",
        ),
        Challenge(
            model(renewal=True, pauses=True),
            id="pause",
            title="Break it again",
            goal="Get both clients working at once, despite renewal.",
            intro="The lock's holder renews its lease in the background while its job "
            "writes a report. A long garbage collection can freeze the holder.",
            hint="Pause the holder, and let the other client in before it resumes.",
            conclusion="A paused process can't renew its lease, and nothing stops "
            "its late write.",
            dead_ends={
                "finish": "One client has finished, and each runs the job only once.",
            },
        ),
    )
