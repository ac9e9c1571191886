"""Rectangles and line segments, in the units of the drawing."""

from collections.abc import Iterable
from typing import NamedTuple

# Text is 14 units high, so it is still 13 px when the drawing fills a 320 px screen.
WIDTH = 344
Point = tuple[int, int]


class Box(NamedTuple):
    """A rectangle, given by its top left corner and its size."""

    x: int
    y: int
    width: int
    height: int

    @classmethod
    def around(cls, center: Point, width: int, height: int) -> Box:
        """Return the box of a given size that is centered on a point."""
        return cls(center[0] - width // 2, center[1] - height // 2, width, height)

    @property
    def right(self) -> int:
        return self.x + self.width

    @property
    def bottom(self) -> int:
        return self.y + self.height

    @property
    def center(self) -> Point:
        return self.x + self.width // 2, self.y + self.height // 2

    def grown(self, by: int) -> Box:
        """Return the box with a margin added on every side."""
        return Box(self.x - by, self.y - by, self.width + 2 * by, self.height + 2 * by)

    def overlaps(self, other: Box) -> bool:
        """Return whether two boxes share more than an edge."""
        return self.overlaps_any([other])

    def overlaps_any(self, others: Iterable[Box]) -> bool:
        """Return whether any of some boxes overlaps this one."""
        # A plain loop without properties, because routing asks this very often.
        left, top, width, height = self
        right, bottom = left + width, top + height
        for x, y, width, height in others:
            if left < x + width and x < right and top < y + height and y < bottom:
                return True
        return False

    def crossed_by(self, start: Point, end: Point) -> bool:
        """Return whether a line segment passes through the box (Liang-Barsky)."""
        x, y, width, height = self
        (x1, y1), (x2, y2) = start, end
        right, bottom = x + width, y + height
        # Routing spends most of its time here, on lines that stay on one side.
        if (
            (x1 <= x and x2 <= x)
            or (y1 <= y and y2 <= y)
            or (x1 >= right and x2 >= right)
            or (y1 >= bottom and y2 >= bottom)
        ):
            return False
        enter, leave = 0.0, 1.0
        for low, high, origin, delta in (
            (x, right, x1, x2 - x1),
            (y, bottom, y1, y2 - y1),
        ):
            if delta:
                near, far = sorted([(low - origin) / delta, (high - origin) / delta])
                enter, leave = max(enter, near), min(leave, far)
        return enter < leave

    def anchor(self, toward: Point) -> Point:
        """Return the point on the border where a line toward a point attaches."""
        x, y = self.center
        if self.y <= toward[1] <= self.bottom:
            return (self.right if toward[0] > x else self.x), (y + toward[1]) // 2
        # Lines fan out along the edge, so that their arrowheads stay apart.
        reach = max(0, self.width // 2 - 18)
        shift = max(-reach, min(reach, round((toward[0] - x) * 0.25)))
        return x + shift, (self.bottom if toward[1] > y else self.y)


def between(start: Point, end: Point, fraction: float) -> Point:
    """Return the point that lies a fraction of the way along a segment."""
    return (
        round(start[0] + (end[0] - start[0]) * fraction),
        round(start[1] + (end[1] - start[1]) * fraction),
    )
