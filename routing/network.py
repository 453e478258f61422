"""A city's street network in memory, and the cost of walking each link."""

from collections.abc import Sequence
from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from common.graphs.hierarchy import NEVER, Hierarchy, Numbers
from routing.closures import Closed, Closures
from routing.street_keys import StreetKeys

Floats = NDArray[np.float64]
_ALL = slice(None)
_FINEST = 1000
"""The highest scale factor from metres to cost units.

The search needs integer costs, so each length is multiplied by up to this factor before it is
rounded.
"""
_LARGEST = 13_000
"""The maximum cost of one metre at the highest risk.

The scale factor is lowered if needed to respect this cap, so that even a walk of 160 km costs less
than `NEVER`, the cost that marks a closed arc.
"""
_THRESHOLD_M = 20_000
"""As in core.threshold_cost."""
_DIFFICULT = 10
"""As in core.path_arcs."""


@dataclass(frozen=True)
class Hour:
    """The factors that convert crime densities into risk for one hour of the week.

    They come from a row of core.risk_factors.
    """

    all_factors: Floats
    street_factors: Floats
    mean_risk: float
    is_proven: bool = False
    """Whether the city's map has passed its test."""


NO_CRIME_KNOWN = Hour(np.zeros(0), np.zeros(0), 0.0)


@dataclass(frozen=True, slots=True)
class Links:
    """A network's columns as memoryviews, for reading single values quickly.

    Reading each link's values from the NumPy arrays would take longer than the route search itself.
    """

    edge_id: Sequence[int]
    source: Sequence[int]
    target: Sequence[int]
    direction: Sequence[int]
    length_m: Sequence[float]
    of_arc: Sequence[int]


@dataclass(frozen=True, slots=True)
class Eastwards:
    """A network's links from west to east, so that those in a box are found without reading all."""

    links: Numbers
    x: NDArray[np.float32]
    y: NDArray[np.float32]

    def within(self, west: float, south: float, east: float, north: float) -> Numbers:
        """Return the links whose source lies in a box, in no particular order."""
        # With bounds of another type, NumPy would convert all of `x`.
        strip = slice(*self.x.searchsorted(np.array([west, east], np.float32)))
        return self.links[strip][(self.y[strip] >= south) & (self.y[strip] <= north)]


