"""Turn laid-out stages into the JSON that the page script plays."""

import json
from collections.abc import Hashable, Sequence
from typing import Any

from .layout import lay_out
from .scene import SceneError
from .shapes import Part
from .stages import Challenge, Stage, Walkthrough


class DrawnStage:
    """A stage with all of its positions found and drawn."""

    def __init__(self, stage: Stage[Any]) -> None:
        self.stage = stage
        self.positions = stage.positions()
        self.coverage = stage.coverage()
        self.is_listed = isinstance(stage, Walkthrough) and stage.listed
        self.card = stage.card if isinstance(stage, Challenge) else None
        self.layout = lay_out([position.scene for position in self.positions])
        for position, frame in zip(self.positions, self.layout.frames, strict=True):
            buttons = {control.move for part in frame for control in part.controls}
            for move in position.transitions:
                if move.name not in buttons and not isinstance(stage, Walkthrough):
                    raise SceneError(
                        f"no message or action makes the move {move.name!r}"
                    )
                if not move.narration:
                    raise SceneError(f"the move {move.name!r} has no narration")
                for message in move.exchange:
                    position.scene.require(message.source, message.target)


def encode(stages: Sequence[DrawnStage]) -> str:
    """Return the stages as JSON, with each shape, part and sentence stored once."""
    pool: dict[Hashable, int] = {}

    def shared(value: Hashable) -> int:
        return pool.setdefault(value, len(pool))

    def part(drawn: Part) -> int:
        kind, key, shapes, *rest = drawn
        return shared((kind, key, tuple(map(shared, shapes)), *rest))

    def positions(drawn: DrawnStage) -> list[object]:
        return [
            [
                [part(each) for each in frame],
                [
                    [
                        shared(move.name),
                        move.target,
                        shared(move.narration),
                        *(part(drawn.layout.passing(each)) for each in move.exchange),
                    ]
                    for move in position.transitions
                ],
                position.distance,
                shared(position.violation),
            ]
            for position, frame in zip(
                drawn.positions, drawn.layout.frames, strict=True
            )
        ]

    def decisive(drawn: DrawnStage) -> dict[str, object]:
        moves = [
            [index, shared(move.name)]
            for index, position in enumerate(drawn.positions)
            for move in position.transitions
            if move.decisive
        ]
        return {"decisive": moves} if moves else {}

    def dead_ends(drawn: DrawnStage) -> dict[str, object]:
        # A reason depends only on the move's name.
        reasons = {
            move.name: shared(move.dead_end)
            for position in drawn.positions
            for move in position.transitions
            if move.dead_end
        }
        return {"deadEnds": reasons} if reasons else {}

    fields = ("kind", "id", "title", "goal", "intro", "hint", "conclusion")
    encoded = [
        {field: getattr(drawn.stage, field) for field in fields}
        | {
            "coverage": drawn.coverage,
            "height": drawn.layout.height,
            "positions": positions(drawn),
        }
        | decisive(drawn)
        | dead_ends(drawn)
        | ({"listed": True} if drawn.is_listed else {})
        | ({"card": drawn.card} if drawn.card else {})
        for drawn in stages
    ]
    data = {"stages": encoded, "pool": list(pool)}
    return json.dumps(data, ensure_ascii=False, separators=(",", ":"))
