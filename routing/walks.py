"""A walk between two points along links: what is searched, and the pieces it is made of."""

from dataclasses import dataclass

import numpy as np

from common.hierarchy import Numbers, Path, Weights
from routing.network import Floats, Network

_Piece = tuple[int, float, float]
"""A link, and from which fraction to which it is walked."""


@dataclass(frozen=True, slots=True)
class Point:
    """A point on a link."""

    link: int
    fraction: float


@dataclass(frozen=True, slots=True)
class Pieces:
    """Pieces of links in walking order: from where to where, as fractions from the source."""

    links: Numbers
    begins: Floats
    ends: Floats

    def whole(self) -> "Pieces":
        """Without pieces of no length; the first, if there are no others."""
        has_length = self.begins != self.ends
        if has_length.all():
            return self
        kept = has_length if has_length.any() else slice(1)
        return Pieces(self.links[kept], self.begins[kept], self.ends[kept])

    def nodes(self, network: Network) -> Numbers:
        """The crossings that they touch."""
        links, at = np.tile(self.links, 2), np.concatenate([self.begins, self.ends])
        crossings = np.where(at == 1, network.target[links], network.source[links])
        touched: Numbers = crossings[at % 1 == 0]
        return touched


def joined(parts: list[Pieces]) -> Pieces:
    """One walk after the other."""
    if len(parts) == 1:
        return parts[0]
    return Pieces(
        np.concatenate([part.links for part in parts]),
        np.concatenate([part.begins for part in parts]),
        np.concatenate([part.ends for part in parts]),
    )


def least_walk(
    network: Network, weights: Weights, costs: Floats, start: Point, end: Point
) -> Pieces | None:
    """The walk of least cost from one point to another; none if no walk leads there."""
    leave = _ways(network, costs, start, is_start=True)
    arrive = _ways(network, costs, end, is_start=False)
    path = None
    if leave and arrive:
        path = weights.search([way[:2] for way in leave], [way[:2] for way in arrive])
    along = network.direction[start.link] * (end.fraction - start.fraction)
    if start.link == end.link and along >= 0:
        cost = abs(end.fraction - start.fraction) * costs[start.link]
        if path is None or cost <= path.cost:
            return Pieces(
                *(np.array([each]) for each in (start.link, start.fraction, end.fraction))
            )
    if path is None:
        return None
    first = min(way[1:] for way in leave if way[0] == path.first)[1]
    last = min(way[1:] for way in arrive if way[0] == path.last)[1]
    return _passed(network, first, path, last)


def _ways(
    network: Network, costs: Floats, point: Point, *, is_start: bool
) -> list[tuple[int, int, _Piece]]:
    """How the crossings at both ends of a link are reached from a point on it, or the point from
    them: the crossing, the cost, and the piece of the link.
    """
    link, at = point.link, point.fraction
    direction, cost = int(network.direction[link]), float(costs[link])
    found = []
    for node, fraction in ((network.target[link], 1.0), (network.source[link], 0.0)):
        begin, end = (at, fraction) if is_start else (fraction, at)
        # Who stands at a crossing has reached it, whatever the direction.
        if direction * (end - begin) >= 0:
            found.append((int(node), round(abs(end - begin) * cost), (link, begin, end)))
    return found


def _passed(network: Network, first: _Piece, path: Path, last: _Piece) -> Pieces:
    """The links that a path takes from end to end, between the pieces before and after it."""
    arcs = np.array([0, *path.arcs, 0], np.int64)  # with room for both: to join arrays takes longer
    links, begins = network.arc_link[arcs], (arcs >= network.forth).astype(float)
    ends = 1 - begins
    links[0], begins[0], ends[0] = first
    links[-1], begins[-1], ends[-1] = last
    return Pieces(links, begins, ends)
