"""The ways, areas and lines that are read from an OSM file."""

from array import array
from dataclasses import dataclass, field
from itertools import islice
from typing import Any, Literal, NamedTuple

from ops.loading.streets.walkable import TimedTags


class Way(NamedTuple):
    """A walkable way: its display attributes, allowed direction and opening hours."""

    osm_way_id: int
    highway: str
    name: str | None
    is_lit: bool | None
    direction: int
    hours: TimedTags | None = None
    level: int = 0
    has_sidewalk: bool | None = None
    is_sidewalk: bool = False
    speed_kmh: float | None = None
    is_private: bool = False
    is_area: bool = False
    is_for_customers: bool = False
    is_public: bool = False
    """Whether its own tags admit everybody, even within private grounds."""
    season: TimedTags | None = None
    floor: float | None = None
    has_separate_sidewalk: bool = False
    step_barrier: str | None = None
    is_step_free_known: bool = False
    is_difficult: bool = False
    conveyance: str | None = None
    lamp_hours: str | None = None
    is_parking_aisle: bool = False
    is_covered: bool = False
    is_roundabout: bool = False


class Entry(NamedTuple):
    """The opening hours of some grounds, and the group that they admit."""

    hours: TimedTags | None
    admits: Literal["everybody", "customers", "residents"]
    is_assumed: bool = False
    """Whether only the kind of grounds suggests this, so that their streets stay public."""


class CarPark(NamedTuple):
    """A parking building or an underground car park."""

    is_underground: bool
    hours: TimedTags | None


@dataclass(slots=True)
class Area:
    """An area of the map that matters for walking.

    `way` is set for a square that can be walked across, `entry` for restricted grounds, and
    `kind` for an area that belongs in `core.road_surroundings`.
    """

    way: Way | None
    entry: Entry | None
    kind: str | None
    """The area's kind in `core.road_surroundings`, or None if it is not stored there."""
    members: tuple[int, ...] = ()
    """The ids of the ways that form its outline."""
    lines: list[int] = field(default_factory=list)
    """The indexes in `Lines` of the lines that form the area's outline."""
    unfenced_entry: Entry | None = None
    """This replaces `entry` if the grounds turn out to have no fence and no gate."""
    car_park: CarPark | None = None
    is_enclosed: bool = False
    is_solid: bool = False
    is_steps: bool = False
    obstacles: list[Any] = field(default_factory=list)
    """The shapes of the buildings, ponds and fences on a square, in degrees."""
    steps: list[Any] = field(default_factory=list)
    """The shapes on a square that stop only wheels."""


class Lines:
    """Polylines in flat arrays, each with its `Way` if it is walkable.

    Line i has `sizes[i]` nodes. `x` and `y` are degrees times 10^7, or 2^31 - 1 if unknown.
    """

    def __init__(self) -> None:
        self.ways: list[Way | None] = []
        self.sizes, self.node = array("q"), array("q")
        self.x, self.y = array("i"), array("i")

    def add(self, nodes: Any, way: Way | None) -> int:
        """Append a line and return its index."""
        # islice avoids iterating past the end, where osmium would throw a slow C++ exception.
        for reference in islice(nodes, len(nodes)):
            location = reference.location
            self.node.append(reference.ref)
            self.x.append(location.x)
            self.y.append(location.y)
        self.sizes.append(len(nodes))
        self.ways.append(way)
        return len(self.ways) - 1
