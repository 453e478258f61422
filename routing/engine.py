"""Finds the least-cost walks between the stops of a trip.

The domain rules are in SQL: routing.plan_walks builds the request, and routing.format_walks
describes the result. If the engine cannot handle a request, the search runs in PostgreSQL instead.
"""

from bisect import bisect_left
from collections import OrderedDict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

import orjson

from common.hierarchy import Weights
from routing.network import Network
from routing.walks import Piece, Point, least_walk

UNKNOWN = b"null"
"""The response to a request that the engine cannot handle. The search then runs in SQL."""
_BYTES_PER_ARC, _BYTES_PER_NODE = 12, 30
"""Bytes per arc and per node of the contraction hierarchy, for estimating the memory of a cost set
(`_Costs`).

For Porto the estimate is 4.5 MiB, and we measured 4.3 MiB.
"""
_Key = tuple[int, int, bool, float, tuple[int, ...], tuple[int, ...]]


@dataclass(frozen=True)
class _Costs:
    """A cost set: the cost of every link (street segment) in a city.

    The costs apply to one hour of the week and one risk aversion, which is the weight of risk
    relative to distance.
    """

    exact: Sequence[float]
    weights: Weights
    size: int


@dataclass(slots=True)
class _Trip:
    """A search request, with edge ids translated to the network's link indexes."""

    network: Network
    week_hour: int
    is_dark: bool
    stops: list[Point]
    closed: list[int]
    """The links that are closed at any time during the walk."""
    gates: list[int]
    avoided: list[int]

    @property
    def is_free(self) -> bool:
        """Whether the trip has no closed ways, closed gates or streets to avoid."""
        return not (self.closed or self.gates or self.avoided)


class Engine:
    """Holds the networks of all cities and an LRU cache of cost sets."""

    def __init__(self, memory: int) -> None:
        """Start without networks. `memory` is the size limit of the cost cache, in bytes."""
        self._memory = memory
        self._networks: dict[int, Network] = {}
        self._costs: OrderedDict[_Key, _Costs] = OrderedDict()
        self.size = 0
        """The current size of the cost cache, in bytes."""

    @property
    def versions(self) -> dict[int, str]:
        """The version of each loaded network, by city id."""
        return {city_id: network.version for city_id, network in self._networks.items()}

    @property
    def sets(self) -> int:
        """The number of cached cost sets: one per city, hour, aversion and set of closures."""
        return len(self._costs)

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
        for key in [key for key in self._costs if key[0] == city_id]:
            self.size -= self._costs.pop(key).size

    def answer(self, question: bytes) -> bytes:
        """Take a JSON search request, and return a JSON array of walks, or `UNKNOWN` if SQL must
        search.

        If `question` is an array of requests, return one array of walks per request, or `UNKNOWN`
        if any of them needs SQL.
        """
        asked = orjson.loads(question)
        if isinstance(asked, list):
            answers = [self._walks(each) for each in asked]
            return UNKNOWN if None in answers else orjson.dumps(answers)
        return orjson.dumps(self._walks(asked))

    def _walks(self, asked: dict[str, Any]) -> list[dict[str, Any]] | None:
        """Return the walks that core.find_walks would find, or None if SQL must search."""
        network = self._networks.get(asked["city_id"])
        if network is None or network.version != asked["version"]:
            return None
        trip = _trip(network, asked)
        if trip is None:
            return None
        found: dict[float, dict[str, Any]] = {}
        latest: list[Piece] = []
        serialized: dict[str, Any] = {}
        longest = float("inf")
        # If the request limits the detour, first find the shortest walk (risk aversion 0), because
        # the maximum length is a multiple of its length. Then find a walk for each requested
        # aversion. If a walk exceeds the maximum length, also search with ever lower aversions
        # until a walk is short enough. core.fitting_walks then offers that walk instead.
        is_limited = asked["max_detour"] is not None
        for wanted in [0, *asked["asked"]] if is_limited else asked["asked"]:
            for aversion in asked["aversions"]:
                if aversion > wanted:
                    continue
                if aversion not in found:
                    pieces = self._pieces(trip, aversion)
                    if pieces is None:
                        return None
                    # Different aversions often give the same walk, so serialize it only if it
                    # differs from the previous walk.
                    if pieces != latest:
                        latest, serialized = pieces, _serialize(network, pieces)
                    found[aversion] = {"aversion": aversion, **serialized}
                if found[aversion]["length_m"] <= longest:
                    break
            if wanted == 0 and is_limited:
                longest = (1 + asked["max_detour"]) * found[0]["length_m"]
        return list(found.values())

    def _pieces(self, trip: _Trip, aversion: float) -> list[Piece] | None:
        """Return the best walk through all stops, or None if the search must run in SQL.

        The walk is a list of pieces, each of which is the part of one link that the walk uses.
        Pieces of zero length are dropped. If all pieces have zero length, the first is kept.
        """
        found = []
        for start, end in pairwise(trip.stops):
            part = self._part(trip, aversion, start, end)
            if part is None:
                return None
            found += part
        return [piece for piece in found if piece[1] != piece[2]] or found[:1]

    def _part(self, trip: _Trip, aversion: float, start: Point, end: Point) -> list[Piece] | None:
        costs = self._cost_set(trip, aversion)
        walk = least_walk(trip.network, costs.weights, costs.exact, start, end)
        if walk is None or trip.is_free:
            return walk
        if end[0] in trip.closed:
            return None  # The destination is closed. Only SQL has the rules for that case.
        # The search above ignored closures. Repeat it with closures only if its walk uses a closed
        # link, a link to avoid or a closed gate. Otherwise that walk is still the best, because
        # closures can only make other walks more expensive.
        if not _is_barred(trip, walk, start, end):
            return walk
        if not _corners(trip.network, (start, end)).isdisjoint(trip.gates):
            return None  # SQL handles walks that start or end at a closed gate
        costs = self._cost_set(trip, aversion, with_closures=True)
        return least_walk(trip.network, costs.weights, costs.exact, start, end)

    def _cost_set(self, trip: _Trip, aversion: float, *, with_closures: bool = False) -> _Costs:
        """Return the cost set for this trip and aversion, computing and caching it if necessary.

        If the cache is full, the least recently used cost sets are evicted.
        """
        network = trip.network
        closed = tuple(sorted({*trip.closed, *trip.avoided})) if with_closures else ()
        gates = tuple(trip.gates) if with_closures else ()
        # At aversion 0 the costs do not depend on the hour, so all hours share one cost set.
        week_hour, is_dark = (trip.week_hour, trip.is_dark) if aversion else (0, False)
        key = (network.city_id, week_hour, is_dark, aversion, closed, gates)
        costs = self._costs.get(key)
        if costs is not None:
            self._costs.move_to_end(key)
            return costs
        hierarchy = network.hierarchy
        size = _BYTES_PER_ARC * hierarchy.arcs + _BYTES_PER_NODE * hierarchy.nodes
        while self._costs and self.size + size > self._memory:
            self.size -= self._costs.popitem(last=False)[1].size
        exact = network.costs(week_hour, aversion, is_dark=is_dark)
        costs = _Costs(exact.data, network.weights(exact, closed, gates), size)
        self._costs[key] = costs
        self.size += size
        return costs


