"""Judge from an OSM file alone whether night walks to its addresses end at the front."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from math import cos, radians
from pathlib import Path
from typing import Any, NamedTuple

import osmium
import psycopg
import shapely

from bench.report import Result

STARTS = {"Baltimore": [(-76.5935, 39.2855), (-76.6, 39.2708)], "Helsinki": [(24.945, 60.169)]}
"""Baltimore's extract does not join the two sides of the harbour, so each has a start."""
RIGHT = ("at an entrance", "on the street", "on its sidewalk")
_NIGHT = "2027-01-15 23:30"
_WALK = """
select api.safe_routes(%s, %s, %s, %s, %s::timestamp at time zone time_zone, '{12}')
from core.cities where name = %s
"""
_PATHS = {"footway", "path", "cycleway", "pedestrian"}
_NOT_WAYS_IN = {"no", "exit", "emergency", "service", "garage"}
_ON_M, _ENTRANCE_M, _SIDEWALK_M, _STREET_M = 1, 5, 20, 200


class Address(NamedTuple):
    street: str
    number: str
    shape: Any


class Map:
    """The addresses, buildings, entrances and ways of a file, in metres."""

    def __init__(self, path: Path, latitude: float) -> None:
        self.scale = (111_320 * cos(radians(latitude)), 111_200)
        self.addresses: list[Address] = []
        named, buildings, entrances, paths = defaultdict(list), [], [], []
        for tags, shape in self._read(path):
            dimensions = shapely.get_dimensions(shape)
            if "highway" in tags and dimensions > 0 and "name" in tags:
                named[tags["name"]].append(shape)
            if dimensions == 1:
                if tags["highway"] in _PATHS:
                    paths.append(shape)
                continue
            if "addr:street" in tags and "addr:housenumber" in tags:
                self.addresses.append(Address(tags["addr:street"], tags["addr:housenumber"], shape))
            if dimensions == 2 and "building" in tags:
                buildings.append(shape)
            if dimensions == 0 and tags.get("entrance", "no") not in _NOT_WAYS_IN:
                entrances.append(shape)
        self.streets = {name: shapely.GeometryCollection(ways) for name, ways in named.items()}
        self.buildings, self.entrances, self.paths = map(
            shapely.STRtree, (buildings, entrances, paths)
        )

    def _read(self, path: Path) -> Iterator[tuple[dict[str, str], Any]]:
        wanted = osmium.filter.KeyFilter("highway", "building", "entrance", "addr:housenumber")
        factory = osmium.geom.WKBFactory()
        for entity in osmium.FileProcessor(str(path)).with_areas().with_filter(wanted):
            shape = None
            if entity.is_node():
                shape = shapely.Point(entity.lon, entity.lat)
            elif entity.is_way() and "highway" in entity.tags:
                points = [(n.lon, n.lat) for n in entity.nodes if n.location.valid()]
                shape = shapely.LineString(points) if len(points) > 1 else None
            elif entity.is_area() and entity.num_rings()[0]:
                is_loop = entity.from_way() and "highway" in entity.tags
                if not is_loop or "area" in entity.tags:
                    shape = shapely.from_wkb(factory.create_multipolygon(entity))
            if shape is not None:
                yield dict(entity.tags), self.in_metres(shape)

    def in_metres(self, shape: Any) -> Any:
        return shapely.transform(shape, lambda points: points * self.scale)

    def has_street(self, address: Address) -> bool:
        return bool(shapely.dwithin(self.streets.get(address.street), address.shape, _STREET_M))

    def verdict(self, address: Address, end: Any) -> str:
        street = self.streets[address.street]
        houses = [address.shape, *_near(self.buildings, address.shape.point_on_surface(), 0.5)]
        for door in _near(self.entrances, end, _ENTRANCE_M):
            if any(door.distance(house) <= _ON_M for house in houses):
                return "at an entrance"
        if street.distance(end) <= _ON_M:
            return "on the street"
        if street.distance(end) <= _SIDEWALK_M and len(_near(self.paths, end, _ON_M)):
            across = shapely.shortest_line(end, street)
            if all(across.intersection(b).length < 3 for b in _near(self.buildings, across, 0)):
                return "on its sidewalk"
        return "elsewhere"


def _near(tree: shapely.STRtree, shape: Any, metres: float) -> Any:
    return tree.geometries.take(tree.query(shape, "dwithin", metres))


def walk_to(connection: psycopg.Connection, city: str, osm: Map, shape: Any) -> Any:
    """Return the safest night walk to the middle of a shape, or None if it is refused."""
    middle = shape.point_on_surface()
    goal = round(middle.x / osm.scale[0], 6), round(middle.y / osm.scale[1], 6)
    for start in STARTS[city]:
        try:
            [(answer,)] = connection.execute(_WALK, [*start, *goal, _NIGHT, city])
        except psycopg.Error as error:
            if not (error.sqlstate or "").startswith("SR"):
                raise
            continue
        return osm.in_metres(shapely.LineString(answer["features"][-1]["geometry"]["coordinates"]))
    return None


def results(connection: psycopg.Connection, city: str, path: Path) -> Iterator[Result]:
    osm = Map(path, STARTS[city][0][1])
    verdicts: Counter[str] = Counter()
    for address in filter(osm.has_street, osm.addresses):
        line = walk_to(connection, city, osm, address.shape)
        verdicts[osm.verdict(address, shapely.get_point(line, -1)) if line else "refused"] += 1
    share = 100 * sum(verdicts[each] for each in RIGHT) / verdicts.total()
    yield Result(f"{city}: night walks that end at the front", share, "%", goal=">= 98")
    for verdict in (*RIGHT, "elsewhere", "refused"):
        yield Result(f"{city}: night walks, {verdict}", verdicts[verdict], "addresses")
