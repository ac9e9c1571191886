"""Add decimal times exactly, so that 0.1 + 0.2 is 0.3, as 100 + 200 is 300."""

from math import floor
from numbers import Integral, Real
from typing import Any

TICKS = 10**9  # in one unit of time
LARGE = 1e4  # from which nine decimal places are too many to tell from a float's error
NOISE = 1e-15  # as a share of a float: its last few bits


def as_number(value: object) -> float | None:
    """Return NumPy's and other numbers as Python's own, and None for anything else."""
    if type(value) is int or (type(value) is float and value == value):
        return value
    if not isinstance(value, Real) or value != value:
        return None
    return int(value) if isinstance(value, Integral) else float(value)


def in_ticks(time: float) -> float:
    """Round a drawn delay, since platforms disagree on a logarithm's last bit."""
    # This is several times sooner than `round`.
    return floor(time * 1e9 + 0.5) / 1e9 if time < LARGE else round(time, 9)


def rounded(time: float, size: float = 0) -> float:
    """Remove the error that adding floats of some size leaves in a decimal time.

    Any other time stays as it is, so that it still equals what a model has computed.

    >>> rounded(0.1 + 0.2), rounded(1e9 + 0.1 + 0.2), rounded(3), rounded(1 / 3)
    (0.3, 1000000000.3, 3, 0.3333333333333333)
    """
    if type(time) is not float:
        return int(time) if isinstance(time, (int, Integral)) else rounded(float(time))
    if -LARGE < time < LARGE and size < LARGE:
        near = floor(time * 1e9 + 0.5) / 1e9
    else:
        near = float(f"{time:.13g}") if size <= abs(time) else round(time, 3)
    return near if abs(near - time) <= NOISE * (abs(time) + size) else time


def _comparing(operation: Any) -> Any:
    def method(self: float, other: object) -> Any:
        return operation(self, rounded(other) if isinstance(other, float) else other)

    return method


def _rounding(operation: Any) -> Any:
    def method(self: float, other: object) -> Any:
        result = operation(self, other)
        return result if result is NotImplemented else Time(rounded(result, abs(self)))

    return method


class Time(float):
    """What `now()` returns if it isn't whole, so that deadlines are exact too.

    >>> Time(0.1) + 0.2, Time(1000.3) - 1000.1, Time(0.3) >= 3 * 0.1
    (0.3, 0.2, True)
    """

    __slots__ = ()
    __add__ = __radd__ = _rounding(float.__add__)
    __sub__, __rsub__ = _rounding(float.__sub__), _rounding(float.__rsub__)
    __lt__, __le__ = _comparing(float.__lt__), _comparing(float.__le__)
    __gt__, __ge__ = _comparing(float.__gt__), _comparing(float.__ge__)
