"""Make one method's messages stand out, among those that a run interleaves."""

from collections.abc import Container
from dataclasses import dataclass, replace
from itertools import dropwhile
from typing import Any

from locks_and_quorums.network.cluster.trace import Event

from ..scenes.sequence import Arrow


@dataclass(frozen=True)
class Focus:
    """A method, and the values that it shouldn't have returned."""

    method: str
    wrong: Container[object] = ()

    def styled(self, arrow: Arrow, trace: list[Event], sent: int, ended: int) -> Arrow:
        """Return the arrow of a message, given its places in the trace."""
        message: Any = trace[sent].what
        if arrow.response:
            arrow = replace(arrow, label=f"{message.name}: {arrow.label}")
        if message.name != self.method:
            return arrow
        arrow = replace(arrow, tone="wait", font="bold", thick=True)
        is_wrong = arrow.response and not message.error and message.value in self.wrong
        if is_wrong and _was_awaited(trace[ended], trace[:ended]):
            return replace(arrow, label=f"✗ {arrow.label}", tone="bad")
        return arrow


def _was_awaited(end: Any, earlier: list[Any]) -> bool:
    """Say no if a response's caller had moved on, as it does once it has a quorum."""
    own = (each for each in earlier if each.who == end.who)
    since = dropwhile(lambda each: not _asks_for(end.what, each), own)
    since = dropwhile(lambda each: each.kind == "send", since)
    has_moved_on = any(each.kind in ("send", "span", "end") for each in since)
    return end.kind == "receive" and not has_moved_on


def _asks_for(response: Any, event: Any) -> bool:
    is_request = event.kind == "send" and not event.what.is_response
    return bool(is_request and event.what.key == response.key)
