"""Read the ways, barriers, squares and parks of an OSM file, and their surroundings."""

import math
from array import array
from collections import Counter
from collections.abc import Callable, Collection, Iterable
from itertools import accumulate, chain, islice, pairwise
from typing import Any

import osmium

from ops.loading.streets import (
    barriers,
    car_parks,
    grounds,
    hazards,
    lamps,
    obstacles,
    surroundings,
    walkable,
)
from ops.loading.streets.features import Area, Lines, Way
from ops.loading.streets.ways import way_builder
from ops.loading.tag_rules import Rules, Tags

Defaults = Callable[[float, float], Collection[str]]
"""Returns the kinds in `Rules.walkable_if_allowed` that are walkable at (lon, lat)."""

_KINDS = ("highway", "railway", "public_transport")
_OUTLINES = {"multipolygon", "boundary"}
_CORNERS = 4
"""At most this many corners of a building are read.

Reading all corners would take three times as long.
"""


class MapReader:
    """Reads a file in several passes, nodes before ways, so the file's order does not matter."""

    def __init__(
        self, file: osmium.io.File, rules: Rules, defaults: Defaults | None = None
    ) -> None:
        self.lines = Lines()
        self.areas: list[Area] = []
        self.barriers = barriers.Barriers()
        self.signs = {"building": array("i"), "shop": array("i"), "lamp": array("i")}
        """The locations of buildings and shops, which are signs of people, and of street lamps.

        Each array alternates x and y, in degrees times 10^7.
        """
        self.crossings: list[surroundings.Surrounding] = []
        """Lights and crossings, of the kinds in `surroundings.CROSSINGS`."""
        self.other_lines: list[tuple[int, surroundings.Surrounding]] = []
        """Ferry routes, main roads, and roads that are not walkable. Each item is the line's index
        in `lines`, and a `Surrounding` whose shape is filled in later.
        """
        self.dividers: list[Any] = []
        """The shapes of the walls and steps that reach across a square."""
        self.ways_read = 0
        """The number of streets read, walkable or not."""
        self._file = file
        self._rules = rules
        self._land = surroundings.Land(rules)
        self._way = way_builder(rules)
        self._barrier_keys, self._grounds_keys = barriers.keys(rules), grounds.keys(rules)
        self._area_keys = self._grounds_keys.union(
            ("building", "shop"), self._land.kinds, rules.obstacle, rules.staffed
        )
        self._area_keys |= {*rules.car_park, *rules.parking_building}
        self._defaults = defaults
        self._versions: dict[int, int] = {}
        self._line_of: dict[int, int] = {}
        self._reasons: dict[int, str] = {}
        # Keep a reference to the index of node positions. `NodeLocationsForWays` uses the index,
        # but does not protect it from garbage collection.
        self._table = osmium.index.create_map("flex_mem")
        # Use this one handler in all passes over the file. While reading nodes it detects whether
        # they are out of order, and if so, it sorts the index before it locates the first way's
        # nodes.
        self._positions = osmium.NodeLocationsForWays(self._table)
        self._positions.ignore_errors()

    @property
    def rejected(self) -> Counter[str]:
        """The number of ways left out, by reason."""
        return Counter(self._reasons.values())

    def read(self, advance: Callable[[int], object]) -> None:
        """Read the whole file, reporting the number of ways read to `advance`."""
        self._read_nodes_and_relations()
        handlers = [] if self._ways_carry_positions() else [self._positions]
        wanted = osmium.filter.KeyFilter(*_KINDS, *self._area_keys, "route")
        for count, way in enumerate(self._entities(osmium.osm.WAY, *handlers, wanted)):
            self._add(way)
            if count % 1000 == 0:
                advance(len(self._versions))
        self.ways_read = len(self._versions)
        self._versions.clear()
        self._read_outlines(handlers)
        keys = ("building", "barrier", *self._rules.obstacle, *self._rules.steps)
        solid = self._entities(osmium.osm.WAY, osmium.filter.KeyFilter(*keys), *handlers)
        self.dividers = obstacles.add_to_squares(self.areas, self.lines, solid, self._rules)
        # Free the indexes now, because building the network is the peak of the import's memory.
        self._line_of.clear()
        self._table.clear()
        if min(self.lines.node, default=0) < 0:
            self._find_drawn_nodes()

    def _entities(self, kinds: Any, *handlers: Any) -> Iterable[Any]:
        with osmium.io.Reader(self._file, kinds) as reader:
            yield from osmium.OsmFileIterator(reader, *handlers)

    def _read_nodes_and_relations(self) -> None:
        of_nodes = osmium.filter.KeyFilter(
            "shop", "addr:housenumber", *self._rules.staffed, *self._barrier_keys
        )
        of_nodes.enable_for(osmium.osm.NODE)
        of_relations = osmium.filter.KeyFilter(*_KINDS, *self._area_keys, "area:highway")
        of_relations.enable_for(osmium.osm.RELATION)
        kinds = osmium.osm.NODE | osmium.osm.RELATION
        for entity in self._entities(kinds, self._positions, of_nodes, of_relations):
            tags = _copied(entity.tags)
            if entity.is_relation():
                if tags.get("type") in _OUTLINES:
                    members = tuple(member.ref for member in entity.members if member.type == "w")
                    kind = self._land.kind(tags) or surroundings.sign_of_people(tags, self._rules)
                    self._add_area(tags, self._way(entity.id, tags, True), kind, members)
                    if obstacles.is_solid(tags, self._rules):
                        self.areas.append(Area(None, None, None, members, is_solid=True))
                    elif self._rules.steps.matches(tags) and obstacles.stops_wheels(
                        tags, self._rules
                    ):
                        self.areas.append(Area(None, None, None, members, is_steps=True))
                continue
            self._add_node(entity, tags)

    def _add_node(self, entity: Any, tags: dict[str, str]) -> None:
        if crossing := surroundings.crossing(tags):
            self._add_crossing(crossing, entity.location)
        if sign := surroundings.sign_of_people(tags, self._rules):
            self.signs[sign].extend((entity.location.x, entity.location.y))
        if tags.get("highway") == "street_lamp" and walkable.level(tags) >= 0:
            self.signs["lamp"].extend((entity.location.x, entity.location.y))
        if not self._barrier_keys.isdisjoint(tags):
            self.barriers.add(entity.id, tags, self._rules)

    def _ways_carry_positions(self) -> bool:
        """Return whether the file stores coordinates in its ways. Such a file may omit
        the nodes.
        """
        for way in self._entities(osmium.osm.WAY):
            if len(way.nodes):
                return any(reference.location.valid() for reference in way.nodes)
        return False

    def _add(self, way: Any) -> None:
        if walkable.kind(way.tags) is None:
            self._add_surrounding(way)
            return
        tags, number = _copied(way.tags), way.id
        if way.version <= self._versions.get(number, -1):
            return  # Keep the newest version: merged extracts can contain a way twice.
        self._versions[number] = way.version
        if number in self._line_of:
            self.lines.ways[self._line_of.pop(number)] = None
        if surroundings.is_main_road(tags):
            self._add_line("main road", way)
        elif tags.get("footway") == "crossing" and (crossing := surroundings.crossing(tags)):
            for node in way.nodes:
                self._add_crossing(crossing, node.location)
        if self._is_open_by_default(tags, way):
            tags[walkable.BY_DEFAULT] = "yes"
        if self.barriers.low_kerbs and walkable.is_crossing(tags) and self._has_low_kerbs(way):
            tags.setdefault("kerb", "lowered")
        found = self._way(number, tags, walkable.is_area(tags) and way.is_closed())
        hazard = found and hazards.hazard(tags, self._rules, lambda: _length_m(way.nodes))
        if found is None or hazard:
            self._reasons[number] = hazard or walkable.refusal(tags, self._rules) or walkable.CLOSED
            if surroundings.is_public_road(tags, self._rules):
                self._add_line("road", way)
            return
        self._reasons.pop(number, None)
        self._line_of[number] = self.lines.add(way.nodes, found)
        nodes = self.lines.node[len(self.lines.node) - self.lines.sizes[-1] :]
        if found.is_step_free_known and self.barriers.casts_doubt(found, nodes):
            self.lines.ways[-1] = found._replace(is_step_free_known=False)
        if found.is_area:
            self._add_area(tags, found, None, (number,))
        elif self.barriers.timed and found.highway in ("residential", "living_street"):
            self.barriers.admit_residents(nodes, self._rules)

    def _has_low_kerbs(self, way: Any) -> bool:
        return sum(self.barriers.low_kerbs.get(node.ref, 0) for node in way.nodes) >= 2

    def _is_open_by_default(self, tags: Tags, way: Any) -> bool:
        highway = tags.get("highway")
        if highway not in self._rules.walkable_if_allowed or not self._defaults:
            return False
        # Nodes that were drawn in an editor have no position yet. Any node of the map will do then.
        for node in chain(way.nodes, self._entities(osmium.osm.NODE)):
            if node.location.valid():
                return highway in self._defaults(node.location.lon, node.location.lat)
        return False

    def _add_surrounding(self, way: Any) -> None:
        tags, nodes = way.tags, way.nodes
        if surroundings.is_ferry(tags, self._rules):
            self._add_line("ferry", way)
        elif (corners := len(nodes) - 1) > 1 and way.is_closed():
            land = self._land.kind(tags)
            if not land and (sign := surroundings.sign_of_people(tags, self._rules)):
                for corner in range(0, corners, math.ceil(corners / _CORNERS)):
                    location = nodes[corner].location
                    self.signs[sign].extend((location.x, location.y))
                is_house = sign == "building" and "building" in tags and not self._is_parking(tags)
                if not is_house or "opening_hours" in tags:
                    self._add_area(_copied(tags), None, None, (way.id,))
            else:
                self._add_area(_copied(tags), None, land, (way.id,))

    def _is_parking(self, tags: Tags) -> bool:
        return self._rules.car_park.matches(tags) or self._rules.parking_building.matches(tags)

    def _add_crossing(self, kind: str, location: Any) -> None:
        if location.valid():
            self.crossings.append(surroundings.point(kind, location.lon, location.lat))

    def _add_line(self, kind: str, way: Any) -> None:
        row = surroundings.Surrounding(
            kind,
            None,
            walkable.name(way.tags),
            walkable.is_lit(way.tags, self._rules),
            lamps.hours(way.tags, self._rules),
        )
        self.other_lines.append((self.lines.add(way.nodes, None), row))

    def _add_area(
        self, tags: dict[str, str], way: Way | None, kind: str | None, members: tuple[int, ...]
    ) -> None:
        area, rules = Area(way, None, kind, members), self._rules
        if way is None and not self._grounds_keys.isdisjoint(tags):
            tags = walkable.with_one_access(tags, rules)
            area.entry = grounds.entry(tags, rules, is_fenced=True)
        if area.entry:
            area.unfenced_entry = grounds.entry(tags, rules, is_fenced=False)
            area.is_enclosed = grounds.is_enclosed(tags, rules)
        if self._is_parking(tags):
            area.car_park = car_parks.car_park(tags, rules)
        if way or area.entry or area.car_park or kind:
            self.areas.append(area)

    def _read_outlines(self, handlers: list[Any]) -> None:
        """Read the ways that outline areas, and mark the outlines of squares as walkable."""
        wanted = {member for area in self.areas for member in area.members} - self._line_of.keys()
        fences = set()
        if wanted:
            # osmium's IdFilter would take 175 MB, a bit for every way in the world.
            for way in self._entities(osmium.osm.WAY, *handlers):
                if way.id in wanted and way.id not in self._line_of:
                    self._line_of[way.id] = self.lines.add(way.nodes, None)
                    if grounds.is_fence(way.tags, self._rules):
                        fences.add(way.id)
        for area in self.areas:
            for member in area.members:
                if (line := self._line_of.get(member)) is not None:
                    area.lines.append(line)
                    own = self.lines.ways[line]
                    if area.way and (not own or own.is_private):
                        self.lines.ways[line] = area.way._replace(osm_way_id=member)
        self._find_enclosures(fences)

    def _find_enclosures(self, fences: set[int]) -> None:
        """Mark grounds with a fence or a gate on their outline."""
        start = array("q", accumulate(self.lines.sizes, initial=0))
        for area in self.areas:
            if area.entry:
                outline = (self.lines.node[start[line] : start[line + 1]] for line in area.lines)
                gates = self.barriers.gates.intersection(chain.from_iterable(outline))
                self.barriers.of_grounds.extend(gates)
                area.is_enclosed |= bool(gates or fences.intersection(area.members))
                if not area.is_enclosed:
                    area.entry = area.unfenced_entry

    def _find_drawn_nodes(self) -> None:
        """Fill in the coordinates of nodes with negative ids.

        Map editors give such ids to nodes that have not been uploaded to OSM yet.
        """
        places = {
            node.id: (node.location.x, node.location.y)
            for node in self._entities(osmium.osm.NODE)
            if node.id < 0
        }
        for position, node in enumerate(self.lines.node):
            if node in places:
                self.lines.x[position], self.lines.y[position] = places[node]


def _copied(tags: Any) -> dict[str, str]:
    """Copy osmium's tags into a dict, which is far quicker for many lookups."""
    # islice avoids iterating past the end, where osmium would throw a slow C++ exception.
    return dict(islice(tags, len(tags)))


def _length_m(nodes: Any) -> float:
    """Return the length of a way in metres, skipping any nodes that are missing from the file."""
    places = [osmium.geom.Coordinates(node.location) for node in nodes if node.location.valid()]
    return sum(osmium.geom.haversine_distance(*ends) for ends in pairwise(places))
