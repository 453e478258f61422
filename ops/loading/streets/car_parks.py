"""Find the ways inside parking buildings and underground car parks.

`core.mark_isolation` rates them like tunnels, and they close with their car park.
"""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import numpy as np

from ops.loading.streets import grounds, walkable
from ops.loading.streets.edges import Edges
from ops.loading.streets.features import CarPark, Way
from ops.loading.tag_rules import Rules, Tags


class Inside(NamedTuple):
    """An edge in a car park. `outline` is a Shapely geometry, or None if the map has none."""

    edge: int
    outline: Any = None
    hours: walkable.TimedTags | None = None


def car_park(tags: Tags, rules: Rules) -> CarPark | None:
    """Describe an area that is a parking building or an underground car park, or return None."""
    is_for_parking = rules.car_park.matches(tags)
    is_underground = is_for_parking and rules.underground.matches(tags)
    has_walls = tags.get("building") not in (None, *rules.open_building)
    # The key `parking` may say that the cars stand on the building's roof.
    is_plain_building = is_for_parking and has_walls and not tags.get("parking")
    if is_underground or is_plain_building or rules.parking_building.matches(tags):
        return CarPark(is_underground, grounds.tagged_hours(tags, rules))
    return None


def is_covered(tags: Tags, rules: Rules) -> bool:
    """Return whether a way's tags put it under a roof, or below something else."""
    is_below = (tags.get("layer") or "").startswith("-") or rules.underground.matches(tags)
    return is_below or walkable.level(tags) < 0 or rules.covered.matches(tags)


def edges_inside(
    car_parks: Sequence[tuple[CarPark, Any]], edges: Edges, ways: Sequence[Way], rules: Rules
) -> Iterator[Inside]:
    """Yield the edges that lie in these car parks and their outlines, and the covered aisles."""
    outlined = set()
    for edge, area in grounds.overlaps([outline for _, outline in car_parks], edges):
        place, outline = car_parks[area]
        if _belongs_to(ways[edges.way[edge]], place, rules):
            outlined.add(edge)
            yield Inside(edge, outline, place.hours)
    # Many car parks are mapped only as a node, or by their entrances.
    is_covered_aisle = np.array([way.is_parking_aisle and way.is_covered for way in ways])
    for edge in np.flatnonzero(is_covered_aisle[edges.way]).tolist():
        if edge not in outlined:
            yield Inside(edge)


def _belongs_to(way: Way, place: CarPark, rules: Rules) -> bool:
    """Return whether a way within the outline is in the car park, and not above or beside it."""
    is_bridge = way.level > 0 and way.floor is None
    if not grounds.is_minor(way, rules) or (is_bridge and not way.is_parking_aisle):
        return False
    # An underground car park often lies below a square, whose paths are in the open air.
    return not place.is_underground or way.is_covered or way.is_parking_aisle
