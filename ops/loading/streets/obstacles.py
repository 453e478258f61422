"""Find what stands on squares without being cut out of them: buildings, ponds and fences."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import islice, product
from typing import Any

import numpy as np
import osmium

from ops.loading.streets import walkable
from ops.loading.streets.features import Area, Lines
from ops.loading.streets.squares import area_within, is_square
from ops.loading.tag_rules import Rules, Tags

_CELL = 10_000
"""The side of a grid cell in degrees times 10^7, which is about 100 m."""
_BATCH = 2000
_OVERLAP = 3e-6
"""A building that reaches less than this many degrees (30 cm) into a square only borders it."""


def is_solid(tags: Tags, rules: Rules) -> bool:
    """Return whether nobody can walk through an area."""
    is_building = bool(tags.get("building")) and tags.get("building") not in rules.open_building
    return (is_building or rules.obstacle.matches(tags)) and _is_on_ground(tags)


def _is_on_ground(tags: Tags) -> bool:
    is_raised = any(
        tags.get(key) not in (None, "0") for key in ("min_height", "building:min_level")
    )
    is_buried = bool(tags.get("building")) and (tags.get("layer") or "").startswith("-")
    return not is_raised and not is_buried and walkable.level(tags) == 0


def on_squares(
    areas: list[Area], lines: Lines, ways: Iterable[Any], rules: Rules
) -> dict[int, list[Any]]:
    """Return the obstacles of each square, by its index in `areas`. `ways` are those of osmium."""
    squares = {n: a for n, a in enumerate(areas) if a.way and is_square(a.way) and not a.way.level}
    if not squares:
        return {}
    obstacles = _Obstacles(dict(zip(squares, _shapes(squares.values(), lines), strict=True)))
    drawn = obstacles.candidates(ways, rules)
    while batch := list(islice(drawn, _BATCH)):
        obstacles.add(_parsed(batch))
    obstacles.add(list(_shapes((area for area in areas if area.is_solid), lines)))
    return obstacles.found


def _shapes(areas: Iterable[Area], lines: Lines) -> Iterator[Any]:
    start = np.append(0, np.cumsum(lines.sizes))
    for area in areas:
        parts = (slice(start[line], start[line + 1]) for line in area.lines)
        outline = [np.column_stack((lines.x[part], lines.y[part])) / 1e7 for part in parts]
        yield area_within([line[np.abs(line[:, 1]) <= 90] for line in outline])


class _Obstacles:
    """Collects the obstacles of each square. `squares` maps a key to an area, in degrees."""

    def __init__(self, squares: dict[int, Any]) -> None:
        import shapely  # Imported late, so that other `saferoute` commands start faster.

        self.found: dict[int, list[Any]] = {}
        self._keys = [key for key, area in squares.items() if not area.is_empty]
        self._tree = shapely.STRtree([squares[key] for key in self._keys])
        self._inner = shapely.buffer(self._tree.geometries, -_OVERLAP, join_style="mitre")
        shapely.prepare(self._inner)
        self._cells: set[tuple[int, int]] = set()
        boxes = shapely.bounds(self._tree.geometries) * 1e7 // _CELL
        for west, south, east, north in boxes.astype(int).tolist():
            if (east - west) * (north - south) < 10_000:  # Anything larger is a mapping error.
                self._cells.update(product(range(west - 2, east + 3), range(south - 1, north + 2)))

    def candidates(self, ways: Iterable[Any], rules: Rules) -> Iterator[tuple[str, bool]]:
        """Yield the WKB of each obstacle near a square, and whether it is an area."""
        factory = osmium.geom.WKBFactory()
        for way in ways:
            nodes, tags = way.nodes, way.tags
            is_fence = tags.get("barrier") in rules.wall
            # Most ways are houses far from any square, so one corner must be enough to skip them.
            if len(nodes) < 2 or not (is_fence or self._is_near(nodes[0])):
                continue
            tags = dict(islice(tags, len(tags)))
            is_area = len(nodes) > 3 and way.is_closed() and is_solid(tags, rules)
            if is_area or (is_fence and _is_on_ground(tags)):
                # A way is skipped if the file lacks one of its nodes.
                with suppress(osmium.InvalidLocationError, RuntimeError):
                    yield factory.create_linestring(way, osmium.geom.ALL), is_area

    def _is_near(self, node: Any) -> bool:
        return (node.x // _CELL, node.y // _CELL) in self._cells

    def add(self, shapes: list[Any]) -> None:
        """Note areas and fences with each square on which they stand."""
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
            if not part.is_empty and part.area < square.area * 0.7:
                self.found.setdefault(self._keys[number], []).append(part)


def _parsed(candidates: list[tuple[str, bool]]) -> list[Any]:
    import shapely

    shapes = shapely.from_wkb([wkb for wkb, _ in candidates])
    is_area = np.array([is_area for _, is_area in candidates])
    if is_area.any():
        corners, ring = shapely.get_coordinates(shapes[is_area], return_index=True)
        shapes[is_area] = shapely.polygons(shapely.linearrings(corners, indices=ring))
    return list(shapes)
