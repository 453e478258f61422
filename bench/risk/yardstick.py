"""Measure how much of a walk is on isolated ways, without using any of the product's code.

The only input is the map's OpenStreetMap ways. A point is isolated in any of these cases: it is on
a path more than 30 m from any street; it is on a service road; it is in a tunnel; it is on a main
road that is tagged as having no sidewalk; or it is more than 150 m from any residential street.
"""

from pathlib import Path

import numpy as np
import numpy.typing as npt
import osmium
import psycopg
import shapely
from scipy.spatial import KDTree

Floats = npt.NDArray[np.float64]
STEP_M = 5
PATHS = ["footway", "path", "cycleway", "track", "steps", "bridleway", "corridor", "platform"]
MAIN = [
    f"{kind}{link}"
    for kind in ("trunk", "primary", "secondary", "tertiary")
    for link in ("", "_link")
]
HOUSES = ["residential", "living_street"]
STREETS = [*MAIN, *HOUSES, "unclassified", "road", "pedestrian"]

_EDGES = """
    select e.osm_way_id, e.highway, st_asbinary(st_transform(e.geom, c.utm_srid))
    from core.road_edges as e inner join core.cities as c using (city_id)
    where c.name = %s
"""


class Yardstick:
    """Points 5 m apart along all ways of an imported city, each classified as isolated or not."""

    def __init__(self, connection: psycopg.Connection, city: str, osm_file: Path) -> None:
        ways, highways, lines = zip(*connection.execute(_EDGES, [city]), strict=True)
        points, edge = points_along(shapely.from_wkb(lines))
        highway, way = np.array(highways)[edge], np.array(ways)[edge]
        tunnels, without_sidewalk, alleys = [], [], []
        for found in osmium.FileProcessor(osm_file, osmium.osm.WAY):
            if found.tags.get("tunnel") == "yes":
                tunnels.append(found.id)
            if found.tags.get("sidewalk") in ("no", "none"):
                without_sidewalk.append(found.id)
            if found.tags.get("service") == "alley":
                alleys.append(found.id)

        def is_farther(metres: float, kinds: list[str]) -> npt.NDArray[np.bool_]:
            tree = KDTree(points[np.isin(highway, kinds)])
            return np.isinf(tree.query(points, distance_upper_bound=metres)[0])

        self._is_isolated = (
            (np.isin(highway, PATHS) & is_farther(30, STREETS))
            | (highway == "service")
            | np.isin(way, tunnels)
            | (np.isin(highway, MAIN) & np.isin(way, without_sidewalk))
            | is_farther(150, HOUSES)
        )
        self._is_alley = np.isin(way, alleys)
        self._tree = KDTree(points)

    def isolated_m(self, line: shapely.LineString) -> float:
        """Return how many metres of a walk are isolated. `line` must be in the city's UTM zone."""
        return self._metres(line, self._is_isolated)

    def alley_m(self, line: shapely.LineString) -> float:
        """Return how many metres of a walk are on ways that are tagged as alleys."""
        return self._metres(line, self._is_alley)

    def _metres(self, line: shapely.LineString, is_counted: npt.NDArray[np.bool_]) -> float:
        points, _ = points_along(np.array([line]))
        return float(is_counted[self._tree.query(points)[1]].mean() * line.length)


def points_along(lines: npt.NDArray[np.object_]) -> tuple[Floats, npt.NDArray[np.int64]]:
    """Return points about 5 m apart along all lines, and the index of each point's line."""
    counts = np.maximum(1, np.round(shapely.length(lines) / STEP_M)).astype(int)
    line = np.repeat(np.arange(len(lines)), counts)
    fractions = (np.arange(len(line)) - (np.cumsum(counts) - counts)[line] + 0.5) / counts[line]
    points = shapely.line_interpolate_point(lines[line], fractions, normalized=True)
    return shapely.get_coordinates(points), line