@dataclass(frozen=True)
class Network:
    """The road links of a city, sorted by edge id. Nodes are numbered from 0."""

    city_id: int
    version: str
    """The version of the streets and their risk, from core.network_versions."""
    edge_ids: Numbers
    source: Numbers
    target: Numbers
    x: NDArray[np.float32]
    """With `y`, the position of the link's source, in metres."""
    y: NDArray[np.float32]
    node_at: NDArray[np.complex128]
    """The exact position of each node, in metres."""
    degree: Numbers
    """The number of links at each node."""
    direction: Numbers
    """Which way the link can be walked: 0 in both directions, 1 only from source to target, -1 only
    from target to source.
    """
    length_m: Floats
    neighbourhood: Numbers
    is_known: NDArray[np.bool_]
    """Whether a source of crime data covers the link."""
    all_density: Floats
    """The link's crime density. If no crime data covers the link, this is an assumed density, or
    NaN if none is assumed.
    """
    street_density: Floats
    base_penalty: Floats
    crossing_penalty: Floats
    night_penalty: Floats
    """All that is added to the risk only after dark."""
    lamp_hours: Sequence[str]
    """The distinct hours of the city's lamps. The first is "", for the links without any."""
    lamps: NDArray[np.uint16]
    """The index of the link's hours in `lamp_hours`."""
    unlit_penalty: Floats
    """This penalty is added to `night_penalty` while the link's lamps are off."""
    is_threshold: NDArray[np.bool_]
    """Whether the link leads onto private ground."""
    is_step_barrier: NDArray[np.bool_]
    """Whether a step-free walk must not use the link."""
    is_difficult: NDArray[np.bool_]
    """Whether the link costs a step-free walk more."""
    street_keys: StreetKeys
    hours: dict[int, Hour]
    closures: Closures
    hierarchy: Hierarchy
    arc_link: Numbers = field(init=False)
    """The link index of each arc.

    An arc is one direction in which a link can be walked. Forward arcs (source to target) come
    first, then backward arcs.
    """
    forth: int = field(init=False)
    """The number of forward arcs."""
    links: Links = field(init=False)
    eastwards: Eastwards = field(init=False)

    def __post_init__(self) -> None:
        """Number the directed arcs, and create the `links` views of the columns."""
        forth, back = arcs(self.direction)
        object.__setattr__(self, "arc_link", np.concatenate([forth, back]))
        object.__setattr__(self, "forth", len(forth))
        columns = self.edge_ids, self.source, self.target, self.direction, self.length_m
        links = Links(*(column.data for column in (*columns, self.arc_link)))
        object.__setattr__(self, "links", links)
        order = np.argsort(self.x)
        object.__setattr__(self, "eastwards", Eastwards(order, self.x[order], self.y[order]))

    def can_stand_in_for(self, version: str) -> bool:
        """Return whether `version` has the same streets, and this network has some risk too.

        A walk that was found without any crime data must not be offered as the safest.
        """
        return self.version.partition("/")[0] == version.partition("/")[0] and bool(
            self.hours and self.is_known.any()
        )

    def risk(self, week_hour: int, links: Numbers | slice = _ALL) -> Floats:
        """Return the risk of each link, by the formula of core.search_risk."""
        hour = self.hours.get(week_hour, NO_CRIME_KNOWN)
        neighbourhood, all_density = self.neighbourhood[links], self.all_density[links]
        known = (neighbourhood <= len(hour.all_factors)) & ~np.isnan(all_density)
        place = np.where(known, neighbourhood - 1, 0)
        found = np.full(len(known), hour.mean_risk)
        if known.any():
            sums = (
                all_density * hour.all_factors[place]
                + self.street_density[links] * hour.street_factors[place]
            )
            found = np.where(known & ~np.isnan(sums), sums, hour.mean_risk)
        weight, share_of_mean, highest = (1.5, 0.4, 1.5) if hour.is_proven else (1, 0, 1)
        lowest = hour.mean_risk * np.where(self.is_known[links], share_of_mean, 1)
        risk: Floats = weight * np.clip(found, lowest, highest)
        return risk

    def costs(
        self,
        week_hour: int,
        aversion: float,
        links: Numbers | slice = _ALL,
        *,
        is_dark: bool = False,
        lamps_off: Sequence[str] = (),
        is_step_free: bool = False,
    ) -> Floats:
        """Return the cost of each whole link in cost units, by the formula of core.link_cost."""
        crossing = self.crossing_penalty[links]
        night = self.night_penalty[links] if is_dark else 0
        if lamps_off:
            is_off = np.isin(self.lamp_hours, lamps_off)[self.lamps[links]]
            night = night + is_off * self.unlit_penalty[links]
        risk = self.risk(week_hour, links) * (1 + 8 * crossing + night) + crossing
        risk += self.base_penalty[links] + night
        units = units_per_metre(aversion, is_dark=is_dark)
        costs: Floats = units * self.length_m[links] * (1 + aversion * risk)
        if is_step_free:
            costs[self.is_difficult[links]] *= _DIFFICULT
        costs[self.is_threshold[links]] += units * _THRESHOLD_M * (1 + aversion)
        return costs

    def rounded(
        self,
        costs: Floats,
        closed: Closed,
        links: Numbers | slice = _ALL,
        *,
        is_step_free: bool = False,
    ) -> Numbers:
        """Round the `costs` of `links` to the integers that the search needs.

        The closed links, and all links that touch a closed gate, become impassable.
        """
        whole: Numbers = np.maximum(1, np.rint(costs)).astype(np.int64)
        if is_step_free:
            whole[self.is_step_barrier[links]] = NEVER
        if closed.links:
            whole[np.isin(self.edge_ids[links], self.edge_ids[list(closed.links)])] = NEVER
        if gates := list(closed.gates):
            whole[np.isin(self.source[links], gates) | np.isin(self.target[links], gates)] = NEVER
        return whole


def units_per_metre(aversion: float, *, is_dark: bool) -> float:
    """Return the cost of a metre without any risk."""
    return min(_FINEST, _LARGEST / (1 + aversion * (3 if is_dark else 2)))


def arcs(direction: Numbers) -> tuple[Numbers, Numbers]:
    """Return two arrays of link indexes: the links that can be walked from source to target, and
    the links that can be walked from target to source.
    """
    return np.flatnonzero(direction >= 0), np.flatnonzero(direction <= 0)
