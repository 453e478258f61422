"""Find the least-cost walk between two points that may lie anywhere along their links.

A walk is a plain list of `Piece` tuples, because for a hundred links NumPy's overhead would take
longer than the search itself.
"""

from collections.abc import Callable

from common.graphs.hierarchy import NEVER, Path
from routing.network import Network

Piece = tuple[int, float, float]
"""The part of a link that a walk uses: (link index, entry position, exit position). A position is a
fraction of the link's length, measured from its source node.
"""
Point = tuple[int, float]
"""A position on a link: (link index, fraction of the link's length from its source node)."""
Search = Callable[[list[tuple[int, int]], list[tuple[int, int]]], Path | None]
"""A function like `Weights.search`."""


def least_walk(
    network: Network, search: Search, cost_of: Callable[[Piece], float], start: Point, end: Point
) -> list[Piece] | None:
    """Return the least-cost walk from one point to another, or None if there is no walk.

    `cost_of` prices the pieces of the links on which `start` and `end` lie. A piece that costs
    `NEVER` or more is not used.
    """
    leave, firsts = _connect_to_nodes(network, cost_of, start, is_start=True)
    arrive, lasts = _connect_to_nodes(network, cost_of, end, is_start=False)
    path = search(leave, arrive) if leave and arrive else None
    (link, begin), (last_link, until) = start, end
    if link == last_link and network.links.direction[link] * (until - begin) >= 0:
        cost = cost_of((link, begin, until))
        if cost < NEVER and (path is None or cost <= path.cost):
            return [(link, begin, until)]
    if path is None:
        return None
    of_arc, forth = network.links.of_arc, network.forth
    passed = [(of_arc[arc], 0, 1) if arc < forth else (of_arc[arc], 1, 0) for arc in path.arcs]
    first, last = firsts[path.first], lasts[path.last]
    # With rounded costs, it may be free to pass a point right beside a node and turn back.
    if passed and passed[0][0] == link:
        first = (link, begin, passed.pop(0)[2])
    if passed and passed[-1][0] == last_link:
        last = (last_link, passed.pop()[1], until)
    return [first, *passed, last]


def _connect_to_nodes(
    network: Network, cost_of: Callable[[Piece], float], point: Point, *, is_start: bool
) -> tuple[list[tuple[int, int]], dict[int, Piece]]:
    """Connect a start or a destination to the nodes at both ends of its link.

    Returns a list of (node, cost between the point and the node), and a dict with the `Piece`
    between the point and each node. A node is omitted if a one-way link forbids that piece. No link
    is a loop, so the two nodes differ.
    """
    (link, at), links = point, network.links
    found, pieces = [], {}
    for node, fraction in ((links.target[link], 1.0), (links.source[link], 0.0)):
        begin, end = (at, fraction) if is_start else (fraction, at)
        cost = cost_of((link, begin, end))
        # Never walk a one-way link in the forbidden direction. A point that lies exactly on a node
        # (end == begin) is connected to that node whatever the link's direction.
        if links.direction[link] * (end - begin) >= 0 and cost < NEVER:
            found.append((node, round(cost)))
            pieces[node] = (link, begin, end)
    return found, pieces
