"""Take times, and reduce samples and rounds to figures."""

import time
from bisect import bisect_left
from collections.abc import Callable, Mapping, Sequence
from statistics import median, quantiles


def seconds_of(work: Callable[..., object], *arguments: object) -> float:
    """Call a function, and return how long it took."""
    began = time.perf_counter()
    work(*arguments)
    return time.perf_counter() - began


def percentile(values: Sequence[float], share: float) -> float:
    """Return a percentile without interpolation. `share` is from 0 to 1, so 0.99 gives the p99."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(len(ordered) * share))]


def p50_and_p95(values: Sequence[float]) -> tuple[float, float]:
    """Return the median and the interpolated 95th percentile."""
    return median(values), quantiles(values, n=20)[18]


def most_within(times: Sequence[float], seconds: float) -> int:
    """Return the largest number of the sorted `times` in any window of `seconds`."""
    return max(
        (bisect_left(times, at + seconds) - number for number, at in enumerate(times)), default=0
    )


def median_round(rounds: Sequence[Mapping[str, float]], own: str, peer: str) -> tuple[float, float]:
    """Return the figures `own` and `peer` of the round in which their ratio is the median."""
    chosen = sorted(rounds, key=lambda each: each[own] / each[peer])[len(rounds) // 2]
    return chosen[own], chosen[peer]
