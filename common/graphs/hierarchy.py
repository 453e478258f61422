"""Shortest paths under changing costs, with a customizable contraction hierarchy.

The hierarchy is built once per network and is independent of the costs. Applying new costs takes
milliseconds, and a search microseconds. Only this module uses the RoutingKit library. On a
processor that cannot run it, `common.graphs.portable_search` takes its place.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import cast

import numpy as np
from numpy.typing import NDArray
from routingkit_cch import CCH, CCHMetric, CCHQuery, compute_order_inertial

from common.graphs import processor

Numbers = NDArray[np.int64]
NEVER = 2**31 - 1
"""The cost of a closed arc. Costs are integers, and a path's total must stay below this value."""


def node_order(
    source: Numbers, target: Numbers, x: NDArray[np.float64], y: NDArray[np.float64]
) -> Numbers:
    """Compute the contraction order, the slowest step in building a hierarchy.

    Links join `source` and `target` in both directions, and node `n` is at `x[n]`, `y[n]`. This
    holds the GIL, so `common.node_order` runs it in a subprocess.
    """
    # Pass each link in one direction only. RoutingKit adds the reverse direction itself, and takes
    # 50 % longer if it is given both.
    order = compute_order_inertial(len(x), source.tolist(), target.tolist(), y.tolist(), x.tolist())
    return np.array(order, np.int64)


def _as_list(numbers: Numbers) -> list[int]:
    """Return a view that RoutingKit reads like a list, which would take 40 bytes a number."""
    return cast(list[int], numbers.data)


@dataclass(slots=True)
class Path:
    """A path of least cost."""

    cost: int
    arcs: list[int]
    first: int
    """The node at which the path begins."""
    last: int


class Hierarchy:
    """The contraction hierarchy of a street network, without costs.

    Nodes and arcs are numbered from 0. Arc `i` leads from node `tails[i]` to node `heads[i]`.
    """

    def __init__(self, order: Numbers, tails: Numbers, heads: Numbers) -> None:
        """Build the hierarchy from `order`, which is the result of `node_order`.

        If the processor cannot run RoutingKit, only the length of `order` is used, as the node
        count.
        """
        self.nodes, self.arcs = len(order), len(tails)
        self.tails: Sequence[int] = tails.astype(np.int32).data
        self.heads: Sequence[int] = heads.astype(np.int32).data
        self.cch: CCH | None = None
        if processor.missing_feature() is None:
            self.cch = CCH(_as_list(order), _as_list(tails), _as_list(heads), False)


class Weights:
    """The hierarchy with costs applied. Only the thread that created it may search it."""

    def __init__(self, hierarchy: Hierarchy, costs: Numbers) -> None:
        """Apply `costs` to the hierarchy. There is one cost per arc, from 1 to `NEVER`."""
        self._hierarchy = hierarchy
        self._portable = None
        if hierarchy.cch is not None:
            self._query = CCHQuery(CCHMetric(hierarchy.cch, _as_list(costs)))
            return
        # Import the fallback search only when it is needed, because it loads SciPy, which uses a
        # lot of memory.
        from common.graphs.portable_search import PortableSearch

        tails, heads = np.array(hierarchy.tails, np.int64), np.array(hierarchy.heads, np.int64)
        self._portable = PortableSearch(hierarchy.nodes, tails, heads, NEVER)
        self._portable.set_costs(costs)

    def search(self, starts: list[tuple[int, int]], ends: list[tuple[int, int]]) -> Path | None:
        """Return the cheapest path from any start to any end, or None if there is no path.

        `starts` and `ends` hold pairs of a node and the extra cost of beginning or ending at that
        node.
        """
        if self._portable is not None:
            path = self._portable.search(starts, ends)
            return None if path is None else Path(*path)
        found = self._query.run_multi(starts, ends)
        cost = found.distance
        if cost is None or cost >= NEVER:
            return None
        # Take the first and last node from the arcs, because reading `node_path` would make
        # RoutingKit unpack the path a second time.
        if arcs := found.arc_path:
            return Path(cost, arcs, self._hierarchy.tails[arcs[0]], self._hierarchy.heads[arcs[-1]])
        [node] = found.node_path
        return Path(cost, arcs, node, node)
