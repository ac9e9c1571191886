"""Offer what the clients returned to a verdict that asks for it."""

import dis
import inspect
from collections.abc import Callable, Collection, Iterator
from functools import lru_cache
from itertools import pairwise
from types import CodeType
from typing import Any


def takes_results(check: Callable[..., object] | None) -> bool:
    """Say whether a check needs a second argument. One with a default keeps it.

    >>> takes_results(lambda shop, results: 0), takes_results(lambda shop, most=1: 0)
    (True, False)
    """
    return check is not None and _accepts(check, 2) and not _accepts(check, 1)


def _accepts(check: Callable[..., object], count: int) -> bool:
    try:
        inspect.signature(check, follow_wrapped=_forwards(check)).bind(*range(count))
    except TypeError, ValueError:  # the latter is a built-in without a signature
        return False
    return True


def _forwards(check: Callable[..., object]) -> bool:
    """Say whether a decorator passes its arguments on, rather than adding its own."""
    code = getattr(check, "__code__", None)
    return code is None or bool(code.co_flags & inspect.CO_VARARGS)


def asking(check: Any) -> Callable[[Any], Any]:
    """Return a function that puts a check to an execution."""
    if takes_results(check):
        return lambda execution: check(execution.shared, execution.results())
    return lambda execution: check(execution.shared)


def is_true(answer: Any, name: str, error: type[BaseException] = TypeError) -> bool:
    """Return a check's verdict. A list of conditions would be true even if none is.

    >>> is_true([False], "invariant")  # doctest: +ELLIPSIS
    Traceback (most recent call last):
    TypeError: `invariant` returned a list, and not True or False. To combine ...
    """
    if type(answer) is bool:
        return answer
    if inspect.iscoroutine(answer):
        answer.close()
        raise error(
            f"`{name}` can't be an `async def`. Have it read the state directly."
        )
    items = answer.values() if isinstance(answer, dict) else answer
    is_conditions = isinstance(items, Collection) and {*map(type, items)} == {bool}
    if is_conditions or isinstance(answer, list | Iterator):
        raise error(
            f"`{name}` returned a {type(answer).__name__}, and not True or False. To "
            "combine conditions, put them in `all(...)` or `any(...)`. To see whether "
            "a list has any items, write `len(...) > 0`."
        )
    return bool(answer)


def can_return(client: object) -> bool:
    """Say whether a client has a `return` with a value, so that None means failure."""
    code = getattr(client, "gi_code", None) or getattr(client, "cr_code", None)
    return code is not None and _returns_a_value(code)


@lru_cache(maxsize=64)
def _returns_a_value(code: CodeType) -> bool:
    for before, each in pairwise(dis.get_instructions(code)):
        is_none = before.argrepr == "None"  # the instruction's name varies
        if each.opname == "RETURN_VALUE" and (each.is_jump_target or not is_none):
            return True
    return False
