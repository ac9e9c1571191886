"""Keep times to nine decimal places, so that 0.1 + 0.2 is 0.3, as 100 + 200 is 300."""

from math import ceil, floor
from numbers import Integral, Real
from typing import Any

TICKS = 10**9  # in one unit of time. Platforms also disagree on a logarithm's last bit
NOISE = 1e-6  # in a billion: a float's last few bits
LARGE = 1e6  # beyond which a float has fewer than nine decimal places


def as_number(value: object) -> float | None:
    """Return NumPy's and other numbers as Python's own, and None for anything else."""
    if type(value) is int or (type(value) is float and value == value):
        return value
    if not isinstance(value, Real) or value != value:
        return None
    return int(value) if isinstance(value, Integral) else float(value)


def rounded(time: float) -> float:
    """Remove the error that adding floats has left in a time.

    >>> rounded(0.1 + 0.2), rounded(3), rounded(1e9 + 0.1 + 0.2)
    (0.3, 3, 1000000000.3)
    """
    if type(time) is not float and isinstance(time, (int, Integral)):
        return int(time)
    if (
        -LARGE < (time := float(time)) < LARGE
    ):  # several times sooner than `round(time, 9)`
        return floor(time * 1e9 + 0.5) / 1e9
    return float(f"{time:.15g}")


def rounded_up(length: float) -> float:
    """Return the length of a wait, which mustn't end before its time.

    >>> rounded_up(1 / 3), rounded_up(3 * 0.1), rounded_up(1e-12)
    (0.333333334, 0.3, 1e-09)
    """
    if type(length) is int or not 0 < length < LARGE:
        return length
    return ceil(length * (1e9 - NOISE)) / 1e9


def _comparing(operation: Any) -> Any:
    def method(self: float, other: object) -> Any:
        return operation(self, rounded(other) if isinstance(other, float) else other)

    return method


def _rounding(operation: Any) -> Any:
    def method(self: float, other: object) -> Any:
        result = operation(self, other)
        return result if result is NotImplemented else Time(rounded(result))

    return method


class Time(float):
    """What `now()` returns if it isn't whole, so that deadlines are exact too.

    >>> Time(0.1) + 0.2, 0.3 - Time(0.1)
    (0.3, 0.2)
    >>> Time(0.333333333) >= 1 / 3
    True
    """

    __slots__ = ()
    __add__ = __radd__ = _rounding(float.__add__)
    __sub__, __rsub__ = _rounding(float.__sub__), _rounding(float.__rsub__)
    __lt__, __le__ = _comparing(float.__lt__), _comparing(float.__le__)
    __gt__, __ge__ = _comparing(float.__gt__), _comparing(float.__ge__)
