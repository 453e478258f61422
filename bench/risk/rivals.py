"""The routers with which the safest walk is compared. They search the product's map with SciPy."""

from collections.abc import Sequence
from functools import cache

import numpy as np
import psycopg
import shapely
from scipy.sparse import csr_array
from scipy.sparse.csgraph import dijkstra
from scipy.spatial import KDTree

from bench.risk.answers import NIGHT, Walks, moment
from bench.risk.street_map import Geometries
from bench.risk.yardstick import Floats, points_along

REACH_M = SIGMA_M = 50
LONGEST = 1.5
FALLBACKS = np.array([12, 7, 4, 2, 1, 0.5, 0]) / 12
SAME_LENGTH = 0.002
PRIVATE_M = 1e7

# One row for each direction in which a link may be walked.
_ARCS = """
    select st_asbinary(st_transform(a.geom, c.utm_srid)), a.tail, a.head, l.length_m,
        l.is_threshold, l.crossing_penalty, l.base_penalty + l.night_penalty + l.quiet_penalty,
        l.all_density * t.all_factors[l.neighbourhood]
            + l.street_density * t.street_factors[l.neighbourhood]
    from core.cities as c, core.risk_terms(c.city_id, %s) as t, core.road_links as l
    inner join core.road_edges as e using (edge_id)
    inner join lateral (
        values (1, l.source, l.target, e.geom), (-1, l.target, l.source, st_reverse(e.geom))
    ) as a (direction, tail, head, geom) on l.walkable_direction in (0, a.direction)
    where l.component = 1
    order by l.edge_id, a.direction
"""


def passed(shapes: Sequence[shapely.Geometry], places: Floats) -> csr_array:
    """Return a matrix with a 1 wherever a shape (row) is within 50 m of a place (column)."""
    pairs = shapely.STRtree(shapely.points(places)).query(shapes, "dwithin", REACH_M)
    return csr_array((np.ones(pairs.shape[1]), pairs), (len(shapes), len(places)))


class Rivals:
    """The trips of `walks`, between the nearest junctions of the database's only city."""

    def __init__(self, connection: psycopg.Connection, walks: Sequence[Walks]) -> None:
        rows = connection.execute(_ARCS, [moment(connection, NIGHT)])
        wkb, tails, heads, *figures = zip(*rows, strict=True)
        self.lines = shapely.from_wkb(wkb)
        self._metres, is_private, self._crossing, self._penalty, risk = np.array(figures, float)
        self._plain = self._metres + PRIVATE_M * is_private
        self._is_known = ~np.isnan(risk)
        self._mean_risk = self._mean(risk)
        vertices, ends = np.unique([tails, heads], return_inverse=True)
        self._size, self._ends = len(vertices), ends.reshape(2, -1)
        self._starts = shapely.get_point(self.lines, 0)
        nearest = KDTree(shapely.get_coordinates(self._starts)).query(
            [(walk.shortest.coords[0], walk.shortest.coords[-1]) for walk in walks]
        )[1]
        self._trips = self._ends[0][nearest].tolist()
        search = _Search(self._ends, self._size, self._plain)
        self._shortest = [search.arcs(*trip) for trip in self._trips]
        self.shortest = self._shapes(self._shortest)

    def density(self, attacks: Floats) -> Floats:
        """Return each arc's Gaussian kernel density of attacks, on the scale of our risk."""
        points, arc = points_along(self.lines)
        places, counts = np.unique(attacks, axis=0, return_counts=True)
        tree, sums = KDTree(points), np.zeros(len(points))
        for place, count in zip(places, counts, strict=True):
            near = tree.query_ball_point(place, 4 * SIGMA_M)
            sums[near] += count * np.exp(((points[near] - place) ** 2).sum(1) / -(2 * SIGMA_M**2))
        return self._like_risk(np.bincount(arc, sums) / np.bincount(arc))

    def with_penalties(self, danger: Floats) -> Floats:
        """Add the penalties for traffic and isolation that the product has stored."""
        return danger * (1 + 8 * self._crossing) + self._crossing + self._penalty

    def oracle(self, later: Floats) -> Floats:
        """Return how many later attacks come within reach on each metre of each arc."""
        new = (passed(self.lines, later) - passed(self._starts, later)).sum(axis=1)
        return self._like_risk(new / np.maximum(self._metres, 0.01))

    def walks(self, danger: Floats, length: float) -> Geometries:
        """Return the walks for the aversion that comes closest to `length` times the shortest."""
        low, high, by_error = 0.3, 300, {}
        for _ in range(10):
            aversion = np.sqrt(low * high)
            walks = self._shapes(self._limited_walks(aversion * danger * self._metres))
            excess = shapely.length(walks).sum() / shapely.length(self.shortest).sum() - length
            by_error[abs(excess)] = walks
            if abs(excess) < SAME_LENGTH:
                break
            low, high = (low, aversion) if excess > 0 else (aversion, high)
        return by_error[min(by_error)]

    def _limited_walks(self, extra: Floats) -> list[list[int]]:
        """Search each trip with ever less of the `extra` cost, until its detour is allowed."""
        search = cache(lambda share: _Search(self._ends, self._size, self._plain + share * extra))
        found = []
        for trip, shortest in zip(self._trips, self._shortest, strict=True):
            limit_m = LONGEST * self._metres[shortest].sum()
            walks = (search(share).arcs(*trip, shortest) for share in FALLBACKS)
            found.append(next(walk for walk in walks if self._metres[walk].sum() <= limit_m))
        return found

    def _shapes(self, walks: list[list[int]]) -> Geometries:
        return np.array([shapely.multilinestrings(self.lines[arcs]) for arcs in walks])

    def _mean(self, values: Floats) -> float:
        return np.average(values[self._is_known], weights=self._metres[self._is_known])

    def _like_risk(self, values: Floats) -> Floats:
        """Scale values to our mean risk, which streets without crime data get at least."""
        return self._mean_risk * np.maximum(values / self._mean(values), ~self._is_known)


class _Search:
    """Dijkstra's algorithm for one set of costs."""

    def __init__(self, ends: np.ndarray, size: int, costs: Floats) -> None:
        # Of several arcs between two vertices, the cheapest comes last and overwrites the others.
        order = np.argsort(-costs)
        self._arc_of = dict(zip(map(tuple, ends.T[order].tolist()), order.tolist(), strict=True))
        kept = list(self._arc_of.values())
        self._costs, self._graph = costs, csr_array((costs[kept], ends[:, kept]), (size, size))

    def arcs(self, start: int, end: int, any_walk: Sequence[int] = ()) -> list[int]:
        """Return the cheapest walk. The cost of `any_walk` of this trip bounds the search."""
        limit = self._costs[any_walk].sum() + 1 if any_walk else np.inf
        before = dijkstra(self._graph, indices=start, return_predecessors=True, limit=limit)[1]
        arcs = []
        while end != start:
            arcs.append(self._arc_of[before[end], end])
            end = before[end]
        return arcs
