"""Find the estates of a street network, and their thresholds.

An estate consists of connected private ways and gates, and of the streets that lie behind them. A
threshold is a very short edge at which a walk enters or leaves one. `core.threshold_cost` makes it
so expensive that no walk passes through. On an edge of ordinary length, that cost would force those
who live along the edge to leave by its nearer end.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ops.loading.streets.arrays import Flags, Floats, Integers, components
from ops.loading.streets.edges import Edges, split
from ops.loading.streets.features import Way
from ops.loading.tag_rules import Rules


class Access(NamedTuple):
    """For each edge, its estate (0 if none), and the flags that core.road_edges describes."""

    estate: NDArray[np.int32]
    is_threshold: Flags
    is_gate: Flags
    is_private: Flags
    is_for_customers: Flags


class Reserved(NamedTuple):
    """Flags for the edges, and for the gates at their ends, that only one group may pass."""

    ways: Flags
    gates: Flags


class _Layout(NamedTuple):
    """Whether each edge lies outside all estates, and the estate and the flags of each end."""

    is_open: Flags
    zone: NDArray[np.int32]
    is_threshold: Flags
    is_gate: Flags


def find(
    edges: Edges, ways: Sequence[Way], residents: Reserved, customers: Reserved, rules: Rules
) -> tuple[Edges, Access]:
    """Cut thresholds and gates off the edges, and drop private ways that nothing leads to."""
    either = Reserved(residents.ways | customers.ways, residents.gates | customers.gates)
    if not either.ways.any() and not either.gates.any():
        return edges, Access(np.zeros(len(edges.way), np.int32), *[either.ways] * 4)
    island = _parts(edges.ends, np.ones_like(either.ways), np.zeros_like(either.gates))[:, 0]
    is_through = np.array([way.highway in rules.through_road for way in ways], bool)[edges.way]
    size = edges.length_m() + rules.largest_estate_m * is_through
    outer = _layout(edges.ends, either, island, size, rules)
    # Residents' ways keep their own thresholds. Otherwise a zoo's staff gate would cost a
    # visitor no more than its entrance.
    inner = _layout(edges.ends, residents, island, size, rules)
    is_threshold, is_gate = outer.is_threshold | inner.is_threshold, outer.is_gate | inner.is_gate
    # Only a way's own tags drop it, so that people can walk within grounds that have no way in.
    is_ordinary = np.array([not way.is_private for way in ways], bool)[edges.way]
    is_reached = (np.bincount(island, is_ordinary) > 0)[island]
    is_kept = np.insert(is_threshold | is_gate, 1, is_reached, axis=1)

    def of_pieces(at_ends: NDArray[Any], between: ArrayLike = False) -> NDArray[Any]:
        return np.insert(at_ends, 1, between, axis=1)[is_kept]

    estate = of_pieces(outer.zone, np.where(outer.is_open, 0, outer.zone[:, 0]))
    whole = np.nonzero(is_kept)[0]
    return split(edges, is_kept), Access(
        estate,
        of_pieces(is_threshold),
        of_pieces(is_gate),
        either.ways[whole],
        (estate > 0) & inner.is_open[whole] & ~of_pieces(residents.gates),
    )


def _layout(
    ends: Integers, reserved: Reserved, island: NDArray[np.int32], size: Floats, rules: Rules
) -> _Layout:
    """Find the estates behind what is reserved. `island` is each edge's connected component.

    Streets behind a private way that are very long in total, or include a through road, are a
    district of their own. The private ways within it are then no short cuts either.
    """
    at_gate = reserved.gates & (np.bincount(ends.ravel()) > 1)[ends]
    part = _parts(ends, ~reserved.ways, at_gate)[:, 0]
    total = np.bincount(part, size * ~reserved.ways)[part]
    largest = np.zeros(island.max() + 1)
    np.maximum.at(largest, island, total)
    is_open = ~reserved.ways & (total >= np.minimum(largest, rules.largest_estate_m)[island])

    at_open = _meets(ends, is_open[:, None] & ~at_gate)
    is_mouth = np.where(is_open[:, None], at_gate, at_open)
    zone = _parts(ends, ~is_open, at_open & is_mouth) + 1
    # An estate with a single mouth, such as a driveway, is no short cut and needs no threshold.
    leads_on = (np.bincount(zone[is_mouth], minlength=zone.max() + 1) > 1)[zone]
    is_threshold = is_mouth & (leads_on | at_open & is_open[:, None])
    # The directions need not name a gate if they name the private way behind it.
    is_gate = is_mouth & at_gate & ~_meets(ends, reserved.ways)
    return _Layout(is_open, zone, is_threshold, is_gate)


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
