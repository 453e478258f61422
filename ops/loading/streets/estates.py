"""Find the estates of a street network, and their thresholds.

An estate consists of connected private ways and gates, and of the streets that lie behind them. A
threshold is a very short edge at which a walk enters or leaves one. `core.threshold_cost` makes it
so expensive that no walk passes through. On an edge of ordinary length, that cost would force those
who live along the edge to leave by its nearer end.
"""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ops.loading.streets.arrays import Flags, Floats, Integers, components, segment_metres
from ops.loading.streets.features import Way
from ops.loading.tag_rules import Rules

_THRESHOLD_M = 0.5


class Edges(NamedTuple):
    """Edge e joins the two vertices `ends[e]`, which lie at the indexes `spans[e]` of `lonlat`."""

    way: Integers
    spans: Integers
    ends: Integers
    lonlat: Floats

    def length_m(self) -> Floats:
        """Return the length of each edge on the spheroid."""
        walked = np.concatenate(([0.0], np.cumsum(segment_metres(self.lonlat))))
        return walked[self.spans[:, 1]] - walked[self.spans[:, 0]]


class Access(NamedTuple):
    """For each edge, its estate (0 if none), and whether it is a threshold or a private gate."""

    estate: NDArray[np.int32]
    is_threshold: Flags
    is_gate: Flags


def find(edges: Edges, ways: Sequence[Way], at_gate: Flags, rules: Rules) -> tuple[Edges, Access]:
    """Cut thresholds and gates off the edges, and drop private ways that no public way leads to.

    `at_gate` says for both ends of each edge whether a private gate or door is there.
    """
    ends = edges.ends
    is_private = np.array([way.is_private for way in ways], bool)[edges.way]
    at_gate = at_gate & (np.bincount(ends.ravel()) > 1)[ends]
    if not is_private.any() and not at_gate.any():
        return edges, Access(np.zeros(len(ends), np.int32), is_private, is_private)
    is_open, is_reached = _open_edges(edges, ways, is_private, at_gate, rules)
    at_open = _meets(ends, is_open[:, None] & ~at_gate)
    is_mouth = np.where(is_open[:, None], at_gate, at_open)
    zone = _parts(ends, ~is_open, at_open & is_mouth) + 1
    # An estate with a single mouth, such as a driveway, is no short cut and needs no threshold.
    leads_on = (np.bincount(zone[is_mouth], minlength=zone.max() + 1) > 1)[zone]
    is_threshold = is_mouth & (leads_on | at_open & is_open[:, None])
    # The directions need not name a gate if they name the private way behind it.
    is_gate = is_mouth & at_gate & ~_meets(ends, is_private)
    is_kept = np.insert(is_threshold | is_gate, 1, is_reached, axis=1)
    return _split(edges, is_kept), Access(
        np.insert(zone, 1, np.where(is_open, 0, zone[:, 0]), axis=1)[is_kept],
        np.insert(is_threshold, 1, False, axis=1)[is_kept],
        np.insert(is_gate, 1, False, axis=1)[is_kept],
    )


def _open_edges(
    edges: Edges, ways: Sequence[Way], is_private: Flags, at_gate: Flags, rules: Rules
) -> tuple[Flags, Flags]:
    """Return which edges lie outside all estates, and which are connected to such an edge.

    Streets behind a private way that are very long in total, or include a through road, are a
    district of their own. The private ways within it are then no short cuts either.
    """
    whole = _parts(edges.ends, np.ones_like(is_private), np.zeros_like(at_gate))[:, 0]
    part = _parts(edges.ends, ~is_private, at_gate)[:, 0]
    is_through = np.array([way.highway in rules.through_road for way in ways], bool)[edges.way]
    size = np.bincount(
        part, (edges.length_m() + rules.largest_estate_m * is_through) * ~is_private
    )[part]
    largest = np.zeros(whole.max() + 1)
    np.maximum.at(largest, whole, size)
    return ~is_private & (size >= np.minimum(largest, rules.largest_estate_m)[whole]), (
        largest > 0
    )[whole]


def _meets(ends: Integers, chosen: Flags) -> Flags:
    """Return for each end whether one of the chosen ends or edges is at its vertex."""
    is_met = np.zeros(ends.max() + 1, bool)
    is_met[ends[chosen]] = True
    return is_met[ends]


def _parts(ends: Integers, is_used: Flags, is_detached: Flags) -> NDArray[np.int32]:
    """Return each end's component in the graph of the used edges, without the detached joints."""
    own = ends.astype(np.int32)
    own[is_detached] = ends.max() + 1 + np.arange(np.count_nonzero(is_detached))
    source, target = own[is_used].T
    return components(source, target, int(own.max()) + 1)[1].astype(np.int32)[own]


def _split(edges: Edges, is_kept: Flags) -> Edges:
    """Divide each edge into a short head, a body and a short tail, as far as `is_kept` has them."""
    edge, side = np.nonzero(is_kept[:, ::2])
    at = edges.spans[edge, side]
    order = np.lexsort((side, at - side))
    edge, side, at = edge[order], side[order], at[order]
    segments = edges.lonlat[np.column_stack((at, at + 1 - 2 * side))]
    share = np.minimum(1 / 3, _THRESHOLD_M / segment_metres(segments.reshape(-1, 2))[::2])
    points = segments[:, 0] + share[:, None] * (segments[:, 1] - segments[:, 0])
    before, added = at + 1 - side, np.arange(len(at))

    counts = is_kept.sum(axis=1)
    spans, ends = np.repeat(edges.spans, counts, axis=0), np.repeat(edges.ends, counts, axis=0)
    spans += np.searchsorted(before, spans, "right")
    # Each new point ends this piece, and begins the next.
    piece = np.cumsum(counts)[edge] - np.where(side, 2, counts[edge])
    spans[piece, 1] = spans[piece + 1, 0] = before + added
    ends[piece, 1] = ends[piece + 1, 0] = edges.ends.max() + 1 + added
    lonlat = np.insert(edges.lonlat, before, points, axis=0)
    return Edges(np.repeat(edges.way, counts), spans, ends, lonlat)