def _trip(network: Network, asked: dict[str, Any]) -> _Trip | None:
    """Translate a request to link indexes. Return None if it names an unknown edge."""
    edges, known = asked["edge_ids"] + asked["avoided"], network.links.edge_id
    links = [bisect_left(known, edge, hi=len(known) - 1) for edge in edges]
    if [known[link] for link in links] != edges:
        return None
    closed, gates = network.closures.during(asked["month"], asked["minutes"])
    count = len(asked["edge_ids"])
    stops = list(zip(links[:count], asked["fractions"], strict=True))
    is_dark = bool(asked.get("is_dark"))
    return _Trip(network, asked["week_hour"], is_dark, stops, closed, gates, links[count:])


def _corners(network: Network, points: Iterable[Point]) -> set[int]:
    """Return the network nodes on which these points lie.

    A point lies on a node if it is exactly at an end of its link. Other points are skipped.
    """
    ends = (network.links.source, network.links.target)
    return {ends[int(fraction)][link] for link, fraction in points if fraction in (0, 1)}


def _is_barred(trip: _Trip, walk: list[Piece], start: Point, end: Point) -> bool:
    """Return whether a walk passes a closed way, a closed gate or a street to avoid.

    The links on which the walk starts and ends are exempt, and so are gates at its start and
    destination.
    """
    passed = {link for link, _, _ in walk} - {start[0], end[0]}
    if not passed.isdisjoint(trip.closed + trip.avoided):
        return True
    reached = _corners(trip.network, ((link, until) for link, _, until in walk))
    return not (reached - _corners(trip.network, (start, end))).isdisjoint(trip.gates)


def _serialize(network: Network, walk: list[Piece]) -> dict[str, Any]:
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
    }


def _array(values: Sequence[float]) -> str:
    return "{" + orjson.dumps(values)[1:-1].decode() + "}"
