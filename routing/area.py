"""Searches without a cost set, with Dijkstra's algorithm on the links around a trip.

All junctions at which a link leaves the area are merged into one node, as if walking outside cost
nothing. If the best path still avoids that node, it is the best in the whole city.
"""

from collections.abc import Sequence

import numpy as np

from common.graphs.hierarchy import NEVER, Numbers, Path
from common.graphs.portable_search import PortableSearch
from routing.network import Floats, Network, arcs
from routing.restrictions import Circle, Restrictions


class AreaTooSmallError(Exception):
    """A better path may lead through links outside the area."""


def links_around(
    network: Network, first: int, last: int, attempt: int, circles: Sequence[Circle]
) -> Numbers:
    """Return the sorted links within a distance of two links, which grows with each attempt."""
    x, y = network.x[[first, last]], network.y[[first, last]]
    distance = float(np.hypot(np.ptp(x), np.ptp(y)))
    depth = max([0, *(each.radius - np.abs(x + 1j * y - each.centre).min() for each in circles)])
    # Reaching the border from both ends must cost more than the walk, which needs a margin of over
    # half its length. A walk may also leave a circle on its far side, as in core.first_slack.
    margin = (200 + 0.7 * distance) * 1.6**attempt + min(depth, 2 * distance)
    bounds = x.min() - margin, y.min() - margin, x.max() + margin, y.max() + margin
    box = network.eastwards.within(*map(float, bounds))
    squares = (network.x[box] - x[:, None]) ** 2 + (network.y[box] - y[:, None]) ** 2
    return np.sort(box[squares.min(axis=0) <= margin**2])


class Area:
    """The graph of some links of a network, without costs."""

    def __init__(self, network: Network, links: Numbers) -> None:
        """Build the graph of `links`, which must be sorted."""
        self.links = links
        self._network = network
        ends = np.concatenate([network.source[links], network.target[links]])
        self._nodes, own_ends, degree = np.unique(ends, return_inverse=True, return_counts=True)
        self._outside = len(self._nodes)
        is_inner = degree == network.degree[self._nodes]
        self._merged = np.where(is_inner, np.arange(self._outside), self._outside)
        source, target = self._merged[own_ends].reshape(2, -1)
        forth, back = arcs(network.direction[links])
        tails = np.concatenate([source[forth], target[back]])
        self._heads = np.concatenate([target[forth], source[back]])
        self._graph = PortableSearch(self._outside + 1, tails, self._heads, NEVER)
        self._arc_link = np.concatenate([forth, back])
        self._forth = len(forth)
        self._priced: tuple[Restrictions, Floats] | None = None
        self._latest: tuple[list[int], int, int] = [], -1, -1

    def extra_metres(self, restrictions: Restrictions) -> Floats:
        """Return the surcharges of `links`. Other hours and aversions reuse them."""
        if self._priced is None or self._priced[0] != restrictions:
            self._priced = restrictions, restrictions.extra_metres(self._network, self.links)
        return self._priced[1]

    def search(
        self, costs: Numbers, starts: list[tuple[int, int]], ends: list[tuple[int, int]]
    ) -> Path | None:
        """Search like `Weights.search`, with one cost for each of `links`.

        Nodes and arcs are numbered as in the whole network. Raises AreaTooSmallError.
        """
        starts, ends = self._own(starts), self._own(ends)
        # The best path costs no more than the previous one does now, so the search can stop there.
        path, first, last = self._latest
        limit = int(costs[self._arc_link[path]].sum())
        limit += dict(starts).get(first, NEVER) + dict(ends).get(last, NEVER)
        self._graph.set_costs(costs[self._arc_link])
        found = self._graph.search(starts, ends, radius=min(limit, NEVER))
        if found is None:
            return None
        cost, path, first, last = found
        if first == self._outside or self._outside in self._heads[path]:
            raise AreaTooSmallError
        self._latest = path, first, last
        links = self.links[self._arc_link[path]]
        forth, back = np.split(self._network.arc_link, [self._network.forth])
        numbers = np.where(
            np.less(path, self._forth),
            forth.searchsorted(links),
            len(forth) + back.searchsorted(links),
        )
        return Path(cost, numbers.tolist(), int(self._nodes[first]), int(self._nodes[last]))

    def _own(self, nodes: list[tuple[int, int]]) -> list[tuple[int, int]]:
        return [(int(self._merged[self._nodes.searchsorted(node)]), cost) for node, cost in nodes]
