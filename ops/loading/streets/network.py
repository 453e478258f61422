"""Build the walking network of an OSM file: read the ways, cut them into edges, measure them."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, cast

import numpy as np

from common.system import heap
from ops.loading.osm_files import not_whole, open_map
from ops.loading.streets import car_parks, estates, restrictions, squares
from ops.loading.streets.arrays import (
    Flags,
    Floats,
    Integers,
    among,
    components,
    numbered,
    ranked_component,
    z_order,
)
from ops.loading.streets.barriers import Barriers
from ops.loading.streets.edges import Edges
from ops.loading.streets.features import CarPark, Way
from ops.loading.streets.grounds import Grounds
from ops.loading.streets.reader import Defaults, MapReader
from ops.loading.streets.squares import area_within
from ops.loading.streets.surroundings import Surrounding, point_sets
from ops.loading.streets.walkable import CLOSED, TimedTags
from ops.loading.tag_rules import Rules
from ops.shared.errors import OperatorError

TOO_SHORT = "fewer than two nodes in the file"


@dataclass(frozen=True)
class Ways:
    """The walkable ways of a file, with their nodes concatenated into flat arrays.

    An index i into these arrays is called a position. `way[i]` is the index into `ways`, `node[i]`
    is the OSM node, and `lonlat[i]` holds the coordinates (EPSG:4326; NaN if the file lacks the
    node). Longitudes continue across the date line: 180.1 follows 179.9.
    """

    ways: list[Way]
    way: Integers
    node: Integers
    lonlat: Floats
    barriers: Barriers
    grounds: list[Grounds]
    ways_read: int
    rejected: Counter[str]
    surroundings: Sequence[Surrounding] = ()
    dividers: Sequence[Any] = ()
    car_parks: Sequence[tuple[CarPark, Any]] = ()
    """Each car park with its outline."""


@dataclass(frozen=True)
class Streets:
    """The walking network: edges between vertices, in flat arrays.

    Edge e belongs to `ways[way[e]]` and runs along `lonlat[first[e] : last[e] + 1]`, from vertex
    `source[e]` to vertex `target[e]`. Vertices are numbered from 0. `length_m[e]` is its length on
    the spheroid. `component[e]` is its connected component, and component 1 has the most vertices.
    """

    ways: list[Way]
    lonlat: Floats
    vertices: Floats
    way: Integers
    first: Integers
    last: Integers
    source: Integers
    target: Integers
    length_m: Floats
    component: Integers
    access: estates.Access
    step_barrier: Integers
    """For each edge, the index in `steps.BARRIERS` of a barrier that its way lacks, or 0."""
    lift_ends: Integers
    gates: dict[int, TimedTags]
    """Vertices that are closed at some hours."""
    grounds: list[Grounds]
    """Areas, such as parks, whose opening hours or access apply to the paths in them."""
    ways_read: int
    rejected: Counter[str]
    surroundings: Sequence[Surrounding] = ()
    """The land use, buildings and roads around the streets."""
    in_car_parks: Sequence[car_parks.Inside] = ()

    @property
    def is_connected(self) -> Flags:
        """For each edge, whether it belongs to the largest connected component."""
        return self.component == 1


def read(
    path: Path,
    rules: Rules,
    advance: Callable[[int], object] = lambda _: None,
    defaults: Defaults | None = None,
) -> Ways:
    """Read the walkable ways of an OSM file, reporting the number of ways read to `advance`.

    Raises OperatorError if it is not a complete map of one city, or has no walkable way.
    """
    try:
        reader = MapReader(open_map(path), rules, defaults)
        reader.read(advance)
    except (RuntimeError, UnicodeDecodeError) as error:
        raise not_whole(path, error) from None
    heap.trim()
    ways = _ways(reader)
    del reader
    heap.trim()
    if not len(ways.way):
        raise OperatorError(f"{path} holds no walkable way")
    return ways


def _ways(reader: MapReader) -> Ways:
    """Convert the polylines that the reader has collected to `Ways`.

    Station platforms that touch no other walkable way are dropped, and straight paths across
    squares are added.
    """
    lines = reader.lines
    sizes, node = np.asarray(lines.sizes, np.int64), np.asarray(lines.node, np.int64)
    _join_at_date_line(node, np.asarray(lines.x), np.asarray(lines.y))
    lonlat = _continuous(np.column_stack((lines.x, lines.y)) / 1e7)
    is_outline = np.array([bool(way and squares.is_square(way)) for way in lines.ways], bool)
    sizes, node, lonlat = squares.subdivided(sizes, node, lonlat, is_outline)
    line, start = np.repeat(np.arange(len(sizes)), sizes), np.concatenate(([0], np.cumsum(sizes)))
    is_walked = np.array([way is not None for way in lines.ways], bool)
    is_joined = _shared(node, np.where(is_walked[line], line, -1)) & ~np.isnan(lonlat[:, 0])
    for number, way in enumerate(lines.ways):
        if (
            way
            and way.highway == "platform"
            and not is_joined[start[number] : start[number + 1]].any()
        ):
            is_walked[number] = False

    ways, crossed_nodes, crossed_places = list(lines.ways), [], []
    free_id = squares.FIRST_ADDED_ID + len(node)
    for area in reader.areas:
        if area.way and all(is_walked[number] for number in area.lines):
            outline = [np.arange(start[number], start[number + 1]) for number in area.lines]
            positions = np.concatenate([*outline, np.zeros(0, np.int64)])
            entrances = np.flatnonzero(is_joined[positions])
            entrances = entrances[np.unique(node[positions[entrances]], return_index=True)[1]]
            if len(entrances):
                border = [lonlat[part] for part in outline]
                level, over_steps, added = squares.paths(border, entrances, area)
                pairs = np.concatenate((level, over_steps))
                ids = np.append(node[positions], free_id + np.arange(len(added)))
                free_id += len(added)
                crossed_nodes.append(ids[pairs.ravel()])
                crossed_places.append(np.vstack((*border, added))[pairs.ravel()])
                osm_way_id = cast(Way, lines.ways[area.lines[0]]).osm_way_id
                path = area.way._replace(osm_way_id=osm_way_id)
                ways += [path] * len(level) + [path._replace(step_barrier="steps")] * len(
                    over_steps
                )
    keep = is_walked[line]
    ways_drawn = np.concatenate((line[keep], np.repeat(np.arange(len(sizes), len(ways)), 2)))
    is_used = np.bincount(ways_drawn, minlength=len(ways)) > 0
    return Ways(
        ways=[cast(Way, ways[number]) for number in np.flatnonzero(is_used).tolist()],
        way=(np.cumsum(is_used) - 1)[ways_drawn],
        node=np.concatenate([node[keep], *crossed_nodes]),
        lonlat=np.concatenate([lonlat[keep], *crossed_places]),
        barriers=reader.barriers,
        grounds=[
            Grounds(
                area.entry,
                area_within([lonlat[start[i] : start[i + 1]] for i in area.lines]),
                area.is_enclosed,
            )
            for area in reader.areas
            if area.entry
        ],
        ways_read=reader.ways_read,
        rejected=reader.rejected,
        surroundings=list(_surroundings(reader, lonlat, start)),
        dividers=reader.dividers,
        car_parks=[
            (area.car_park, area_within([lonlat[start[i] : start[i + 1]] for i in area.lines]))
            for area in reader.areas
            if area.car_park
        ],
    )


def _surroundings(reader: MapReader, lonlat: Floats, start: Integers) -> Iterator[Surrounding]:
    """Yield the surroundings with their geometry. Line i is `lonlat[start[i] : start[i + 1]]`."""
    import shapely  # Imported late, so that other `saferoute` commands start faster.

    signs = {kind: [np.asarray(xy).reshape(-1, 2) / 1e7] for kind, xy in reader.signs.items()}
    for area in reader.areas:
        outline = [lonlat[start[i] : start[i + 1]] for i in area.lines]
        if area.kind in signs:
            signs[area.kind] += outline
        elif area.kind:
            shape = area_within(outline)
            yield Surrounding(area.kind, None if shape.is_empty else shape.wkb)
    for number, row in reader.other_lines:
        line = lonlat[start[number] : start[number + 1]]
        if len(known := line[~np.isnan(line[:, 0])]) > 1:
            yield row._replace(wkb=shapely.linestrings(known).wkb)
    yield from reader.crossings
    for kind, parts in signs.items():
        places = np.concatenate(parts)
        # Drop nodes that the file lacks, whose coordinates are invalid.
        places = places[np.abs(places[:, 1]) <= 90]
        if len(places) and len(streets_lon := lonlat[~np.isnan(lonlat[:, 0]), 0]):
            # Shift longitudes by 360 degrees if needed, to match streets that cross the date line.
            places[:, 0] += 360 * np.round((streets_lon[0] - places[:, 0]) / 360)
            # Keep neighbours in one row, so that `core.survey_map` can merge their cells early.
            yield from point_sets(kind, places[np.argsort(z_order(places))])


def _join_at_date_line(node: Integers, x: Integers, y: Integers) -> None:
    """Rejoin ways that cross the date line, where OSM splits them in two.

    Nodes that have the same latitude and a longitude of 180 or -180 get the same id.
    """
    at_line = np.abs(x) == 1_800_000_000
    _, first, place = np.unique(y[at_line], return_index=True, return_inverse=True)
    node[at_line] = node[at_line][first][place]


def _continuous(lonlat: Floats) -> Floats:
    """Remove the jump in longitude at the date line, and set invalid coordinates to NaN."""
    lonlat[(np.abs(lonlat) > (180, 90)).any(axis=1)] = np.nan
    lon = lonlat[:, 0]
    if len(lon) and np.nanmax(lon, initial=-180) - np.nanmin(lon, initial=180) > 180:
        is_east = np.nanmedian(lon) > 0
        lon[lon < 0 if is_east else lon > 0] += 360 if is_east else -360
    return lonlat


def _shared(node: Integers, line: Integers) -> Flags:
    """Return, for each entry of `node`, whether that node is on at least two walkable lines.

    `line[i]` is the number of the line that `node[i]` is on, or -1 if that line is not walkable.
    """
    nodes, index = np.unique(node, return_inverse=True)
    last = np.full(len(nodes), -1)
    np.maximum.at(last, index, line)
    is_shared = np.zeros(len(nodes), bool)
    is_shared[index[(line >= 0) & (line < last[index])]] = True
    return is_shared[index]


def cut(ways: Ways, rules: Rules) -> Streets:
    """Cut ways into edges at shared nodes, barriers, gates and missing nodes.

    At an impassable barrier, each edge ends at a separate vertex, so that no route can pass
    through. A loop is cut in two, because the route search ignores edges from a vertex to itself.
    """
    way, part, node, lonlat = _runs(ways)
    nodes, node_index, uses = np.unique(node, return_inverse=True, return_counts=True)

    def is_at(few: Iterable[int]) -> Flags:
        return among(nodes, np.fromiter(few, np.int64))[node_index]

    barriers = ways.barriers
    is_across = ~(is_at(barriers.doors) & restrictions.leads_past_doors(ways.ways)[way])
    is_barrier = is_at(barriers.closed) & is_across
    ends = np.ones(len(part) + 1, bool)
    ends[1:-1] = part[1:] != part[:-1]
    is_cut = (uses[node_index] > 1) | is_barrier | ends[:-1] | ends[1:]
    is_cut |= is_at([*barriers.private, *barriers.for_customers, *barriers.for_wheels]) & is_across
    is_cut |= is_at([*barriers.timed, *barriers.of_grounds, *barriers.lifts])
    first, last = _pairs(np.flatnonzero(is_cut), part)
    loops = node_index[first] == node_index[last]
    is_cut[(first[loops] + last[loops]) // 2] = True
    first, last = _pairs(np.flatnonzero(is_cut), part)
    if not len(first):
        raise OperatorError(
            "the map holds no walkable way with coordinates: export it again with the nodes of "
            "its ways"
        )

    order = np.argsort(z_order(lonlat[first]), kind="stable")
    first, last = first[order], last[order]
    # Edge ends that have the same key become one vertex. The key is normally the node's index. An
    # end at a barrier gets a unique key instead (`own` or `own + 1`), which disconnects the edge
    # from the other edges at that barrier.
    own = len(nodes) + 2 * np.arange(len(first))
    keys = np.column_stack(
        (
            np.where(is_barrier[first], own, node_index[first]),
            np.where(is_barrier[last], own + 1, node_index[last]),
        )
    )
    spans = np.column_stack((first, last))
    where, vertex = numbered(keys.ravel())
    edges = Edges(way[first], spans, vertex.reshape(-1, 2), lonlat, node[spans.ravel()[where]])
    drawn = int(np.count_nonzero(np.bincount(edges.way)))
    del way, part, node, lonlat, keys, own, order, first, last, spans, uses
    edges, access, step_barrier = restrictions.apply(
        edges, ways.ways, barriers, ways.grounds, rules
    )
    if not len(edges.way):
        raise OperatorError("the map holds no walkable way that is open to the public")
    restrictions.mark_difficult(edges, ways.ways, ways.dividers, access, step_barrier)

    where, vertex = numbered(edges.ends.ravel())
    source, target = vertex.reshape(-1, 2).T
    node = edges.node[edges.ends.ravel()[where]]
    gates = np.flatnonzero(among(node, np.fromiter(barriers.timed, np.int64))).tolist()
    kept = int(np.count_nonzero(np.bincount(edges.way)))
    return Streets(
        ways=ways.ways,
        lonlat=edges.lonlat,
        vertices=edges.lonlat[edges.spans.ravel()[where]],
        way=edges.way,
        first=edges.spans[:, 0],
        last=edges.spans[:, 1],
        source=source,
        target=target,
        length_m=edges.length_m(),
        component=ranked_component(source, target, len(where)),
        access=access,
        step_barrier=step_barrier,
        lift_ends=edges.ends_at(barriers.lifts) @ np.array((1, 2)),
        gates={number: barriers.timed[node[number]] for number in gates},
        grounds=ways.grounds,
        ways_read=ways.ways_read,
        rejected=ways.rejected + Counter({TOO_SHORT: len(ways.ways) - drawn, CLOSED: drawn - kept}),
        surroundings=ways.surroundings,
        in_car_parks=list(car_parks.edges_inside(ways.car_parks, edges, ways.ways, rules)),
    )


def _runs(ways: Ways) -> tuple[Integers, Integers, Integers, Floats]:
    """Split the ways into runs, which are stretches without any node missing from the file.

    Return four arrays, with the way, run number, node and coordinates of every position. Positions
    whose node is missing are left out. Adjacent nodes at the same place are merged, so that no edge
    has zero length.
    """
    known: Flags = ~np.isnan(ways.lonlat[:, 0])
    new_run = np.concatenate(([True], ways.way[1:] != ways.way[:-1])) | ~known
    way, part = ways.way[known], np.cumsum(new_run)[known]
    node, lonlat = ways.node[known], ways.lonlat[known]
    same_place = (part[1:] == part[:-1]) & (lonlat[1:] == lonlat[:-1]).all(axis=1)
    node = _merge(node, node[:-1][same_place], node[1:][same_place])
    keep = np.concatenate(([True], ~same_place)) if len(way) else np.zeros(0, bool)
    return way[keep], cast(Integers, part[keep]), node[keep], lonlat[keep]


def _merge(node: Integers, one: Integers, other: Integers) -> Integers:
    """Return the node ids in `node`, with each pair `one[i]` and `other[i]` merged into one id."""
    if not len(one):
        return node
    nodes = np.union1d(one, other)
    one, other = np.searchsorted(nodes, one), np.searchsorted(nodes, other)
    _, label = components(one, other, len(nodes))
    _, representative = np.unique(label, return_index=True)
    merged, is_merged = node.copy(), among(node, nodes)
    merged[is_merged] = nodes[representative[label]][np.searchsorted(nodes, node[is_merged])]
    return merged


def _pairs(cuts: Integers, part: Integers) -> tuple[Integers, Integers]:
    """Return the first and the last position of each edge.

    `cuts` lists the positions at which ways are cut, and `part` gives the run number (see `_runs`)
    of every position. Two consecutive cuts form an edge if they are in the same run.
    """
    same = part[cuts[:-1]] == part[cuts[1:]]
    return cuts[:-1][same], cuts[1:][same]
