"""Apply gates, grounds and barriers for wheels to the edges of a street network."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from ops.loading.streets import estates, steps, walkable
from ops.loading.streets.arrays import Flags, Integers
from ops.loading.streets.barriers import Barriers
from ops.loading.streets.edges import Edges, split
from ops.loading.streets.features import Way
from ops.loading.streets.grounds import Grounds, edges_within
from ops.loading.tag_rules import Rules


def leads_past_doors(ways: Sequence[Way]) -> Flags:
    """Flag squares and sidewalks. One that shares a node with a house does not lead through it."""
    return np.array([way.is_area or way.is_sidewalk for way in ways], bool)


def apply(
    edges: Edges, ways: Sequence[Way], barriers: Barriers, grounds: Sequence[Grounds], rules: Rules
) -> tuple[Edges, estates.Access, Integers]:
    """Return the edges with a short piece at each threshold and barrier, and who may use them.

    The last array has an index in `steps.BARRIERS` for each piece at a barrier, and otherwise 0.
    """
    is_alongside = leads_past_doors(ways)
    is_road = np.array([walkable.is_for_cars(way.highway, rules) for way in ways], bool)

    def stopped_by(nodes: Sequence[int]) -> Flags:
        is_past = edges.ends_at(barriers.doors) & is_alongside[edges.way, None]
        is_past |= edges.ends_at(barriers.of_paths) & is_road[edges.way, None]
        return edges.ends_at(nodes) & ~is_past

    def reserved(group: str, by_tags: list[bool], gates: list[int]) -> estates.Reserved:
        areas = [area for area in grounds if area.entry.admits == group]
        is_within = edges_within(areas, edges, ways, rules)
        return estates.Reserved(np.array(by_tags, bool)[edges.way] | is_within, stopped_by(gates))

    residents = reserved("residents", [way.is_private for way in ways], barriers.private)
    customers = reserved(
        "customers", [way.is_for_customers for way in ways], barriers.for_customers
    )
    edges, access = estates.find(edges, ways, residents, customers, rules)

    at_barrier = stopped_by(list(barriers.for_wheels))
    kinds = np.zeros(at_barrier.shape, np.int64)
    if not at_barrier.any():
        return edges, access, kinds[:, 0]
    kinds[at_barrier] = [barriers.for_wheels[n] for n in edges.node[edges.ends[at_barrier]]]
    # Thresholds and gates are short already, and two pieces of a threshold would cost twice.
    is_short = access.is_threshold | access.is_gate
    is_kept = np.insert(at_barrier & ~is_short[:, None], 1, True, axis=1)
    whole = np.nonzero(is_kept)[0]
    return (
        split(edges, is_kept),
        estates.Access._make(column[whole] for column in access),
        np.insert(kinds, 1, kinds.max(axis=1) * is_short, axis=1)[is_kept],
    )


def mark_difficult(
    edges: Edges,
    ways: Sequence[Way],
    dividers: Sequence[Any],
    access: estates.Access,
    barrier: Integers,
) -> None:
    """Note in `barrier` the other edges that are soft or steep, or pass what divides a square."""
    import shapely  # Imported late, so that other `saferoute` commands start faster.

    flags = [(way.is_difficult, way.is_area, not way.step_barrier) for way in ways]
    is_difficult, is_area, is_free = np.array(flags, bool)[edges.way].T
    is_free &= barrier == 0
    # Ten times the cost of a threshold would exceed the route engine's integers.
    barrier[is_difficult & is_free & ~access.is_threshold] = steps.BARRIERS.index("difficult")
    if dividers and len(on_squares := np.flatnonzero(is_area & is_free)):
        lines = [shapely.linestrings(edges.lonlat[a : b + 1]) for a, b in edges.spans[on_squares]]
        divided = on_squares[shapely.STRtree(lines).query(dividers, "intersects")[1]]
        barrier[divided] = steps.BARRIERS.index("unfit")
