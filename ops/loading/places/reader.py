"""Stream the tagged objects of an OSM file, with their geometry."""

import struct
from collections.abc import Iterable, Iterator
from itertools import groupby, islice
from typing import Any, NamedTuple

import osmium
import shapely

from ops.loading.places.tags import KEYS, STREET_NAME_KEYS, Tags, admin_level


class MapObject(NamedTuple):
    """A node, way or multipolygon."""

    tags: Tags
    wkb: str | None
    """The geometry in degrees, as hexadecimal WKB.

    A closed way is given as a line, not as a polygon. The value is None for streets, because only
    their names are needed.
    """
    is_node: bool = False
    is_area: bool = False


class ObjectReader:
    """Reads an OSM file in several passes, holding only node positions and
    multipolygons in memory.
    """

    def __init__(self, file: osmium.io.File) -> None:
        self._file = file
        # Keep a reference to the index of node positions. `NodeLocationsForWays` uses the index,
        # but does not protect it from garbage collection.
        self._table = osmium.index.create_map("flex_mem")
        self._positions = osmium.NodeLocationsForWays(self._table)
        self._positions.ignore_errors()
        self._factory = osmium.geom.WKBFactory()
        self._street_of: dict[tuple[str, int], str] = {}

    def __iter__(self) -> Iterator[MapObject]:
        """Yield nodes, then ways, then multipolygons."""
        self._street_of = self._associated_streets()
        relations: list[tuple[Tags, list[int]]] = []
        wanted = osmium.filter.KeyFilter("name", "brand", "emergency", *KEYS)
        for entity in self._read(osmium.osm.NODE | osmium.osm.RELATION, self._positions, wanted):
            if entity.is_node():
                if (at := entity.location).valid():
                    wkb = struct.pack("<BIdd", 1, 1, at.lon, at.lat).hex()
                    yield MapObject(self._tags(entity), wkb, is_node=True)
            elif entity.tags.get("type") == "multipolygon" or admin_level(entity.tags):
                ways = [member.ref for member in entity.members if member.type == "w"]
                relations.append((self._tags(entity), [way for way in ways if way > 0]))
        handlers = [] if self._ways_carry_positions() else [self._positions]
        yield from self._ways(handlers)
        yield from self._multipolygons(relations, handlers)

    def _associated_streets(self) -> dict[tuple[str, int], str]:
        """Map the type and id of each house in an associatedStreet relation to its street."""
        wanted = osmium.filter.TagFilter(("type", "associatedStreet"), ("type", "street"))
        relations = [
            (
                relation.tags.get("name") or relation.tags.get("addr:street"),
                [
                    m.ref
                    for m in relation.members
                    if m.role == "street" and m.type == "w" and m.ref > 0
                ],
                [(m.type, m.ref) for m in relation.members if m.role != "street"],
            )
            for relation in self._read(osmium.osm.RELATION, wanted)
        ]
        # A relation without a name takes that of its street.
        ways = {way for name, streets, _ in relations if not name for way in streets}
        names = {way.id: way.tags.get("name") for way in self._ways_among(ways)}
        return {
            house: street
            for name, streets, houses in relations
            if (street := name or next(filter(None, map(names.get, streets)), None))
            for house in houses
        }

    def _tags(self, entity: Any) -> Tags:
        # islice avoids iterating past the end, where osmium would throw a slow C++ exception.
        tags = dict(islice(entity.tags, len(entity.tags)))
        if self._street_of and (street := self._street_of.get((entity.type_str(), entity.id))):
            tags.setdefault("addr:street", street)
        return tags

    def _read(self, kinds: Any, *handlers: Any) -> Iterable[Any]:
        with osmium.io.Reader(self._file, kinds) as reader:
            yield from osmium.OsmFileIterator(reader, *handlers)

    def _ways_among(self, ids: set[int], *handlers: Any) -> Iterator[Any]:
        # osmium's IdFilter would take 175 MB, a bit for every way in the world.
        if ids:
            yield from (way for way in self._read(osmium.osm.WAY, *handlers) if way.id in ids)

    def _ways_carry_positions(self) -> bool:
        for way in self._read(osmium.osm.WAY):
            if len(way.nodes):
                return any(node.location.valid() for node in way.nodes)
        return False

    def _ways(self, handlers: list[Any]) -> Iterator[MapObject]:
        wanted = osmium.filter.KeyFilter(*KEYS, *STREET_NAME_KEYS)
        for way in self._read(osmium.osm.WAY, wanted, *handlers):
            tags = self._tags(way)
            if "highway" in tags:
                yield MapObject(tags, None)
            if not KEYS.isdisjoint(tags) and (wkb := self._line(way)):
                yield MapObject(tags, wkb, is_area=way.is_closed())

    def _line(self, way: Any) -> str | None:
        """Return the way's line as hexadecimal WKB, or None if too few of its nodes are in the
        file.

        If some nodes are missing, a closed way is closed again without them, and an open way is
        split into pieces.
        """
        try:
            return str(self._factory.create_linestring(way))
        except osmium.InvalidLocationError, RuntimeError:
            runs = [
                [(node.lon, node.lat) for node in nodes]
                for is_known, nodes in groupby(way.nodes, lambda node: node.location.valid())
                if is_known
            ]
        ring = [point for run in runs for point in run]
        if len(ring) > 2 and way.is_closed():
            return str(shapely.LineString([*ring, ring[0]]).wkb_hex)
        pieces = [run for run in runs if len(set(run)) > 1]
        return str(shapely.MultiLineString(pieces).wkb_hex) if pieces else None

    def _multipolygons(
        self, relations: list[tuple[Tags, list[int]]], handlers: list[Any]
    ) -> Iterator[MapObject]:
        wanted = {way for _, ways in relations for way in ways}
        members = self._ways_among(wanted, *handlers)
        lines = {way.id: wkb for way in members if (wkb := self._line(way))}
        for tags, ways in relations:
            if found := [lines[way] for way in ways if way in lines]:
                outline = shapely.union_all(shapely.from_wkb(found))
                area = shapely.build_area(outline)
                # If the outline is not a closed ring, yield it as a line, so that the place search
                # can still find its name.
                is_area = not area.is_empty
                yield MapObject(tags, (area if is_area else outline).wkb_hex, is_area=is_area)
