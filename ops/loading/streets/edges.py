"""The edges of a street network while it is built, and the short pieces that stand for a point."""

from collections.abc import Iterable
from typing import NamedTuple

import numpy as np

from ops.loading.streets.arrays import Flags, Floats, Integers, among, segment_metres
from ops.loading.streets.squares import FIRST_ADDED_ID

_PIECE_M = 0.5


class Edges(NamedTuple):
    """Edge e joins the two vertices `ends[e]`, which lie at the indexes `spans[e]` of `lonlat`."""

    way: Integers
    spans: Integers
    ends: Integers
    lonlat: Floats
    node: Integers
    """The OSM node of each vertex."""

    def ends_at(self, nodes: Iterable[int]) -> Flags:
        """Return for both ends of each edge whether one of these OSM nodes is there."""
        return among(self.node, np.fromiter(nodes, np.int64))[self.ends]

    def length_m(self) -> Floats:
        """Return the length of each edge on the spheroid."""
        walked = np.concatenate(([0.0], np.cumsum(segment_metres(self.lonlat))))
        lengths: Floats = walked[self.spans[:, 1]] - walked[self.spans[:, 0]]
        return lengths


def split(edges: Edges, is_kept: Flags) -> Edges:
    """Divide each edge into a short head, a body and a short tail, as far as `is_kept` has them."""
    edge, side = np.nonzero(is_kept[:, ::2])
    at = edges.spans[edge, side]
    order = np.lexsort((side, at - side))
    edge, side, at = edge[order], side[order], at[order]
    segments = edges.lonlat[np.column_stack((at, at + 1 - 2 * side))]
    share = np.minimum(1 / 3, _PIECE_M / segment_metres(segments.reshape(-1, 2))[::2])
    points = segments[:, 0] + share[:, None] * (segments[:, 1] - segments[:, 0])
    before, added = at + 1 - side, np.arange(len(at))

    counts = is_kept.sum(axis=1)
    spans, ends = np.repeat(edges.spans, counts, axis=0), np.repeat(edges.ends, counts, axis=0)
    spans += np.searchsorted(before, spans, "right")
    # Each new point ends this piece, and begins the next.
    piece = np.cumsum(counts)[edge] - np.where(side, 2, counts[edge])
    spans[piece, 1] = spans[piece + 1, 0] = before + added
    ends[piece, 1] = ends[piece + 1, 0] = len(edges.node) + added
    lonlat = np.insert(edges.lonlat, before, points, axis=0)
    node = np.append(edges.node, np.full(len(at), FIRST_ADDED_ID))
    return Edges(np.repeat(edges.way, counts), spans, ends, lonlat, node)
