"""The guided sequence that comes before free play."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass
from typing import Literal

from .model import Event, Model

LONGEST_STEP = 100_000  # ticks


@dataclass(frozen=True)
class Step:
    """One sentence, which stays while the model keeps running.

    The step waits for an event that has all the fields of `until`, if given, and
    then for `ticks` more. After that it waits for its `button`, if it has one. It
    ends by applying its `actions`, as (name, value) pairs. If its sentence would stop
    being true, the model pauses once the button has waited `pauses_after` ticks. A last
    step without a button keeps its sentence until the reader uses a control.

    A step with `choices` asks for a prediction, and has a button for each choice.
    The later step that shows the result names the right choice as its `answer`.
    The controls that a step `reveals` are hidden until it starts or the guide ends.

    The books print every step, unless some have a `caption`. Then they print only
    those, as a picture and its caption, so each has to wait for a button, or be last.
    """

    text: str
    button: str = ""
    actions: Sequence[tuple[str, int]] = ()
    until: Event | None = None
    ticks: int = 0
    title: str = ""  # a word or two in bold, before the text
    tone: Literal["plain", "good", "wait", "bad"] = "plain"
    choices: Sequence[str] = ()
    answer: str = ""
    reveals: Sequence[str] = ()
    caption: str = ""
    pauses_after: int = 0

    def config(self) -> dict[str, object]:
        """Return the fields for the player, which treats some as optional."""
        optional = ("choices", "answer", "reveals", "pauses_after")
        fields = asdict(self)
        del fields["caption"]
        return {k: value for k, value in fields.items() if value or k not in optional}


def follow(model: Model, guide: Sequence[Step], delay: int) -> Iterator[list[Event]]:
    """Yield the events during each step, pressing each button `delay` ticks late."""
    for step in guide:
        events = _wait_for(model, step.until) if step.until else []
        waited = min(delay, step.pauses_after or delay)
        for _ in range(step.ticks + (waited if step.button or step.choices else 0)):
            events += model.step()
        yield events
        for name, value in step.actions:
            model.act(name, value)


def _wait_for(model: Model, wanted: Event) -> list[Event]:
    events: list[Event] = []
    for _ in range(LONGEST_STEP):
        events += (latest := model.step())
        if any(wanted.items() <= event.items() for event in latest):
            return events
    raise ValueError(f"the guide waits for {wanted}, which doesn't happen")
