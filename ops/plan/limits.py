"""Find how many users it takes to reach each bottleneck ("limit") in `core.plan_limits`."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

import numpy as np

from ops.plan.forecast_options import ForecastOptions
from ops.plan.model import Limit, Model, likeliest
from ops.plan.shown import number

_MOST_USERS = 1e10
_SAMPLES = 1000


@dataclass(frozen=True)
class Reached:
    """The number of users at which a limit is reached in one scenario, as p10, p50 and p90."""

    limit: Limit
    scenario: str
    p10: float
    p50: float
    p90: float
    stretch: float | None
    """How far the forecast extrapolates beyond what a benchmark has measured.

    It is the forecast value of the quantity `limit.scale` when the limit is reached, divided by the
    largest value of that quantity in the benchmark. None if the limit has no benchmark.
    """

    def row(self) -> dict[str, object]:
        """Return a row for `saferoute plan limits`."""
        limit = self.limit
        return {
            "users_p10": self.p10,
            "users": self.p50,
            "users_p90": self.p90,
            "scenario": self.scenario,
            "quantity": limit.quantity,
            "stretch": self.stretch,
            "measured": "never"
            if limit.measured is None
            else f"{limit.scale} up to {number(limit.measured)} ({limit.source})",
            "meaning": limit.meaning,
            "remedy": limit.remedy,
        }

    def __str__(self) -> str:
        """Describe the limit in a few sentences."""
        evidence = (
            "No benchmark has measured it"
            if self.stretch is None
            else f"That is {number(self.stretch)} times the size that {self.limit.source} measured"
        )
        return (
            f"{self.limit.quantity}, at {number(self.p50)} users ({number(self.p10)} to "
            f"{number(self.p90)}) in the scenario {self.scenario}. {evidence}. "
            f"{self.limit.meaning} {self.limit.remedy}"
        )


def reached(model: Model, options: ForecastOptions, scenarios: Iterable[str]) -> list[Reached]:
    """Return the number of users at which each limit is reached, lowest first.

    Each limit appears once, with the scenario in which the fewest users reach it. Limits that are
    never reached are left out.
    """
    limits = model.in_shape(options.shape_of(model)).limits
    if not limits:
        return []
    found = (
        each
        for scenario in scenarios
        for each in _in_scenario(model, replace(options, scenario=scenario), limits)
    )
    first: dict[Limit, Reached] = {}
    for each in sorted(found, key=lambda each: each.p50):
        first.setdefault(each.limit, each)
    return list(first.values())


def busiest_scenario(model: Model, options: ForecastOptions) -> str:
    """Return the scenario with the most API requests per second."""

    def calls(name: str) -> float:
        scenario = model.scenarios[name]
        users = options.users(model)
        return likeliest(model, users, scenario, options.provider, options.given)["calls"]

    return max(model.scenarios, key=calls)


def _in_scenario(
    model: Model, options: ForecastOptions, limits: Sequence[Limit]
) -> Iterator[Reached]:
    """Find the number of users at which each limit is reached, by bisection.

    The bisection is vectorised: its arrays have a row for each limit and a column for each Monte
    Carlo sample.
    """
    size = (len(limits), _SAMPLES)
    most = np.array([[limit.most] for limit in limits])
    low, high = np.ones(size), np.full(size, _MOST_USERS)
    while np.any(high / low > 1.01):
        middle = np.sqrt(low * high)
        values = options.forecast(model, users=middle.ravel(), draws=middle.size).values
        loads = [values[limit.quantity].reshape(size)[nth] for nth, limit in enumerate(limits)]
        is_reached = np.array(loads) > most
        low, high = np.where(is_reached, low, middle), np.where(is_reached, middle, high)
    values = options.forecast(model, users=high.ravel(), draws=high.size).values
    for nth, limit in enumerate(limits):
        p10, p50, p90 = map(_rounded, np.percentile(high[nth], [10, 50, 90]))
        stretch = None
        if limit.scale and limit.measured:
            stretch = _rounded(np.median(values[limit.scale].reshape(size)[nth]) / limit.measured)
        if p50 < _MOST_USERS:
            yield Reached(limit, options.scenario, p10, p50, p90, stretch)


def _rounded(value: float) -> float:
    return float(f"{value:.2g}")
