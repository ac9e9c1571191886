"""A number that depends on unknown times, as `now() + 30` does in a search."""

import sys
from collections.abc import Callable
from fractions import Fraction
from math import ceil, floor, isfinite
from typing import TYPE_CHECKING, Any, Self

from ..calls import models_frame
from ..habits import is_printing
from ..times import TICKS, as_number
from .zones import ZERO, Bound

if TYPE_CHECKING:
    from .timeline import Timeline

Exact = int | Fraction
Terms = tuple[tuple[int, Exact], ...]  # each unknown time, and its factor
WORDING = ("__format__", "__repr__", "__str__")
HIDING = (
    *("__ceil__", "__divmod__", "__float__", "__floor__", "__floordiv__", "__hash__"),
    *("__int__", "__mod__", "__pow__", "__rdivmod__", "__rfloordiv__", "__rmod__"),
    *("__round__", "__rpow__", "__rtruediv__", "__trunc__"),
)


def _exact(value: object) -> Any:
    """Return a number as it was written, so that 0.1 is a tenth, or else None."""
    if type(value) in (int, Fraction):
        return value
    number = as_number(value)
    if type(number) is not float or not isfinite(number):
        return number
    return int(number) if number.is_integer() else Fraction(repr(number))


class Moment:
    """A sum of unknown times with factors, and a number. It passes for a float.

    It isn't a subclass, whose value C code such as `math.exp` would read unnoticed.
    """

    __slots__ = ("offset", "terms", "timeline")
    __array_ufunc__ = None  # so that NumPy's numbers leave the arithmetic to it

    def __init__(self, timeline: Timeline, terms: Terms, offset: Exact = 0) -> None:
        self.timeline, self.terms, self.offset = timeline, terms, offset

    @property  # type: ignore[misc]
    def __class__(self) -> type:
        return float

    def __deepcopy__(self, memo: object = None) -> Self:
        return self

    __copy__ = __pos__ = __deepcopy__

    def _with(self, terms: dict[int, Exact], offset: Exact) -> Any:
        if kept := tuple(sorted(each for each in terms.items() if each[1])):
            return Moment(self.timeline, kept, offset)
        return offset if type(offset) is int else float(offset)

    def __add__(self, other: object) -> Any:
        if type(other) is Moment:
            terms = dict(self.terms)
            for name, factor in other.terms:
                terms[name] = terms.get(name, 0) + factor
            return self._with(terms, self.offset + other.offset)
        if (number := _exact(other)) is None:
            return NotImplemented
        if type(number) is float:  # infinite
            return number
        return Moment(self.timeline, self.terms, self.offset + number)

    __radd__ = __add__

    def __neg__(self) -> Moment:
        terms = tuple((name, -factor) for name, factor in self.terms)
        return Moment(self.timeline, terms, -self.offset)

    def __sub__(self, other: Any) -> Any:
        number = other if type(other) is Moment else _exact(other)
        return NotImplemented if number is None else self + -number

    def __rsub__(self, other: object) -> Any:
        return (-self).__add__(other)

    def __mul__(self, other: Any) -> Any:
        if type(other) is Moment or type(number := _exact(other)) not in (
            int,
            Fraction,
        ):
            return self.guessed() * other
        terms = {name: factor * number for name, factor in self.terms}
        return self._with(terms, self.offset * number)

    __rmul__ = __mul__

    def __truediv__(self, other: Any) -> Any:
        if type(other) is Moment or type(number := _exact(other)) not in (
            int,
            Fraction,
        ):
            return self.guessed() / other
        return self * (1 / Fraction(number))

    def __abs__(self) -> Moment:
        return -self if self < 0 else self

    def __lt__(self, other: object) -> Any:
        return _is_negative(self.__sub__(other), or_zero=False)

    def __le__(self, other: object) -> Any:
        return _is_negative(self.__sub__(other), or_zero=True)

    def __gt__(self, other: object) -> Any:
        return _is_negative(self.__rsub__(other), or_zero=False)

    def __ge__(self, other: object) -> Any:
        return _is_negative(self.__rsub__(other), or_zero=True)

    def __eq__(self, other: object) -> Any:
        at_most = self.__le__(other)
        return at_most if at_most is NotImplemented else at_most and self >= other

    def __bool__(self) -> bool:
        return not self == 0  # noqa: SIM201

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        return getattr(self.guessed(), name)

    def bound(self, or_zero: bool) -> Bound | None:
        """Return what it takes for it to be negative, if two times decide that."""
        (later, factor), *rest = self.terms
        earlier, other = rest[0] if rest else (ZERO, -factor)
        if len(rest) > 1 or factor != -other or later < ZERO:
            return None
        if factor < 0:
            later, earlier, factor = earlier, later, other
        most = -self.offset * TICKS
        most = most if factor == 1 else Fraction(most, factor)
        return Bound(later, earlier, floor(most) if or_zero else ceil(most) - 1)

    def guessed(self, is_harmless: bool = False) -> float:
        """Return a value to go on with, and note that the search has lost track."""
        if not is_harmless:
            self.timeline.lose_track()
        zone = self.timeline.zone
        known = (
            x * zone.earliest(name) for name, x in self.terms if name in zone.names
        )
        return float(self.offset + sum(known))


def _is_negative(value: Any, or_zero: bool) -> Any:
    if value is NotImplemented:
        return value
    if type(value) is Moment:
        if bound := value.bound(or_zero):
            return value.timeline.holds(bound)
        value = value.guessed()
    return value <= 0 if or_zero else value < 0


def _guessing(name: str) -> Callable[..., Any]:
    def method(self: Moment, *args: object) -> Any:
        frame = models_frame(sys._getframe(1))
        while frame and frame.f_code.co_name in WORDING:  # as a dataclass's does
            frame = models_frame(frame.f_back)
        if frame:
            is_harmless = name in WORDING and is_printing(frame)
        else:  # the course words it for the picture
            is_harmless = name in (*WORDING, "__round__")
        others = [x.guessed() if type(x) is Moment else x for x in args]
        return getattr(self.guessed(is_harmless), name)(*others)

    return method


for _name in WORDING + HIDING:
    setattr(Moment, _name, _guessing(_name))
