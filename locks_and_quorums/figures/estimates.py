"""A sample's statistics as text, with only the digits that the sample supports."""

from math import ceil, floor, fsum, inf, isfinite, log10, sqrt

FEWEST_FOR_P99 = 100


def share(values: list[float]) -> str:
    """Return the percentage of ones among zeros and ones.

    >>> share([1] * 360 + [0] * 640), share([1] + [0] * 399)
    ('35%', '<1%')
    """
    return f"{_average([100 * value for value in values], keeps_a_digit=False)}%"


def mean(values: list[float]) -> str:
    """Return the mean of independent values."""
    return _average(values, keeps_a_digit=True)


def p99(values: list[float]) -> str:
    """Return the value that 99% of the values don't exceed."""
    if (count := len(values)) < FEWEST_FOR_P99:
        raise ValueError(
            f"a 99th percentile needs at least {FEWEST_FOR_P99} values at each "
            f"setting, but one has {count}. Make more runs"
        )
    ranked = sorted(values)
    place = ceil(0.99 * count) - 1
    spread = round(sqrt(count * 0.99 * 0.01))  # a standard error, in places
    margin = ranked[min(place + spread, count - 1)] - ranked[place - spread]
    margin = max(margin, abs(ranked[place]) / 200)  # two or three digits are plenty
    return _rounded(ranked[place], margin, keeps_a_digit=True)


def _average(values: list[float], keeps_a_digit: bool) -> str:
    count, largest = len(values), max(values)
    if min(values) == largest:  # or rounding errors would look like a spread
        return _rounded(largest, 0, keeps_a_digit)
    average = sum(values) / count
    squares = fsum((value - average) ** 2 for value in values)
    margin = 2 * sqrt(squares / (count - 1) / count)
    return _rounded(average, margin, keeps_a_digit, largest)


def _rounded(
    value: float, margin: float, keeps_a_digit: bool, largest: float = inf
) -> str:
    """Round to about `margin`, which is two standard errors.

    Without `keeps_a_digit`, a long tail would turn a time of 20 into "<100".
    """
    if not value or not isfinite(value):
        return f"{value:z.0f}"
    first = 10.0 ** floor(log10(abs(value)))  # the unit of its first digit
    if not margin:
        step = min(0.01, first / 100)
    else:
        coarsest = first if keeps_a_digit else 100
        step = _step(max(min(coarsest, margin), first / 100_000))
    rounded = round(value / step) * step
    # A rare event that did happen mustn't read as one that didn't.
    if not rounded:
        return f"<{_text(step, step)}"
    if value < largest <= rounded:
        return f">{_text(rounded - step, step)}"
    return _text(rounded, step)


def _step(margin: float) -> float:
    """Return the nearest power of ten, or 5, 50 and so on."""
    power = 10.0 ** floor(log10(margin))
    steps = [power, 10 * power, *[5 * power] * (power >= 1)]
    return min(steps, key=lambda step: abs(log10(step / margin)))


def _text(value: float, step: float) -> str:
    decimals = max(0, -floor(log10(step)))
    text = f"{value:z,.{decimals}f}"
    return text.rstrip("0").rstrip(".") if decimals else text
