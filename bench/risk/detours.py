"""Random detours, as a baseline for the safest walk.

A detour is as long as the safest walk, but is chosen without crime data.
"""

from collections.abc import Iterator
from itertools import pairwise

import numpy as np
import psycopg
import shapely
from scipy.sparse import csr_array
from scipy.sparse.csgraph import dijkstra
from scipy.spatial import KDTree

SAME_LENGTH = 0.02

_LINKS = """
    select e.source, e.target, e.walkable_direction, e.length_m,
        st_asbinary(st_transform(e.geom, c.utm_srid))
    from core.road_edges as e inner join core.cities as c using (city_id)
    where e.component = 1 and e.estate is null
    order by e.length_m desc
"""


class Network:
    """The largest connected street network of the database's only city.

    It is searched with SciPy, so that the baseline does not depend on the product's routing code.
    """

    def __init__(self, connection: psycopg.Connection) -> None:
        sources, targets, directions, lengths, wkb = zip(*connection.execute(_LINKS), strict=True)
        vertices, ends = np.unique([sources, targets], return_inverse=True)
        source, target = ends.reshape(2, -1)
        self._lines = shapely.from_wkb(wkb)
        places = np.zeros((len(vertices), 2))
        places[source] = shapely.get_coordinates(shapely.get_point(self._lines, 0))
        places[target] = shapely.get_coordinates(shapely.get_point(self._lines, -1))
        self._corners = KDTree(places)
        self._edge_of: dict[tuple[int, int], int] = {}
        # If several edges join the same two vertices, keep the shortest. The edges are sorted
        # longest first, so a shorter edge overwrites a longer one.
        for edge, direction in enumerate(directions):
            if direction >= 0:
                self._edge_of[source[edge], target[edge]] = edge
            if direction <= 0:
                self._edge_of[target[edge], source[edge]] = edge
        values = [lengths[edge] for edge in self._edge_of.values()]
        arcs = np.array(list(self._edge_of)).T
        self._graph = csr_array((values, arcs), shape=(len(vertices),) * 2)

    def detours(
        self, walk: shapely.LineString, random: np.random.Generator
    ) -> Iterator[shapely.Geometry]:
        """Yield random walks with the same start, end and length (within 2 %) as `walk`.

        Each one goes through a random vertex, and uses no edge twice.
        """
        start, end = self._corners.query([walk.coords[0], walk.coords[-1]])[1]
        from_start, before = dijkstra(self._graph, indices=start, return_predecessors=True)
        to_end, after = dijkstra(self._graph.T.tocsr(), indices=end, return_predecessors=True)
        fits = np.abs(from_start + to_end - walk.length) <= SAME_LENGTH * walk.length
        for via in random.permutation(np.flatnonzero(fits)):
            there = [via]
            while there[-1] != start:
                there.append(before[there[-1]])
            onward = [via]
            while onward[-1] != end:
                onward.append(after[onward[-1]])
            edges = [self._edge_of[step] for step in pairwise(there[::-1] + onward[1:])]
            if len(set(edges)) == len(edges):
                yield shapely.multilinestrings(self._lines[edges])
