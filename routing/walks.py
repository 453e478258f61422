"""A walk between two points along links: what is searched, and the pieces it is made of.

Walks are lists: for a hundred links, NumPy's calls take longer than the search itself.
"""

from dataclasses import dataclass

from common.hierarchy import Weights
from routing.network import Floats, Network

Piece = tuple[int, float, float]
"""A link, and from where to where it is walked, as fractions from its source."""


@dataclass(frozen=True, slots=True)
class Point:
    """A point on a link."""

    link: int
    fraction: float


def least_walk(
    network: Network, weights: Weights, costs: Floats, start: Point, end: Point
) -> list[Piece] | None:
    """The walk of least cost from one point to another; none if no walk leads there."""
    leave = _ways(network, costs, start, is_start=True)
    arrive = _ways(network, costs, end, is_start=False)
    path = None
    if leave and arrive:
        path = weights.search([way[:2] for way in leave], [way[:2] for way in arrive])
    along = network.direction.item(start.link) * (end.fraction - start.fraction)
    if start.link == end.link and along >= 0:
        cost = abs(end.fraction - start.fraction) * costs[start.link]
        if path is None or cost <= path.cost:
            return [(start.link, start.fraction, end.fraction)]
    if path is None:
        return None
    first = min(way[1:] for way in leave if way[0] == path.first)[1]
    last = min(way[1:] for way in arrive if way[0] == path.last)[1]
    link, forth = network.arc_link.item, network.forth
    passed = [(link(arc), 0, 1) if arc < forth else (link(arc), 1, 0) for arc in path.arcs]
    return [first, *passed, last]


def _ways(
    network: Network, costs: Floats, point: Point, *, is_start: bool
) -> list[tuple[int, int, Piece]]:
    """How the crossings at both ends of a link are reached from a point on it, or the point from
    them: the crossing, the cost, and the piece of the link.
    """
    link, at = point.link, point.fraction
    direction, cost = network.direction.item(link), costs.item(link)
    found = []
    for node, fraction in ((network.target.item(link), 1.0), (network.source.item(link), 0.0)):
        begin, end = (at, fraction) if is_start else (fraction, at)
        # Who stands at a crossing has reached it, whatever the direction.
        if direction * (end - begin) >= 0:
            found.append((node, round(abs(end - begin) * cost), (link, begin, end)))
    return found
