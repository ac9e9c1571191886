"""A check's verdict: what happened, as sentences and as a sequence diagram."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from locks_and_quorums.designs.report import Report
from locks_and_quorums.figures.scenes import (
    Arrow,
    Drawing,
    Note,
    SceneError,
    sequence_diagram,
)

from .steps import Step, short

MAX_DRAWN = 40  # steps; a longer failure has only its list


@dataclass(frozen=True, repr=False)
class Result(Report):
    """True only for a pass. `ok` is None if the check was inconclusive."""

    ok: bool | None
    summary: str
    orders: int  # how many different ones were tried
    schedule: str | None = None  # of a failure; pass it to `check` to replay that
    replies: dict[str, Any] = field(default_factory=dict)  # in the failing run
    events: tuple[Step, ...] = ()

    @property
    def message(self) -> str:
        """Return what failed, what was covered, or why there is no verdict."""
        if self.schedule is None:
            return self.summary
        return f"{self.summary} To replay it, pass `schedule={self.schedule!r}`."

    @property
    def steps(self) -> tuple[str, ...]:
        """Return the failing run, one sentence for each step."""
        return tuple(map(_sentence, self.events))

    @property
    def diagram(self) -> Drawing | None:
        """Draw the failing run, unless it has too many steps or participants."""
        names = [name for step in self.events for name in (step.caller, step.server)]
        servers = sorted(set(names) - {"", *self.replies})
        callers = [name for name in self.replies if name in names]
        drawn = [each for pair in enumerate(self.events, 1) for each in _draw(*pair)]
        if len(self.events) > MAX_DRAWN:
            return None
        try:
            return sequence_diagram([*callers[:1], *servers, *callers[1:]], drawn)
        except SceneError:
            return None


def _answer(step: Step, length: int) -> str:
    lost = ", but the reply is lost" if step.fault else ""
    return short(step.answer or "prepared", length) + lost


def _sentence(step: Step) -> str:
    if not step.server:
        return f"{step.caller}: {step.text}"
    who = ", ".join(filter(None, [step.caller, step.place, step.server]))
    return f"{who}: {_middle_cut(step.text, 400)} → {_answer(step, 200)}"


def _draw(number: int, step: Step) -> Iterator[Arrow | Note]:
    if not step.server:
        bad = step.fault or step.text.startswith("raises")
        yield Note(
            step.caller, short(f"{number}. {step.text}", 70), "bad" if bad else "plain"
        )
        return
    yield Arrow(step.caller, step.server, f"{number}. {_label(step.text)}")
    if step.waits:
        yield Note(step.caller, step.answer)
    else:
        answer, lost = _answer(step, 60), bool(step.fault)
        yield Arrow(step.server, step.caller, answer, response=True, lost=lost)


def _label(text: str) -> str:
    """Leave out the column lists, table prefixes and casts that an ORM writes."""
    text = re.sub(
        r"\bSELECT [^()]{30,}? FROM\b", "SELECT … FROM", text.replace('"', "")
    )
    return _middle_cut(re.sub(r"\b[a-z_]\w*\.(?=[a-z_])|::[A-Z]+", "", text), 90)


def _middle_cut(text: str, length: int) -> str:
    """Keep the end too, because the conditions and parameters are there."""
    if len(text) <= length:
        return text
    return f"{text[: length // 2]} … {text[-length // 2 + 3 :]}"
