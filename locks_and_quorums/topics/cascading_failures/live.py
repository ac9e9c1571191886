"""The retry storm, live: the chapter's `Site`, with a switch for each defense."""

from pathlib import Path
from random import Random

from locks_and_quorums.figures.live import (
    Button,
    Event,
    Generator,
    LiveSimulation,
    Slider,
    Step,
    Switch,
)
from locks_and_quorums.figures.seconds import Seconds

from .protocol import SECOND, Deadline, Policy, Site, stall

NAME = "retry-storm"
LOAD = 80
STALL = 10 * SECOND
SHED_AT = 50
TOKEN, FULL_BUCKET = 10, 100  # in successes, so that both languages use integers


class Defenses(Policy):
    """The retry budget, deadline and queue limit, each of which can be turned off."""

    def __init__(self, settings: dict[str, int]) -> None:
        self.settings, self.bucket = settings, FULL_BUCKET

    def should_send(self, number: int) -> bool:
        """Charge a token for a retry."""
        if number == 1 or not self.settings["budget"]:
            return True
        if self.bucket < TOKEN:
            return False
        self.bucket -= TOKEN
        return True

    def on_result(self, success: bool) -> None:
        """Earn a tenth of a token for a success."""
        self.bucket = min(FULL_BUCKET, self.bucket + success)

    def admit(self, number: int, queued: int) -> bool:
        """Keep the queue short."""
        return not self.settings["shed"] or queued < SHED_AT

    def should_execute(self, waited: float) -> bool:
        """Skip an attempt that is nearly out of time."""
        return not self.settings["deadline"] or Deadline().should_execute(waited)


class Storm:
    """The reference for ``scripts/model.js``."""

    def __init__(self, seed: int) -> None:
        self._random = Generator(seed)
        self._settings = {"load": LOAD, "budget": 0, "deadline": 0, "shed": 0}
        self._log: list[list[Event]] = []
        self._stalled_until = 0
        self.site = Site(policy=Defenses(self._settings), log=self._log)
        self.site.failed.append(0)  # a single total, instead of one for each second

    def act(self, name: str, value: int) -> None:
        """Stall the database, or change a setting."""
        if name == "stall":
            self._stalled_until = self.site.now + STALL
        elif name == "backoff":
            self.site.backoff = self._backoff if value else None
        else:
            self._settings[name] = value

    def step(self) -> list[Event]:
        """Advance by 10 ms."""
        self.site.tick(self._settings["load"], self.site.now < self._stalled_until)
        return self._log.pop()

    def _backoff(self, attempt: int, _: Random) -> float:
        return self._random.between(0, SECOND * 2**attempt) / SECOND


def _responses() -> Seconds:
    history = stall(Site(), LOAD).history[:40]
    caption = "Responses per second. After the stall, all of them are too late."
    return Seconds([second[:2] for second in history], (10, 20), caption)


GUIDE = [
    Step(
        "Clients send 80 requests per second to a database that can serve 100.",
        title="Healthy.",
        tone="good",
        button="Stall it for 10 seconds",
        actions=[("stall", 1)],
        caption="Clients send 80 requests per second to a database that can serve 100.",
    ),
    Step(
        "Requests pile up in the queue, and clients time out after one second.",
        title="Stalled.",
        tone="wait",
        ticks=STALL // 2,
    ),
    Step(
        "Each client makes up to four attempts, which quadruples the load.",
        title="Retrying.",
        tone="wait",
        ticks=STALL // 2,
    ),
    Step(
        "The database is back at full speed, but every response comes too late.",
        title="Still down.",
        tone="bad",
        ticks=5 * SECOND,
    ),
    Step(
        "Timeouts cause retries, and retries keep the queue full.",
        title="A retry storm.",
        tone="bad",
        button="Try backoff",
        actions=[("backoff", 1)],
        reveals=["backoff"],
        caption="After a stall of 10 seconds, the database is back at full speed, but "
        "timeouts cause retries, and retries keep the queue full.",
    ),
    Step(
        "Clients now wait before they retry, so the load dips at first.",
        title="Backing off.",
        tone="wait",
        ticks=8 * SECOND,
    ),
    Step(
        "The retries come later, but in the end just as many arrive.",
        title="Still down.",
        tone="bad",
        button="Add a retry budget",
        actions=[("budget", 1)],
        reveals=["budget"],
        caption="With backoff, the retries come later, but in the end just as many "
        "arrive.",
    ),
    Step(
        "The retries stop, but the backlog shrinks by only 20 per second.",
        title="Draining.",
        tone="wait",
        ticks=4 * SECOND,
        pauses_after=20 * SECOND,  # the backlog would be gone in under a minute
        button="Add deadlines",
        actions=[("deadline", 1)],
        reveals=["deadline"],
        caption="A retry budget stops the retries, but the backlog shrinks by only 20 "
        "per second.",
    ),
    Step(
        "The database now skips the work that nobody is waiting for.",
        title="Recovered.",
        tone="good",
        ticks=6 * SECOND,
        reveals=["shed", "load"],
        caption="With deadlines, the database skips the work that nobody is waiting "
        "for, and the site recovers.",
    ),
]

SIMULATION = LiveSimulation(
    name=NAME,
    description="Clients send requests through a queue to a database, and retry when "
    "they time out.",
    model=Storm,
    scripts=Path(__file__).with_name("scripts"),
    controls=[
        Button("stall", "Stall the database"),
        Switch("backoff", "Backoff", "Wait a random, growing time before a retry."),
        Switch("budget", "Retry budget", "Allow one retry for every ten successes."),
        Switch("deadline", "Deadlines", "Skip requests that can't finish in time."),
        Switch("shed", "Load shedding", "Drop new requests if the queue is long."),
        Slider("load", "Traffic", range(10, 125, 5), LOAD, " / s"),
    ],
    guide=GUIDE,
    still=_responses,
    warm_up=6 * SECOND,
)
