"""Finds the least-cost walks between the stops of a trip.

The domain rules are in SQL: routing.plan_walks builds the request, and routing.format_walks
describes the result. If the engine cannot handle a request, the search runs in PostgreSQL instead.
"""

import math
import time
from bisect import bisect_left
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import pairwise
from typing import Any

import numpy as np
import orjson

from common.graphs.hierarchy import NEVER
from routing.area import Area, AreaTooSmallError, links_around
from routing.closures import NOTHING, Closed
from routing.cost_sets import CostSets, Key
from routing.network import Network, units_per_metre
from routing.restrictions import UNRESTRICTED, Circle, Restrictions
from routing.walks import Piece, Point, least_walk

UNKNOWN = b"null"
"""The response to a request that the engine cannot handle. The search then runs in SQL."""
_STALE_S = 600
"""For how many seconds older risk is used. Loading takes far less, unless it keeps failing."""


class OverBudgetError(Exception):
    """A request needs more work than its budget allows, or was cancelled."""


@dataclass(slots=True)
class Budget:
    """The links that a request has left for searches without a cost set."""

    links: float = math.inf
    is_cancelled: Callable[[], bool] = lambda: False

    def spend(self, links: int) -> None:
        """Account for reading this many links. Raises OverBudgetError."""
        self.links -= links
        if self.links <= 0 or self.is_cancelled():
            raise OverBudgetError


@dataclass(slots=True)
class _Request:
    """The state that all searches of one request share."""

    budget: Budget
    area: Area | None = None
    """The latest area, which other hours and aversions reuse."""
    area_of: tuple[int, int, int] | None = None
    """The city, the first link and the last link around which `area` lies."""
    attempt: int = 0
    misses: dict[Key, int] = field(default_factory=dict)
    """The number of links that were read for lack of each cost set."""


@dataclass(slots=True)
class _Trip:
    """A search request, with edge ids translated to the network's link indexes."""

    request: _Request
    network: Network
    week_hour: int
    is_dark: bool
    month: int
    minutes: list[tuple[int, int]]
    stops: list[Point]
    closed: Closed
    """The ways and gates that are closed at any time during the walk."""
    is_step_free: bool
    restrictions: Restrictions
    lamps_off: Sequence[str]

    @property
    def is_free(self) -> bool:
        """Whether the trip may use every link at its usual cost."""
        return not (
            self.closed.links or self.closed.gates or self.is_step_free or self.restrictions
        )


