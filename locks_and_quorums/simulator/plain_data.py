"""A state as plain data, for a verdict to describe."""


def plain(value, depth=6):
    """Return a value as JSON has it: what is no number, word, list or dict, as text.

    >>> plain({"stock": 1, ("a", "b"): {2, 1}, "at": float("inf")})
    {'stock': 1, "('a', 'b')": [1, 2], 'at': 'inf'}
    """
    if value is None or isinstance(value, bool | int | str):
        return value
    if isinstance(value, float):
        is_number = value == value and abs(value) != float("inf")
        return value if is_number else str(value)
    if depth == 0:
        return _text(value)
    if isinstance(value, list | tuple):
        return [plain(item, depth - 1) for item in value]
    if isinstance(value, set | frozenset):
        return [plain(item, depth - 1) for item in sorted(value, key=repr)]
    return _plain_object(value, depth)


def _plain_object(value, depth):
    parts = value if isinstance(value, dict) else getattr(value, "__dict__", None)
    if parts is None or isinstance(value, type) or callable(value):
        return _text(value)
    return {
        name if isinstance(name, str) else _text(name): plain(item, depth - 1)
        for name, item in parts.items()
    }


def _text(value):
    """Return a value as text without its address, which is another in each run."""
    if isinstance(value, type) or callable(value):
        return getattr(value, "__name__", type(value).__name__)
    if type(value).__repr__ is object.__repr__:
        has_words = type(value).__str__ is not object.__str__
        return str(value) if has_words else type(value).__name__
    return repr(value)


def named(value):
    """Return a state as values by name; one that has no names is called "state".

    >>> named({"stock": 1}), named(7)
    ({'stock': 1}, {'state': 7})
    """
    data = plain(value)
    return data if isinstance(data, dict) else {"state": data}
