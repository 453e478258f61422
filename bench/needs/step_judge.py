"""Finds barriers for wheelchairs on a walk. It reads the OSM file and uses none of our code."""

import math
import re
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

import osmium
from shapely import LineString, Point, STRtree

_ROUNDING_M = 0.12
"""A walk's coordinates have six decimals."""
_FOR_CARS = "residential|living_street|unclassified|service|tertiary|secondary|primary|trunk"
_UNFIT = {
    "highway": {"steps", "ladder"},
    "barrier": {"stile", "step", "turnstile", "full-height_turnstile", "kissing_gate"},
    "kerb": {"raised"},
    "wheelchair": {"no"},
    "smoothness": {"very_bad", "horrible", "very_horrible", "impassable"},
}


class StepJudge:
    """The steps, stiles, escalators, raised kerbs and unfit ways of one map."""

    def __init__(self, file: Path) -> None:
        self._narrow: float | None = None
        self._names: list[str] = []
        shapes: list[Point | LineString] = []
        roads, ways = [], []
        for each in osmium.FileProcessor(file).with_locations():
            tags = [f"{key}={value}" for key, value in each.tags if value in _UNFIT.get(key, ())]
            if isinstance(each, osmium.osm.Node) and tags:
                shapes.append(self._point(each.lon, each.lat))
                is_door = "entrance" in each.tags or each.tags.get("railway") == "subway_entrance"
                kind = "door" if is_door and "barrier" not in each.tags else "node"
                self._names.append(f"{kind} {each.id}: {tags[0]}")
            elif isinstance(each, osmium.osm.Way) and "highway" in each.tags:
                points = [self._point(n.lon, n.lat) for n in each.nodes if n.location.valid()]
                segments = [LineString(ends) for ends in pairwise(points)]
                if each.tags.get("area") != "yes":
                    ways += segments
                if tags:
                    shapes += segments
                    self._names += [f"way {each.id}: {tags[0]}"] * len(segments)
                elif re.match(_FOR_CARS, each.tags["highway"]):
                    roads += segments
        self._barriers, self._roads, self._ways = STRtree(shapes), STRtree(roads), STRtree(ways)

    def barriers_on(self, walk: Sequence[Sequence[float]]) -> set[str]:
        """Name the barriers that a line of (lon, lat) follows or passes through."""
        points = [self._point(*position) for position in walk]
        found = set()
        for a, b in pairwise(points):
            if a.distance(b) > 3 * _ROUNDING_M:
                found |= {self._names[n] for n in _at(self._barriers, a) & _at(self._barriers, b)}
        for before, here, after in zip(points, points[1:], points[2:], strict=False):
            for name in (self._names[n] for n in _at(self._barriers, here)):
                # The tags of a crossing's node do not concern somebody who follows the road.
                on_road = _at(self._roads, before) and _at(self._roads, after)
                if name.startswith("node") and ("barrier" in name or not on_road):
                    found.add(name)
                # Somebody who stays on a square passes the doors on its outline without entering.
                beside = _at(self._ways, before) | _at(self._ways, after)
                if name.startswith("door") and beside & _at(self._ways, here):
                    found.add(name)
        return found

    def _point(self, lon: float, lat: float) -> Point:
        self._narrow = self._narrow or math.cos(math.radians(lat))
        return Point(111_195 * lon * self._narrow, 111_195 * lat)


def _at(shapes: STRtree, point: Point) -> set[int]:
    return set(shapes.query(point, "dwithin", _ROUNDING_M).tolist())
