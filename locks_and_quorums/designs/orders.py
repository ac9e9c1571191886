"""Every order in which a server may hand out items, as far as that is practical."""

from collections.abc import Sequence
from itertools import chain, permutations, product
from math import perm, prod

MOST_ORDERS = 120
TWO_ORDERS = (
    "Where more than five rows or fields have no guaranteed order, only two orders "
    "were tried."
)


def _takes[T](groups: Sequence[Sequence[T]], limit: int | None) -> list[int]:
    left, takes = sum(map(len, groups)) if limit is None else limit, []
    for group in groups:
        takes.append(min(left, len(group)))
        left -= takes[-1]
    return takes


def too_many[T](groups: Sequence[Sequence[T]], limit: int | None = None) -> bool:
    """Say whether `orders` leaves some out."""
    return (
        prod(map(perm, map(len, groups), _takes(groups, limit), strict=False))
        > MOST_ORDERS
    )


def extremes[T](groups: Sequence[Sequence[T]]) -> list[tuple[T, ...]]:
    """Return the items as given, and with each group reversed."""
    return [tuple(chain(*(group[::step] for group in groups))) for step in (1, -1)]


def orders[T](
    groups: Sequence[Sequence[T]], limit: int | None = None
) -> list[tuple[T, ...]]:
    """Return the first `limit` items, with each group shuffled in every way."""
    if too_many(groups, limit):
        return [order[:limit] for order in extremes(groups)]
    choices = product(*map(permutations, groups, _takes(groups, limit), strict=False))
    return [tuple(chain(*choice)) for choice in choices]
