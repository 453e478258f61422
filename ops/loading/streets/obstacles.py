"""Find what stands on squares but is not cut out of them: buildings, ponds, fences, steps."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import islice, product
from typing import Any, NamedTuple

import numpy as np
import osmium

from ops.loading.streets import steps, walkable
from ops.loading.streets.features import Area, Lines
from ops.loading.streets.hazards import metres
from ops.loading.streets.squares import area_within, is_square
from ops.loading.tag_rules import Rules, Tags

_CELL = 10_000
"""The side of a grid cell in degrees times 10^7, which is about 100 m."""
_BATCH = 2000
_OVERLAP = 3e-6
"""A building that reaches less than this many degrees (30 cm) into a square only borders it."""
_FLIGHT_M, _STAIRWELL_M = 20, 3
"""The assumed widths of steps between two levels of a square, and of steps to another floor."""


class _Drawn(NamedTuple):
    """An obstacle as the map has it. `width_m` is None unless it stops only wheels."""

    wkb: str
    is_area: bool
    width_m: float | None


def is_solid(tags: Tags, rules: Rules) -> bool:
    """Return whether nobody can walk through an area."""
    is_building = bool(tags.get("building")) and tags.get("building") not in rules.open_building
    return (is_building or rules.obstacle.matches(tags)) and _is_on_ground(tags)


def stops_wheels(tags: Tags, rules: Rules) -> bool:
    """Return whether a line or an area is a flight of steps, a raised kerb, a rail or the like."""
    kind = steps.barrier(tags, rules, crosses_kerb=rules.raised_kerb.matches(tags))
    is_barrier = kind in ("steps", "escalator") or bool(kind and tags.get("barrier"))
    return is_barrier and _is_on_ground(tags)


def _width_m(tags: dict[str, str]) -> float:
    """Return the width of steps that are drawn as a line, or 0 for a barrier, which runs across."""
    if "highway" not in tags:
        return 0
    leaves_square = any(tags.get(key, "0") != "0" for key in ("level", "layer"))
    assumed_m = _STAIRWELL_M if leaves_square or "conveying" in tags else _FLIGHT_M
    return max(metres(tags.get("width", "")), default=assumed_m)


def _is_on_ground(tags: Tags) -> bool:
    is_raised = any(
        tags.get(key) not in (None, "0") for key in ("min_height", "building:min_level")
    )
    is_buried = bool(tags.get("building")) and (tags.get("layer") or "").startswith("-")
    return not is_raised and not is_buried and walkable.level(tags) == 0


def add_to_squares(areas: list[Area], lines: Lines, ways: Iterable[Any], rules: Rules) -> list[Any]:
    """Note the obstacles and steps of each square, and return those that divide one.

    `ways` are those of osmium.
    """
    squares = [area for area in areas if area.way and is_square(area.way) and not area.way.level]
    if not squares:
        return []
    shapes = list(_shapes(squares, lines))
    obstacles = _Obstacles(squares, shapes)
    drawn = obstacles.candidates(ways, rules)
    while batch := list(islice(drawn, _BATCH)):
        obstacles.add(_parsed(batch), [each.width_m for each in batch])
    relations = [area for area in areas if area.is_solid or area.is_steps]
    obstacles.add(list(_shapes(relations, lines)), [None if a.is_solid else 0 for a in relations])
    all_dividers = []
    for square, shape in zip(squares, shapes, strict=True):
        all_dividers += (dividers := _dividers(square, shape))
        # The square has several levels, and the map does not say how far its steps extend.
        if square.way and (square.steps or dividers):
            square.way = square.way._replace(is_step_free_known=False)
            for line in square.lines:
                if (way := lines.ways[line]) and way.is_area:
                    lines.ways[line] = way._replace(is_step_free_known=False)
    return all_dividers


def _dividers(square: Area, shape: Any) -> list[Any]:
    """Return the joined fences and steps that cut off over a tenth of a square."""
    import shapely

    parts = [*square.steps, *(part for part in square.obstacles if not part.area)]
    return [
        joined
        for joined in shapely.get_parts(shapely.union_all(shapely.buffer(parts, 2 * _OVERLAP)))
        if joined.intersects(shape.boundary)
        and (shapely.area(shapely.get_parts(shape - joined)) > shape.area / 10).sum() > 1
    ]


def _shapes(areas: Iterable[Area], lines: Lines) -> Iterator[Any]:
    start = np.append(0, np.cumsum(lines.sizes))
    for area in areas:
        parts = (slice(start[line], start[line + 1]) for line in area.lines)
        outline = [np.column_stack((lines.x[part], lines.y[part])) / 1e7 for part in parts]
        yield area_within([line[np.abs(line[:, 1]) <= 90] for line in outline])


class _Obstacles:
    """Collects the obstacles of each square. `shapes` are their areas, in degrees."""

    def __init__(self, squares: list[Area], shapes: list[Any]) -> None:
        import shapely  # Imported late, so that other `saferoute` commands start faster.

        self._squares = [squares[n] for n, shape in enumerate(shapes) if not shape.is_empty]
        self._tree = shapely.STRtree([shape for shape in shapes if not shape.is_empty])
        self._inner = shapely.buffer(self._tree.geometries, -_OVERLAP, join_style="mitre")
        shapely.prepare(self._inner)
        self._cells: set[tuple[int, int]] = set()
        boxes = shapely.bounds(self._tree.geometries) * 1e7 // _CELL
        for west, south, east, north in boxes.astype(int).tolist():
            if (east - west) * (north - south) < 10_000:  # Anything larger is a mapping error.
                self._cells.update(product(range(west - 2, east + 3), range(south - 1, north + 2)))

    def candidates(self, ways: Iterable[Any], rules: Rules) -> Iterator[_Drawn]:
        """Yield each obstacle near a square."""
        factory = osmium.geom.WKBFactory()
        for way in ways:
            nodes, tags = way.nodes, way.tags
            is_fence = tags.get("barrier") in rules.wall
            # Most ways are houses far from any square, so one corner must be enough to skip them.
            if len(nodes) < 2 or not (is_fence or self._is_near(nodes[0])):
                continue
            tags = dict(islice(tags, len(tags)))
            is_ring = len(nodes) > 3 and way.is_closed()
            is_area, width_m = is_ring and is_solid(tags, rules), None
            if not (is_area or (is_fence and _is_on_ground(tags))):
                if not stops_wheels(tags, rules):
                    continue
                is_area = is_ring and ("area:highway" in tags or walkable.is_area(tags))
                width_m = _width_m(tags)
            # A way is skipped if the file lacks one of its nodes.
            with suppress(osmium.InvalidLocationError, RuntimeError):
                yield _Drawn(factory.create_linestring(way, osmium.geom.ALL), is_area, width_m)

    def _is_near(self, node: Any) -> bool:
        return (node.x // _CELL, node.y // _CELL) in self._cells

    def add(self, shapes: list[Any], widths_m: list[float | None]) -> None:
        """Note areas and lines with each square on which they stand."""
        import shapely

        drawn = np.array(shapes, dtype=object)
        pairs = self._tree.query(drawn).T
        # Most houses only border a square. This test spares them the overlay, which is far slower.
        pairs = pairs[shapely.intersects(self._inner[pairs[:, 1]], drawn[pairs[:, 0]])]
        for index, number in pairs.tolist():
            shape, square = shapes[index], self._tree.geometries[number]
            if shape.area:
                part = shape.buffer(-_OVERLAP, join_style="mitre").buffer(0).intersection(square)
            else:
                part = shape.intersection(self._inner[number])
            # A square that lies mostly within a building or a lake is a hall, a roof or a pier.
            if part.is_empty or part.area >= square.area * 0.7:
                continue
            if (width_m := widths_m[index]) is None:
                self._squares[number].obstacles.append(part)
            else:
                self._squares[number].steps.append(_widened(part, width_m) & square)


def _widened(shape: Any, width_m: float) -> Any:
    """Return the area of steps whose middle is this line (in degrees). An area stays as it is."""
    import shapely

    if shape.area or not shape.length or not width_m:
        return shape
    scale = np.array((111_200 * np.cos(np.radians(shape.centroid.y)), 111_200))
    area = shapely.transform(shape, lambda p: p * scale).buffer(width_m / 2, cap_style="flat")
    return shapely.transform(area, lambda p: p / scale)


def _parsed(candidates: list[_Drawn]) -> list[Any]:
    import shapely

    shapes = shapely.from_wkb([each.wkb for each in candidates])
    is_area = np.array([each.is_area for each in candidates])
    if is_area.any():
        corners, ring = shapely.get_coordinates(shapes[is_area], return_index=True)
        shapes[is_area] = shapely.polygons(shapely.linearrings(corners, indices=ring))
    return list(shapes)