class Engine:
    """Holds the networks of all cities and their cost sets."""

    def __init__(self, memory: int) -> None:
        """Start without networks. `memory` is the size limit of the cost cache, in bytes."""
        self._networks: dict[int, Network] = {}
        self._stale_since: dict[int, float] = {}
        self.costs = CostSets(self._networks, memory)
        self.on_miss: Callable[[Key, int], object] = self.costs.count_miss
        """Is called with each cost set that a request lacked, and the number of links read."""

    @property
    def versions(self) -> dict[int, str]:
        """The version of each loaded network, by city id."""
        return {city_id: network.version for city_id, network in self._networks.items()}

    def get(self, city_id: int) -> Network | None:
        """Return a city's network, if it is loaded."""
        return self._networks.get(city_id)

    def put(self, network: Network) -> None:
        """Add a city's network, replacing the previous one."""
        self.remove(network.city_id)
        self._networks[network.city_id] = network

    def remove(self, city_id: int) -> None:
        """Remove a city's network and its cached costs."""
        self._networks.pop(city_id, None)
        self._stale_since.pop(city_id, None)
        self.costs.drop(city_id)

    def answer(self, payload: bytes, budget: Budget | None = None) -> bytes:
        """Take a JSON search request, and return a JSON array of walks, or `UNKNOWN` if SQL must
        search.

        If `payload` is an array of requests, return one array of walks per request, or `UNKNOWN`
        if any of them needs SQL. If it has `trips`, return the walks of each, with null for those
        that need SQL. Raises OverBudgetError.
        """
        query, request = orjson.loads(payload), _Request(budget or Budget())
        try:
            if isinstance(query, list):
                answers = [self._walks(request, each) for each in query]
                return UNKNOWN if None in answers else orjson.dumps(answers)
            if "trips" in query:
                return orjson.dumps(
                    [each and self._walks(request, each) for each in query["trips"]]
                )
            return orjson.dumps(self._walks(request, query))
        finally:
            for key, links in request.misses.items():
                self.on_miss(key, links)

    def is_usable(self, network: Network, version: str) -> bool:
        """Return whether the network has this version, or may be used while that one is loaded.

        The first call with another version starts the time limit.
        """
        if network.version == version:
            self._stale_since.pop(network.city_id, None)
            return True
        now = time.monotonic()
        since = self._stale_since.setdefault(network.city_id, now)
        return now - since < _STALE_S and network.can_stand_in_for(version)

    def _walks(self, request: _Request, query: dict[str, Any]) -> list[dict[str, Any]] | None:
        """Return the walks that core.find_walks would find, or None if SQL must search."""
        network = self._networks.get(query["city_id"])
        if network is None or not self.is_usable(network, query["version"]):
            return None
        trip = _trip(request, network, query)
        if trip is None:
            return None
        found: dict[float, dict[str, Any]] = {}
        latest: tuple[list[Piece], list[int]] | None = None
        serialized: dict[str, Any] = {}
        longest = float("inf")
        # If the request limits the detour, first find the shortest walk (risk aversion 0), because
        # the maximum length is a multiple of its length. Then find a walk for each requested
        # aversion. If a walk exceeds the maximum length, also search with ever lower aversions
        # until a walk is short enough. core.fitting_walks then offers that walk instead.
        is_limited = query["max_detour"] is not None
        for wanted in [0, *query["asked"]] if 0 in query["aversions"] else query["asked"]:
            for aversion in query["aversions"]:
                if aversion > wanted:
                    continue
                if aversion not in found:
                    walk = self._walk(trip, aversion)
                    if walk is None:
                        return None
                    # Different aversions often give the same walk, so serialize it only if it
                    # differs from the previous walk.
                    if walk != latest:
                        latest, serialized = walk, _serialize(network, *walk)
                    found[aversion] = {"aversion": aversion, **serialized}
                if found[aversion]["length_m"] <= longest:
                    break
            if wanted == 0 and is_limited:
                longest = (1 + query["max_detour"]) * found[0]["length_m"]
        # As in core.choose_walks, search again for the dark if an offered walk ends after sunset.
        daylight_m = query.get("daylight_m") or math.inf
        if not trip.is_dark and any(daylight_m < w["length_m"] <= longest for w in found.values()):
            dark = self._walks(request, query | {"is_dark": True})
            return dark and [each | {"is_dark": True} for each in dark]
        return list(found.values())

    def _walk(self, trip: _Trip, aversion: float) -> tuple[list[Piece], list[int]] | None:
        """Return the best walk through all stops, and the closed links that it goes round.

        Return None if the search must run in SQL.
        The walk is a list of pieces, each of which is the part of one link that the walk uses.
        Pieces of zero length are dropped. If all pieces have zero length, the first is kept.
        """
        found, bypassed = [], []
        all_open = replace(trip, closed=NOTHING)
        for start, end in pairwise(trip.stops):
            if end[0] in trip.closed.links:
                return None  # The destination is closed. Only SQL has the rules for that case.
            # Closures only remove walks, so one that meets none is still the best.
            part = self._part(all_open, aversion, start, end)
            if part is not None and _meets_closure(trip, part, start, end):
                bypassed += [n for n, _, _ in part if n in trip.closed.links and n != start[0]]
                part = self._part(trip, aversion, start, end)
            if part is None:
                return None
            found += part
        return [piece for piece in found if piece[1] != piece[2]] or found[:1], bypassed

    def _part(self, trip: _Trip, aversion: float, start: Point, end: Point) -> list[Piece] | None:
        key = Key.of(trip.network.city_id, trip.week_hour, trip.is_dark, aversion, trip.lamps_off)
        # An unrestricted walk is of no use if it begins or ends in a circle.
        is_inside = trip.restrictions.is_in_circle(start) or trip.restrictions.is_in_circle(end)
        walk = [] if is_inside else self._search(trip, key, start, end)
        if walk is None or trip.is_free:
            return walk
        # The search above ignored closures, steps and restrictions. If its walk meets none, it is
        # still the best, because they can only make other walks more expensive.
        is_restricted = is_inside or trip.restrictions.affect(trip.network, walk)
        if not (is_restricted or _is_barred(trip, walk, start, end)):
            return walk
        if not _corners(trip.network, (start, end)).isdisjoint(trip.closed.gates):
            return None  # SQL handles walks that start or end at a closed gate
        open_key = replace(
            key,
            closures=trip.closed.digest,
            month=trip.month,
            minutes=trip.minutes,
            is_step_free=trip.is_step_free,
        )
        detour = None if is_restricted else self._search(trip, open_key, start, end)
        if is_restricted or (detour and trip.restrictions.affect(trip.network, detour)):
            detour = _search_area(self.costs, trip, open_key, start, end, trip.restrictions)[0]
        if detour and (thresholds := _thresholds(trip.network, detour)):
            walk = walk or self._search(trip, key, start, end) or []
            if thresholds > _thresholds(trip.network, walk):
                return None  # The only way round leads over private ground, so SQL decides.
        return detour

    def _search(self, trip: _Trip, key: Key, start: Point, end: Point) -> list[Piece] | None:
        """Search with the cost set if it is ready, and otherwise in the area around the points."""
        if costs := self.costs.ready.get(key):

            def cost_of(piece: Piece) -> float:
                return abs(piece[2] - piece[1]) * costs.exact[piece[0]]

            return least_walk(trip.network, costs.weights.search, cost_of, start, end)
        walk, links = _search_area(self.costs, trip, key, start, end, UNRESTRICTED)
        trip.request.misses[key] = trip.request.misses.get(key, 0) + links
        return walk


