"""Measure a walk's traffic and its metres away from streets, from the OpenStreetMap file alone.

Neither the product's code nor its import is used. README.md defines the measures.
"""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

import numpy as np
import numpy.typing as npt
import osmium
import shapely
from pyproj import Transformer

from bench.risk.yardstick import points_along

Tags = Mapping[str, str]
Geometries = npt.NDArray[np.object_]
MAIN = {"trunk", "trunk_link", "primary", "primary_link", "secondary", "secondary_link"}
ALWAYS_FAST = {"trunk", "trunk_link", "primary_link"}
MAY_BE_FAST = MAIN | {"tertiary", "tertiary_link", "unclassified"}
ROADS = MAY_BE_FAST | {"residential", "living_street", "road"}
GREEN = {
    "leisure": ("park", "nature_reserve", "golf_course"),
    "natural": ("wood", "scrub"),
    "landuse": ("forest", "cemetery", "allotments", "vineyard", "farmland", "meadow"),
}
FAST_KMH, KM_PER_MILE = 60, 1.609
STREET_REACH_M, MARKING_REACH_M, PARK_EDGE_M = 30, 30, 15
# A walk that stays on a main road for this long follows it. Contacts that are closer together, as
# on a dual carriageway, are one crossing.
CROSSING_M = 40
# These two count the points along a walk, which are 5 m apart.
POINTS_AROUND, POINTS_AT_ENDS = 10, 5
# Answers round their coordinates, so a walk misses the map's nodes by a few centimetres.
SAME_NODE_M = 0.3


class Findings(NamedTuple):
    """A walk's metres on fast roads and away from streets, and its crossings."""

    fast_m: float
    off_street_m: float
    """The metres away from streets, in parks or in tunnels."""
    unmarked_crossings: int


class StreetMap:
    """The ways, parks and marked crossings of an OpenStreetMap file, in the UTM zone `srid`."""

    def __init__(self, osm_file: Path, srid: int) -> None:
        ways, tags, parks, markings = [], [], [], []
        objects = osmium.FileProcessor(osm_file, osmium.osm.NODE | osmium.osm.WAY).with_locations()
        for found in objects.with_filter(osmium.filter.EmptyTagFilter()):
            if found.is_node():
                if is_marking(found.tags):
                    markings.append(shapely.Point(found.lon, found.lat))
                continue
            nodes = [(node.lon, node.lat) for node in found.nodes if node.location.valid()]
            if len(nodes) > 1 and (
                "highway" in found.tags or found.tags.get("railway") == "platform"
            ):
                ways.append(shapely.LineString(nodes))
                tags.append(dict(found.tags))
            if len(nodes) > 3 and found.is_closed() and is_green(found.tags):
                parks.append(shapely.Polygon(nodes))
        lines = projected(ways, srid)
        highway = np.array([each.get("highway", "") for each in tags])
        tunnel = np.array([each.get("tunnel", "no") for each in tags])
        self._is_fast = np.array([is_fast(each) for each in tags])
        self._is_main = np.isin(highway, list(MAIN))
        self._is_road = np.isin(highway, list(ROADS))
        self._is_tunnel = tunnel == "yes"
        self._ways = shapely.STRtree(lines)
        is_street = (self._is_road | (highway == "pedestrian")) & (tunnel == "no")
        self._streets = shapely.STRtree(lines[is_street])
        self._main_nodes = shapely.STRtree(
            shapely.points(shapely.get_coordinates(lines[self._is_main]))
        )
        self._markings = shapely.STRtree(projected(markings, srid))
        self._parks = shapely.STRtree(
            shapely.buffer(shapely.make_valid(projected(parks, srid)), -PARK_EDGE_M)
        )

    def examine(self, walk: shapely.LineString) -> Findings:
        """Classify points 5 m apart along a walk by the nearest way, and find its crossings."""
        points = shapely.points(points_along(np.array([walk]))[0])
        way = self._ways.nearest(points)
        is_off_street = (
            ~is_near(self._streets, points, STREET_REACH_M)
            | (is_near(self._parks, points, 0) & ~self._is_road[way])
            | self._is_tunnel[way]
        )
        crossings = self._crossings(walk, self._is_main[way])
        step_m = walk.length / len(points)
        return Findings(
            step_m * int(self._is_fast[way].sum()),
            step_m * int(is_off_street.sum()),
            int((~is_near(self._markings, crossings, MARKING_REACH_M)).sum()),
        )

    def _crossings(self, walk: shapely.LineString, is_on_main: npt.NDArray[np.bool_]) -> Geometries:
        """Return the corners at which a walk touches a main road without following it."""
        corners = shapely.points(walk.coords)
        along_m = np.cumsum([0, *shapely.distance(corners[:-1], corners[1:])])
        step_m = walk.length / len(is_on_main)
        crossings: list[int] = []
        for corner in np.flatnonzero(is_near(self._main_nodes, corners, SAME_NODE_M)):
            point = int(along_m[corner] / step_m)
            around = is_on_main[max(0, point - POINTS_AROUND) : point + POINTS_AROUND]
            is_at_end = not POINTS_AT_ENDS <= point < len(is_on_main) - POINTS_AT_ENDS
            is_counted = crossings and along_m[corner] - along_m[crossings[-1]] <= CROSSING_M
            if not is_at_end and not is_counted and around.sum() * step_m < CROSSING_M:
                crossings.append(corner)
        return corners[crossings]


def is_fast(tags: Tags) -> bool:
    """Return whether a way is a fast road without a mapped sidewalk."""
    if tags.get("sidewalk", tags.get("sidewalk:both")) in ("yes", "both", "left", "right"):
        return False
    limit = re.match(r"(\d+)\s*(mph)?", tags.get("maxspeed", ""))
    kmh = int(limit[1]) * (KM_PER_MILE if limit[2] else 1) if limit else 0
    highway = tags.get("highway")
    return highway in ALWAYS_FAST or (highway in MAY_BE_FAST and kmh >= FAST_KMH)


def is_marking(tags: Tags) -> bool:
    """Return whether a node is a traffic light or a crossing."""
    is_crossing = tags.get("highway") == "crossing" or tags.get("crossing", "no") != "no"
    return is_crossing or tags.get("highway") == "traffic_signals"


def is_green(tags: Tags) -> bool:
    """Return whether an area is a park, a wood or farmland."""
    return any(tags.get(key) in values for key, values in GREEN.items())


def is_near(tree: shapely.STRtree, points: Geometries, metres: float) -> npt.NDArray[np.bool_]:
    """Return for each point whether anything in `tree` is within `metres` of it."""
    return np.isin(np.arange(len(points)), tree.query(points, "dwithin", metres)[0])


def projected(geometries: list[shapely.Geometry], srid: int) -> Geometries:
    """Project geometries from longitude and latitude to the UTM zone `srid`."""
    transformer = Transformer.from_crs(4326, srid, always_xy=True)
    return shapely.transform(np.array(geometries, object), transformer.transform, interleaved=False)
