"""An independent numpy implementation of the risk model, as the reference for the SQL."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

import numpy as np
import numpy.typing as npt

Floats = npt.NDArray[np.float64]
HALF_LIFE_S = 730 * 86400
CELL_M, BANDWIDTH_M, SAMPLE_M, SQUARE_M = 50, 175, 25, 1500
HOURS = np.arange(48)
HOUR_SHARE = np.where(HOURS < 24, 5, 2) / 168
CLOCK = HOURS % 24
PART = np.select([(CLOCK >= 6) & (CLOCK < 18), (CLOCK >= 18) & (CLOCK < 23)], [0, 1], 2) + np.where(
    HOURS < 24, 0, 3
)
PART_SHARE = np.bincount(PART, HOUR_SHARE)


@dataclass(frozen=True)
class Crime:
    """A crime whose position `x`, `y` is given in metres in the city's UTM zone."""

    x: float
    y: float
    at: datetime
    has_hour: bool
    severity: int
    is_street: bool


@dataclass(frozen=True)
class Edge:
    """A street: its vertices in metres of the UTM zone, and its length in metres."""

    line: Floats
    length_m: float


class RiskModel:
    """Computes the risk of each street edge from the crimes.

    A crime's weight is its severity, halved for every `HALF_LIFE_S` by which it precedes the newest
    crime.
    """

    def __init__(
        self,
        edges: Sequence[Edge],
        crimes: Sequence[Crime],
        time_zone: str,
        kernel_m: float | None = None,
    ) -> None:
        self.kernel_m = kernel_m
        self.edges, self.crimes = edges, crimes
        newest = max(crime.at for crime in crimes)
        zone = ZoneInfo(time_zone)
        self.weight = np.array(
            [c.severity * 0.5 ** ((newest - c.at).total_seconds() / HALF_LIFE_S) for c in crimes]
        )
        self.is_street = np.array([crime.is_street for crime in crimes])
        self.hour = np.array(
            [
                (local := c.at.astimezone(zone)).hour + 24 * (local.weekday() >= 5)
                if c.has_hour
                else -1
                for c in crimes
            ]
        )
        middles = [self._along(edge, np.array([0.5]))[0] for edge in edges]
        squares = [tuple(np.floor(middle / SQUARE_M)) for middle in middles]
        numbers = {square: number for number, square in enumerate(sorted(set(squares)))}
        self.neighbourhood = np.array([numbers[square] for square in squares])
        self.place = np.array(
            [numbers.get((c.x // SQUARE_M, c.y // SQUARE_M), -1) for c in self.crimes]
        )
        self.density = self._densities(self.weight)
        self.street_density = self._densities(self.weight * self.is_street)

    def risk(self) -> Floats:
        """Return the risk from 0 to 1 as an array with one row per edge.

        The 48 columns are the 24 hours of a weekday followed by the 24 hours of a weekend day.
        """
        share = 0.5 if self.is_street.any() else 1.0
        blend = share * self.density / self.weight.sum()
        if self.is_street.any():
            blend += 0.5 * self.street_density / self.weight[self.is_street].sum()
        blend /= np.percentile(blend, 95) or blend.max()
        risk: Floats = np.minimum(1, blend[:, None] * self.rates()[self.neighbourhood])
        return risk

    def mean_risk(self) -> Floats:
        """Return the length-weighted mean risk for each hour."""
        lengths = np.array([edge.length_m for edge in self.edges])
        mean: Floats = lengths @ self.risk() / lengths.sum()
        return mean

    def rates(self) -> Floats:
        """Return the factor by which each hour scales the risk in each neighbourhood.

        The array has one row per neighbourhood and 48 columns. Each row averages 1 over a week.
        """
        rates = self._city_share() / HOUR_SHARE * self._ratios()[:, PART]
        return rates / (rates @ HOUR_SHARE)[:, None]

    @staticmethod
    def _along(edge: Edge, fractions: Floats) -> Floats:
        steps = np.hypot(*np.diff(edge.line, axis=0).T)
        at = np.r_[0, np.cumsum(steps)] / steps.sum()
        return np.column_stack([np.interp(fractions, at, edge.line[:, i]) for i in (0, 1)])

    def _densities(self, weights: Floats) -> Floats:
        if self.kernel_m is None:
            return self._spread(weights, BANDWIDTH_M, CELL_M)
        near = self._spread(weights, self.kernel_m, {90: 25, 175: 50, 300: 100}[self.kernel_m])
        return 0.6 * near + 0.4 * self._spread(weights, 300, 100)

    def _spread(self, weights: Floats, width_m: float, bin_m: float) -> Floats:
        def height(offsets: Floats) -> Floats:
            return np.clip(1 - (offsets**2).sum(-1) / width_m**2, 0, None) ** 2

        places = (np.array([[c.x, c.y] for c in self.crimes]) // bin_m + 0.5) * bin_m
        centres = (np.mgrid[-9:9, -9:9].reshape(2, -1).T + 0.5) * CELL_M
        mass = height(centres[:, None] - places % CELL_M).sum(0)
        densities = []
        for edge in self.edges:
            count = max(1, int(np.ceil(edge.length_m / SAMPLE_M)))
            samples = np.floor(self._along(edge, (np.arange(count) + 0.5) / count) / CELL_M)
            kernel = height((samples[:, None] + 0.5) * CELL_M - places) / mass
            densities.append((kernel @ weights).mean())
        return np.array(densities)

    def _share(self, chosen: npt.NDArray[np.bool_]) -> tuple[Floats, float]:
        """Return how the weight of the `chosen` crimes is distributed over the 48 hours, smoothed
        across adjacent hours, and the effective sample size of those crimes.
        """
        weight, hour = self.weight[chosen], self.hour[chosen]
        if not weight.size:
            return HOUR_SHARE, 0.0
        share = np.bincount(hour[hour >= 0], weight[hour >= 0], 48) / weight.sum()
        share += HOUR_SHARE * weight[hour < 0].sum() / weight.sum()
        apart = np.abs(CLOCK[:, None] - CLOCK)
        kernel = np.exp(-(np.minimum(apart, 24 - apart) ** 2) / (2 * 1.5**2))
        kernel *= (HOURS[:, None] < 24) == (HOURS < 24)
        return kernel @ share / kernel.sum(1), weight.sum() ** 2 / (weight**2).sum()

    def _city_share(self) -> Floats:
        everything, crimes = self._share(np.ones(len(self.crimes), bool))
        everything = (crimes * everything + 48 * HOUR_SHARE) / (crimes + 48)
        street, crimes = self._share(self.is_street)
        return (crimes * street + 48 * everything) / (crimes + 48)

    def _ratios(self) -> Floats:
        """Return each neighbourhood's share of street crime in each of six periods, divided by the
        city's share.

        The periods are the day, evening and night of weekdays and of weekends. Empirical Bayes
        shrinkage pulls the ratios of neighbourhoods with few crimes towards 1.
        """
        places = 1 + int(self.neighbourhood.max())
        counts, shares, weights = [], [], []
        found = [i for i in range(-1, places) if (self.is_street & (self.place == i)).any()]
        for place in found:
            chosen = self.is_street & (self.place == place)
            weight, hour = self.weight[chosen], self.hour[chosen]
            in_part = np.bincount(PART[hour[hour >= 0]], weight[hour >= 0], 6)
            in_part += PART_SHARE * weight[hour < 0].sum()
            weights.append(in_part)
            shares.append(in_part / weight.sum())
            counts.append(weight.sum() ** 2 / (weight**2).sum())
        ratios = np.ones((places, 6))
        if not found:
            return ratios
        count, share = np.array(counts), np.array(shares)
        street = self.weight[self.is_street]
        total = street.sum() ** 2 / (street**2).sum()
        city = (np.sum(weights, axis=0) / street.sum() * total + 6 * PART_SHARE) / (total + 6)
        excess = (count[:, None] * (share - city) ** 2 / city).sum() / 5 - len(found)
        rho = excess / max(np.maximum(0, count - 1).sum(), 1e-300)
        if rho > 1e-6:
            prior = (1 - min(1, rho)) / rho
            shrunk = (count[:, None] * share + prior * city) / (count + prior)[:, None] / city
            for place, ratio in zip(found, shrunk, strict=True):
                if place >= 0:
                    ratios[place] = ratio
        return ratios
