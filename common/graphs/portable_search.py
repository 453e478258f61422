"""Shortest paths with SciPy's Dijkstra, which needs no preparation and runs on any processor."""

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array
from scipy.sparse.csgraph import dijkstra

Numbers = NDArray[np.int64]
_FIRST_RADIUS = 64
"""The cost limit of the first search attempt, as a multiple of the median arc cost. The limit
doubles until a destination is reached, so that a short search in a large city visits only nearby
nodes.
"""


class PortableSearch:
    """A network with one set of arc costs. Only one thread at a time may search it."""

    def __init__(self, nodes: int, tails: Numbers, heads: Numbers, never: int) -> None:
        """Build the sparse matrix of the network. All arcs are closed until `set_costs`.

        An arc whose cost is `never` is closed, and `search` returns no path that costs `never` or
        more.
        """
        self._never = never
        self._first_radius = float(never)
        # NumPy sorts integers of up to 16 bits in linear time.
        arcs = np.argsort(tails.astype(np.min_scalar_type(nodes)), kind="stable")
        self._arcs = arcs.astype(np.int32)
        # To search from several starts at once, we add a virtual origin node with an arc to each
        # start. It is the last row of the matrix.
        self._origin = nodes
        self._costs = np.full(len(arcs), float(never))
        self._heads = heads[arcs].astype(np.int32)
        self._rows = np.bincount(tails + 1, minlength=nodes + 1).cumsum(dtype=np.int32)

    def set_costs(self, costs: Numbers) -> None:
        """Replace the costs of all arcs."""
        self._costs = costs.take(self._arcs).astype(np.float64)
        sample = costs[:: 1 + len(costs) // 1000]
        if len(sample := sample[sample < self._never]):
            self._first_radius = _FIRST_RADIUS * float(np.sort(sample)[len(sample) // 2])

    def search(
        self, starts: list[tuple[int, int]], ends: list[tuple[int, int]], radius: float = 0
    ) -> tuple[int, list[int], int, int] | None:
        """Return the cheapest path as (cost, arcs, first node, last node), or None if there is no
        path.

        `starts` and `ends` hold pairs of a node and the extra cost of beginning or ending at that
        node. `radius` overrides the cost limit of the first attempt.
        """
        graph, radius = self._with_origin(starts), radius or self._first_radius
        while True:
            reached, before = dijkstra(
                graph, indices=self._origin, limit=radius, return_predecessors=True
            )
            cost, last = min((reached[node] + extra, node) for node, extra in ends)
            # Stop if the best path costs at most `radius`. No cheaper path can exist then, because
            # every node that was not reached costs more than `radius`.
            if cost <= radius or radius >= self._never:
                break
            radius = min(cost, self._never) if np.isfinite(cost) else 2 * radius
        if cost >= self._never:
            return None
        places, node = [], last
        previous, rows, heads = before.data, self._rows.data, self._heads.data
        while (tail := previous[node]) != self._origin:
            # If several arcs join the two nodes, the search has taken the cheapest.
            best = -1
            for place in range(rows[tail], rows[tail + 1]):
                if heads[place] == node and (best < 0 or self._costs[place] < self._costs[best]):
                    best = place
            places.append(best)
            node = tail
        return int(cost), self._arcs[places[::-1]].tolist(), node, last

    def _with_origin(self, starts: list[tuple[int, int]]) -> csr_array:
        """Return the network's matrix with added arcs from the virtual origin node to `starts`.

        A start may have a cost of 0, because SciPy treats an explicitly stored 0 as an arc.
        """
        cheapest = dict(sorted(starts, reverse=True))
        size = self._origin + 1
        return csr_array(
            (
                np.append(self._costs, list(cheapest.values())),
                np.append(self._heads, np.array(list(cheapest), np.int32)),
                np.append(self._rows, np.int32(len(self._heads) + len(cheapest))),
            ),
            shape=(size, size),
        )