def _search_area(
    cost_sets: CostSets, trip: _Trip, key: Key, start: Point, end: Point, restrictions: Restrictions
) -> tuple[list[Piece] | None, int]:
    """Search ever larger areas. Return the best walk, and the number of links in the last one."""
    network, request = trip.network, trip.request
    request.budget.spend(0)
    if request.area_of != (place := (network.city_id, start[0], end[0])):
        request.area, request.area_of, request.attempt = None, place, 0
    closed = trip.closed if key.closures else NOTHING
    units = units_per_metre(key.aversion, is_dark=key.is_dark) * (1 + key.aversion)

    def cost_of(piece: Piece) -> float:
        link, begin, until = piece
        whole = float(exact[links.searchsorted(link)])
        return abs(until - begin) * whole + units * restrictions.surcharge(piece)

    while True:
        if area := request.area:
            links = area.links
        else:
            circles = trip.restrictions.circles
            links = links_around(network, start[0], end[0], request.attempt, circles)
        request.budget.spend(len(links))
        area = request.area = area or Area(network, links)
        exact = cost_sets.exact(key, links)
        costs = network.rounded(exact, closed, links, is_step_free=key.is_step_free)
        if restrictions:
            costs[:] = np.minimum(costs + units * area.extra_metres(restrictions), NEVER)
        try:
            return least_walk(network, partial(area.search, costs), cost_of, start, end), len(links)
        except AreaTooSmallError:
            request.area = None
            request.attempt += 1


def _trip(request: _Request, network: Network, query: dict[str, Any]) -> _Trip | None:
    """Translate a request to link indexes. Return None if it names an unknown edge."""
    avoided = frozenset(query["avoided"])
    near = query.get("near_pieces") or ()
    edges = query["edge_ids"] + [piece["edge_id"] for piece in near]
    known = network.links.edge_id
    links = {edge: bisect_left(known, edge, hi=len(known) - 1) for edge in edges}
    if any(known[link] != edge for edge, link in links.items()):
        return None
    surcharges = {
        (links[piece["edge_id"]], piece["begins"], piece["ends"]): (
            math.inf if piece["surcharge_m"] is None else piece["surcharge_m"]
        )
        for piece in near
    }
    circles = [Circle.parse(each) for each in query.get("entered_circles") or ()]
    restrictions = Restrictions(
        avoided, frozenset(query.get("kept_away") or ()), surcharges, circles
    )
    closed = network.closures.during(query["month"], query["minutes"])
    stops = list(zip([links[edge] for edge in query["edge_ids"]], query["fractions"], strict=True))
    when = query["week_hour"], bool(query.get("is_dark")), query["month"], query["minutes"]
    is_step_free = bool(query.get("is_step_free"))
    lamps_off = query.get("lamps_off") or ()
    return _Trip(request, network, *when, stops, closed, is_step_free, restrictions, lamps_off)


def _thresholds(network: Network, walk: list[Piece]) -> int:
    """Return how often a walk enters or leaves private ground."""
    return int(network.is_threshold[[link for link, begin, end in walk if begin != end]].sum())


def _corners(network: Network, points: Iterable[Point]) -> set[int]:
    """Return the network nodes on which these points lie.

    A point lies on a node if it is exactly at an end of its link. Other points are skipped.
    """
    ends = (network.links.source, network.links.target)
    return {ends[int(fraction)][link] for link, fraction in points if fraction in (0, 1)}


def _is_barred(trip: _Trip, walk: list[Piece], start: Point, end: Point) -> bool:
    """Return whether a walk passes a closed way, a closed gate or a barrier to a step-free trip.

    The links on which the walk starts and ends are exempt, and so are gates at its start and
    destination. A difficult link counts anywhere, because another walk may then be cheaper.
    """
    network, used = trip.network, {link for link, _, _ in walk}
    passed = used - {start[0], end[0]}
    if trip.is_step_free and (
        network.is_step_barrier[list(passed)].any() or network.is_difficult[list(used)].any()
    ):
        return True
    return _meets_closure(trip, walk, start, end)


def _meets_closure(trip: _Trip, walk: list[Piece], start: Point, end: Point) -> bool:
    """Return whether a walk passes a closed way or gate, other than those at its ends."""
    if not trip.closed.links.isdisjoint({link for link, _, _ in walk} - {start[0], end[0]}):
        return True
    if not trip.closed.gates:
        return False
    reached = _corners(trip.network, ((link, until) for link, _, until in walk))
    return not (reached - _corners(trip.network, (start, end))).isdisjoint(trip.closed.gates)


def _serialize(network: Network, walk: list[Piece], bypassed: list[int]) -> dict[str, Any]:
    """Convert a walk to the fields of the SQL type core.found_walk, except `aversion`.

    The arrays are formatted as PostgreSQL array literals.
    """
    links, begins, ends = zip(*walk, strict=True)
    edge_id, length_m = network.links.edge_id, network.links.length_m
    return {
        "edge_ids": _array([edge_id[link] for link in links]),
        "from_fractions": _array(begins),
        "to_fractions": _array(ends),
        "length_m": sum([abs(end - begin) * length_m[link] for link, begin, end in walk]),
        "bypassed_edges": _array([edge_id[link] for link in bypassed]),
    }


def _array(values: Sequence[float]) -> str:
    return "{" + orjson.dumps(values)[1:-1].decode() + "}"
